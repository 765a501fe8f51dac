import Diagnostics
import Host
import NocturneKit
import Outcomes
import Reporting

/// One case of a scenario, prepared so that any thread can make any run of a hunt.
struct HuntedCase: Sendable {
  typealias Run = HuntedRun

  /// The strategies that can be used.
  private(set) var strategies: [HuntStrategy] = []
  /// The other strategies that were asked for, each with the reason.
  private(set) var skipped: [Named<String>] = []
  /// The profiling run, if a node trapped in it. The hunt then makes no other run.
  private(set) var trappedRun: Run?
  /// The properties that no strategy in use can refute.
  private(set) var unreachable: [String] = []
  /// The properties that a scenario beyond the fault bound expects to fail. Their violations would
  /// end the hunt at once, and hide those of the others.
  let leftOut: [String]
  /// The properties of the modules that cover the case, and against which its steps are checked.
  private(set) var specs: [String]
  let demands: [String: ProgressDemand]
  let scenarioCase: ScenarioCase
  let schema: SystemSchema
  /// The names of the faults that the scenario lists, before the hunt adds its own.
  let listedFaults: [String]
  /// The case without the fields that do not affect a run.
  private let plain: ScenarioCase
  /// The top-level fields of which the case draws some part.
  private let drawnFields: [String]
  /// The lemmas, and the modules that only `expect:` names. Each run adds them to `plain`.
  private let addedProperties: [String]
  private let input: LoadedScenario
  private let systems: Registry<SystemEntry>
  let profile: RunProfile
  private var walks: HuntedWalks?
  private(set) var reduced: ReducedScenario?

  /// The number of runs from one batch of walks to the next. A batch costs far more than a run.
  private static let walkPeriod: UInt64 = 2_048

  init(
    _ scenarioCase: ScenarioCase, of input: LoadedScenario, _ systems: Registry<SystemEntry>,
    strategies wanted: [HuntStrategy]
  ) throws(RunFailure) {
    let scenario = scenarioCase.scenario
    (self.scenarioCase, self.input, self.systems) = (scenarioCase, input, systems)
    plain = scenarioCase.withoutExpectations
    drawnFields = Set(scenario.draw.map { String($0.name.prefix { $0 != "." }) }).sorted()
    let system = input.system(of: scenario).variant(for: scenario)
    schema = system.schema
    let names = (scenario.properties + schema.tuning.lemmas).withoutDuplicates
    demands = Dictionary(uniqueKeysWithValues: names.map { ($0, system.demand(scenario, $0)) })
    let bindings = input.system(of: scenario).checkedSpecs(for: scenario)
    let specs = bindings.map(\.property)
    // A module that does not compile is an error of the first run.
    self.specs = ((try? system.prepare(bindings, for: scenario, adversary: [])) ?? [])
      .filter { $0.refusal == nil }.map { SpecResult.propertyPrefix + $0.name }
    let lemmas =
      scenario.chosenProperties == nil && !scenario.cluster.isUnsafe ? schema.tuning.lemmas : []
    addedProperties =
      lemmas
      + specs.filter { name in
        !scenario.properties.contains(name) && scenario.expectations.contains { $0.subject == name }
      }
    let failing = (scenario.properties + addedProperties).filter {
      scenario.allows(.violated, for: $0) || scenario.allows(.presumablyViolated, for: $0)
    }
    let hasOthers = failing.count < scenario.properties.count + addedProperties.count
    leftOut = scenario.cluster.isUnsafe && hasOthers ? failing : []
    let request = RunProfile.request(seed: scenario.seeds.first)
    let first = try input.runUnlessItTraps(scenarioCase, request)
    profile = RunProfile(first, scenario, schema)
    listedFaults = scenario.requiresCoverage ? first?.record.listedFaults.map(\.name) ?? [] : []
    if first == nil {
      let text = (try? plain.samplingRandomFields(seed: request.seed)).map {
        yaml(of: $0.scenario, seed: request.seed, crypto: request.crypto)
      }
      (strategies, trappedRun) = ([.seeds], Run(strategy: .seeds, violations: [trap(text)]))
      return
    }
    for strategy in wanted {
      if let reason = strategy.reasonToSkip(in: scenario, schema) {
        skipped.append(Named(strategy.rawValue, reason))
      } else {
        strategies.append(strategy)
      }
    }
    if keepsParameters, !schema.tuning.ranges.isEmpty {
      skipped.append(Named("other parameters", "the scenario limits the bandwidth"))
    }
    // Walks do not report which modules they have exercised.
    self.specs = strategies == [.walks] ? [] : self.specs.filter { !leftOut.contains($0) }
    if strategies.contains(.walks) { try prepareWalks(checksSpecs: !specs.isEmpty) }
    guard !scenarioCase.hasDraws, let whole = try? drawScenario(seed: request.seed) else { return }
    let label = "\(input.replayCommand(scenarioCase, seed: nil))  # reduced"
    reduced = ReducedScenario(whole, profile, schema) { attempt($0, request, label: label) }
  }

