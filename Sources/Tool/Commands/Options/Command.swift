/// The names of the subcommands of `nocturne`.
public enum Command: String, CaseIterable, Sendable {
  case run, replay, hunt, capacity, check, spec, ltl, history, ledger, audit, report, merge,
    results, shrink
  case claims, list, new, build, explain, bench, completion, help, version

  /// The command's help text and implementation. A program that lacks the command has `help`.
  func subcommand(in program: Program) -> Subcommand {
    switch self {
    case .completion: .completion
    case .explain: .explain
    case .help: .help
    case .new: .new
    case .build: .build
    case .version: .version
    case .run: .run
    case .replay: .replay
    case .hunt: .hunt
    case .capacity: .capacity
    case .list: .list
    case .claims: .claims
    case .history: .history
    case .audit: program.audit?.audit ?? .help
    case .ledger: program.audit?.ledger ?? .help
    case .bench: .bench
    case .shrink: .shrink
    case .ltl: .logic
    case .check: .check
    case .spec: .specification
    case .report: .report
    case .merge: .merge
    case .results: .results
    }
  }
}
