import Determinism

/// A last line by which a text is known to be as the program wrote it. What somebody has changed since is theirs.
public enum Seal {
  private static let word = " seal "

  /// A text with its seal.
  ///
  /// - Parameters:
  ///   - text: The text, which ends its last line.
  ///   - comment: What begins a comment in it, such as `#`.
  ///   - others: Files that belong to it, and are sealed with it.
  public static func sealed(
    _ text: String, comment: String, with others: [ResultFolder.File] = []
  ) -> String {
    "\(text)\(comment)\(word)\(digest(of: Array(text.utf8), others))\(comment == "<!--" ? " -->" : "")\n"
  }

  /// Whether a text has a seal, and nothing of it was changed since, or of the files that belong to it.
  public static func isIntact(_ bytes: [UInt8], with others: [ResultFolder.File] = []) -> Bool {
    let newline = UInt8(ascii: "\n")
    guard bytes.last == newline,
      let end = bytes.dropLast().lastIndex(of: newline)
    else { return false }
    let (text, line) = (Array(bytes[...end]), bytes[(end + 1)...].dropLast())
    return line.dropLast(line.starts(with: "<!--".utf8) ? 4 : 0).suffix(word.utf8.count + 64)
      .elementsEqual("\(word)\(digest(of: text, others))".utf8)
  }

  private static func digest(of text: [UInt8], _ others: [ResultFolder.File]) -> String {
    var bytes = text
    for other in others.sorted(by: { $0.name < $1.name }) {
      bytes += "\n\(other.name) \(SHA256.hash(other.bytes).hex)".utf8
    }
    return SHA256.hash(bytes).hex
  }
}

extension [UInt8] {
  /// Two digits for each byte.
  var hex: String {
    map { ($0 < 16 ? "0" : "") + String($0, radix: 16) }.joined()
  }
}
