import Host
import Reporting
import Runner

extension Subcommand {
  static let results = Subcommand(
    summary: "List or show the results on disk",
    details: """
      'list' takes a part of a path to filter by, and 'show' a path as 'list' prints it. Damaged results and unfinished \
      plans have rows too. 'show' exits as the result did.
      """,
    operands: Operands("list [TEXT] | show PATH", count: 1...2, kind: .verb(["list", "show"]))
  ) { arguments, console, _ in
    let word = arguments.operands.dropFirst().first ?? ""
    if arguments.operands[0] == "show" { return showResult(word, arguments, console) }
    let rows = ResultRow.all(below: arguments.resultsFolder, console)
      .filter { word.isEmpty || $0.path.contains(word) }
    if arguments.has(.json) {
      console.writeLine((["rows": rows.map(\.json)] as JSONObject).output(of: "results", exit: 0))
    } else {
      console.write(ResultRow.text(of: rows))
    }
    return .met
  }
}

private func showResult(_ path: String, _ arguments: ParsedArguments, _ console: any Console)
  -> ExitCode
{
  func fail(_ message: String, hint: String) -> ExitCode {
    let (line, end) = (CommandLineText(["results"] + arguments.operands), arguments.operands.count)
    let diagnostic =
      path.isEmpty
      ? line.diagnostic(UsageDiagnostic.missingOperand, at: end, message, hint: hint)
      : line.diagnostic(OptionDiagnostic.badValue, at: end, message, hint: hint)
    return Command.failWithDiagnostics(
      [diagnostic], path.isEmpty ? .usage : .badInput, arguments, console)
  }
  let places = path.isEmpty ? [] : [Path.join(arguments.resultsFolder, path), path]
  let root = places.first { FileSystem.kind(of: $0) == .folder } ?? ""
  let rows = ResultRow.all(below: root, console)
  guard rows.count == 1 else {
    return fail(
      "'show' needs the path of exactly one result",
      hint: "'nocturne results list' prints the paths")
  }
  let result = StoredResult(Path.join(root, rows[0].path))
  if result.isDamaged {
    return RunFailure.damagedResultError(result.path).printError(arguments, console)
  }
  let text = result.readTextFile(arguments.has(.json) ? "result.json" : "report.txt")
  if text.isEmpty {
    return fail("the run has no result yet", hint: "run it again, or merge its shards")
  }
  console.write(text)
  return rows[0].exit
}
