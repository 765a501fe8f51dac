import Cryptography
import Determinism
import Outcomes
import Registration
import Reporting

extension Subcommand {
  static let report = Subcommand(
    summary: "Make a page of results, export their numbers, or compare them with others",
    details: """
      RESULT is a folder that 'run' wrote, or one above it such as results/<scenario> if that holds one run of each \
      scenario. The page goes to report.html unless --out says otherwise; other forms are printed. \
      With --compare the exit code is 1 if RESULT is slower than the baseline, and 2 if there are too few seeds to tell.
      """,
    operands: Operands("RESULT…", count: 1...Operands.many)
  ) { arguments, console, systems in
    do throws(RunFailure) {
      let results = try StoredResults(arguments.operands)
      if let baseline = arguments.text(.compare) {
        return try results.compare(with: StoredResults([baseline]), arguments, console)
      }
      try results.write(arguments, console, systems)
      return .met
    } catch {
      return error.refuse(arguments, console)
    }
  }
}

/// Results read from their folders.
private struct StoredResults {
  /// The cases of each run, and the folder of one of them.
  private var runs: [(report: RunReport, folder: String)] = []
  private let name: String

  init(_ roots: [String]) throws(RunFailure) {
    name = roots.joined(separator: " ")
    for root in roots {
      var found: [(report: RunReport, folder: String)] = []
      for folder in StandingResult.all(below: root)
      where !["check", Shard.prefix].contains(where: Path.name(of: folder).hasPrefix) {
        Self.add((try StandingResult.record(in: folder), folder), to: &found)
      }
      if found.isEmpty {
        throw .record(
          root, "there is no result of 'run' here",
          hint: "name a folder such as results/<scenario>; 'check' writes its report.html itself")
      }
      // Single seeds of a sweep, such as the failing ones that it keeps, are no runs of their own.
      let whole = found.filter { part, _ in
        !found.contains { other, _ in
          other.scenarioDigest == part.scenarioDigest && other.seeds.count > part.seeds.count
            && other.seeds.first <= part.seeds.first && part.seeds.last <= other.seeds.last
            && other.cases.count >= part.cases.count
        }
      }
      for run in whole {
        let rivals = whole.filter { $0.report.scenario == run.report.scenario }.map(\.folder)
        if rivals.count > 1 {
          throw .record(
            root, "there are \(rivals.count) different runs of '\(run.report.scenario)' here",
            hint: "name the folders of one; they begin with "
              + rivals.prefix(4).joined(separator: " and "))
        }
        Self.add(run, to: &runs)
      }
    }
  }

  /// Adds cases to the run that they are of.
  private static func add(
    _ new: (report: RunReport, folder: String), to runs: inout [(report: RunReport, folder: String)]
  ) {
    func key(_ report: RunReport) -> (String, SeedRange, String, Bool) {
      (report.scenarioDigest, report.seeds, report.crypto, report.isCut)
    }
    // Two builds give different results for the same key.
    func isSameRun(_ known: RunReport) -> Bool {
      key(known) == key(new.report)
        && !known.cases.contains { one in
          new.report.cases.contains { $0.name == one.name && $0.digest != one.digest }
        }
    }
    guard let index = runs.firstIndex(where: { isSameRun($0.report) }) else {
      return runs.append(new)
    }
    runs[index].report.append(new.report)
    runs[index].report.cases.sort { $0.position < $1.position }
  }

  /// All cases in one report. Cases of different runs are told apart by a longer name.
  private var report: RunReport {
    if runs.count == 1 { return runs[0].report }
    var whole = runs[0].report
    (whole.cases, whole.canaries, whole.settings, whole.about) = ([], [], [], "")
    whole.scenario = Set(runs.map(\.report.scenario)).sorted().joined(separator: ", ")
    for (var run, folder) in runs {
      let label =
        (runs.count { $0.report.scenario == run.scenario } > 1 ? folder : run.scenario) + ": "
      for index in run.cases.indices { run.cases[index].name = label + run.cases[index].name }
      for index in run.canaries.indices {
        run.canaries[index].caseName = label + run.canaries[index].caseName
      }
      whole.append(run)
    }
    return whole
  }