  private mutating func prepareWalks(checksSpecs: Bool) throws(RunFailure) {
    let scenario = scenarioCase.scenario
    var options = CheckOptions(reductions: [])
    options.ignoresExpectations = true
    // Other strategies check the modules far more cheaply.
    options.checksSpecs =
      strategies == [.walks]
      && (checksSpecs
        || scenario.check?.expectations.contains { schema.specProperties.contains($0.subject) }
          == true)
    let loaded = try input.loadForCheck(scenarioCase, options, systems)
    // `check` refuses an override that only affects simulation, but the other strategies use it.
    let overrides = input.settings.filter {
      (try? ScenarioCheckTarget(loaded, overrides: [$0], options)) != nil
    }
    let target = try ScenarioCheckTarget(loaded, overrides: overrides, options)
    let prepared = HuntedWalks(target: target, input: input, systems: systems, leftOut: leftOut)
    // A search that cannot start must be an error, and not a batch without a violation.
    do {
      let first = try prepared.makeJob(seed: 1, count: 1).search()
      if strategies == [.walks] {
        unreachable = scenario.properties.filter {
          first.document.record.unexplored.contains($0) || demands[$0]?.isLiveness == true
        }
      }
    } catch {
      guard case .childFailed(let child) = error, child.kind == .undescribed else { throw error }
      skipped.append(Named(HuntStrategy.walks.rawValue, child.summary))
      strategies.removeAll { $0 == .walks }
      return
    }
    walks = prepared
  }

  /// On a slow link, small batches and windows would take away capacity that the load needs.
  private var keepsParameters: Bool {
    scenarioCase.scenario.limitsBandwidth && !drawnFields.contains("links")
  }

  /// The fault model, and the faults of the scenario and of its walks that go beyond it.
  var faultScope: FaultScope {
    var scope = scenarioCase.scenario.faultScope
    if let walked = walks?.target.input.cases[0].scenario, let check = walked.check {
      scope.beyond += walked.faultScope(of: check).beyond.map { $0 + " in walks" }
    }
    return scope
  }

  /// Makes the run with this number. The arguments decide everything in it.
  ///
  /// - Parameter label: Identifies the run after a trap.
  func run(_ number: UInt64, _ arm: WorkShares.Arm, seed: UInt64, label: String) -> Run {
    if let walks, arm.strategy == .walks || number % Self.walkPeriod == 128 {
      return Traps.runUnlessKnownToTrap(label) { walks.run(seed: seed) }
        ?? Run(strategy: .walks, violations: [trap(nil)])
    }
    let (strategy, reduced) = (arm.strategy, arm.isReduced ? reduced : nil)
    let (written, scenario, endsFaults): (Scenario, Scenario, Bool)
    do {
      written = if let reduced { reduced.scenario } else { try drawScenario(seed: seed) }
      (scenario, endsFaults) = try addingFaults(
        of: strategy, to: written, reduced?.profile ?? profile, seed: seed)
    } catch {
      return Run(strategy: strategy, refusal: error.message, work: profile.eventCount)
    }
    var work: UInt64 = 0
    let continuation = Continuation(
      written: written, schema: schema, strategy: strategy, endsFaults: endsFaults,
      demands: demands
    ) {
      let run = simulate($0, strategy, seed: seed, label: label)
      work += run.record?.work ?? 0
      return run
    }
    var run =
      arm.isReduced ? continuation.simulate(onlySafety(scenario)) : continuation.run(scenario)
    if arm.isReduced { (run.isReduced, run.pending) = (true, []) }
    run.omitted = written.properties.filter { !scenario.properties.contains($0) }
    run.work = work
    return run
  }

