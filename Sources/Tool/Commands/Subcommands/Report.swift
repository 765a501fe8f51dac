import NocturneKit
import Host
import Outcomes
import Reporting
import Runner

extension Subcommand {
  static let report = Subcommand(
    summary: "Make a page of results, export their numbers, or compare them with others",
    details: """
      RESULT is a folder that 'run', 'hunt' or 'merge' wrote, or one above it such as results/<scenario> if that holds one run of each \
      scenario. The name of a scenario stands for its latest result. The page goes to report.html unless --out says otherwise; other forms are printed. \
      The exit code is that of the run, and 2 if planned results are missing. With --compare it is also 1 if RESULT \
      is slower than the baseline, and 2 if that cannot be decided.
      """,
    operands: Operands("RESULT…", count: 1...Operands.many),
    action: catchingDamagedResults { call throws(RunFailure) in try call.runReportCommand() })
}

extension Invocation {
  fileprivate func runReportCommand() throws(RunFailure) -> ExitCode {
    let form = try outputFormat()
    let results = try LoadedResults(arguments.operands, console)
    if !results.hunts.isEmpty { return try report(results.hunts, as: form) }
    let report = results.report
    var (text, exit) = (ExportFormat(rawValue: form)?.render(report), ExitCode(report))
    if let name = arguments.stringValue(.compare) {
      let comparison: BaselineComparison
      (comparison, exit) = try results.compare(
        with: LoadedResults([name], console), arguments, console)
      text =
        form == "json"
        ? comparison.json(exit: Int(exit.rawValue)) + "\n"
        : comparison.renderText(of: results.name, against: name)
    } else if form == "json" {
      text = RunJSONDocument([report], exit: Int(exit.rawValue)).json(command: "report") + "\n"
    } else if !report.isMet {
      console.writeErrorLine("\(report.scenario): \(report.conclusion)")
    }
    try deliver(text, orPage: results.makeHTMLReport(program.systems).html)
    return exit
  }

  private func report(_ hunts: [StoredHunt], as form: String) throws(RunFailure) -> ExitCode {
    let document = HuntDocument(hunts)
    let exit = hunts.reduce(ExitCode.met) { $0.combined(with: ExitCode($1.record.state.report)) }
    let text: String? =
      switch arguments.has(.compare) ? "" : form {
      case "html": nil
      case "markdown": document.markdown
      case "junit": document.junit
      case "json": document.json.output(of: "report", exit: exit.rawValue) + "\n"
      default: throw RunFailure.huntWithoutFigures(hunts[0])
      }
    try deliver(text, orPage: document.html)
    return exit
  }

  /// Prints the text or writes it to `--out`. Without a text, it writes the page.
  private func deliver(_ text: String?, orPage page: @autoclosure () -> String) throws(RunFailure) {
    if let text, !arguments.has(.out) { return console.write(text) }
    let path = arguments.stringValue(.out) ?? "report.html"
    do throws(FileError) {
      // These formats cannot hold a checksum, so an existing file may be the user's. Keep it.
      if let text {
        try AtomicFile.write(text, to: path, existing: .refuse)
      } else {
        try ChecksummedFile.writeHTML(page: page(), at: path)
      }
    } catch {
      throw .file(error)
    }
    console.writeErrorLine("report: \(path)")
  }

