import NocturneCryptography
import NocturneHost

/// The file that `report` writes. It replaces an earlier report, but not a file of the user.
///
/// A checksum distinguishes them. It is the last line in a format that has comments. For the other
/// formats it is in a hidden file beside the report, so that their readers see only data.
struct ReportFile {
  private static let comment: String = "<!--"

  let path: String
  private let hasComments: Bool

  /// - Parameter form: `html`, `json`, `txt`, or a format of `--format`.
  init(_ path: String, form: String) {
    self.path = path
    hasComments = ["html", "junit", "markdown"].contains(form)
  }

  /// Whether the file is a report as the program wrote it.
  var isEarlierReport: Bool {
    guard let content else { return false }
    let known = StoredResult.readRegularFile(sealPath)?.split(separator: UInt8(ascii: "\n")) ?? []
    return known.contains { $0.elementsEqual(Hashing.blake2b(content).hex.utf8) }
      || !ChecksummedFile.isUserCreatedOrEdited(path, comment: Self.comment)
  }

  func write(_ text: String) throws(FileError) {
    let old = content
    guard FileSystem.kind(of: path, followsLink: false) == nil || old == [] || isEarlierReport
    else { throw ChecksummedFile.foreignReportError(path) }
    if hasComments { return try ChecksummedFile.write(text, to: path, comment: Self.comment) }
    // With both checksums, the file stays replaceable if the second write fails.
    let seals = [old, Array(text.utf8)].compactMap(\.self).map { Hashing.blake2b($0).hex + "\n" }
    try AtomicFile.write(seals.joined(), to: sealPath)
    try AtomicFile.write(text, to: path)
  }

  private var content: [UInt8]? { StoredResult.readRegularFile(path) }

  private var sealPath: String {
    Path.join(Path.parent(of: path), ".\(Path.name(of: path)).nocturne-seal")
  }
}
