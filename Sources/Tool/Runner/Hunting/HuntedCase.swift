import NocturneDiagnostics
import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

/// One case of a scenario, prepared so that any thread can make any run of a hunt.
struct HuntedCase: Sendable {
  typealias Run = HuntedRun

  /// The rows of the table that can be used.
  private(set) var recipes: [HuntRecipe] = []
  /// The other strategies that were asked for, each with the reason.
  private(set) var skipped: [Named<String>] = []
  /// The profiling run, if a node trapped in it. The hunt then makes no other run.
  private(set) var trappedRun: Run?
  /// The properties that a scenario beyond the fault bound expects to fail. Their violations would
  /// end the hunt at once, and hide those of the others.
  let leftOut: [String]
  /// The properties of the modules that cover the case, and against which its steps are checked.
  private(set) var specs: [String]
  /// The demands of all properties, because other parameters can make further ones apply.
  let demands: [String: ProgressDemand]
  /// Whether the case as written has a property of progress, and one of safety.
  let checks: (progress: Bool, safety: Bool)
  /// Whether the hunt adds its own demand that requests get answers.
  let demandsAnswers: Bool
  /// Whether it adds the property of signatures to each run whose attacker changes messages.
  private let watchesSignatures: Bool
  /// The event that some fault must follow; nil if the case has none.
  private(set) var service: (sign: SignOfService, text: String)?
  let scenarioCase: ScenarioCase
  let schema: SystemSchema
  /// The faults that the scenario lists, before the hunt adds its own.
  let listedFaults: [ListedFault]
  /// The case without the fields that do not affect a run.
  private let plain: ScenarioCase
  /// The top-level fields of which the case draws some part.
  private let drawnFields: [String]
  /// The lemmas, and the modules that only `expect:` names. Each run adds them to `plain`.
  private let addedProperties: [String]
  private let input: LoadedScenario
  let profile: RunProfile
  /// Empty unless this is the hunt's smallest case.
  private(set) var worlds: [SmallWorld] = []

  var strategies: [HuntStrategy] { recipes.map(\.strategy).withoutDuplicates }

  /// The faults that the model allows, and that a short hunt may never draw.
  var allowedFaults: [FaultKind] {
    let scenario = scenarioCase.scenario
    let model = scenario.faultModel
    let roles = scenario.allowances
    var kinds: [FaultKind] = []
    if model.links == .fairLossy, scenario.nodeCount > 1 { kinds += [.drop, .duplicate] }
    if roles.contains(where: { $0.dead.count > 0 }) { kinds.append(.crash) }
    if roles.contains(where: \.recovers) { kinds.append(.restart) }
    if model.storage.contains(.ioErrors), !scenario.stores.isEmpty {
      kinds += [.storeUnavailable, .falseFailure]
    }
    if scenario.filesMustSurvive(.fullDisk) { kinds.append(.fullDisk) }
    if scenario.filesMustSurvive(.readErrors) { kinds.append(.readError) }
    return kinds
  }

