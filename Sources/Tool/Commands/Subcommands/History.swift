import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension Subcommand {
  static let history = Subcommand(
    summary: "Check that a Jepsen history is linearizable",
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
    "Whether the history uses one compare-and-set register, or one for each key (default: register)"
  )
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
    for operand in arguments.operands.dropFirst() {
      exit = exit.combined(with: checkHistory(operand, &report, &diagnostics))
    }
    if exit == .badInput { throw .diagnostics(diagnostics) }
    if arguments.has(.json) {
      console.writeLine(
        report.json.output(of: "history", exit: exit.rawValue, diagnostics: diagnostics))
    }
    console.writeError(diagnostics.rendered)
    return exit
  }

  /// Checks one file, prints its answer and writes its result.
  private func checkHistory(
    _ operand: String, _ report: inout HistoryReport, _ diagnostics: inout [Diagnostic]
  ) -> ExitCode {
    let path = operand == "-" ? FileSystem.standardInput : operand
    let options = [Option.model, .initial].flatMap(arguments.words)
    let input: InputFile
    do { input = try InputFile(path, as: .history) } catch {
      let isMissing = FileSystem.kind(of: path) == nil
      let failure: RunFailure = isMissing ? .diagnostics([error.diagnostic]) : .file(error)
      VerdictWriter(self, ["check", path] + options, files: [path]).fail(
        failure, isNameMissing: isMissing)
      diagnostics.append(error.diagnostic)
      return failure.exit
    }
    let writer = VerdictWriter(
      self, ["check", path] + options, files: [path], streams: input.bytes)
    writer.begin()
    let file = HistoryFile(
      name: path, bytes: input.bytes, isQuotable: input.isQuotable,
      hasKeys: arguments.stringValue(.model) == "kv",
      initial: arguments.stringValue(.initial).flatMap(RegisterModel.Value.init(edn:)) ?? .empty)
    guard let check = file.check(limit: arguments.intValue(.limit) ?? HistoryCheck.defaultLimit)
    else {
      let errors = [file.error ?? file.disorder].compactMap(\.self)
      writer.fail(.diagnostics(errors))
      diagnostics += errors
      return .badInput
    }
    let own = HistoryReport(files: [(path, check)])
    let text = HistoryReport.blocks(of: check, path: path).text
    report.files += own.files
    if !arguments.has(.json) {
      console.write(text)
      let command = CommandLineText.shellLine(["history", "check", operand] + options)
      check.conflict.map { FailurePage($0, path: path, command: command) }?.save(
        subject: "history", details: path.split(separator: "/").map(String.init), arguments,
        console)
    }
    return writer.finish(ExitCode(own.outcome), json: own.json, text: text)
  }
}
