extension Diagnostic: CustomStringConvertible {
  /// Longer source lines are shortened to an excerpt of this width.
  static let maxExcerptWidth = 160

  /// The diagnostic as plain text: head line, source line, caret, hint.
  public var description: String {
    var text =
      "\(file):\(position): \(severity.rawValue): \(Self.sanitisedForTerminal(message)) [\(code)]"
    let number = String(line)
    let gutter = String(repeating: " ", count: number.utf8.count + 3)
    if let sourceLine {
      let shown = Self.sanitisedForTerminal(sourceLine)
      let width = shown.unicodeScalars.count
      let indent = min(max(0, column - 1 - omittedColumns), width)
      let tildes = max(0, min(length - 1, width - indent - 1))
      text += "\n  \(number) |\(shown.isEmpty ? "" : " ")\(shown)"
      text += "\n\(gutter)| " + String(repeating: " ", count: indent) + "^"
      text += String(repeating: "~", count: tildes)
    }
    if let hint { text += "\n\(gutter)= hint: \(Self.sanitisedForTerminal(hint))" }
    return text
  }

  /// Replaces control and formatting characters, so that untrusted text is safe in a terminal.
  private static func sanitisedForTerminal(_ source: String) -> String {
    var text = String.UnicodeScalarView()
    for scalar in source.unicodeScalars {
      switch scalar.properties.generalCategory {
      case .control: text.append(scalar == "\t" ? " " : "\u{FFFD}")
      // Bidirectional marks could reorder the displayed line.
      case .format, .lineSeparator, .paragraphSeparator, .surrogate: text.append("\u{FFFD}")
      default: text.append(scalar)
      }
    }
    return String(text)
  }
}
