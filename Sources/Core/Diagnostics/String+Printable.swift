import NocturneDeterminism

/// Where a text will be printed.
package enum TextPlace: Sendable {
  /// Within one line. A line break or a tab becomes a space.
  case withinLine
  /// The same, at the start of a line. A text that could pass for a line of the answer is indented.
  case leftMargin
  /// The whole output of a command, which keeps its line breaks and tabs.
  case stream
}

extension String {
  /// The starts of the lines that scripts search for, or that users copy into a shell.
  private static let reservedStarts = [
    "verdict:", "digest:", "status:", "replay:", "next:", "run:", "regression test:",
  ]

  /// Makes untrusted text safe for a terminal, and for XML, HTML and a comment in YAML.
  ///
  /// A character that does not print becomes an escape such as `\u001B`, which JSON accepts too.
  package func printable(_ place: TextPlace = .withinLine) -> String {
    var text = self
    if utf8.contains(where: { $0 < 0x20 || $0 > 0x7E }) {
      text = ""
      for scalar in unicodeScalars {
        if scalar == "\n" || scalar == "\t" {
          text.unicodeScalars.append(place == .stream ? scalar : " ")
        } else if scalar.isPrintable {
          text.unicodeScalars.append(scalar)
        } else {
          text += JSONString.escape(scalar)
        }
      }
    }
    let isReserved =
      place == .leftMargin && Self.reservedStarts.contains { text.utf8.starts(with: $0.utf8) }
    return isReserved ? "  " + text : text
  }
}

extension Unicode.Scalar {
  fileprivate var isPrintable: Bool {
    if value < 0x7F { return value >= 0x20 }
    switch properties.generalCategory {
    // The format characters include the bidirectional marks, which reorder a line.
    case .control, .format, .lineSeparator, .paragraphSeparator: return false
    // XML and YAML forbid U+FFFE and U+FFFF.
    default: return !properties.isNoncharacterCodePoint
    }
  }
}
