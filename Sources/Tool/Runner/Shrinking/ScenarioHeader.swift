/// Formats the header comment of a generated scenario file.
enum ScenarioHeader {
  /// The first words of the header.
  static let mark = "A run of "
  private static let origin = "The original run: "
  /// The maximum line length.
  static let width = 100

  /// Returns the header and a blank line. `command` is not wrapped, so that it can be copied.
  static func text(_ lines: [String], origin command: String) -> String {
    let all = (lines + [origin]).flatMap(wrapped) + [command]
    return all.map { "# \($0)\n" }.joined() + "\n"
  }

  /// Breaks a line at spaces.
  static func wrapped(_ line: String) -> [String] {
    var lines: [String] = []
    var current = ""
    for word in line.split(whereSeparator: \.isWhitespace) {
      if !current.isEmpty, current.count + 1 + word.count > width - 2 {
        lines.append(current)
        current = String(word)
      } else {
        current += (current.isEmpty ? "" : " ") + word
      }
    }
    return lines + [current]
  }
}
