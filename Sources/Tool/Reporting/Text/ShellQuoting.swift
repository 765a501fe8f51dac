/// Quotes command-line arguments for a POSIX shell.
public enum ShellQuoting {
  /// Quotes an argument if necessary.
  ///
  /// Arguments with control characters use `$'…'` (POSIX 2024, bash, zsh), so that a command always
  /// fits on one line.
  public static func quoted(_ word: String) -> String {
    if word.unicodeScalars.contains(where: { $0.properties.generalCategory == .control }) {
      return quoteWithOctalEscapes(word)
    }
    let isPlain = word.utf8.allSatisfy { $0.isAlphanumeric || "-_./:,+@%=".utf8.contains($0) }
    if isPlain, !word.isEmpty { return word }
    return "'" + word.unicodeScalars.map { $0 == "'" ? #"'\''"# : String($0) }.joined() + "'"
  }

  /// Quotes the arguments and joins them into a command line.
  public static func commandLine(_ words: [String]) -> String {
    words.map(quoted).joined(separator: " ")
  }

  private static func quoteWithOctalEscapes(_ word: String) -> String {
    let digits = Array("01234567".unicodeScalars)
    var text = "$'".unicodeScalars
    for scalar in word.unicodeScalars {
      if scalar == "'" || scalar == "\\" { text.append("\\") }
      guard scalar.properties.generalCategory == .control else {
        text.append(scalar)
        continue
      }
      for byte in String(scalar).utf8 {
        text.append("\\")
        for shift in [6, 3, 0] { text.append(digits[Int(byte >> UInt8(shift)) & 7]) }
      }
    }
    return String(text) + "'"
  }
}