  init(
    _ scenarioCase: ScenarioCase, of input: LoadedScenario,
    strategies wanted: [HuntStrategy]
  ) throws(RunFailure) {
    let scenario = scenarioCase.scenario
    self.scenarioCase = scenarioCase
    self.input = input
    plain = scenarioCase.withoutExpectations
    drawnFields = Set(scenario.draw.map { String($0.name.prefix { $0 != "." }) }).sorted()
    let system = input.system(of: scenario).variant(for: scenario)
    schema = system.schema
    let lemmas: [String] = schema.tuning.lemmas
    let ownLemmas = lemmas.filter {
      ![RequestWaits.property, SignaturesVerified.property].contains($0)
    }
    let names = (scenario.properties + ownLemmas).withoutDuplicates
    let all = (names + schema.properties).withoutDuplicates.map {
      ($0, system.demand(scenario, $0))
    }
    let listed = all.prefix(names.count)
    demands = Dictionary(uniqueKeysWithValues: all)
    checks = (
      listed.contains { $1.isLiveness }, listed.contains { !$1.isLiveness && $0 != Panic.property }
    )
    let bindings = input.system(of: scenario).checkedSpecs(for: scenario)
    let specs = bindings.map(\.property)
    // A module that does not compile is an error of the first run.
    self.specs = ((try? system.prepare(bindings, for: scenario, adversary: [])) ?? [])
      .filter { $0.refusal == nil }.map { SpecResult.propertyPrefix + $0.name }
    let hasDefaults = scenario.chosenProperties == nil && !scenario.cluster.isUnsafe
    demandsAnswers = hasDefaults && scenario.awaitsAnswers && lemmas.contains(RequestWaits.property)
    watchesSignatures = hasDefaults && lemmas.contains(SignaturesVerified.property)
    addedProperties =
      (hasDefaults ? ownLemmas : [])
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
    listedFaults = first?.record.listedFaults ?? []
    if first == nil {
      let drawn = try? plain.samplingRandomFields(seed: request.seed).scenario
      let trap = drawn.map {
        Run(.failure(.trap), of: $0, request, .seeds, executor(subject: ""))
      }
      recipes = [.asWritten]
      trappedRun = trap ?? Run(strategy: .seeds, failures: [.trap(in: nil)])
      return
    }
    service = findSignOfService()
    chooseRecipes(of: wanted)
    skipped += untriedChanges + untriedSettings
    self.specs = self.specs.filter { !leftOut.contains($0) }
  }

  mutating func makeSmallWorlds() {
    // Faults end earlier in a small world, and a verdict may depend on that time.
    let needsTime = scenarioCase.scenario.properties.contains {
      demands[$0]?.needsLivenessPhase == true
    }
    guard trappedRun == nil, strategies != [.seeds], !needsTime else { return }
    // Each draw may turn on other features.
    let loads = SmallWorld.loadDivisors(for: profile)
    let divisors = drawnFields.isEmpty ? loads : loads + loads
    let executor = input.executor(for: scenarioCase)
    var request = RunProfile.request(seed: scenarioCase.scenario.seeds.first)
    request.goal = .allVerdicts
    var tried = [try? addingLemmas(to: plain.scenario)]
    for (divisor, seed) in zip(divisors, UInt64(1)...) {
      guard let whole = try? drawScenario(seed: seed),
        let form = whole.smallForm(loadDivisor: divisor, profile, schema),
        !tried.contains(form)
      else { continue }
      tried.append(form)
      guard let first = try? executor.part("small \(seed)").attempt(form, request).get(),
        let world = SmallWorld(form, of: whole, waiting: waitingFormulas, first: first, schema)
      else { continue }
      worlds.append(world)
    }
  }

  /// The scenario's own formulas that wait for something. That may come only with its whole load,
  /// as the hundredth commit does.
  private var waitingFormulas: [String] {
    let scenario = scenarioCase.scenario
    return scenario.formulas.map(\.name).filter(scenario.properties.contains).filter {
      demands[$0]?.isLiveness == true || demands[$0]?.hasOwnDeadline == true
    }
  }

  /// The number of the runs that try one behaviour by itself. They use the first small world.
  var singleAttackCount: Int {
    guard strategies.contains(HuntRecipe.singleAttack.strategy) else { return 0 }
    let scenario = worlds.first?.scenario ?? scenarioCase.scenario
    return makeGenerator(scenario, profile, seed: 0).singleAttacks.count
  }

  private mutating func chooseRecipes(of wanted: [HuntStrategy]) {
    // One draw may pick the wrong nodes or times, so a source gets several.
    let generators = (0..<16).map { makeGenerator(scenarioCase.scenario, profile, seed: $0) }
    func obstacle(to recipe: HuntRecipe) -> String? {
      var first: String?
      for source in recipe.needs {
        for var generator in generators {
          guard let reason = generator.draw(from: source) else { return nil }
          first = first ?? reason
        }
      }
      return first
    }
    for strategy in wanted {
      let rows = HuntRecipe.table.filter { $0.strategy == strategy }
      let reasons = rows.map(obstacle)
      recipes += zip(rows, reasons).filter { $1 == nil }.map(\.0)
      if !reasons.contains(nil), let reason = reasons[0] {
        skipped.append(Named(strategy.rawValue, reason))
      }
    }
  }

