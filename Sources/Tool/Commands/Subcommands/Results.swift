import Reporting
import Host
import Runner

extension Subcommand {
  static let results = Subcommand(
    summary: "List, show or query the results on disk",
    details: """
      'list' takes a part of a path to filter by, 'show' a path as 'list' prints it, and 'query' a SELECT of SQLite. \
      \(indexViews). Damaged results and unfinished plans have rows too. 'show' exits as the result did.
      """,
    operands: Operands(
      "list [TEXT] | show PATH | query SQL", count: 1...2, kind: .verb(["list", "show", "query"]))
  ) { arguments, console, _ in
    let (verb, word) = (arguments.operands[0], arguments.operands.dropFirst().first ?? "")
    func failWithQueryError(_ message: String, hint: String) -> ExitCode {
      let diagnostic = CommandLineText(["results"] + arguments.operands)
        .diagnostic(
          StoredResultDiagnostic.badQuery, at: arguments.operands.count, message, hint: hint)
      return Command.failWithDiagnostics(
        [diagnostic], word.isEmpty ? .usage : .badInput, arguments, console)
    }
    do throws(ResultIndex.Failure) {
      if verb == "show" {
        let places = word.isEmpty ? [] : [Path.join(arguments.resultsFolder, word), word]
        let root = places.first { FileSystem.kind(of: $0) == .folder } ?? ""
        let rows = try ResultIndex(root, console).run("SELECT path, exit FROM results").rows
        guard rows.count == 1 else {
          return failWithQueryError(
            "'show' needs the path of exactly one result",
            hint: "'nocturne results list' prints the paths")
        }
        let result = StoredResult(Path.join(root, rows[0][0] ?? ""))
        if result.isDamaged {
          return RunFailure.damagedResultError(result.path).printError(arguments, console)
        }
        let text = result.readTextFile(arguments.has(.json) ? "result.json" : "report.txt")
        if text.isEmpty {
          return failWithQueryError(
            "the run has no result yet", hint: "run it again, or merge its shards")
        }
        console.write(text)
        return rows[0][1].flatMap { Int32($0) }.flatMap(ExitCode.init(rawValue:)) ?? .badInput
      }
      let index = try ResultIndex(arguments.resultsFolder, console)
      let result = verb == "list" ? try index.run(listQuery, [word]) : try index.run(word)
      console.write(arguments.has(.json) ? result.json : result.text)
      return .met
    } catch {
      return failWithQueryError(error.message, hint: indexViews)
    }
  }

  private static let indexViews =
    "Tables: results(path, kind, scenario, variant, name, seeds, exit, completed, digest, command), verdicts(path, "
    + "property, verdict, met, replay), latencies(path, stage, count, mean, p50, p99, max) in microseconds"

  private static let listQuery = """
    SELECT path, CASE exit WHEN 0 THEN 'yes' WHEN 2 THEN 'undecided' WHEN 65 THEN 'DAMAGED' ELSE 'NO' END AS met, seeds,
      (SELECT group_concat(property, ' ') FROM verdicts v WHERE v.path = r.path AND verdict = 'violated') AS violated
      FROM results r WHERE instr(path, ?1) ORDER BY path
    """
}
