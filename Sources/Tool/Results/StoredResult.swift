import NocturneCryptography
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

#if canImport(FoundationEssentials)
  import FoundationEssentials
#else
  import Foundation
#endif

/// A result folder, a plan file or an `UnfinishedCommand`, read from disk. It is untrusted.
package struct StoredResult {
  package let path: String
  /// Whether the files match the checksum in `run.txt`.
  private var isSealed = false
  /// Nil unless `run` or `hunt` has written a record, and it is undamaged.
  package private(set) var record: ResultRecord?
  /// The digest of the record's file; nil without one.
  package private(set) var digest: String?

  /// The version that has written it; nil if it is damaged.
  package private(set) var version: String?

  /// Whether it is damaged, or in a format that this version does not know.
  package var isUnreadable: Bool { version == nil || hasUnknownFormat }
  private var hasUnknownFormat = false

  /// The version that has written it, unless that is this one.
  package var otherVersion: String? { version == ProductVersion.text ? nil : version }

  /// Says why it ``isUnreadable``.
  package var error: RunFailure {
    guard let version else { return .damagedResultError(path) }
    return .otherVersionError(
      path, "Nocturne \(version) wrote this result, in a format that this version cannot read",
      hint: "use that version, or a later one")
  }

  /// Throws if another version has written it, because its runs may differ from today's.
  ///
  /// - Parameter work: What the command would do, such as `merge this shard`.
  package func requireOwnVersion(to work: String, otherwise: String) throws(RunFailure) {
    guard let version = otherVersion else { return }
    throw .otherVersionError(
      path, "only Nocturne \(version) can \(work), because that version has written it",
      hint: "use Nocturne \(version), or \(otherwise)")
  }

  /// The result of one case of `run`; nil for a plan, a shard or a result of `check`.
  package var report: RunReport? {
    if case .result(let report)? = record?.content { report } else { nil }
  }

  /// Reads a folder or a plan's file. Links in it are not followed.
  package init(_ path: String) {
    self.path = path
    var bytes: [UInt8]?
    if FileSystem.kind(of: path) == .folder {
      let others = ResultFolder.otherFiles.compactMap { name -> ResultFolder.File? in
        guard let bytes = Self.readRegularFile(Path.join(path, name)) else { return nil }
        // A page written by `report` has its own checksum.
        return name == "report.html" && ChecksumLine.hasValidChecksum(bytes)
          ? nil : .init(name, bytes)
      }
      isSealed = ChecksumLine.hasValidChecksum(
        Self.readRegularFile(Path.join(path, ResultFolder.commandFile)) ?? [], with: others)
      bytes = others.first { $0.name == ResultFolder.recordFile }?.bytes
    } else if path.hasSuffix(UnfinishedCommand.suffix) {
      isSealed = true
    } else {
      isSealed = true
      bytes = Self.readRegularFile(path) ?? []
    }
    guard isSealed else { return }
    guard let bytes else {
      struct Head: Decodable { let schema: Int, version: String }
      let head = decodeResult(as: Head.self)
      version = head?.version
      hasUnknownFormat = head?.schema != JSONObject.schema
      return
    }
    digest = Hashing.blake2b(bytes).hex
    switch ResultRecord.read(bytes) {
    case .record(let record, let version):
      self.record = record
      self.version = version
    case .unknownFormat(let version):
      self.version = version
      hasUnknownFormat = true
    case .damaged: break
    }
  }

  private init(damaged path: String) { self.path = path }

  /// Returns it as damaged if it is a plan, and a result that it lists has another plan.
  ///
  /// The plans of 0.2.0 and before have no checksum, but each result has a copy.
  func comparingPlan(with others: [StoredResult]) -> StoredResult {
    guard otherVersion != nil, let record, case .plan(let names, let results?) = record.content
    else { return self }
    let digests = Set(results)
    let agrees = others.filter { digests.contains($0.digest ?? "") }.allSatisfy {
      $0.record?.plan == record.plan && names.contains($0.report?.cases[0].name ?? "")
    }
    return agrees ? self : StoredResult(damaged: path)
  }

  /// Reads a file of this folder; returns "" if it is missing.
  package func readTextFile(_ name: String) -> String {
    String(decoding: Self.readRegularFile(Path.join(path, name)) ?? [], as: UTF8.self)
  }

  /// The text of `result.json`, or of the file of an unfinished command.
  package var resultJSON: String {
    guard path.hasSuffix(UnfinishedCommand.suffix) else { return readTextFile("result.json") }
    return String(decoding: Self.readRegularFile(path) ?? [], as: UTF8.self)
  }

  /// Reads some fields of ``resultJSON``; nil if it is missing or lacks them.
  package func decodeResult<Fields: Decodable>(as type: Fields.Type) -> Fields? {
    try? JSONDecoder().decode(type, from: Data(resultJSON.utf8))
  }

  package static func readRegularFile(_ path: String) -> [UInt8]? {
    FileSystem.kind(of: path, followsLink: false) == .file ? try? FileSystem.content(of: path) : nil
  }

  /// Finds all results and plans under `path`. A link or an unreadable folder counts as a
  /// damaged result.
  package static func loadAll(below path: String) -> [StoredResult] {
    guard FileSystem.kind(of: path) == .folder else { return [] }
    let own = [ResultFolder.commandFile] + ResultFolder.otherFiles.filter { $0 != "report.html" }
    guard let names = try? FileSystem.entryNames(in: path),
      !names.contains(ResultFolder.recordFile),
      !names.contains(where: [ResultFolder.commandFile, "result.json"].contains)
        || names.count(where: own.contains) < 2
    else { return [StoredResult(path)] }
    // Folders that are being written are hidden.
    return names.filter { !$0.hasPrefix(".") }.flatMap { name -> [StoredResult] in
      let entry = Path.join(path, name)
      if FileSystem.kind(of: entry, followsLink: false) == .folder {
        return loadAll(below: entry)
      }
      if FileSystem.isLink(entry) { return [StoredResult(damaged: entry)] }
      let isResult = [RunPlan.suffix, UnfinishedCommand.suffix].contains(where: name.hasSuffix)
      return isResult ? [StoredResult(entry)] : []
    }
  }

  /// Throws if the user has added or changed files in a result folder.
  package static func checkReplaceable(_ folder: String) throws(FileError) {
    if FileSystem.kind(of: folder) != .folder { return }
    let names = try FileSystem.entryNames(in: folder)
    if names.isEmpty { return }
    let advice = "move the folder, or choose another place by --out"
    if let name = names.first(where: {
      $0 != ResultFolder.commandFile && !ResultFolder.otherFiles.contains($0)
        || FileSystem.kind(of: Path.join(folder, $0), followsLink: false) != .file
    }) {
      throw FileError(
        "replace", folder, reason: "it holds '\(name)', which 'run' has not written; \(advice)")
    }
    if !StoredResult(folder).isSealed {
      throw FileError(
        "replace", folder, reason: "somebody has changed what 'run' wrote there; \(advice)")
    }
  }
}

