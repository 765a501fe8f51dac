import NocturneKit
import NocturneDiagnostics
import NocturneHost
import NocturneReporting
import NocturneModelChecking
import Synchronization

/// The folder in which a breadth-first search is saved, so that it can be resumed.
package struct CheckpointFolder: Sendable {
  package let path: String
  /// Whether the search continues from the checkpoint in the folder.
  package let resumes: Bool
  /// The search time between two checkpoints.
  package var intervalMilliseconds: UInt64 = 600_000

  package init(_ path: String, resumes: Bool = false) {
    self.path = path
    self.resumes = resumes
  }

  var optionName: String { resumes ? "resume" : "checkpoint" }

  /// The file `head` is written last, so it marks a complete checkpoint.
  private var hasCheckpoint: Bool { FileSystem.kind(of: Path.join(path, "head")) != nil }

  /// Validates and locks the folder, and makes the request use it. The caller releases the lock.
  func lockAndAttach(to request: inout ModelCheckRequest, subject: String) throws(RunFailure)
    -> FolderLock
  {
    let store = CheckpointFileStore(folder: path)
    let words = [subject, "--\(optionName)", path]
    if request.search != .bfs {
      throw unsupportedSearchError(
        subject, "a search '\(request.search.rawValue)' is not saved", hint: "use '--search bfs'")
    }
    if !resumes, hasCheckpoint {
      throw .checkCommandError(
        words, UsageDiagnostic.occupied, "'\(path)' holds a checkpoint",
        hint: "continue with '--resume \(path)', or remove it first")
    }
    if resumes, !hasCheckpoint {
      throw .checkInputError(
        words, CheckpointDiagnostic.noCheckpoint, "'\(path)' holds no checkpoint",
        hint: "begin with '--checkpoint \(path)'")
    }
    if !resumes, let name = store.unrelatedFile {
      throw .checkCommandError(
        words, UsageDiagnostic.occupied,
        "'\(path)' holds '\(name)', which 'check --checkpoint' has not written",
        hint: "name an empty or new folder")
    }
    let lock: FolderLock?
    do throws(FileError) {
      lock = try store.lock()
      try AtomicFile.checkWritable(folder: path)
    } catch { throw .file(error) }
    guard let lock else {
      throw .checkCommandError(
        words, CheckpointDiagnostic.folderInUse, "another process saves to '\(path)'",
        hint: "name another folder, or wait until it has ended")
    }
    let interval = 1_000 * intervalMilliseconds
    let next = Mutex(ProcessClock.elapsedMicroseconds + interval)
    request.options.checkpoints = CheckpointOptions(
      store, isDue: { _ in next.withLock { ProcessClock.elapsedMicroseconds >= $0 } },
      onSave: { next.withLock { $0 = ProcessClock.elapsedMicroseconds + interval } })
    request.resumes = resumes
    return lock
  }

  func runFailure(for error: CheckpointError, subject: String) -> RunFailure {
    func fileError(_ file: String, _ code: CheckpointDiagnostic, _ message: String, hint: String)
      -> [Diagnostic]
    {
      .wholeFileError(Path.join(path, file), code, message, hint: hint)
    }
    let restart = "start again in another folder"
    let makeRoom =
      hasCheckpoint
      ? "the previous checkpoint is intact: make room, and continue with '--resume \(path)'"
      : "make room, or name a folder on another disk, and start again"
    return switch error {
    case .writeFailed(.missing(let file)):
      .storage(fileError(file, .writeFailed, "it is missing", hint: makeRoom))
    case .writeFailed(.ioFailure(let file, let reason)):
      .storage(fileError(file, .writeFailed, reason, hint: makeRoom))
    case .store(.ioFailure(let file, let reason)):
      .storage(fileError(file, .damaged, reason, hint: "check the file's permissions"))
    case .store(.missing(let file)):
      .diagnostics(
        fileError(file, .damaged, "this part of the checkpoint is missing", hint: restart))
    case .damaged(let file):
      .diagnostics(
        fileError(file, .damaged, "this part of the checkpoint is damaged", hint: restart))
    case .mismatch(let owner): mismatchError(owner)
    case .unsupportedForCompoundSearch:
      unsupportedSearchError(
        subject, "a scenario's search with partial-order reduction cannot be saved",
        hint: "use '--reduce none', or leave '--\(optionName)' out")
    case .unsupportedForTemporalSearch:
      unsupportedSearchError(
        subject, "only temporal formulas are checked, and their graph is not saved",
        hint: "check a state property too, or leave '--\(optionName)' out")
    }
  }

  /// - Parameter owner: The command of the saved search, with the version as its second word.
  private func mismatchError(_ owner: String) -> RunFailure {
    if let version = owner.split(separator: " ").dropFirst().first, version != ProductVersion.text {
      return .otherVersionError(
        path,
        "only Nocturne \(version) can resume this search, because that version has written it",
        hint: "use Nocturne \(version), or start again with '--checkpoint' and another folder")
    }
    return .diagnostics(
      .wholeFileError(
        Path.join(path, "head"), CheckpointDiagnostic.fromAnotherSearch,
        "the checkpoint belongs to another search",
        hint: "it belongs to: \(owner.isEmpty ? "an unknown search" : owner)"))
  }

  private func unsupportedSearchError(_ subject: String, _ message: String, hint: String)
    -> RunFailure
  {
    .checkCommandError(
      [subject, "--\(optionName)"], CheckpointDiagnostic.unsupportedSearch, message, hint: hint)
  }
}