  /// Returns the output format. The options and the file's extension must agree.
  private func outputFormat() throws(RunFailure) -> String {
    let all = ["html", "json"] + ExportFormat.allCases.map(\.rawValue)
    let forms = arguments.has(.compare) ? ["txt", "json"] : all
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

/// Results read from their folders.
private struct LoadedResults {
  private var runs: [ResultTree.MergedRun] = []
  /// Either these or the runs are empty.
  private(set) var hunts: [StoredHunt] = []
  let name: String

  init(_ roots: [String], _ console: any Console) throws(RunFailure) {
    name = roots.joined(separator: " ")
    // Treat a plan file as its folder, because `results/<scenario>/*` matches it.
    for root in roots.map({
      $0.hasSuffix(RunPlan.suffix) ? Path.join(Path.parent(of: $0), ".") : $0
    }) {
      let named = Path.join(ParsedArguments.defaultResultsFolder, FileName.percentEncoded(root))
      let isName = FileSystem.kind(of: root) == nil && FileSystem.kind(of: named) == .folder
      let tree = ResultTree(isName ? named : root, console)
      let hunted = try tree.hunts(isLatestOnly: isName)
      hunts += hunted
      if !hunted.isEmpty { continue }
      let found = try tree.mergedRuns(
        console, isLatestOnly: isName)
      if found.allSatisfy(\.report.cases.isEmpty) {
        throw .storedResultError(
          root, "there is no result of 'run' here",
          hint: "name a folder such as results/<scenario>; 'check' writes its report.html itself")
      }
      for run in found { run.add(to: &runs) }
    }
    if let hunt = hunts.first, !runs.isEmpty {
      throw .storedResultError(
        hunt.path, "a report has either hunts or runs", hint: "make two reports")
    }
    for run in runs where run.missingCaseCount > 0 && run.report.isComplete {
      console.writeErrorLine(
        "note: only \(run.report.cases.count) of the \(run.plan.caseCount) cases of '\(run.report.scenario)' were named"
      )
    }
  }

  /// All cases in one report. With several runs, each case name gets a prefix.
  var report: RunReport {
    if runs.count == 1 { return runs[0].report }
    var whole = runs[0].report
    (whole.cases, whole.canaries, whole.missing, whole.settings, whole.about) = ([], [], [], [], "")
    whole.scaling = []
    whole.scenario = Set(runs.map(\.report.scenario)).sorted().joined(separator: ", ")
    for (var run, folder) in runs.map({ ($0.report, $0.path) }) {
      let label =
        (runs.count { $0.report.scenario == run.scenario } > 1 ? folder : run.scenario) + ": "
      for index in run.cases.indices { run.cases[index].name = label + run.cases[index].name }
      for index in run.canaries.indices {
        run.canaries[index].caseName = label + run.canaries[index].caseName
      }
      for index in run.scaling.indices { run.scaling[index].name = label + run.scaling[index].name }
      run.missing = run.missing.map { label + $0 }
      whole.append(run)
    }
    return whole
  }

  func makeHTMLReport(_ systems: Registry<SystemEntry>) -> FullReport {
    var (commands, diagrams) = ([String](), [(name: String, diagram: SpaceTimeDiagram)]())
    for run in runs {
      var plan = run.plan
      plan.outline.seeds = run.report.seeds
      if run.missingCaseCount != 0 {
        plan.source.caseName = run.report.cases.count == 1 ? run.report.cases[0].name : nil
      }
      commands.append(ShellQuoting.commandLine(plan.command))
      if diagrams.count >= 3 { continue }
      if let input = try? LoadedScenario(run.plan, in: run.path, systems) {
        diagrams += input.diagrams(of: run.report)
      } else {
        diagrams += run.report.cases.compactMap { item in
          SpaceTimeDiagram(item).map { (name: item.name, diagram: $0) }
        }.prefix(3)
      }
    }
    return FullReport(report, commands: commands, diagrams: diagrams)
  }

  func compare(with baseline: LoadedResults, _ arguments: ParsedArguments, _ console: any Console)
    throws(RunFailure) -> (BaselineComparison, ExitCode)
  {
    if let hunt = baseline.hunts.first { throw .huntWithoutFigures(hunt) }
    var (ours, theirs) = (report, baseline.report)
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
        "note: \(errors[0]) answers are errors, and \(errors[1]) in the baseline")
    }
    var comparison = BaselineComparison(pairs, percent: arguments.intValue(.threshold) ?? 2)
    let exit: ExitCode =
      comparison.answer == .slower
      ? .unmet : [.tooFewSeeds, .undecided].contains(comparison.answer) ? .inconclusive : .met
    if let (status, reason) = Self.nonLatencyFailure(to: ours, against: theirs) {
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
        "note: only the seeds and the \(pairs.count) cases with requests that both results have are compared"
      )
    }
    return (comparison, exit)
  }

  /// Returns a failure or a missing result that overrides the comparison of latencies.
  private static func nonLatencyFailure(to ours: RunReport, against theirs: RunReport) -> (
    ExitCode, String
  )? {
    var doubt = theirs.isMet ? nil : "The baseline is \(theirs.conclusion)."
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
        if verdict == .violated || verdict == .presumablyViolated {
          return (ExitCode(ours).combined(with: .unmet), change)
        }
        if verdict == nil || verdict == .inconclusive { doubt = change }
      }
    }
    if !ours.isMet { return (ExitCode(ours), "The result is \(ours.conclusion).") }
    return doubt.map { (.inconclusive, $0) }
  }
}

extension RunFailure {
  fileprivate static func huntWithoutFigures(_ hunt: StoredHunt) -> Self {
    .storedResultError(
      hunt.path, "a hunt has no figures to export or to compare",
      hint: "its formats are html, markdown, junit and json")
  }
}
