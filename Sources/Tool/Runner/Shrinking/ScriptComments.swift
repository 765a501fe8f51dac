/// The comments with which a scenario file of a scripted run begins.
enum ScriptComments {
  /// The first words.
  static let mark = "A run of "
  private static let origin = "The original run: "
  /// The columns that comments keep to.
  static let width = 100

  /// The comments, and an empty line.
  ///
  /// - Parameters:
  ///   - lines: What is said, beginning with ``mark``.
  ///   - command: The command that shows where it came from; whole, because it is there to be copied.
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
