import NocturneDiagnostics
import NocturneReporting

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
    return all.map { "# \($0.printable())\n" }.joined() + ProductVersion.comment + "\n"
  }

  static func wrapToCommentWidth(_ line: String) -> [String] {
    wrapWords(String(line.map { $0.isWhitespace ? " " : $0 }), width: width - 2)
  }
}
