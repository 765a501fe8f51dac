import NocturneDiagnostics
import NocturneKit
import NocturneHost
import NocturneOutcomes

extension RuntimeFailure {
  /// Whether the child hangs or is not deterministic. Other failures may be due to one run, such as
  /// a candidate of the shrinker that has too few nodes.
  package var isHangOrNondeterminism: Bool {
    child?.kind == .timedOut || child?.kind == .nondeterministic
  }
}

/// An error that prevents a scenario from running to its end.
///
/// It is indirect, so that a function that throws it needs no code to copy a whole scenario.
public indirect enum RunFailure: Error, CustomStringConvertible {
  /// The file or an override is wrong.
  case diagnostics([Diagnostic])
  /// The command line is wrong.
  case usage([Diagnostic])
  /// A schedule's step cannot be followed.
  case step(ScenarioCase, path: String, ScheduleError)
  /// A file could not be read or written.
  case file(FileError)
  /// The second process of a verification failed.
  case secondProcess(String)
  /// The child process of `--node` failed outside a seeded run.
  case childFailed(ChildFailure)
  /// A node trapped, or the child process of `--node` failed in a seeded run.
  case trap(RuntimeFailure)
  /// A node or a model trapped during model checking.
  case searchTrap(Diagnostic, replay: String)
  /// The run that should be shrunk violates no property.
  case nothingToShrink(Diagnostic)
  /// A checkpoint or spill file of `check` could not be read or written.
  case storage([Diagnostic])
  /// The model checker found a model inconsistent.
  case internalFault([Diagnostic])

  /// The error as the command line prints it.
  public var description: String {
    switch self {
    case .diagnostics, .usage, .step, .nothingToShrink, .storage, .internalFault:
      return diagnostics.rendered
    case .searchTrap(_, let replay): return diagnostics.rendered + Self.text("replay: \(replay)")
    case .file(let error): return Self.text("error: \(error)")
    case .secondProcess(let output):
      return Self.text(
        "error: the second process failed [internal]",
        output.split(separator: "\n").map(String.init))
    case .childFailed(let failure): return Self.childText(failure.summary, failure.details)
    case .trap(let trap):
      if let child = trap.child {
        return Self.childText("\(trap)", child.details)
          + (trap.replay.isEmpty ? "" : Self.text("replay: \(trap.replay)"))
      }
      let hint = trap.event.map {
        "hint: 'replay --until \($0.step - 1) --trace text' shows the events and states before it; "
          + "a debug build prints the reason\n"
      }
      return Self.text("error: \(trap)") + Self.text("replay: \(trap.replay)") + (hint ?? "")
    }
  }

  /// The errors that have a position in the scenario or the command line.
  package var diagnostics: [Diagnostic] {
    switch self {
    case .diagnostics(let diagnostics), .usage(let diagnostics), .storage(let diagnostics),
      .internalFault(let diagnostics):
      diagnostics
    case .step(let scenarioCase, let path, let error):
      [Self.scheduleDiagnostic(scenarioCase, path, error)]
    case .nothingToShrink(let diagnostic), .searchTrap(let diagnostic, _): [diagnostic]
    case .childFailed(let failure): [Self.childDiagnostic(failure.summary)]
    case .trap(let trap) where trap.child != nil: [Self.childDiagnostic("\(trap)")]
    case .file, .secondProcess, .trap: []
    }
  }

  private static func text(_ line: String, _ details: [String] = []) -> String {
    ([line] + details.map { "  " + $0 }).map { $0.printable() + "\n" }.joined()
  }

  private static func childText(_ message: String, _ details: [String]) -> String {
    text("error: \(message) [\(UsageDiagnostic.childFailed.rawValue)]", details)
  }

  private static func childDiagnostic(_ message: String) -> Diagnostic {
    Diagnostic(
      file: "--node", position: SourcePosition(line: 1, column: 1),
      code: UsageDiagnostic.childFailed,
      message: message)
  }

  package static func storedResultError(_ path: String, _ message: String, hint: String)
    -> RunFailure
  {
    .diagnostics(
      .wholeFileError(path, StoredResultDiagnostic.unreadableRecord, message, hint: hint))
  }

  /// Another version has stored something that this one cannot read or continue.
  package static func otherVersionError(_ path: String, _ message: String, hint: String)
    -> RunFailure
  {
    .diagnostics(.wholeFileError(path, StoredResultDiagnostic.otherVersion, message, hint: hint))
  }

  /// A stored result or plan cannot be trusted.
  package static func damagedResultError(_ path: String) -> RunFailure {
    if FileSystem.isLink(path) {
      return .storedResultError(
        path, "it is a link", hint: "a folder of results holds none; replace it by a copy")
    }
    return .storedResultError(
      path, "the result is damaged: one of its files was changed, cut off or removed",
      hint: "restore it from a copy, or move it away and run the command again")
  }

  private static func scheduleErrorHint(_ reason: ScheduleError.Reason, _ pending: [String])
    -> String
  {
    switch reason {
    case .timeInPast: "steps come in the order of time; leave out 'at' for the earliest instant"
    case .noLivenessPhase: "one 'heal' in a schedule, and only where the scenario has 'liveness'"
    case .notConnected: "the system needs connections, and both servers must be up"
    case .tooManyNodesDown: "let another node recover first, or raise 'down' under 'assumes'"
    case .cannotForge:
      "the sender must be under 'byzantine', and able to make the message from those sent to Byzantine nodes"
    case .wrongChoices(let options):
      options.isEmpty
        ? "the node makes no choice in this step"
        : "the highest answers that the node's choices allow: \(options.map { $0 - 1 })"
    case .writeNotPending(let count): "the node's pending writes count from 1, and it has \(count)"
    case .inputNotPending, .unknownNode:
      pending.isEmpty
        ? "nothing is pending then" : "pending then: " + pending.joined(separator: "; ")
    }
  }

  /// The maximum number of pending inputs in a hint.
  private static let maxPending = 6

  private static func scheduleDiagnostic(
    _ scenarioCase: ScenarioCase, _ path: String, _ impossible: ScheduleError
  ) -> Diagnostic {
    var pending = impossible.pending
    let others = pending.count - maxPending
    if others > 0 {
      let isCut = pending.count == ScheduleError.maxPending
      pending = pending.prefix(maxPending) + ["and \(isCut ? "at least " : "")\(others) more"]
    }
    let place = scenarioCase.location(ofStep: impossible.step)
    return Diagnostic(
      in: place?.text ?? SourceText(name: path, bytes: []), at: place?.range ?? 0..<0,
      code: RunDiagnostic.impossibleStep,
      message:
        "step \(impossible.step + 1) of the schedule of case '\(scenarioCase.name)' \(impossible.reason)",
      hint: scheduleErrorHint(impossible.reason, pending))
  }
}
