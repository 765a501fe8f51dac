import NocturneHost
import NocturneCryptography
import NocturneMachine

/// The files of a ledger, on disk or in memory.
package struct LedgerFiles: Sendable {
  /// Returns the next bytes of a file; fewer than asked only at its end.
  package typealias Read = (_ count: Int) throws(FileError) -> [UInt8]

  let names: [String]
  let open: @Sendable (_ name: String) throws(FileError) -> Read

  /// The regular files in a folder. A pipe or a device could block the audit, so it is left out.
  package init(folder: String) throws(FileError) {
    if FileSystem.kind(of: folder) == .file {
      throw FileError("read", folder, reason: "a ledger is a folder; 'run --ledger' writes one")
    }
    names = try FileSystem.entryNames(in: folder).filter {
      FileSystem.kind(of: Path.join(folder, $0)) == .file
    }
    // A failed check prints numbers from the file, which a link would take from a private one.
    if let link = names.map({ Path.join(folder, $0) }).first(where: FileSystem.isLink) {
      throw FileError("read", link, reason: "it is a link; replace it by a copy")
    }
    open = { name throws(FileError) in try FileReader(Path.join(folder, name)).read }
  }

  package init(_ files: [(path: String, bytes: [UInt8])]) {
    names = files.map(\.path)
    open = { name in
      var rest = files.first { $0.path == name }?.bytes[...] ?? []
      return { count in
        defer { rest = rest.dropFirst(count) }
        return Array(rest.prefix(count))
      }
    }
  }
}

/// Reads the records of a ledger's segments in order, and holds only one at a time.
struct RecordReader {
  /// Above the size of the largest slot, which has 4,096 commands of 64 KiB.
  static let sizeLimit = 272 << 20

  private let files: LedgerFiles
  private let segments: Set<String>
  private var read: LedgerFiles.Read?
  /// The number of the current segment, from 1.
  private(set) var segment: UInt32 = 0
  /// The number of records read from the current segment.
  private(set) var recordCount = 0
  /// The hash chain over the records before the latest one.
  private(set) var earlierRecords = Digest.zero
  private var allRecords = Digest.zero

  init(_ files: LedgerFiles) {
    self.files = files
    segments = Set(files.names.filter { $0.hasSuffix(".segment") })
  }

  private var fileName: String {
    String(repeating: "0", count: max(0, 6 - "\(segment)".count)) + "\(segment).segment"
  }

  private func damage(_ text: String) -> AuditStop {
    .failed(.a1, "Record \(recordCount) of \(fileName) \(text).")
  }

  func readGenesis() throws(AuditStop) -> [UInt8] {
    guard files.names.contains("genesis") else {
      let noLedger = "The folder holds no ledger. 'nocturne run --ledger FOLDER' writes one."
      throw .failed(.a1, segments.isEmpty ? noLedger : "The file 'genesis' is missing.")
    }
    do { return try files.open("genesis")(Self.sizeLimit) } catch { throw .unreadable(error) }
  }

  /// The next record; nil after the last one of the last segment.
  mutating func next() throws(AuditStop) -> Record? {
    var prefix = try take(4)
    if prefix.isEmpty {
      if segment == segments.count { return nil }
      segment += 1
      recordCount = 0
      guard segments.contains(fileName) else {
        throw .failed(.a3, "The file \(fileName) is missing.")
      }
      do { read = try files.open(fileName) } catch { throw .unreadable(error) }
      prefix = try take(4)
    }
    recordCount += 1
    guard let length = try? Int(UInt32(canonicalBytes: prefix)) else { throw damage("is cut") }
    guard length <= Self.sizeLimit else { throw damage("claims to have \(length) bytes") }
    let body = try take(length)
    let checksum = try take(8)
    guard checksum.count == 8 else { throw damage("is cut") }
    let hash = Hashing.blake2b(body).bytes
    guard hash.starts(with: checksum) else { throw damage("has a wrong checksum") }
    earlierRecords = allRecords
    allRecords = Hashing.blake2b(allRecords.bytes + hash)
    do { return try Record(canonicalBytes: body) } catch { throw damage("is malformed: \(error)") }
  }

  private func take(_ count: Int) throws(AuditStop) -> [UInt8] {
    do { return try read?(count) ?? [] } catch { throw .unreadable(error) }
  }
}
