import Determinism
import Diagnostics
import Outcomes
import Registration
import Reporting
import Scenarios
import TemporalLogic

extension Subcommand {
  static let shrink = Subcommand(
    summary: "Shrink a failing run to a small scenario that you can read and edit",
    details: """
      Turns a run that violates a property into a scripted scenario that violates it with fewer \
      nodes, faults, requests and steps. The scenario is printed, or written to --out; 'run' and \
      'replay' accept it. If faults remain, other seeds are tried without them, and the file says \
      if one was taken. The default property is the first one violated, unexpected violations \
      first. The default seed is the scenario's first that violates something.
      """,
    operands: Operands("SCENARIO", count: 1...1, kind: .scenario),
    action: shrinkScenario)
}

private func shrinkScenario(
  _ arguments: ParsedArguments, _ console: any Console, _ systems: [SystemEntry]
) -> ExitCode {
  Interrupt.catchFirst()
  do throws(RunFailure) {
    let input = try RunInput(arguments.operands[0], at: 0, arguments, systems)
    console.writeError(input.warnings.rendered)
    try ShrinkWork.checkOneProperty(arguments)
    return try ShrinkWork(input, arguments, console, systems).perform()
  } catch {
    let failure = error.tell(console)
    if arguments.has(.json) {
      console.writeLine(
        ShrinkDocument.refusal(exit: Int(failure.exit.rawValue), diagnostics: failure.diagnostics))
    }
    return failure.exit
  }
}

/// One failing run, from the scenario that shows it to the one that shows it best.
struct ShrinkWork {
  let input: RunInput
  let arguments: ParsedArguments
  let console: any Console
  let systems: [SystemEntry]

  /// Candidates that are run at most, unless the user says otherwise.
  static let standardBudget = 6_000

  init(
    _ input: RunInput, _ arguments: ParsedArguments, _ console: any Console,
    _ systems: [SystemEntry]
  ) {
    self.input = input
    self.arguments = arguments
    self.console = console
    self.systems = systems
  }

  func perform() throws(RunFailure) -> ExitCode {
    try checkOutput()
    let one = try input.onlyCase("shrink")
    let seed = arguments.number(.seed) ?? firstViolating(one)
    guard let (property, verdict) = try failing(one, seed) else { return .unmet }
    let budget = arguments.count(.budget) ?? Self.standardBudget
    let progress = ProgressBar(
      on: console, total: UInt64(budget), unit: "candidates",
      linesEvery: arguments.has(.json) ? nil : 10_000_000)
    var trial = ShrinkTrial(
      systems: systems, seed: seed, crypto: input.crypto, property: property,
      verdict: verdict, budget: budget
    ) { progress.advance() }
    guard let first = trial.run(one) else {
      console.writeErrorLine(
        "error: \(property) is violated too late to be looked into [\(RunDiagnostic.nothingFails.rawValue)]"
      )
      return .unmet
    }
    var shrinker = Shrinker(first, trial)
    shrinker.shrink()
    progress.finish()
    return try write(shrinker, one, before: first.size, property, seed)
  }

  /// The first seed of the scenario with a violation; its very first if there is none.
  private func firstViolating(_ one: ScenarioCase) -> UInt64 {
    var found = one.scenario.seeds.first
    if one.scenario.seeds.count == 1 { return found }
    let campaign = SeedSweep(
      run: input.seeded(one), crypto: input.mode(of: one.scenario), seeds: one.scenario.seeds,
      jobs: processorCount, failFast: 1)
    _ = try? campaign.perform { record in
      let fails = record.properties.contains {
        $0.judgement.verdict == .violated && $0.name == arguments.text(.property) ?? $0.name
      }
      if fails { found = record.seed }
      return fails
    }
    return found
  }

  /// Refuses to write where it cannot, or over what somebody else has written.
  private func checkOutput() throws(RunFailure) {
    guard let path = arguments.text(.out) else { return }
    switch FileSystem.kind(of: path) {
    case .folder: throw .file(FileError("write", path, reason: "it is a folder"))
    case .other: throw .file(FileError("write", path, reason: "it is a device"))
    case nil: break
    case .file:
      if OwnFile.isForeign(path) {
        let line = CommandLineText(["shrink", input.reference, "--out", path])
        throw .usage([
          line.diagnostic(
            UsageDiagnostic.occupied, at: 3,
            "'\(path)' exists, and 'shrink' has not written it, or somebody has changed it since",
            hint: "name another file, or remove this one first")
        ])
      }
    }
    do throws(FileError) {
      try AtomicFile.check(folder: Path.parent(of: path))
    } catch {
      throw .file(error)
    }
  }

