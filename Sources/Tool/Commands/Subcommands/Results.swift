import NocturneHost
import NocturneReporting
import NocturneRunner

extension Subcommand {
  static let results = Subcommand(
    summary: "List or show the results on disk",
    details: """
      'list' prints the stored results, including damaged and unfinished ones. Add TEXT to see \
      only the paths that contain it. 'show' takes a path that 'list' has printed, and exits with \
      the exit code of that result.
      """,
    operands: Operands("list [TEXT] | show PATH", count: 1...2, kind: .verb(["list", "show"]))
  ) { call throws(RunFailure) in
    let word = call.arguments.operands.dropFirst().first ?? ""
    return call.arguments.operands[0] == "show" ? try call.showResult(word) : call.listResults(word)
  }
}

extension Invocation {
  fileprivate func listResults(_ filter: String) -> ExitCode {
    let rows = ResultRow.all(below: arguments.resultsFolder, console.writeErrorLine)
      .filter { filter.isEmpty || $0.path.contains(filter) }
    if arguments.has(.json) {
      console.writeLine((["rows": rows.map(\.json)] as JSONObject).output(of: "results", exit: 0))
    } else {
      console.write(ResultRow.text(of: rows))
    }
    return .met
  }

  fileprivate func showResult(_ path: String) throws(RunFailure) -> ExitCode {
    func error(_ message: String, hint: String) -> RunFailure {
      let end = arguments.operands.count
      return path.isEmpty
        ? line.usageError(UsageDiagnostic.missingOperand, at: end, message, hint: hint)
        : line.inputError(OptionDiagnostic.badValue, at: end, message, hint: hint)
    }
    let places = path.isEmpty ? [] : [Path.join(arguments.resultsFolder, path), path]
    let root = places.first { FileSystem.kind(of: $0) == .folder } ?? ""
    let rows = ResultRow.all(below: root, console.writeErrorLine)
    guard rows.count == 1 else {
      throw error(
        "'show' needs the path of exactly one result",
        hint: "'nocturne results list' prints the paths")
    }
    let result = StoredResult(Path.join(root, rows[0].path))
    if result.isUnreadable { throw result.error }
    let text = result.readTextFile(arguments.has(.json) ? "result.json" : "report.txt")
    if text.isEmpty {
      throw error("the run has no result yet", hint: "run it again, or merge its shards")
    }
    console.write(text)
    return rows[0].exit
  }
}
