extension Diagnostic: CustomStringConvertible {
  /// Longer source lines are shortened to an excerpt of this width.
  static let maxExcerptWidth = 160

  /// The diagnostic as plain text: head line, source line, caret, hint.
  public var description: String {
    var text = "\(file):\(position): \(severity.rawValue): \(message) [\(code)]"
      .printable(.leftMargin)
    let number = String(line)
    let gutter = String(repeating: " ", count: number.utf8.count + 3)
    if let sourceLine {
      let shown = sourceLine.printable()
      // An escape is wider than its character.
      func width(upTo column: Int) -> Int {
        let scalars = sourceLine.unicodeScalars.prefix(max(0, column - 1 - omittedColumns))
        return String(String.UnicodeScalarView(scalars)).printable().unicodeScalars.count
      }
      let indent = width(upTo: column)
      let tildes = max(0, width(upTo: column + length) - indent - 1)
      text += "\n  \(number) |\(shown.isEmpty ? "" : " ")\(shown)"
      text += "\n\(gutter)| " + String(repeating: " ", count: indent) + "^"
      text += String(repeating: "~", count: tildes)
    }
    if let hint { text += "\n\(gutter)= hint: \(hint.printable())" }
    return text
  }
}