/// An output file that ends in a checksum, so that the user's edits are never overwritten.
package enum ChecksummedFile {
  /// Writes `text` and its checksum. `comment` is the comment marker of the file's format.
  package static func write(_ text: String, to path: String, comment: String = "#")
    throws(FileError)
  {
    try AtomicFile.write(ChecksumLine.appendingChecksum(text, comment: comment), to: path)
  }

  /// Writes an HTML report, unless that would overwrite a file of the user.
  package static func writeHTML(page: String, at path: String) throws(FileError) {
    if isUserCreatedOrEdited(path, comment: "<!--") { throw foreignReportError(path) }
    try write(page, to: path, comment: "<!--")
  }

  package static func foreignReportError(_ path: String) -> FileError {
    FileError(
      "replace", path, reason: "it lacks the checksum of an unchanged report; move it, or use --out"
    )
  }

  /// Whether `path` exists but lacks a valid checksum line that starts with `comment`.
  package static func isUserCreatedOrEdited(_ path: String, comment: String = "#") -> Bool {
    guard let kind = FileSystem.kind(of: path, followsLink: false) else { return false }
    guard kind == .file, let bytes = try? FileSystem.content(of: path, limit: 1 << 26) else {
      return true
    }
    return !ChecksumLine.hasValidChecksum(bytes)
      || bytes.suffix(100).split(separator: 10).last?.starts(with: comment.utf8) != true
  }
}

extension ResultFolder {
  /// Writes the folder atomically under `root`.
  package func write(below root: String) throws(FileError) {
    let folder = try ResultPath.resolve(path, below: root)
    // Retry, because another process may replace the same folder concurrently.
    for attempt in 1...3 {
      do throws(FileError) {
        try StoredResult.checkReplaceable(folder)
        return try AtomicFile.writeFolder(files.map { ($0.name, $0.bytes) }, to: folder)
      } catch {
        if attempt == 3 { throw error }
      }
    }
  }
}
