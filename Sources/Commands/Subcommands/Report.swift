import Cryptography
import Determinism
import Outcomes
import Registration
import Reporting

extension Subcommand {
  static let report = Subcommand(
    summary: "Make a page of results, export their numbers, or compare them with others",
    details: """
      RESULT is a folder that 'run' wrote, or one above it such as results/<scenario>; if that holds several runs of a \
      scenario, the largest is taken. The page goes to report.html unless --out says otherwise; other forms are printed. \
      With --compare the exit code is 1 if RESULT is slower than the baseline, and 2 if there are too few seeds to tell.
      """,
    operands: Operands("RESULT…", count: 1...Operands.many)
  ) { arguments, console, systems in
    do throws(RunFailure) {
      let results = try StoredResults(arguments.operands, console)
      if let baseline = arguments.text(.compare) {
        return try results.compare(with: StoredResults([baseline], console), arguments, console)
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

  init(_ roots: [String], _ console: any Console) throws(RunFailure) {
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
      func size(_ report: RunReport) -> (UInt64, Int) {
        (report.cases.map(\.runs).reduce(0, +), -report.settings.count)
      }
      for scenario in Set(found.map(\.report.scenario)).sorted() {
        let own = found.filter { $0.report.scenario == scenario }.sorted {
          size($0.report) > size($1.report)
        }
        if own.count > 1 {
          console.writeErrorLine(
            "note: of \(own.count) runs of \(scenario), the one that wrote \(own[0].folder) is taken"
          )
        }
        Self.add(own[0], to: &runs)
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
    guard let index = runs.firstIndex(where: { key($0.report) == key(new.report) }) else {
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
    for var run in runs.map(\.report) {
      let label =
        ([run.scenario] + run.settings + ["seeds \(run.seeds)"]).joined(separator: " ") + ": "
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
    let text =
      arguments.has(.json)
      ? RunDocument([report], exit: 0).json(command: "report") + "\n"
      : arguments.text(.format).flatMap(Export.init)?.text(report)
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
    console.writeLine("report: \(path)")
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
