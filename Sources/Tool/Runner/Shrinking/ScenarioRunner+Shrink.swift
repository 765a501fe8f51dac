import NocturneKit
import NocturneDiagnostics
import NocturneHost
import NocturneOutcomes
import NocturneReporting

/// The options of a call to `shrink`.
public struct ShrinkOptions: Sendable {
  /// The property that must stay violated. By default, an unexpected violation is preferred.
  public var property: String?
  /// The maximum number of candidate runs.
  public var budget: Int
  /// Overrides the scenario's signature mode.
  public var crypto: CryptoMode?
  /// Whether a step that the system's TLA+ modules do not allow is a violation too.
  public var checksSpecs = false
  /// Called with the size of the original run, and then of each smaller one.
  package var onSmaller: (@Sendable (ShrinkReport.FailingRunSize) -> Void)?
  /// Asked before each candidate. If it returns true, the smallest run so far is the result.
  public var isStopped: @Sendable () -> Bool = { Interrupt.isRequested }

  /// Ends shrinking, even within a candidate.
  package var deadline = Deadline()

  public init(property: String? = nil, budget: Int = 6_000, crypto: CryptoMode? = nil) {
    self.property = property
    self.budget = budget
    self.crypto = crypto
  }
}

/// A failing run after shrinking.
public struct ShrinkResult {
  /// The text of a scenario file that reproduces the violation.
  public let scenario: String
  /// The seed, the property, and the run's size before and after.
  package let summary: ShrinkReport
}

extension ScenarioRunner {
  /// Shrinks a failing run to a small scenario, as `nocturne shrink` does.
  ///
  /// Without a `seed`, it takes the scenario's first seed that violates a property.
  ///
  /// - Throws: ``RunFailure`` if the scenario is invalid, or the run violates no property.
  public func shrink(
    _ scenario: String, case caseName: String? = nil, seed: UInt64? = nil,
    set overrides: KeyValuePairs<String, String> = [:], options: ShrinkOptions = ShrinkOptions()
  ) throws(RunFailure) -> ShrinkResult {
    let selection = try ScenarioSelection(
      scenario, caseName, seed.map { $0...$0 }, overrides, options.crypto,
      checksSpecs: options.checksSpecs)
    return try shrink(load(selection, command: "shrink"), options: options)
  }

  /// Shrinks the first of the input's seeds that violates a property.
  package func shrink(_ input: LoadedScenario, options: ShrinkOptions) throws(RunFailure)
    -> ShrinkResult
  {
    let scenarioCase = try input.requireSingleCase("shrink")
    let system = input.system(of: scenarioCase.scenario)
    let specs = system.checkedSpecs(for: scenarioCase.scenario).map(\.property)
    let names = scenarioCase.scenario.properties.filter { !specs.contains($0) } + specs
    if let name = options.property, !names.contains(name), name != RuntimeFailure.property {
      throw .diagnostics([
        CommandLineText(["shrink", input.reference, "--property", name]).diagnostic(
          RunDiagnostic.unknownProperty, at: 3, "'\(input.reference)' checks no property '\(name)'",
          hint: system.hint(forUnknownProperty: name, among: names))
      ])
    }
    let seed = input.firstSeed(of: scenarioCase, violating: options.property) ?? input.seeds.first
    let (first, rerunner) = try reproduce(scenarioCase, of: input, seed: seed, options)
    let shrinker = Shrinker.shrink(first, rerunner) { options.onSmaller?($0) }
    if let failure = input.host?.failure, failure.child?.kind == .nondeterministic {
      throw .trap(failure)
    }
    var summary = ShrinkReport(
      scenario: scenarioCase.scenario.name, caseName: scenarioCase.name, seed: seed,
      property: first.symptom.property, isScripted: shrinker.best.steps != nil, before: first.size,
      after: shrinker.best.size, candidates: shrinker.candidates,
      ending: shrinker.isFinished ? .finished : rerunner.isStopped() ? .stopped : .budgetUsedUp)
    summary.explanation = shrinker.best.violation.brief
    summary.needs = input.bug.map { shrinker.best.remaining(of: $0.needs) }
    if first.verdict == .violated, !shrinker.best.continuesAfterGST {
      summary.lastSteps = (first.violation.step, shrinker.best.violation.step)
    }
    if shrinker.best.outcome.narration != nil {
      summary.events = (
        UInt64(first.scenario.events.count), UInt64(shrinker.best.scenario.events.count)
      )
    }
    summary.isTooLongForSchedule = shrinker.isTooLongForSchedule
    let scenario = ShrunkScenario(
      input: input, summary: summary, run: shrinker.best, events: shrinker.events,
      isStrict: shrinker.runner.leavesOutTimers, keepsFaults: !first.keptFaults.isEmpty)
    summary.specTexts = input.specTexts
    summary.faultScope = shrinker.best.scenario.faultScope
    do {
      try Triage(of: input).replay(scenario.text, seed: shrinker.best.seed, showing: first.symptom)
    } catch {
      summary.replayFailure = error.reason
    }
    return ShrinkResult(scenario: scenario.text, summary: summary)
  }

