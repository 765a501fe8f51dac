import Diagnostics
import Faults
import Outcomes
import Scenarios
import Simulation

/// Why a scenario could not be run to its end.
enum RunFailure: Error {
  /// The file or an override is wrong.
  case diagnostics([Diagnostic])
  /// The command line is wrong.
  case usage([Diagnostic])
  /// A schedule's step cannot be followed.
  case step(ScenarioCase, path: String, ScheduleError)
  /// A file could not be read or written.
  case file(FileError)
  /// The second process of a verification failed.
  case child(String)
  /// A node trapped.
  case trap(Trap)

  /// Why a seed of a case could not be run.
  static func seed(_ one: ScenarioCase, path: String, _ failure: SeedFailure) -> RunFailure {
    switch failure {
    case .draw(let diagnostics): .diagnostics(diagnostics)
    case .trap(let trap): .trap(trap)
    case .step(let error): .step(one, path: path, error)
    }
  }

  /// Something is wrong with results that were handed in.
  static func record(_ path: String, _ message: String, hint: String) -> RunFailure {
    let start = SourcePosition(line: 1, column: 1)
    return .diagnostics([
      Diagnostic(
        file: path, position: start, code: RecordDiagnostic.unreadableRecord, message: message,
        hint: hint)
    ])
  }

  /// A stored result or plan cannot be trusted.
  static func damaged(_ path: String) -> RunFailure {
    .record(
      path, "the result is damaged: it was changed, or another version wrote it",
      hint: "remove it, and run the scenario again")
  }

  /// The value of an option cannot be used with this input.
  static func option(
    _ option: Option, _ arguments: ParsedArguments, _ code: some DiagnosticCode, _ message: String,
    hint: String
  ) -> RunFailure {
    let value = arguments.text(option).map { [$0] } ?? []
    let words = [arguments.command.rawValue] + arguments.operands + ["--\(option.name)"] + value
    return .usage([
      CommandLineText(words).diagnostic(code, at: words.count - 1, message, hint: hint)
    ])
  }

  /// Tells the user, also in a document if one is asked for.
  func refuse(_ arguments: ParsedArguments, _ console: any Console) -> ExitCode {
    let (exit, diagnostics) = tell(console)
    Command.document(diagnostics, exit, arguments, console)
    return exit
  }

  /// Tells the user; what the shell and a document should see.
  func tell(_ console: any Console) -> (exit: ExitCode, diagnostics: [Diagnostic]) {
    switch self {
    case .diagnostics(let diagnostics):
      console.writeError(diagnostics.rendered)
      return (.badInput, diagnostics)
    case .usage(let diagnostics):
      console.writeError(diagnostics.rendered)
      return (.usage, diagnostics)
    case .file(let error): return (Command.report(error, console), [error.diagnostic])
    case .trap(let trap):
      console.writeErrorLine("error: \(trap)")
      if let step = trap.event?.step {
        console.writeErrorLine(
          "hint: 'replay --until \(step - 1) --trace text' shows the events and states before it; "
            + "a debug build prints the reason")
      }
      return (.unmet, [])
    case .child(let words):
      console.writeErrorLine("error: the second process failed: \(words) [internal]")
      return (.internalFault, [])
    case .step(let one, let path, let impossible):
      let diagnostic = Self.diagnostic(one, path, impossible)
      console.writeError([diagnostic].rendered)
      return (.badInput, [diagnostic])
    }
  }

  private static func hint(_ reason: ScheduleError.Reason, _ pending: [String]) -> String {
    switch reason {
    case .past: "steps come in the order of time; leave out 'at' for the earliest instant"
    case .nothingHeals: "one 'heal' in a schedule, and only where the scenario has 'liveness'"
    case .unsayable:
      "the sender must be under 'byzantine', and the system must know that it can sign this message alone"
    case .nothingWaits, .unknownNode:
      pending.isEmpty
        ? "nothing is pending then" : "pending then: " + pending.joined(separator: "; ")
    }
  }

  /// More pending inputs than this are not listed.
  private static let maxPending = 6

  private static func diagnostic(
    _ one: ScenarioCase, _ path: String, _ impossible: ScheduleError
  ) -> Diagnostic {
    var pending = impossible.pending
    let others = pending.count - maxPending
    if others > 0 {
      let isCut = pending.count == ScheduleError.maxPending
      pending = pending.prefix(maxPending) + ["and \(isCut ? "at least " : "")\(others) more"]
    }
    let place = one.place(ofStep: impossible.step)
    return Diagnostic(
      in: place?.text ?? SourceText(name: path, bytes: []), at: place?.range ?? 0..<0,
      code: RunDiagnostic.impossibleStep,
      message:
        "step \(impossible.step + 1) of the schedule of case '\(one.name)' \(impossible.reason)",
      hint: hint(impossible.reason, pending))
  }
}
