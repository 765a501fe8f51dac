import Diagnostics
import Reporting

extension Subcommand {
  static let results = Subcommand(
    summary: "List, show or query the results on disk",
    details: """
      'list' takes a part of a path to filter by, 'show' a path as 'list' prints it, and 'query' a SELECT of SQLite. \
      \(indexViews). The index is index.sqlite in the folder of results; remove it at any time, and it is made anew.
      """,
    operands: Operands(
      "list [TEXT] | show PATH | query SQL", count: 1...2, kind: .verb(["list", "show", "query"]))
  ) { arguments, console, _ in
    let (verb, word) = (arguments.operands[0], arguments.operands.dropFirst().first ?? "")
    func refuse(_ message: String, hint: String) -> ExitCode {
      let finding = CommandLineText(["results"] + arguments.operands)
        .finding(RecordFinding.badQuery, at: arguments.operands.count, message, hint: hint)
      return Command.refuse([finding], word.isEmpty ? .usage : .badInput, arguments, console)
    }
    if verb == "show" {
      let folders = [Path.join(arguments.resultsFolder, word), word].map {
        word.isEmpty ? [] : StandingResult.all(below: $0)
      }
      let name = arguments.has(.json) ? RecordedRun.resultFile : "report.txt"
      guard let folder = folders.first(where: { $0.count == 1 })?.first,
        let bytes = try? FileSystem.content(of: Path.join(folder, name))
      else {
        return refuse(
          "'show' needs the path of exactly one result",
          hint: "'nocturne results list' prints the paths")
      }
      console.write(String(decoding: bytes, as: UTF8.self))
      return .met
    }
    do throws(ResultIndex.Failure) {
      let index = try ResultIndex.open(arguments.resultsFolder)
      let result = verb == "list" ? try index.run(listQuery, [word]) : try index.run(word)
      console.write(arguments.has(.json) ? result.json : result.text)
      return .met
    } catch {
      return refuse(error.message, hint: indexViews)
    }
  }

  private static let indexViews =
    "Tables: results(path, kind, scenario, variant, name, seeds, exit, completed, digest, command), verdicts(path, "
    + "property, verdict, met, replay), latencies(path, stage, count, mean, p50, p99, max) in microseconds"

  private static let listQuery = """
    SELECT path, CASE exit WHEN 0 THEN 'yes' WHEN 2 THEN 'undecided' ELSE 'NO' END AS met, seeds,
      (SELECT group_concat(property, ' ') FROM verdicts v WHERE v.path = r.path AND verdict = 'violated') AS violated
      FROM results r WHERE instr(path, ?1) ORDER BY path
    """
}
