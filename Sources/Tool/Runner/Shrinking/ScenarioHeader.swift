/// Formats the header comment of a generated scenario file.
enum ScenarioHeader {
  /// The first words of the header.
  static let mark = "A run of "
  private static let origin = "The original run: "
  /// The maximum line length.
  static let width = 100

  /// Returns the header and a blank line. `drawing` and `command` are not wrapped.
  static func formatComment(_ lines: [String], drawing: [String] = [], origin command: String)
    -> String
  {
    let conflict =
      drawing.first?.hasSuffix(":") != false
      ? drawing : ["The conflict:"] + drawing.map { "  " + $0 }
    let all = lines.flatMap(wrapToCommentWidth) + conflict + wrapToCommentWidth(origin) + [command]
    return all.map { "# \(printable($0))\n" }.joined() + "\n"
  }

  /// Replaces the characters that YAML forbids, or that would end a comment.
  static func printable(_ text: String) -> String {
    let scalars = text.unicodeScalars.map { scalar -> Unicode.Scalar in
      switch scalar.properties.generalCategory {
      case .control, .format, .lineSeparator, .paragraphSeparator, .unassigned: "?"
      default: scalar
      }
    }
    return String(String.UnicodeScalarView(scalars))
  }

  static func wrapToCommentWidth(_ line: String) -> [String] {
    wrapWords(String(line.map { $0.isWhitespace ? " " : $0 }), width: width - 2)
  }
}
