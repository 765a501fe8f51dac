import NocturneKit
import NocturneHost
import NocturneModelChecking

/// The folder in which a breadth-first search continues when its memory is full.
package struct SpillFolder {
  let path: String
  /// The name of the model or scenario, for diagnostics.
  let subject: String

  package init(path: String, subject: String) {
    self.path = path
    self.subject = subject
  }

  /// Validates and locks the folder. The caller closes the result after the search.
  package func openStore(for request: ModelCheckRequest) throws(RunFailure) -> SpillFileStore {
    if request.search != .bfs {
      throw runFailure(
        for: .unavailable("a search '\(request.search.rawValue)' keeps everything in memory"))
    }
    if request.options.usesPartialOrderReduction {
      throw runFailure(for: .unavailable("partial-order reduction keeps everything in memory"))
    }
    let words = [subject, "--spill", path]
    do { return try SpillFileStore(folder: path) } catch {
      switch error {
      case .taken:
        throw .checkCommandError(
          words, SpillDiagnostic.folderInUse, "another process spills to '\(path)'",
          hint: "name another folder, or wait until it has ended")
      case .occupied(let name):
        throw .checkCommandError(
          words, UsageDiagnostic.occupied,
          "'\(path)' holds '\(name)', which 'check --spill' has not written",
          hint: "name an empty or new folder")
      case .file(let error): throw .file(error)
      }
    }
  }

  package func runFailure(for error: SpillError) -> RunFailure {
    switch error {
    case .unavailable(let reason):
      .checkCommandError(
        [subject, "--spill"], SpillDiagnostic.unsupportedSearch, reason,
        hint:
          "only 'bfs' searches for state properties can spill, with '--reduce none' or 'symmetry'"
      )
    case .damaged(let file), .store(.missing(let file)):
      .storage(
        .wholeFileError(
          Path.join(path, file), SpillDiagnostic.damaged, "this part of the search is damaged",
          hint: "check the disk, and that no other program writes there; then start again"))
    case .store(.ioFailure(let file, let reason)):
      .storage(
        .wholeFileError(
          Path.join(path, file), SpillDiagnostic.writeFailed, reason,
          hint:
            "make room, or name a folder on another disk, and start again; or allow more '--memory'"
        ))
    }
  }
}
