import Determinism
import Diagnostics
import Host
import ModelChecking
import Registration
import Reporting
import Runner
import Synchronization

/// Where a check is saved, and whether it goes on with what was saved there, as a command line says it.
struct CheckCheckpoint {
  let folder: String
  let resumes: Bool
  private let words: [String]

  /// How long to search between two checkpoints unless the user says otherwise, in milliseconds.
  static let usualInterval: UInt64 = 600_000

  /// Nil where nothing is saved.
  init?(_ arguments: ParsedArguments) {
    guard let folder = arguments.text(.checkpoint) ?? arguments.text(.resume) else { return nil }
    self.folder = folder
    resumes = arguments.text(.resume) != nil
    words = ["check"] + arguments.operands + ["--\(resumes ? "resume" : "checkpoint")", folder]
  }

  /// Whether something was saved whole.
  private var hasHead: Bool { FileSystem.kind(of: Path.join(folder, "head")) != nil }

  /// Makes a request one that is saved, or gone on with.
  ///
  /// - Returns: What keeps others from saving there; it is to be let go when the search is over.
  /// - Throws: Why it cannot be, before anything is explored.
  func prepare(
    _ request: inout ModelRequest, _ subject: CheckSubject, _ arguments: ParsedArguments,
    _ console: any Console
  ) throws(CheckRefusal) -> FolderBlocks.Hold {
    if request.search != .bfs {
      throw refusal(
        .usage, CheckpointDiagnostic.notCheckpointed, at: 2,
        "a search '\(request.search.rawValue)' is not saved", hint: "searches 'bfs' are")
    }
    if !resumes, hasHead {
      throw refusal(
        .usage, UsageDiagnostic.occupied, at: 3, "'\(folder)' holds a checkpoint",
        hint: "go on with it by '--resume \(folder)', or remove it first")
    }
    if resumes, !hasHead {
      throw refusal(
        .badInput, CheckpointDiagnostic.noCheckpoint, at: 3, "'\(folder)' holds no checkpoint",
        hint: "begin with '--checkpoint \(folder)'")
    }
    let store = FolderBlocks(folder: folder)
    if !resumes, let name = store.foreign {
      throw refusal(
        .usage, UsageDiagnostic.occupied, at: 3,
        "'\(folder)' holds '\(name)', which 'check --checkpoint' has not written",
        hint: "name a folder that is empty, or is not there yet")
    }
    let hold: FolderBlocks.Hold?
    do throws(FileError) {
      hold = try store.take()
      try AtomicFile.check(folder: folder)
    } catch {
      throw CheckRefusal(error, console)
    }
    guard let hold else {
      throw refusal(
        .usage, CheckpointDiagnostic.takenCheckpoint, at: 3, "another process saves to '\(folder)'",
        hint: "name another folder, or wait until it has ended")
    }
    let interval = 1_000 * (arguments.number(.checkpointEvery) ?? Self.usualInterval)
    let next = Mutex(ProcessClock.elapsedMicroseconds + interval)
    request.options.checkpoints = Checkpoints(
      store,
      isDue: { _ in next.withLock { ProcessClock.elapsedMicroseconds >= $0 } },
      tell: { next.withLock { $0 = ProcessClock.elapsedMicroseconds + interval } })
    // Every search notes deadlocks, so '--no-expect' may differ between its parts.
    let named = subject.properties.filter { $0 != "NoDeadlock" }
    request.options.subject =
      (["nocturne", ProductVersion.text, "check"] + subject.words.map(CommandLineText.quoted)
      + named.flatMap { ["--property", CommandLineText.quoted($0)] }
      + (subject.digest.map { ["(\($0))"] } ?? [])).joined(separator: " ")
    request.resumes = resumes
    return hold
  }

  private func refusal(
    _ exit: ExitCode, _ code: some DiagnosticCode, at place: Int, _ message: String, hint: String
  ) -> CheckRefusal {
    CheckRefusal(exit, words, at: place, code, message, hint: hint)
  }

  /// What became of a checkpoint.
  func refusal(_ error: CheckpointError) -> CheckRefusal {
    switch error {
    case .unsaved(let error):
      let (name, reason) = Self.words(error)
      return refusal(
        .inputOutput, CheckpointDiagnostic.unwrittenCheckpoint, block: name, reason,
        hint: hasHead
          ? "an earlier checkpoint is whole: make room, and go on with '--resume \(folder)'"
          : "make room, or name a folder on another disk, and start again")
    case .store(.refused(let name, let reason)):
      return refusal(
        .inputOutput, CheckpointDiagnostic.damagedCheckpoint, block: name, reason,
        hint: "see who may read the file")
    case .store(.missing(let name)):
      return refusal(
        .badInput, CheckpointDiagnostic.damagedCheckpoint, block: name,
        "this part of the checkpoint is missing",
        hint: "start again in another folder")
    case .damaged(let name):
      return refusal(
        .badInput, CheckpointDiagnostic.damagedCheckpoint, block: name,
        "this part of the checkpoint is not as it was written",
        hint: "start again in another folder")
    case .other(let subject):
      return refusal(
        .badInput, CheckpointDiagnostic.otherCheckpoint, block: "head",
        "the checkpoint belongs to another search",
        hint: "it belongs to: \(subject.isEmpty ? "an unknown search" : subject)")
    case .compound:
      return refusal(
        .usage, CheckpointDiagnostic.notCheckpointed, at: 2,
        "a scenario's search with partial-order reduction cannot be saved",
        hint: "leave '--reduce' or '--\(resumes ? "resume" : "checkpoint")' out")
    case .formulas:
      return refusal(
        .usage, CheckpointDiagnostic.notCheckpointed, at: 2,
        "only temporal formulas are checked, and their graph is not saved",
        hint:
          "check a state property too, or leave '--\(resumes ? "resume" : "checkpoint")' out"
      )
    }
  }

  private static func words(_ error: BlockStoreError) -> (name: String, reason: String) {
    switch error {
    case .missing(let name): (name, "it is missing")
    case .refused(let name, let reason): (name, reason)
    }
  }

  private func refusal(
    _ exit: ExitCode, _ code: CheckpointDiagnostic, block: String, _ message: String, hint: String
  ) -> CheckRefusal {
    CheckRefusal(exit, block: block, of: folder, code, message, hint: hint)
  }
}
