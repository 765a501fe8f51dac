import NocturneKit
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension Subcommand {
  static let report = Subcommand(
    summary: "Turn results into a page, export their numbers, or compare two results",
    details: """
      RESULT is a folder with the results of any commands, or the name of a scenario, which means \
      results/<scenario>. The page is written to report.html, or to the file that --out names. \
      Other formats go to standard output by default.
      The exit code is 1 if any result has failed. Otherwise it is 2 if a result is \
      inconclusive, missing or damaged. With --compare, it is also 1 if RESULT is slower than \
      the baseline, and 2 if the comparison is inconclusive.
      """,
    operands: Operands("RESULT…", count: 1...Operands.many),
    action: catchingDamagedResults { call throws(RunFailure) in try call.runReportCommand() })
}

extension Invocation {
  fileprivate func runReportCommand() throws(RunFailure) -> ExitCode {
    let form = try outputFormat()
    let path = arguments.stringValue(.out) ?? (form == "html" ? "report.html" : nil)
    let file = path.map { ReportFile($0, form: form) }
    do { return try report(as: form, to: file) } catch {
      // An earlier report may be green, so it must not stay as the answer.
      if let file, file.isEarlierReport {
        let result = ReportedResult(
          name: "report", text: error.description, at: arguments.operands[0],
          exit: error.exit.rawValue)
        let document = ResultsDocument([result])
        try? file.write(form == "txt" ? error.description : document.render(as: form, page: nil))
      }
      throw error
    }
  }

  private func report(as form: String, to file: ReportFile?) throws(RunFailure) -> ExitCode {
    let results = try ResultSet(arguments.operands, console.writeErrorLine)
    if let name = arguments.stringValue(.compare) {
      let baseline = try ResultSet([name], console.writeErrorLine)
      let (comparison, exit) = try results.compare(with: baseline, arguments, console)
      let text =
        switch form {
        case "json": comparison.json(exit: Int(exit.rawValue)) + "\n"
        case "html":
          comparison.html(
            of: (results.name, results.document.run), against: (name, baseline.document.run))
        default: comparison.renderText(of: results.name, against: name)
        }
      try deliver(text, to: file)
      return exit
    }
    let document = results.document
    if file != nil {
      console.writeErrorLine(document.verdict)
      if results.exit == .met { console.writeErrorLine(ResultsDocument.ageNote) }
    }
    try deliver(document.render(as: form, page: results.fullReport(program.systems)), to: file)
    return results.exit
  }

  /// Writes the text to the file, or prints it if there is none.
  private func deliver(_ text: String, to file: ReportFile?) throws(RunFailure) {
    guard let file else { return console.write(text) }
    do { try file.write(text) } catch { throw .file(error) }
    console.writeErrorLine("report: \(file.path)")
  }

  /// Returns the output format. The options and the file's extension must agree.
  private func outputFormat() throws(RunFailure) -> String {
    let all = ["html", "json"] + ExportFormat.allCases.map(\.rawValue)
    let forms = arguments.has(.compare) ? ["txt", "json", "html"] : all
    let chosen = arguments.has(.json) ? "json" : arguments.stringValue(.format)
    let parts = Path.name(of: arguments.stringValue(.out) ?? "").lowercased().split(separator: ".")
    guard let suffix = parts.dropFirst().last.map(String.init) else { return chosen ?? forms[0] }
    let implied = ["md": "markdown", "xml": "junit", "htm": "html"][suffix] ?? suffix
    if let chosen, !all.contains(implied) { return chosen }
    if forms.contains(implied), chosen ?? implied == implied { return implied }
    throw .optionError(
      .out, arguments, OptionDiagnostic.badValue,
      "this report cannot be written to a '.\(suffix)' file",
      hint: "end the name in ." + (chosen ?? forms.joined(separator: ", .")))
  }
}

extension ResultsDocument {
  /// - Parameter form: `html`, `json`, or a format of `--format`.
  fileprivate func render(as form: String, page: @autoclosure () -> FullReport?) -> String {
    form == "json" ? json + "\n" : ExportFormat(rawValue: form).map(render) ?? html(with: page())
  }
}

extension ResultSet {
  fileprivate func fullReport(_ systems: Registry<SystemEntry>) -> FullReport? {
    guard let report = document.run else { return nil }
    var commands = [String]()
    var diagrams = [(name: String, diagram: SpaceTimeDiagram)]()
    for run in runs {
      var plan = run.plan
      plan.outline.seeds = run.report.seeds
      if run.missingCaseCount != 0 {
        plan.source.caseName = run.report.cases.count == 1 ? run.report.cases[0].name : nil
      }
      commands.append(ShellQuoting.commandLine(plan.command))
      if diagrams.count >= 3 { continue }
      // Another version's seed may give another run today.
      if versions == [ProductVersion.text],
        let input = try? LoadedScenario(run.plan, in: run.path, systems)
      {
        diagrams += Recordings(of: input).diagrams(of: run.report)
      } else {
        diagrams += run.report.cases.compactMap { item in
          SpaceTimeDiagram(item).map { (name: item.name, diagram: $0) }
        }.prefix(3)
      }
    }
    var page = FullReport(report, commands: commands, diagrams: diagrams)
    page.versions = versions
    return page
  }