  /// Without progress to wait for, a run can end early.
  private func onlySafety(_ scenario: Scenario) -> Scenario {
    var edited = scenario
    let safety = scenario.properties.filter { demands[$0]?.isLiveness != true }
    if !safety.isEmpty { edited.chosenProperties = safety }
    edited.limits.events = min(scenario.limits.events, max(1_500, profile.eventCount * 3))
    return (try? edited.validated()) ?? scenario
  }

  /// Returns the kinds of fault that a run needs in order to violate a property of progress.
  func ingredients(of stall: HuntReport.Violation, in scenario: Scenario, label: String)
    -> [StallIngredient]
  {
    StallIngredient.needed(in: scenario) { milder in
      guard let seed = stall.seed, !Interrupt.isRequested else { return false }
      let run = simulate(milder, .seeds, seed: seed, label: label)
      return (run.violations + run.pending).contains {
        ($0.property, $0.verdict) == (stall.property, stall.verdict)
      }
    }
  }

  /// Repeats a run with real signatures, and audits its files; nil if there is nothing to audit.
  func audit(_ run: Run, by auditor: HuntOptions.Auditor, label: String) -> [HuntReport.Violation]?
  {
    guard run.violations.isEmpty, let scenario = run.scenario, let record = run.record,
      !scenario.cluster.isUnsafe,
      let export = input.system(of: scenario).variant(for: scenario).export,
      export.name == auditor.export
    else { return nil }
    var request = RunRequest(seed: record.seed, crypto: .memo)
    request.export = export
    guard case .files(let files) = attempt(scenario, request, label: label)?.exported else {
      return nil
    }
    guard let failure = auditor.failure(files) else { return [] }
    return [
      HuntReport.Violation(
        property: HuntReport.auditProperty, verdict: .violated, explanation: failure,
        scenario: yaml(of: scenario, seed: record.seed, crypto: .memo))
    ]
  }

  /// Repeats the run of the profile, so that its verdicts count; nil if `seeds` is not wanted.
  func runAsWritten(label: String) -> Run? {
    guard strategies.contains(.seeds) else { return nil }
    let seed = scenarioCase.scenario.seeds.first
    guard let scenario = try? drawScenario(seed: seed) else { return nil }
    return Continuation(written: scenario, schema: schema, strategy: .seeds, demands: demands) {
      simulate($0, .seeds, seed: seed, label: label)
    }.run(scenario)
  }

  private func simulate(_ scenario: Scenario, _ strategy: HuntStrategy, seed: UInt64, label: String)
    -> Run
  {
    var run = Run(strategy: strategy, scenario: scenario)
    var request = RunRequest(seed: seed, crypto: input.cryptoMode(of: scenario))
    request.cutsKnownHangsShort = true
    guard
      let result = Traps.runUnlessKnownToTrap(
        label,
        { Result { () throws(RunError) in try input.system(of: scenario).run(scenario, request) } })
    else {
      run.violations = [trap(yaml(of: scenario, seed: seed))]
      return run
    }
    if case .failure(.child(let failure)) = result {
      run.childFailure = failure
      run.violations = [
        HuntReport.Violation(
          property: HuntReport.trapProperty,
          verdict: failure.child?.kind == .timedOut ? .inconclusive : .violated,
          explanation: "\(failure)",
          scenario: yaml(of: scenario, seed: seed))
      ]
    }
    run.record = try? result.get().record
    run.record?.properties.removeAll { leftOut.contains($0.name) }
    for property in run.record?.properties ?? [] {
      let result = property.result
      guard [.violated, .presumablyViolated].contains(result.verdict) else { continue }
      // A run goes on while another property is pending. The saved file has only this one.
      let saved = scenario.lasting(until: Ticks(result.violation?.microseconds ?? 0))
      var violation = HuntReport.Violation(
        property: property.name, verdict: result.verdict,
        explanation: result.violation?.brief ?? result.obligation ?? "",
        scenario: yaml(of: saved, seed: seed, checking: property.name))
      (violation.signature, violation.seed) = (result.violation?.signature, seed)
      if saved.duration > scenario.duration, !violates(saved, property.name, request, label: label)
      {
        // The duration has shifted the load. With all its properties, the file is the same run.
        (violation.scenario, violation.seed) = (yaml(of: scenario, seed: seed), nil)
      }
      if result.verdict == .violated {
        run.violations.append(violation)
      } else {
        run.pending.append(violation)
      }
    }
    return run
  }