  func write(_ arguments: ParsedArguments, _ console: any Console, _ systems: [SystemEntry])
    throws(RunFailure)
  {
    let suffix = arguments.text(.out)?.split(separator: ".").last.map(String.init)
    let implied = suffix.map { ["md": "markdown", "xml": "junit"][$0] ?? $0 }
    let text =
      arguments.has(.json)
      ? RunDocument([report], exit: 0).json(command: "report") + "\n"
      : (arguments.text(.format) ?? implied).flatMap(Export.init)?.text(report)
    if let text, !arguments.has(.out) { return console.write(text) }
    let path = arguments.text(.out) ?? "report.html"
    do throws(FileError) {
      // These forms have no room for a seal, so nobody can tell whose an existing file is.
      if let text {
        try AtomicFile.write(text, to: path, existing: .refuse)
      } else {
        try OwnFile.replace(page: page(systems).html, at: path)
      }
    } catch {
      throw .file(error)
    }
    console.writeErrorLine("report: \(path)")
  }

  private func page(_ systems: [SystemEntry]) -> Page {
    var (commands, diagrams) = ([String](), [(name: String, diagram: SpaceTimeDiagram)]())
    for (report, folder) in runs {
      guard let run = try? RecordedRun.command(Path.join(folder, ResultFolder.commandFile)),
        var words = run.record?.words
      else { continue }
      if report.cases.count > 1, let place = words.firstIndex(of: "--case") {
        words.removeSubrange(place...place + 1)
      }
      commands.append(ShellWord.line(["nocturne"] + words))
      if diagrams.count < 3, let all = try? ArgumentParser.parse(words),
        let input = try? RunInput(run.operands[0], at: 0, all, systems),
        input.digest.hex == report.scenarioDigest
      {
        diagrams += input.diagrams(of: report)
      } else if diagrams.count < 3 {
        diagrams += report.cases.compactMap { item in
          SpaceTimeDiagram(item).map { (name: item.name, diagram: $0) }
        }.prefix(3)
      }
    }
    return Page(report, commands: commands, diagrams: diagrams)
  }

  func compare(with baseline: StoredResults, _ arguments: ParsedArguments, _ console: any Console)
    throws(RunFailure) -> ExitCode
  {
    let (ours, theirs) = (report.cases, baseline.report.cases)
    let pairs = ours.filter { !$0.samples.isEmpty }.compactMap { item in
      theirs.first { $0.name == item.name || ours.count + theirs.count == 2 }.map {
        (item.name, item.samples, $0.samples)
      }
    }
    if pairs.isEmpty {
      throw .record(
        baseline.name, "the two results share no case with requests",
        hint: "run the same cases and seeds for both")
    }
    if pairs.count < max(ours.count, theirs.count) {
      console.writeErrorLine(
        "note: only the \(pairs.count) cases with requests that both results have are compared")
    }
    let comparison = Comparison(pairs, percent: arguments.count(.threshold) ?? 2)
    let exit: ExitCode =
      comparison.answer == .slower
      ? .unmet : comparison.answer == .tooFewSeeds ? .inconclusive : .met
    console.write(
      arguments.has(.json)
        ? comparison.json(exit: Int(exit.rawValue)) + "\n"
        : comparison.text(of: name, against: baseline.name))
    return exit
  }
}

extension RunReport {
  /// Adds the cases of another report that this one lacks.
  fileprivate mutating func append(_ other: RunReport) {
    cases += other.cases.filter { new in !cases.contains { $0.name == new.name } }
    canaries += other.canaries.filter { !canaries.contains($0) }
    seeds = SeedRange(min(seeds.first, other.seeds.first), max(seeds.last, other.seeds.last))
    (isCut, hasFailedFast) = (isCut || other.isCut, hasFailedFast || other.hasFailedFast)
    mismatches = max(mismatches, other.mismatches)
  }
}