  /// The property to look at, and whether it is violated or presumably so: the one that is asked for, if it
  /// is; nil after an error line.
  private func failing(
    _ one: ScenarioCase, _ seed: UInt64
  ) throws(RunFailure) -> (property: String, verdict: Verdict)? {
    let names = one.scenario.properties
    if let name = arguments.text(.property), !names.contains(name) {
      let line = CommandLineText(["shrink", input.reference, "--property", name])
      throw .diagnostics([
        line.diagnostic(
          RunDiagnostic.unknownProperty, at: 3, "'\(input.reference)' checks no property '\(name)'",
          hint: DidYouMean.hint(for: name, among: names, kind: "properties"))
      ])
    }
    let outcome = try input.run(one, seed: seed)
    var fold = CaseFold(one, input.system, keepsEverySeed: false)
    fold.add(outcome.record)
    let judged = fold.report { input.replayLine(one, seed: $0) }.properties
    let violated = judged.filter { $0.verdict == .violated }
    let open = judged.filter { $0.verdict == .presumablyViolated }
    if let name = arguments.text(.property) {
      if let found = (violated + open).first(where: { $0.name == name }) {
        return (name, found.verdict)
      }
      tellNothing("seed \(seed) does not violate \(name)")
      return nil
    }
    // What may be violated or not says less than what must be.
    let chosen =
      violated.first { !$0.isExpected }
      ?? violated.first { $0.expectation.verdicts == [.violated] } ?? violated.first
      ?? open.first { !$0.isExpected } ?? open.first
    if let chosen { return (chosen.name, chosen.verdict) }
    tellNothing("seed \(seed) violates no property")
    return nil
  }

  /// One property stays violated; 'check' takes several, and 'shrink' does not.
  static func checkOneProperty(_ arguments: ParsedArguments) throws(RunFailure) {
    let names = arguments.texts(.property)
    if names.count < 2 { return }
    let words = ["shrink"] + arguments.operands + names.flatMap { ["--property", $0] }
    throw .usage([
      CommandLineText(words).diagnostic(
        OptionDiagnostic.repeated, at: 4, "'--property' stands twice",
        hint: "it takes one value: leave one of the two out")
    ])
  }

  private func tellNothing(_ words: String) {
    let diagnostic = CommandLineText(["shrink", input.reference]).diagnostic(
      RunDiagnostic.nothingFails, at: 1, words,
      hint: "'nocturne run' with --seeds finds seeds that do"
    )
    console.writeError([diagnostic].rendered)
    if arguments.has(.json) {
      console.writeLine(
        ShrinkDocument.refusal(exit: Int(ExitCode.unmet.rawValue), diagnostics: [diagnostic]))
    }
  }

  private func write(
    _ shrinker: Shrinker, _ one: ScenarioCase, before: RunSize, _ property: String, _ seed: UInt64
  ) throws(RunFailure) -> ExitCode {
    let scenario = ShrunkScenario(
      source: .init(
        reference: input.reference, caseName: input.isSingle ? nil : one.name,
        replay: input.replayLine(one, seed: seed)), property: property, seed: seed, before: before,
      run: shrinker.best, system: input.system, isCut: !shrinker.isFinished,
      events: shrinker.events)
    var (path, unwritten) = (arguments.text(.out), nil as FileError?)
    if let file = path {
      do throws(FileError) {
        try OwnFile.write(scenario.text, to: file)
      } catch {
        // It is shown instead, as if no file had been named.
        (path, unwritten) = (nil, error)
        _ = Command.report(error, console)
      }
    }
    var document = ShrinkDocument(
      scenario: one.scenario.name, caseName: one.name, seed: seed, property: property,
      isScripted: shrinker.best.steps != nil, before: before.figures,
      after: shrinker.best.size.figures, candidates: shrinker.candidates, out: path,
      isCut: !shrinker.isFinished)
    document.isUntried = !shrinker.isFinished && !shrinker.hasTriedSchedule
    var exit = Interrupt.isRequested ? ExitCode.inconclusive : .met
    if unwritten != nil { exit = exit.combined(with: .inputOutput) }
    if arguments.has(.json) {
      let diagnostics = unwritten.map { [$0.diagnostic] } ?? []
      console.writeLine(
        document.json(exit: Int(exit.rawValue), text: scenario.text, diagnostics: diagnostics))
    } else if path == nil {
      console.write(scenario.text)
      if document.isCut {
        console.writeErrorLine("stopped before the run was minimal")
      }
    } else {
      console.write(document.text)
    }
    return exit
  }
}

extension RunSize {
  /// The figures as documents have them.
  fileprivate var figures: ShrinkDocument.Size {
    .init(nodes: nodes, faults: faults, steps: steps, messages: messages)
  }
}
