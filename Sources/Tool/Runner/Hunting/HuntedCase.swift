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

  /// The faults that the model allows, and that a short hunt may never draw.
  var allowedFaults: [FaultKind] {
    let scenario = scenarioCase.scenario
    let (model, roles) = (scenario.faultModel, scenario.allowances)
    var kinds: [FaultKind] = []
    if model.links == .fairLossy, scenario.nodeCount > 1 { kinds += [.drop, .duplicate] }
    if roles.contains(where: { $0.dead > 0 }) { kinds.append(.crash) }
    if roles.contains(where: \.recovers) { kinds.append(.restart) }
    if model.storage.contains(.ioErrors), !scenario.stores.isEmpty {
      kinds += [.storeUnavailable, .falseFailure]
    }
    return kinds
  }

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
        simulator(label: "").yaml(of: $0.scenario, request)
      }
      (strategies, trappedRun) = ([.seeds], Run(strategy: .seeds, violations: [.trap(text)]))
      return
    }
    for strategy in wanted {
      if let reason = strategy.reasonToSkip(in: scenario, schema) {
        skipped.append(Named(strategy.rawValue, reason))
      } else {
        strategies.append(strategy)
      }
    }
    skipped += untriedChanges + untriedSettings
    // Walks do not report which modules they have exercised.
    self.specs = strategies == [.walks] ? [] : self.specs.filter { !leftOut.contains($0) }
    if strategies.contains(.walks) { try prepareWalks(checksSpecs: !specs.isEmpty) }
    guard !scenarioCase.hasDraws, let whole = try? drawScenario(seed: request.seed) else { return }
    let label = input.replayCommand(scenarioCase, seed: nil) + ReducedScenario.labelSuffix
    reduced = ReducedScenario(whole, profile, schema) {
      try? simulator(label: label).attempt($0, request)?.get()
    }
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

  /// The changes that `mutate` cannot make to the messages of a child's nodes.
  private var untriedChanges: [Named<String>] {
    guard strategies.contains(.mutations), let hello = try? JSON(parsing: schema.hello),
      hello["application"] == nil
    else { return [] }
    let values = Named(
      "malformed bodies, new words, numbers outside 0..2^30", "'mutate' makes none")
    let signatures = Named("new signatures on changed messages", "the node has no 'resign'")
    return hello["resigns"]?.boolean == true ? [values] : [values, signatures]
  }

  private var untriedSettings: [Named<String>] {
    var untried: [Named<String>] = []
    let scenario = scenarioCase.scenario
    let end = scenario.liveness?.after ?? scenario.gst
    if end < scenario.duration {
      let time = scenario.liveness == nil ? "after \(durationText(end))" : "in the liveness phase"
      let faults = "outages and store faults " + time
      if scenario.liveness != nil || scenario.gstAfterFaults == end {
        untried.append(Named(faults, "progress is due from then on"))
      } else {
        let due = scenario.gstAfterFaults.map { durationText($0) } ?? "the end of the run"
        let reason = "the scenario's own faults or triggers may last so long"
        untried += [Named(faults, "that is GST"), Named("'healed' before " + due, reason)]
      }
    }
    if scenario.staysPartitioned, demands.values.contains(where: \.isLiveness) {
      let progress = "progress in the permanent partition after added faults"
      untried.append(Named(progress, "the hunt ends it together with them"))
    }
    if schema.implements.contains(.tasks), scenario.faultModel.timing == .synchronous {
      untried.append(Named("pauses of single tasks", "the timing is synchronous"))
    }
    if scenario.faultModel.timing == .synchronous, allowedFaults.contains(.storeUnavailable),
      scenario.stores.contains(where: { $0.value.delay.sampler.quantile(at: .max) == 0 })
    {
      untried.append(Named("a time in which all writes fail", "the store needs a 'delay'"))
    }
    if keepsParameters, !schema.tuning.ranges.isEmpty {
      untried.append(Named("other parameters", "the scenario limits the bandwidth"))
    }
    return untried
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
        ?? Run(strategy: .walks, violations: [.trap(nil)])
    }
    let (strategy, reduced) = (arm.strategy, arm.isReduced ? reduced : nil)
    let (written, scenario, endsFaults): (Scenario, Scenario, Bool)
    do {
      written = if let reduced { reduced.scenario } else { try drawScenario(seed: seed) }
      (scenario, endsFaults) = try addingFaults(
        of: arm, to: written, reduced?.profile ?? profile, seed: seed)
    } catch {
      return Run(strategy: strategy, refusal: error.message, work: profile.eventCount)
    }
    let simulator = simulator(label: label)
    let continuation = Continuation(
      written: written, schema: schema, strategy: strategy, endsFaults: endsFaults,
      demands: demands
    ) { simulator.simulate($0, strategy, seed: seed) }
    var run =
      arm.isReduced ? continuation.simulate(onlySafety(scenario)) : continuation.run(scenario)
    if arm.isReduced { (run.isReduced, run.pending) = (true, []) }
    run.omitted = written.properties.filter { !scenario.properties.contains($0) }
    run.work = simulator.work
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

  /// - Parameter label: Identifies the simulations after a trap.
  func simulator(label: String) -> HuntSimulator {
    HuntSimulator(input, caseName: scenarioCase.name, leftOut: leftOut, label: label)
  }

  /// Repeats the run of the profile, so that its verdicts count; nil if `seeds` is not wanted.
  func runAsWritten(label: String) -> Run? {
    guard strategies.contains(.seeds) else { return nil }
    let seed = scenarioCase.scenario.seeds.first
    guard let scenario = try? drawScenario(seed: seed) else { return nil }
    let simulator = simulator(label: label)
    return Continuation(written: scenario, schema: schema, strategy: .seeds, demands: demands) {
      simulator.simulate($0, .seeds, seed: seed)
    }.run(scenario)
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
    of arm: WorkShares.Arm, to drawn: Scenario, _ profile: RunProfile, seed: UInt64
  ) throws(InvalidScenario) -> (Scenario, faultsMustEnd: Bool) {
    if arm.strategy == .seeds { return (drawn, false) }
    let random = RandomStream(seed: seed, name: "hunt", index: 0)
    var generator = FaultGenerator(drawn, schema, profile, drawnFields: drawnFields, random: random)
    generator.timeBound = drawn.properties.filter { demands[$0]?.hasOwnDeadline == true }
    generator.demandsProgress = !arm.isReduced
    generator.mayMovePhase = !drawn.properties.contains { demands[$0]?.needsLivenessPhase == true }
    generator.addFaults(of: arm.strategy)
    if drawn.needsItsLoad(demands) { generator.edited.keepEndlessLoads(of: drawn) }
    var stream = RandomStream(seed: seed, name: "hunt.parameters", index: 0)
    if !keepsParameters { generator.varyParameters(&stream) }
    return (try generator.edited.validated(), generator.faultsMustEnd)
  }

  func meaning(of property: String) -> String {
    let scenario = scenarioCase.scenario
    return input.system(of: scenario).describe(property, scenario.formulas)?.meaning ?? ""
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