  /// The changes that `mutate` cannot make to the messages of a child's nodes.
  private var untriedChanges: [Named<String>] {
    guard strategies.contains(.mutations), let hello = try? JSON(parsing: schema.hello),
      hello["application"] == nil
    else { return [] }
    let numbers = hello["tuning"]?["integers"] == nil ? ", numbers outside 0..2^30" : ""
    let values = Named("malformed bodies" + numbers, "'mutate' makes none")
    let signatures = Named("new signatures on changed messages", "the node has no 'resign'")
    return hello["resigns"]?.boolean == true ? [values] : [values, signatures]
  }

  private var untriedSettings: [Named<String>] {
    var untried: [Named<String>] = []
    let scenario = scenarioCase.scenario
    if scenario.liveness == nil, scenario.startOfAddedPhase > scenario.gst {
      let reason = "the scenario's own faults or triggers may last so long"
      untried.append(Named("'healed' before " + durationText(scenario.startOfAddedPhase), reason))
    }
    if scenario.staysPartitioned, checks.progress {
      let progress = "progress in the permanent partition after added faults"
      untried.append(Named(progress, "the hunt ends it together with them"))
    }
    if scenario.faultModel.timing == .synchronous, allowedFaults.contains(.storeUnavailable),
      scenario.stores.contains(where: { $0.value.delay.sampler.quantile(at: .max) == 0 })
    {
      untried.append(Named("a time in which all writes fail", "the store needs a 'delay'"))
    }
    let dropped = [RequestWaits.property, SignaturesVerified.property].filter {
      schema.tuning.lemmas.contains($0) && !scenario.properties.contains($0)
    }
    if scenario.chosenProperties != nil, !dropped.isEmpty {
      let checks = "the default check of " + dropped.joined(separator: " and ")
      untried.append(Named(checks, "the scenario lists its 'properties'"))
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

  /// Makes one run. The order decides everything in it.
  func run(_ order: RunOrder, _ executor: Executor) -> Run {
    let strategy = order.recipe.strategy
    let demandsProgress = demandsProgress(order.recipe)
    let world = order.world.map { worlds[$0] }
    let profile = world?.profile ?? profile
    let written: Scenario
    var scenario: Scenario
    var untried: [FaultGenerator.Refusal] = []
    do {
      written = if let world { world.scenario } else { try drawScenario(seed: order.seed) }
      scenario = written
      if strategy != .seeds {
        var generator = addFaults(of: order, to: written, profile)
        world?.adjustBound(of: &generator.edited)
        scenario = try generator.edited.validated()
        // What a small world refuses, the case itself may allow.
        if world == nil { untried = generator.refusals }
      }
    } catch {
      return Run(strategy: strategy, refusal: error.message, work: profile.eventCount)
    }
    let drawn = scenario.properties
    let excused = excuseProgress(in: &scenario, addedTo: written)
    addDefaultChecks(to: &scenario, demandsProgress: demandsProgress)
    let due = scenario.properties.filter {
      demands[$0]?.isLiveness == true && !(leftOut + excused).contains($0)
    }
    // A run that is busy without an attacker or added time may have a stuck node that polls.
    let isPlain = scenario.byzantineNodes.isEmpty && scenario.duration == written.duration
    let mustEnd = isPlain && demandsProgress && !due.isEmpty
    let maxEvents =
      strategy == .seeds
      ? .max : eventLimit(of: order, profile) * (mustEnd ? ProgressBound.defaultSettle : 1)
    var works: [UInt64] = []
    func simulate(_ scenario: Scenario) -> Run {
      var request = executor.request(for: scenario, seed: order.seed)
      request.maxEventsInDuration = maxEvents
      request.signOfService = service?.sign ?? .success
      let run = Run(of: scenario, request, strategy, executor.part("part \(works.count)"))
      works.append(run.work)
      return run
    }
    var run =
      demandsProgress
      ? runWithProgress(scenario, order.recipe, simulate: simulate)
      : simulate(keeping(in: scenario) { !$0.isLiveness })  // It then ends with its duration.
    run.excuseStalls { !demandsProgress || excused.contains($0) }
    if mustEnd, !run.hasNewSymptom, !run.endsAtKnownPanic, let record = run.record,
      record.ending.limit != nil, record.events < maxEvents
    {
      run.undecided = due
    }
    run.demandsProgress = demandsProgress
    run.compare(with: written, checking: drawn, in: world)
    run.untried = untried
    run.work = works.reduce(0, +)
    return run
  }

  /// Call it last, because the parameters of the run decide which properties apply.
  private func addDefaultChecks(to scenario: inout Scenario, demandsProgress: Bool) {
    if demandsProgress, awaitsAnswers(in: scenario) { scenario.alsoCheck(RequestWaits.property) }
    if watchesSignatures, scenario.changesMessages {
      scenario.alsoCheck(SignaturesVerified.property)
    }
  }

  /// Without a property of safety, a run that ends early would only look for panics.
  private func demandsProgress(_ recipe: HuntRecipe) -> Bool {
    recipe.demandsProgress || !checks.safety
  }

  /// A run that faults keep busy must not use up the hunt's time. A child's steps are slow.
  private func eventLimit(of order: RunOrder, _ profile: RunProfile) -> UInt64 {
    guard demandsProgress(order.recipe) else { return max(1_500, profile.eventCount * 3) }
    return max(schema.hello.isEmpty ? 50_000 : 10_000, profile.eventCount * 10)
  }

  /// - Parameter subject: Names its runs after a trap.
  func executor(subject: String) -> Executor {
    var executor = input.executor(for: scenarioCase)
    executor.subject = subject
    executor.leftOut = leftOut
    return executor
  }

  /// Returns the scenario with the seed's draws.
  private func drawScenario(seed: UInt64) throws(InvalidScenario) -> Scenario {
    let drawn: Scenario
    do { drawn = try plain.samplingRandomFields(seed: seed).scenario } catch {
      throw InvalidScenario(
        error.diagnostics.first?.message ?? "the drawn values do not fit together")
    }
    return try addingLemmas(to: drawn)
  }

  private func addingLemmas(to scenario: Scenario) throws(InvalidScenario) -> Scenario {
    var edited = scenario
    if awaitsAnswers(in: scenario), !checks.progress { edited.allowRetriesWithAllServers() }
    if addedProperties.isEmpty { return edited }
    edited.chosenProperties = scenario.properties + addedProperties
    return try edited.validated()
  }

  private func makeGenerator(
    _ drawn: Scenario, _ profile: RunProfile, seed: UInt64, isSmall: Bool = false
  )
    -> FaultGenerator
  {
    let random = RandomStream(seed: seed, name: "hunt", index: 0)
    var generator = FaultGenerator(
      drawn, schema, profile, drawnFields: isSmall ? [] : drawnFields, random: random)
    generator.timeBound = drawn.properties.filter { demands[$0]?.hasOwnDeadline == true }
    generator.mayMovePhase = !drawn.properties.contains { demands[$0]?.needsLivenessPhase == true }
    return generator
  }

  private func addFaults(of order: RunOrder, to drawn: Scenario, _ profile: RunProfile)
    -> FaultGenerator
  {
    let isSmall = order.world != nil
    var generator = makeGenerator(drawn, profile, seed: order.seed, isSmall: isSmall)
    generator.demandsProgress = demandsProgress(order.recipe)
    generator.turn = Int(order.turn)
    generator.addFaults(of: order.recipe)
    // A formula like `G F p` may hold only as long as requests come.
    if drawn.properties.contains(where: { demands[$0]?.isEndless == true }) {
      generator.edited.keepUnfinishedLoads(of: drawn)
    }
    var stream = RandomStream(seed: order.seed, name: "hunt.parameters", index: 0)
    if !keepsParameters { generator.varyParameters(prefersLow: isSmall, &stream) }
    return generator
  }

  /// Returns nil unless a property relies on the case's own faults.
  func reliance(of property: String, _ executor: Executor) -> FaultReliance? {
    let seed = scenarioCase.scenario.seeds.first
    guard let scenario = try? drawScenario(seed: seed) else { return nil }
    return FaultReliance(
      of: property, in: scenario, drawnFrom: plain, executor.request(for: scenario, seed: seed),
      executor)
  }

  func meaning(of property: String) -> String { input.meaning(of: property, in: scenarioCase) }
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