  private func violates(
    _ scenario: Scenario, _ property: String, _ request: RunRequest, label: String
  ) -> Bool {
    var request = request
    request.property = property
    return attempt(scenario, request, label: label)?.record.properties.first {
      $0.name == property
    }?.result.verdict == .violated
  }

  /// Returns nil if a node traps or its process fails.
  private func attempt(_ scenario: Scenario, _ request: RunRequest, label: String) -> RunOutcome? {
    Traps.runUnlessKnownToTrap(label) { try? input.system(of: scenario).run(scenario, request) }
      ?? nil
  }

  /// Returns the scenario with the seed's draws.
  private func drawScenario(seed: UInt64) throws(InvalidScenario) -> Scenario {
    var drawn: Scenario
    do { drawn = try plain.samplingRandomFields(seed: seed).scenario } catch {
      throw InvalidScenario(
        error.diagnostics.first?.message ?? "the drawn values do not fit together")
    }
    if addedProperties.isEmpty { return drawn }
    drawn.chosenProperties = drawn.properties + addedProperties
    return try drawn.validated()
  }

  private func addingFaults(
    of strategy: HuntStrategy, to drawn: Scenario, _ profile: RunProfile, seed: UInt64
  ) throws(InvalidScenario) -> (Scenario, faultsMustEnd: Bool) {
    if strategy == .seeds { return (drawn, false) }
    let random = RandomStream(seed: seed, name: "hunt", index: 0)
    var generator = FaultGenerator(drawn, schema, profile, drawnFields: drawnFields, random: random)
    generator.timeBound = drawn.properties.filter { demands[$0]?.hasOwnDeadline == true }
    generator.addFaults(of: strategy)
    var stream = RandomStream(seed: seed, name: "hunt.parameters", index: 0)
    if !keepsParameters { generator.varyParameters(&stream) }
    return (try generator.edited.validated(), generator.faultsMustEnd)
  }

  /// The text of a scenario file that repeats a run. It expects no violation, so it tests a fix.
  private func yaml(
    of scenario: Scenario, seed: UInt64, crypto: CryptoMode? = nil, checking property: String? = nil
  ) -> String {
    var saved = scenario
    saved.prepareForSaving(
      name: [scenario.name, input.hasSingleCase ? nil : scenarioCase.name], seed: seed)
    saved.chosenCrypto = crypto ?? input.cryptoMode(of: scenario)
    if let property { saved.chosenProperties = [property] }
    saved.asksForCoverage = false
    return
      "# A run that 'nocturne hunt' found, before shrinking. It fails until the bug is fixed.\n\n"
      + saved.yaml
  }

  func meaning(of property: String) -> String {
    let scenario = scenarioCase.scenario
    return input.system(of: scenario).describe(property, scenario.formulas)?.meaning ?? ""
  }

  private func trap(_ scenario: String?) -> HuntReport.Violation {
    HuntReport.Violation(
      property: HuntReport.trapProperty, verdict: .violated,
      explanation: "a node trapped" + (scenario == nil ? " in 'check --search random'" : ""),
      scenario: scenario)
  }

}

extension LoadedScenario {
  /// Returns nil if a node traps.
  fileprivate func runUnlessItTraps(_ scenarioCase: ScenarioCase, _ request: RunRequest)
    throws(RunFailure) -> RunOutcome?
  {
    do { return try run(scenarioCase, request) } catch {
      guard case .trap(let trap) = error, trap.child == nil else { throw error }
      return nil
    }
  }
}

extension Scenario {
  /// Whether `expect:` allows this verdict for a property.
  func allows(_ verdict: Verdict, for property: String) -> Bool {
    expectations.contains { $0.subject == property && $0.verdicts?.contains(verdict) == true }
  }
}

extension ScenarioExpectation {
  /// The verdicts that it allows; nil if it is about a figure.
  var verdicts: [Verdict]? { if case .verdict(let verdicts, _) = content { verdicts } else { nil } }
}
