import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension Subcommand {
  static let capacity = Subcommand(
    summary: "Find the highest load that meets a latency bound, and the bottleneck",
    details: """
      For each case, this command varies the rate of the clients' open-loop load, and runs several \
      seeds at each rate. The latency bounds come from --latency and from 'expect:', such as \
      'final.p99: at most 300 ms'. A load passes only if every request is answered, no backlog \
      grows, no property is violated, and there are enough samples.
      """,
    operands: Operands("SCENARIO", count: 1...1, kind: .scenario)
  ) { call throws(RunFailure) in try call.findCapacity() }
}

extension Invocation {
  fileprivate func findCapacity() throws(RunFailure) -> ExitCode {
    Interrupt.installHandlers()
    var selection = arguments.scenarioSelection(arguments.operands[0])
    for text in arguments.stringValues(.latency) { selection.settings.append(try bound(text)) }
    let input = try LoadedScenario(selection, program.systems, command: "capacity")
    console.writeError(input.warnings.rendered)
    let progress = ProgressBar(on: console, total: 0, unit: "loads tried")
    var search = CapacitySearch(
      input, jobs: arguments.intValue(.jobs), hasFixedSeeds: arguments.seeds != nil)
    search.precision = arguments.intValue(.precision)
    search.onProbe = { progress.advance() }
    let result = Result { () throws(RunFailure) in try search.run() }
    progress.finish()
    let report = try result.get()
    var exit = ExitCode(report.outcome)
    var diagnostics = input.warnings
    let seeds =
      arguments.seeds == nil ? [] : ["--seeds", "\(input.seeds.first)..\(input.seeds.last)"]
    if !arguments.has(.json) {
      let command = arguments.sameScenario(for: .capacity, arguments.words(of: .latency) + seeds)
      console.write(arguments.has(.verbose) ? report.text : report.summary(command: command))
    }
    do throws(FileError) { try save(report, of: input, options: seeds) } catch {
      exit = exit.combined(with: RunFailure.file(error).record(arguments, console).exit)
      diagnostics.append(error.diagnostic)
    }
    if arguments.has(.json) {
      console.writeLine(
        report.json.output(of: "capacity", exit: exit.rawValue, diagnostics: diagnostics))
    }
    return exit
  }

  /// Converts a value of `--latency` to an expectation.
  private func bound(_ text: String) throws(RunFailure) -> Setting {
    let parts = text.split(separator: "=").map(String.init)
    guard parts.count == 2, LatencyRecord.split(figure: parts[0]) != nil else {
      throw .optionError(
        .latency, arguments, OptionDiagnostic.badValue, "'\(text)' is not a bound on a latency",
        hint: "write a stage, a statistic and a time, as in final.p99=300ms or reply.mean=1s")
    }
    return Setting(key: "expect." + parts[0], value: "at most " + parts[1])
  }

  /// Writes the result's folder, and with `--report` a page beside it.
  private func save(_ report: CapacityReport, of input: LoadedScenario, options: [String])
    throws(FileError)
  {
    let seeds = arguments.seeds == nil ? [] : ["seeds=\(input.seeds)"]
    let words = ["capacity"] + arguments.stringValues(.case) + input.changes + seeds
    let folder = [input.cases[0].scenario.name, words.joined(separator: ",")]
      .map(FileName.percentEncoded).joined(separator: "/")
    let command = CommandLineText.recordedCommand(
      ["capacity", input.source.reference] + input.source.selectingArguments + options)
    try ResultFolder(
      report, exit: ExitCode(report.outcome).rawValue, at: folder,
      settings: RunSettings(command: command, settings: [])
    ).write(below: arguments.resultsFolder)
    guard arguments.has(.report) else { return }
    let path = try arguments.resultPath(folder + ".html")
    try ChecksummedFile.writeHTML(page: report.html, at: path)
    console.writeErrorLine("report: \(path)")
  }
}
