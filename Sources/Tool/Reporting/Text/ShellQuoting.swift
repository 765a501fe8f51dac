/// Quotes command-line arguments for a POSIX shell.
package enum ShellQuoting {
  /// Quotes an argument if necessary.
  ///
  /// Arguments with control characters use `$'…'` (POSIX 2024, bash, zsh), so that a command always
  /// fits on one line.
  package static func quoted(_ word: String) -> String {
    if word.unicodeScalars.contains(where: { $0.properties.generalCategory == .control }) {
      return quoteWithOctalEscapes(word)
    }
    let isPlain = word.utf8.allSatisfy { $0.isAlphanumeric || "-_./:,+@%=".utf8.contains($0) }
    if isPlain, !word.isEmpty { return word }
    return "'" + word.unicodeScalars.map { $0 == "'" ? #"'\''"# : String($0) }.joined() + "'"
  }

  /// Quotes the arguments and joins them into a command line.
  package static func commandLine(_ words: [String]) -> String {
    words.map(quoted).joined(separator: " ")
  }

  private static func quoteWithOctalEscapes(_ word: String) -> String {
    let parts = word.unicodeScalars.map { scalar -> String in
      if scalar == "'" || scalar == "\\" { return "\\\(scalar)" }
      guard scalar.properties.generalCategory == .control else { return String(scalar) }
      return String(scalar).utf8.map { "\\\($0 / 64)\($0 / 8 % 8)\($0 % 8)" }.joined()
    }
    return "$'" + parts.joined() + "'"
  }
}