  /// Runs the original seed up to its violation, and makes the runner of its candidates.
  private func reproduce(
    _ scenarioCase: ScenarioCase, of input: LoadedScenario, seed: UInt64, _ options: ShrinkOptions
  ) throws(RunFailure) -> (FailingRun, Rerunner) {
    var candidates: UInt64 = 0
    func attempt(_ property: String, _ verdict: Verdict, until time: Ticks = .zero)
      -> (FailingRun, Rerunner)?
    {
      var rerunner = Rerunner(
        Executor(
          input.plainSystem(of: scenarioCase.scenario),
          subject: "shrinking \(input.reference) for \(property)"))
      rerunner.cutsRunShort = nil
      rerunner.maxRuns = options.budget
      rerunner.advance = {
        candidates += 1
        progress?(candidates, UInt64(clamping: options.budget))
      }
      rerunner.isStopped = { [host = input.host] in
        options.isStopped() || options.deadline.hasPassed
          || host?.failure?.isHangOrNondeterminism == true
      }
      let run = CandidateRunner.originalRun(
        of: scenarioCase, seed: seed, crypto: input.crypto, failing: property, as: verdict,
        until: time, &rerunner)
      rerunner.cutsRunShort = { options.deadline.hasPassed }
      return run.map { ($0, rerunner) }
    }
    // With a named property, the run can stop at the violation. The whole run may be far longer.
    if let found = options.property.flatMap({ attempt($0, .violated) }) { return found }
    let (property, result) = try input.chooseViolation(
      of: scenarioCase, seed: seed, named: options.property)
    if let found = attempt(property, result.verdict) { return found }
    // Another property may have extended the run in which this one was violated.
    if let time = result.violation?.microseconds,
      let found = attempt(property, .violated, until: Ticks(time))
    {
      return found
    }
    throw input.nothingToShrinkError("seed \(seed) violates \(property) too late for shrinking")
  }
}

extension LoadedScenario {
  /// Searches several seeds for a trap, a violation or else a stall of `property` (any if nil).
  fileprivate func firstSeed(of scenarioCase: ScenarioCase, violating property: String?) -> UInt64?
  {
    if seeds.count == 1 { return nil }
    var found: UInt64?
    let sweep = SeedSweep(
      scenarioCase, of: self,
      seeds: seeds, jobs: processorCount, failFast: 1)
    let traps = try? sweep.runSeeds { record in
      let fails = record.properties.contains {
        $0.result.verdict == .violated && $0.name == property ?? $0.name
      }
      let stalls = record.properties.contains {
        $0.result.verdict == .presumablyViolated && $0.name == property ?? $0.name
      }
      if fails || stalls && found == nil { found = record.seed }
      return fails
    }
    return found ?? traps?.first?.seed
  }

  /// Chooses the property that must stay violated, or presumably violated.
  fileprivate func chooseViolation(
    of scenarioCase: ScenarioCase, seed: UInt64, named name: String?
  ) throws(RunFailure) -> (property: String, result: MonitorResult) {
    var aggregator = CaseAggregator(
      scenarioCase, system(of: scenarioCase.scenario), keepsEverySeed: false)
    let request = RunRequest(seed: seed, crypto: cryptoMode(of: scenarioCase.scenario))
    let record = try runUpToTrap(scenarioCase, request).outcome.record
    aggregator.addRun(record)
    let properties = aggregator.makeReport { replayCommand(scenarioCase, seed: $0) }.properties
      .filter { $0.name == name ?? $0.name }
    // A mismatch goes first, because it is the cause of any later violation.
    let all = properties.filter { $0.verdict == .violated }
    let mismatches = all.filter { $0.name.hasPrefix(SpecResult.propertyPrefix) }
    let violated = ((aggregator.leadsWithMismatch ? mismatches : []) + all).failedFirst {
      $0.name == RuntimeFailure.property
    }
    let open = properties.filter { $0.verdict == .presumablyViolated }
    // A violation that the scenario requires comes before one that it only allows.
    let chosen =
      violated.first { !$0.isExpected }
      ?? violated.first { $0.expectation.verdicts == [.violated] } ?? violated.first
      ?? open.first { !$0.isExpected } ?? open.first
    if let chosen { return (chosen.name, chosen.result) }
    throw nothingToShrinkError(
      seeds.count > 1
        ? "no seed violates \(name ?? "a property")"
        : "seed \(seed) " + (name.map { "does not violate \($0)" } ?? "violates no property"),
      hint: record.properties.first { $0.result.verdict == .inconclusive }?.result.obligation)
  }

  fileprivate func nothingToShrinkError(_ message: String, hint: String? = nil) -> RunFailure {
    .nothingToShrink(
      CommandLineText(["shrink", reference]).diagnostic(
        RunDiagnostic.nothingFails, at: 1, message,
        hint: hint ?? "'nocturne run' with --seeds finds failing seeds"))
  }
}
