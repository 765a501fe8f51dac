import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension Subcommand {
  static let history = Subcommand(
    summary: "Check that a history of Jepsen is linearizable",
    details: """
      FILE holds Jepsen's operations as EDN maps, as JSON objects, or as lines of its log; '-' is \
      standard input. The functions are read, write, cas, get, put and append. An operation that \
      ends with 'fail' had no effect; one that ends with 'info', or not at all, may have had one. \
      The exit code is 0 if every file is linearizable, 1 if one is not, and 2 if the search \
      reached its limit or no operation succeeded.
      """,
    operands: Operands("check FILE…", count: 2...Operands.many, kind: .verb(["check"]))
  ) { call throws(RunFailure) in try call.checkHistories() }
}

extension Option {
  package static let model = valueOption(
    "model", "MODEL", .word(["register", "kv"]), [.history],
    "One register with compare-and-set, or one for each key (default: register)")
  package static let initial = valueOption(
    "initial", "VALUE", .datum, [.history],
    "The value of each register at the start, in EDN or JSON (default: nil)")
  package static let limit = valueOption(
    "limit", "N", .integer(1...2_000_000_000), [.history],
    "Give up on a file after N steps of the search (default: \(HistoryCheck.defaultLimit))")
}

extension Invocation {
  fileprivate func checkHistories() throws(RunFailure) -> ExitCode {
    var report = HistoryReport()
    var diagnostics = [Diagnostic]()
    var exit = ExitCode.met
    let initial = arguments.stringValue(.initial).flatMap(RegisterModel.Value.init(edn:)) ?? .empty
    for operand in arguments.operands.dropFirst() {
      let path = operand == "-" ? FileSystem.standardInput : operand
      let file: HistoryFile
      do {
        let input = try InputFile(path, as: .history)
        file = HistoryFile(
          name: path, bytes: input.bytes, isQuotable: input.isQuotable,
          hasKeys: arguments.stringValue(.model) == "kv", initial: initial)
      } catch {
        diagnostics.append(error.diagnostic)
        exit = exit.combined(with: FileSystem.kind(of: path) == nil ? .badInput : .inputOutput)
        continue
      }
      guard let check = file.check(limit: arguments.intValue(.limit) ?? HistoryCheck.defaultLimit)
      else {
        diagnostics += [file.error ?? file.disorder].compactMap(\.self)
        exit = exit.combined(with: .badInput)
        continue
      }
      report.files.append((path, check))
      if arguments.has(.json) { continue }
      console.write(HistoryReport.blocks(of: check, path: path).text)
      guard let conflict = check.conflict else { continue }
      let words =
        ["history", "check", operand] + [Option.model, .initial].flatMap(arguments.words)
      FailurePage(conflict, path: path, command: CommandLineText.shellLine(words))
        .save(
          subject: "history", details: path.split(separator: "/").map(String.init), arguments,
          console)
    }
    exit = exit.combined(with: ExitCode(report.outcome))
    if exit == .badInput { throw .diagnostics(diagnostics) }
    if arguments.has(.json) {
      console.writeLine(report.json(exit: Int(exit.rawValue), diagnostics: diagnostics))
    }
    console.writeError(diagnostics.rendered)
    return exit
  }
}