  /// The figures to compare.
  ///
  /// - Throws: Unless there is a run, and only one of each scenario.
  private func comparedRun() throws(RunFailure) -> RunReport {
    for run in runs {
      let paths = runs.filter { $0.report.scenario == run.report.scenario }.map(\.path)
      guard paths.count > 1 else { continue }
      throw .storedResultError(
        name, "there are \(paths.count) different runs of '\(run.report.scenario)' here",
        hint: "name the folders of one; they begin with "
          + paths.prefix(4).joined(separator: " and "))
    }
    guard let run = document.run else {
      throw .storedResultError(
        name, "there is no result of 'run' here", hint: "only runs have figures to compare")
    }
    return run
  }

  fileprivate func compare(
    with baseline: Self, _ arguments: ParsedArguments, _ console: any Console
  )
    throws(RunFailure) -> (BaselineComparison, ExitCode)
  {
    var ours = try comparedRun()
    var theirs = try baseline.comparedRun()
    guard ours.scenario == theirs.scenario else {
      throw .storedResultError(
        baseline.name,
        "the baseline is of '\(theirs.scenario)', but the result is of '\(ours.scenario)'",
        hint: "compare runs of the same scenarios; two files can have the same 'name:'")
    }
    if ours.cases.count + theirs.cases.count == 2, ours.cases[0].name != theirs.cases[0].name {
      ours.cases[0].name += " against " + theirs.cases[0].name
      theirs.cases[0].name = ours.cases[0].name
      console.writeErrorLine("note: two different cases are compared: \(ours.cases[0].name)")
    }
    let pairs = ours.cases.filter { !$0.samples.isEmpty }.compactMap { item in
      theirs.cases.first { $0.name == item.name }.map { (item.name, item.samples, $0.samples) }
    }
    let errors = [ours, theirs].map { $0.cases.reduce(0) { $0 + $1.load.errors } }
    if errors != [0, 0] {
      console.writeErrorLine(
        "note: \(errors[0]) answers are errors, compared with \(errors[1]) in the baseline")
    }
    var comparison = BaselineComparison(pairs, percent: arguments.intValue(.threshold) ?? 2)
    let exit: ExitCode =
      comparison.answer == .slower
      ? .unmet : [.tooFewSeeds, .undecided].contains(comparison.answer) ? .inconclusive : .met
    let doubts: [(exit: ExitCode, reason: String)] = [
      (self.exit, "The result has not passed: \(document.results[0].verdict)."),
      Self.lostVerdict(in: ours, against: theirs),
      (
        baseline.exit == .met ? .met : .inconclusive,
        "The baseline has not passed: \(baseline.document.results[0].verdict)."
      ),
    ]
    let status = doubts.reduce(ExitCode.met) { $0.combined(with: $1.exit) }
    if status != .met {
      let reason = doubts.filter { $0.exit != .met }.map(\.reason).joined(separator: " ")
      let word =
        status != .inconclusive
        ? "failed" : exit == .unmet ? comparison.answer.rawValue : "undecided"
      comparison.overridingAnswer = (word, reason)
      return (comparison, exit.combined(with: status))
    }
    if pairs.isEmpty {
      throw .storedResultError(
        baseline.name, "the two results share no case with requests",
        hint: "run the same cases and seeds for both")
    }
    if pairs.count < ours.cases.count || ours.seeds != theirs.seeds {
      console.writeErrorLine(
        "note: the comparison covers only the seeds that both results share, in the \(pairs.count) shared cases with requests"
      )
    }
    return (comparison, exit)
  }

  /// Returns a property or a case that holds only in the baseline; `.met` if there is none.
  private static func lostVerdict(in ours: RunReport, against theirs: RunReport) -> (
    exit: ExitCode, reason: String
  ) {
    var doubt: String?
    for old in theirs.cases {
      guard let new = ours.cases.first(where: { $0.name == old.name }),
        old.samples.isEmpty || !new.samples.isEmpty
      else {
        doubt = "The case '\(old.name)' of the baseline is missing, or has no requests."
        continue
      }
      for property in old.properties where [.holds, .presumablyHolds].contains(property.verdict) {
        let verdict = new.properties.first { $0.name == property.name }?.verdict
        let change =
          "\(property.name) holds in the baseline, but is \(verdict?.rawValue ?? "not checked") in case '\(new.name)'."
        if verdict == .violated || verdict == .presumablyViolated { return (.unmet, change) }
        if verdict == nil || verdict == .inconclusive { doubt = change }
      }
    }
    return (doubt == nil ? .met : .inconclusive, doubt ?? "")
  }
}
