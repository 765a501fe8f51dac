import NocturneDeterminism

/// A checksum in the last line of a generated file. It detects damage and edits by the user.
package enum ChecksumLine {
  private static let marker = " seal "

  /// Returns `text` followed by a comment line with its checksum.
  ///
  /// - Parameters:
  ///   - text: The file's contents, ending in a newline.
  ///   - comment: The file's comment marker, such as `#`.
  ///   - others: Further files that the checksum covers.
  package static func appendingChecksum(
    _ text: String, comment: String, with others: [ResultFolder.File] = []
  ) -> String {
    "\(text)\(comment)\(marker)\(digest(of: Array(text.utf8), others))\(comment == "<!--" ? " -->" : "")\n"
  }

  /// Whether `bytes` ends in a checksum line that matches the text before it and `others`.
  package static func hasValidChecksum(_ bytes: [UInt8], with others: [ResultFolder.File] = [])
    -> Bool
  {
    let newline = UInt8(ascii: "\n")
    guard bytes.last == newline,
      let end = bytes.dropLast().lastIndex(of: newline)
    else { return false }
    let text = Array(bytes[...end])
    let line = bytes[(end + 1)...].dropLast()
    return line.dropLast(line.starts(with: "<!--".utf8) ? 4 : 0).suffix(marker.utf8.count + 64)
      .elementsEqual("\(marker)\(digest(of: text, others))".utf8)
  }

  private static func digest(of text: [UInt8], _ others: [ResultFolder.File]) -> String {
    var bytes = text
    for other in others.sorted(by: { $0.name < $1.name }) {
      bytes += "\n\(other.name) \(SHA256.hash(other.bytes).hex)".utf8
    }
    return SHA256.hash(bytes).hex
  }
}
