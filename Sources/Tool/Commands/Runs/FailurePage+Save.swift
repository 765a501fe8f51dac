import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension FailurePage {
  /// Writes the page to `<results>/<subject>/pages/`, and prints its path.
  ///
  /// - Parameter details: What distinguishes this failure from others of the subject.
  func save(
    subject: String, details: [String], _ arguments: ParsedArguments, _ console: any Console
  ) {
    let name = ([property] + details.filter { $0 != "default" } + (isShort ? ["short"] : []))
      .joined(separator: ",")
    let path = "\(FileName.percentEncoded(subject))/pages/\(FileName.percentEncoded(name)).html"
    save(as: path, below: arguments.resultsFolder, console)
  }

  /// The verdict does not depend on the page, so a failed write is only a warning.
  private func save(as name: String, below root: String, _ console: any Console) {
    let path = Path.join(root, name)
    do {
      try ChecksummedFile.writeHTML(page: html, at: ResultPath.resolve(name, below: root))
      console.writeErrorLine("page: \(path)")
    } catch {
      console.writeErrorLine(
        "warning: the failure has no page at '\(path)': \(error.diagnostic.message)")
    }
  }

  /// Returns the page of a saved run; nil if the file does not fail.
  static func page(
    ofFile file: String, _ systems: Registry<SystemEntry>, _ arguments: ParsedArguments
  )
    -> FailurePage?
  {
    var selection = ScenarioSelection(file)
    guard !Interrupt.isRequested,
      let plain = try? LoadedScenario(selection, systems, command: "replay"),
      let item = try? plain.report(plain.cases[0], seed: plain.seeds.first)
    else { return nil }
    // The modules only name the actions. The page is about the file's own property.
    selection.checksSpecs = arguments.has(.spec)
    let input = (try? LoadedScenario(selection, systems, command: "replay")) ?? plain
    return input.failurePage(input.cases[0], item, maxSteps: LoadedScenario.maxTracedSteps)
  }

  /// Writes the page of a saved run beside its file, and prints its path.
  func save(beside file: String, _ console: any Console) {
    let name = Path.name(of: file.hasSuffix(".yaml") ? String(file.dropLast(".yaml".count)) : file)
    save(as: name + ".html", below: Path.parent(of: file), console)
  }
}

extension LoadedScenario {
  /// Runs one seed of a case.
  func report(_ scenarioCase: ScenarioCase, seed: UInt64) throws(RunFailure) -> CaseReport {
    var aggregator = CaseAggregator(
      scenarioCase, system(of: scenarioCase.scenario), keepsEverySeed: true)
    aggregator.addRun(try run(scenarioCase, seed: seed).record)
    return aggregator.makeReport { replayCommand(scenarioCase, seed: $0) }
  }

  /// Writes the page of a case's most important failure, if it has one, and prints its path.
  func save(
    _ page: FailurePage?, of scenarioCase: ScenarioCase, _ item: CaseReport,
    _ arguments: ParsedArguments,
    _ console: any Console
  ) {
    let seed = item.mainFailure?.firstSeed.map { ["seed=\($0)"] } ?? []
    page?.save(
      subject: scenarioCase.scenario.name, details: seed + [scenarioCase.name] + changes, arguments,
      console)
  }
}

extension ChecksummedFile {
  /// Writes the scenario of a failure, and returns its path.
  static func saveFailure(
    _ text: String, named name: String, suffix: String = ".yaml", in folder: String
  ) throws(FileError) -> String {
    let path = Path.join(folder, FileName.percentEncoded(name) + suffix)
    if isUserCreatedOrEdited(path) {
      throw FileError("replace", path, reason: "somebody has changed it; move it, or use --out")
    }
    try write(text, to: path)
    return path
  }
}
