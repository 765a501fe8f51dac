import Determinism
import Reporting

/// A folder of results that stands on disk already: whether it is as `run` has written it.
struct StandingResult {
  /// Something in it that `run` has not written.
  let stranger: String?
  /// Whether its files are as they were written.
  let isIntact: Bool

  /// Reads a folder.
  init(_ folder: String) throws(FileError) {
    let names = try FileSystem.names(in: folder)
    stranger = names.first {
      $0 != ResultFolder.commandFile && !ResultFolder.otherFiles.contains($0)
    }
    var others: [ResultFolder.File] = []
    for name in ResultFolder.otherFiles where names.contains(name) {
      let path = Path.join(folder, name)
      guard FileSystem.kind(of: path) == .file else { continue }
      // A page that `report` has put here has a seal of its own.
      if name == "report.html", !OwnFile.isForeign(path) { continue }
      others.append(.init(name, try FileSystem.content(of: path)))
    }
    let command = Path.join(folder, ResultFolder.commandFile)
    let isThere = FileSystem.kind(of: command) == .file
    isIntact = isThere ? Seal.isIntact(try FileSystem.content(of: command), with: others) : false
  }

  /// The folders of results at or below a path, in order.
  static func all(below path: String, depth: Int = 6) -> [String] {
    func has(_ name: String) -> Bool { FileSystem.kind(of: Path.join(path, name)) == .file }
    if has(ResultFolder.commandFile), ResultFolder.otherFiles.contains(where: has) { return [path] }
    guard depth > 0, FileSystem.kind(of: path) == .folder else { return [] }
    // Folders that are being written are hidden.
    let names = ((try? FileSystem.names(in: path)) ?? []).filter { !$0.hasPrefix(".") }
    return names.flatMap { all(below: Path.join(path, $0), depth: depth - 1) }
  }

  /// The record of a folder.
  ///
  /// - Throws: If the folder was changed, or is of another version.
  static func record<Record: Canonical>(in folder: String) throws(RunFailure) -> Record {
    let path = Path.join(folder, ResultFolder.recordFile)
    guard (try? StandingResult(folder).isIntact) == true,
      let bytes = try? FileSystem.content(of: path),
      let record: Record = ResultFolder.record(in: bytes)
    else {
      throw .record(
        path, "the result was changed, or another version wrote it",
        hint: "run the command of its run.txt again")
    }
    return record
  }

  /// Refuses to replace what is not ours: a folder with somebody's files, or whose files were changed.
  static func refuseForeign(_ folder: String) throws(FileError) {
    if FileSystem.kind(of: folder) != .folder { return }
    let names = try FileSystem.names(in: folder)
    if names.isEmpty { return }
    let standing = try StandingResult(folder)
    let advice = "move the folder, or choose another place by --out"
    if let name = standing.stranger {
      throw FileError(
        "replace", folder, reason: "it holds '\(name)', which 'run' has not written; \(advice)")
    }
    if !standing.isIntact {
      throw FileError(
        "replace", folder, reason: "somebody has changed what 'run' wrote there; \(advice)")
    }
  }
}

/// A text that the program writes where the user says, with a seal by which it is known again.
enum OwnFile {
  /// Writes a text.
  ///
  /// - Parameter comment: What begins a comment in it.
  static func write(_ text: String, to path: String, comment: String = "#") throws(FileError) {
    try AtomicFile.write(Seal.sealed(text, comment: comment), to: path)
  }

  /// Writes a page, unless somebody's own file stands there.
  static func replace(page: String, at path: String) throws(FileError) {
    if isForeign(path) {
      throw FileError(
        "replace", path, reason: "it is not a report as the program wrote it; move it, or use --out"
      )
    }
    try write(page, to: path, comment: "<!--")
  }

  /// Whether something else stands at a path, or one that somebody has changed.
  static func isForeign(_ path: String) -> Bool {
    guard let kind = FileSystem.kind(of: path) else { return false }
    guard kind == .file, let bytes = try? FileSystem.content(of: path, limit: 1 << 26) else {
      return true
    }
    return !Seal.isIntact(bytes)
  }
}

extension ResultFolder {
  /// Writes the folder, whole or not at all, below the folder of all results.
  func write(below root: String) throws(FileError) {
    let folder = Path.join(root, path)
    // Another process may replace the same folder while this one looks at it.
    for attempt in 1...3 {
      do throws(FileError) {
        try StandingResult.refuseForeign(folder)
        return try AtomicFile.writeFolder(files.map { ($0.name, $0.bytes) }, to: folder)
      } catch {
        if attempt == 3 { throw error }
      }
    }
  }
}

extension ParsedArguments {
  /// The folder of all results.
  var resultsFolder: String {
    text(.out) ?? Subprocess.environment("NOCTURNE_RESULTS") ?? "results"
  }
}
