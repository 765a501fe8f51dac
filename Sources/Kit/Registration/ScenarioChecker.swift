import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneOutcomes
import NocturneScenarios
import NocturneSimulation
import NocturneTemporalLogic

/// Model checks one scenario: chooses the searches that it needs, and merges their results.
struct ScenarioChecker<N: Node> {
  let blueprint: Blueprint<N>
  let scenario: Scenario
  let settings: CheckSettings
  /// The modules that are requested.
  let specs: [SpecBinding]

  /// Model checks a scenario's properties, then the steps against each requested module.
  ///
  /// Each module gets a search of its own, without any reduction: a mapping sees every step and
  /// every field, and so can distinguish the runs that a reduction treats as one.
  @_semantics("optimize.sil.specialize.generic.never")
  func check(_ request: ModelCheckRequest) throws(ModelCheckError) -> CheckOutcome {
    if specs.isEmpty { return try checkProperties(request) }
    var own = request
    own.properties.removeAll(where: specs.map(\.property).contains)
    var outcomes = own.properties.isEmpty ? [] : [try checkProperties(own)]
    own.options.usesPartialOrderReduction = false
    own.options.usesSymmetry = false
    own.properties = []
    for spec in specs {
      outcomes.append(try runSingleSearch(own, .init(), spec: spec).outcome)
    }
    let all = outcomes.dropFirst().reduce(outcomes[0]) {
      $0.merged(with: $1, inOrder: request.properties)
    }
    // Only the first counterexample is saved, so the modules keep their place in the request.
    let leading = request.properties.prefix(while: specs.map(\.property).contains)
    return CheckOutcome(
      record: all.record,
      scripts: all.scripts.filter { leading.contains($0.property) }
        + all.scripts.filter { !leading.contains($0.property) })
  }

  /// Model checks the scenario's own properties.
  ///
  /// The first search looks for finite runs that violate a property, and gives the counts. The
  /// second checks the formulas that also say something about infinite runs. If it goes beyond
  /// GST, a third checks the other properties there.
  @_semantics("optimize.sil.specialize.generic.never")
  private func checkProperties(_ request: ModelCheckRequest) throws(ModelCheckError) -> CheckOutcome
  {
    var checked = [Property<N.S.Fact>]()
    var unchecked = [ModelCheckResult.CheckedProperty]()
    for name in request.properties {
      let property = blueprint.searchedProperty(name, in: scenario)
      if let reason = obstacle(toChecking: property) {
        unchecked.append(
          .init(name: name, about: "", verdict: .inconclusive, expected: nil, example: nil))
        unchecked[unchecked.count - 1].premise = "it was not checked, because it " + reason
      } else if let property {
        checked.append(property)
      }
    }
    // A state has 64 proposition bits.
    guard checked.count < 64 else {
      throw .unsupported(
        "properties", "there are \(checked.count), and at most 63 are checked at a time")
    }
    if checked.isEmpty, let first = unchecked.first {
      let reason = obstacle(toChecking: blueprint.searchedProperty(first.name, in: scenario)) ?? ""
      throw .unsupported("properties", "'\(first.name)' \(reason)")
    }
    let outcome = try runSearches(request, checked)
    var record = outcome.record
    let all = record.properties + unchecked
    record.properties = request.properties.compactMap { name in all.first { $0.name == name } }
    record.unexplored = unchecked.map(\.name)
    for (index, result) in record.properties.enumerated() {
      if settings.budgets.store > 0, settings.budgets.restart > 0, result.verdict != .violated {
        record.properties[index].addPremise("a write that fails is never found after a restart")
      }
      guard let formula = checked.first(where: { $0.name == result.name })?.formula else {
        continue
      }
      // A violation is real in both cases, but a proof would claim too much.
      var caveats: [String] = []
      if formula.hasTimeBound { caveats.append("its deadline after GST is read as 'eventually'") }
      if !formula.isSafety, settings.network == .set, result.verdict == .holds {
        caveats.append("a fair 'set' network repeats each message for ever; a proof needs 'bag'")
      }
      if caveats.isEmpty { continue }
      for caveat in caveats { record.properties[index].addPremise(caveat) }
      if result.verdict == .holds { record.properties[index].verdict = .inconclusive }
    }
    return CheckOutcome(record: record, scripts: outcome.scripts)
  }

  private func runSearches(
    _ request: ModelCheckRequest,
    _ checked: [Property<N.S.Fact>]
  ) throws(ModelCheckError) -> CheckOutcome {
    var temporal = request.search == .random ? [] : checked.filter { $0.formula?.isSafety == false }
    let finite = checked.filter { property in
      property.formula?.hasSafetyPart == true || !temporal.contains { $0.name == property.name }
    }
    var later = request
    later.options.usesPartialOrderReduction = false
    later.options.usesSymmetry = false
    if finite.isEmpty, !temporal.isEmpty {
      return try runSingleSearch(later, .init(checked: temporal, isFair: true)).outcome
    }
    let first = try SearchChoice(request, scenario, settings).search(request) {
      request throws(ModelCheckError) in
      try runSingleSearch(request, .init(checked: finite))
    }
    func verdict(_ property: Property<N.S.Fact>) -> Verdict? {
      first.record.properties.first { $0.name == property.name }?.verdict
    }
    temporal.removeAll { verdict($0) == .violated }
    // The steps after GST must be safe too. There are some only if a timer was withheld.
    let hasGST =
      settings.stabilises
      && first.record.withheld.contains { ["check.timers", "check.views"].contains($0.field) }
    let safety = finite.filter { property in
      hasGST && [.holds, .vacuous].contains(verdict(property))
        && !temporal.contains { $0.name == property.name }
    }
    if request.skipsLivenessAfterViolation, finite.contains(where: { verdict($0) == .violated }),
      !(temporal + safety).isEmpty
    {
      var record = first.record
      record.isComplete = false
      record.specs = []
      record.properties = (temporal + safety).map {
        .init(name: $0.name, about: "", verdict: .inconclusive, expected: nil, example: nil)
      }
      return first.merged(
        with: CheckOutcome(record: record, scripts: []), inOrder: request.properties)
    }
    later.options.checkpoints = nil
    later.options.spill = nil
    var outcome = first
    for plan in [
      SearchPlan<N>(checked: temporal, isFair: true),
      SearchPlan<N>(checked: safety, awaited: temporal, isFair: true),
    ] where !plan.checked.isEmpty {
      outcome = outcome.merged(
        with: try runSingleSearch(later, plan).outcome, inOrder: request.properties)
    }
    return outcome
  }

  /// Searches for violations of the plan's properties, or for a step that `spec` does not allow.
  private func runSingleSearch(
    _ request: ModelCheckRequest, _ plan: SearchPlan<N>,
    spec: SpecBinding? = nil
  ) throws(ModelCheckError) -> (outcome: CheckOutcome, obstacle: SetObstacle?) {
    if !settings.prefix.isEmpty, request.options.usesSymmetry {
      throw .unsupported(
        "check.prefix", "after a prefix, the reductions are '--reduce sets' and '--reduce por'")
    }
    var request = request
    var plan = plan
    // Both reductions assume that a move changes only its own node, and adds to other inboxes.
    if ConnectionLabels(of: N.S.self) != nil
      || scenario.faultModel.links == .reliable && settings.budgets.drop > 0
    {
      request.options.usesPartialOrderReduction = false
      request.options.usesSymmetry = false
    }
    request.properties = spec.map { [$0.property] } ?? plan.checked.map(\.name)
    plan.tracedSpecs = specs
    plan.shouldStop = request.options.limits.shouldStop
    plan.savesCheckpoints = request.options.checkpoints != nil
    plan.testsMergedStates = request.testsMergedStates
    let temporal = (plan.isFair && plan.awaited == nil ? plan.checked : []).compactMap {
      property in
      property.formula.map {
        let (formula, store) = $0.instanceFormula
        return TemporalProperty(
          property.name, formula, in: store, standingLetters: $0.standingLetters)
      }
    }
    let check = request.options.usesSymmetry ? settings : settings.withoutSymmetry
    var system = try SearchSetup.makeTransitionSystem(blueprint, scenario, check, plan, spec: spec)
    func search() throws(ExplorationError) -> CheckOutcome {
      try system.runModelCheck(
        request, temporal: temporal, scenario, settings,
        behaviours: blueprint.behaviours.map(\.name))
    }
    var result = Result(catching: search)
    var obstacle = system.setObstacle
    if request.options.usesPartialOrderReduction, system.record.needsSingleSteps {
      request.options.usesPartialOrderReduction = false
      result = Result(catching: search)
      obstacle = nil
    }
    result = try system.testingMergedStates(of: result, request)
    do throws(ExplorationError) {
      return (try result.get(), obstacle)
    } catch {
      if case .unsound(let why) = error, system.asymmetry != nil {
        throw .unsupported(
          "check.symmetry", why,
          hint:
            "after their IDs are swapped, their steps must be the same; or leave out the reduction")
      }
      throw .engine(error)
    }
  }

  /// Says why a property cannot be checked, as the rest of a sentence that begins with its name.
  private func obstacle(toChecking property: Property<N.S.Fact>?) -> String? {
    guard let property else { return "has no formula, so it is not explored" }
    // `within` stands for "eventually, once the network is stable". Other bounds are figures.
    if property.formula?.hasTimeBound(otherThan: "within") == true {
      return
        "has a time bound, but a search lets a message take any time; use 'run', or a formula without the bound"
    }
    if property.formula?.needsLivenessPhase == true {
      return
        "names 'healed', which a search never makes true; use 'hunt', or 'check.heals' and a formula without it"
    }
    // The search for cycles reads one letter for each step, and a step can have several events.
    if let formula = property.formula, !formula.isSafety, let projection = blueprint.projection,
      case let ofEvents = projection.schema.propositions[projection.eventPropositions].map(\.name),
      !ofEvents.isEmpty, formula.propositions.map(\.name).allSatisfy(ofEvents.contains)
    {
      return "waits for an application's events; use 'hunt', or leave out 'check.consensus'"
    }
    return nil
  }
}

extension ClusterSystem {
  /// Runs one search. It is not generic, so it is compiled once for all systems.
  @inline(never)
  mutating func runModelCheck(
    _ request: ModelCheckRequest, temporal: [TemporalProperty], _ scenario: Scenario,
    _ check: CheckSettings, behaviours: [String]
  ) throws(ExplorationError) -> CheckOutcome {
    var run = ModelCheckRunner(.makeTypeErased(self), request, temporal: temporal)
    var result = try run.checkProperties(
      scenario.name, network: nil, scenario.reportedBounds(check))
    if var spec = specResult {
      spec.states = UInt64(result.counts.distinct)
      spec.firstMismatch = result.properties.first?.example?.mismatch
      result.specs = [spec]
    }
    result.byzantine = scenario.faultPlan.byzantine.union(check.byzantine.nodes).map(scenario.name)
    let isAdversarySilent = !check.byzantine.isActive || result.isComplete && !hasAdversaryMessages
    result.silent = scenario.silentNodes.subtracting(check.byzantine.nodes)
      .union(isAdversarySilent ? check.byzantine.nodes : []).map(scenario.name)
    for index in result.properties.indices
    where result.byzantine.count == scenario.nodeCount && result.properties[index].verdict == .holds
    {
      result.properties[index].verdict = .vacuous
    }
    if result.properties.allSatisfy({ $0.example == nil }) {
      let injected = record.injected.numbers.map { behaviours[$0] }
      result.listedFaults = scenario.listedBehaviours { name, _ in injected.contains(name) }
    }
    result.hasAnswer = record.hasAnswer
    result.prefix = prefixLength.map { ($0, check.prefix.map(\.name)) }
    result.addLimits(check.describeLimits(in: record))
    if check.budgets.crash > 0, !check.crashing.isEmpty {
      let names = check.crashing.map(scenario.name).joined(separator: ", ")
      result.addLimits([
        .init(field: "check.crashing", withheld: "only \(names) can crash", hint: nil)
      ])
    }
    return outcome(of: result, paths: run.paths, scenario)
  }

  /// Makes a script of each path. One that may need an impossible timing refutes nothing.
  private mutating func outcome(
    of result: ModelCheckResult, paths: [(property: String, path: StatePath)], _ scenario: Scenario
  ) -> CheckOutcome {
    var result = result
    let isFrozenByDefault = result.withheld.contains { $0.field == "check.clock" && $0.hint != nil }
    var scripts: [ScriptedCounterexample] = []
    for (name, path) in paths {
      let (steps, loopStart) = schedule(for: path)
      let doubt: String
      if isFrozenByDefault, needsFrozenClock(for: path) {
        doubt = "it fails on a run where the clock still reads 0 after a timer"
      } else if needsImpossibleTimerOrder(for: path) {
        doubt =
          "it fails on an order of timers that their delays forbid; choose a 'clock.step' that divides the delays"
      } else if scenario.faultModel.timing == .synchronous, steps.contains(where: \.firesTimer) {
        doubt =
          "it fails on a run with a timer, but a search does not keep to synchrony; 'hunt' does"
      } else {
        scripts.append(
          .init(property: name, steps: steps, isLiveness: path.stem != nil, loopStart: loopStart))
        continue
      }
      for index in result.properties.indices where result.properties[index].name == name {
        result.properties[index].verdict = .inconclusive
        result.properties[index].example = nil
        result.properties[index].addPremise(doubt)
        result.properties[index].doubt = doubt
      }
    }
    return CheckOutcome(record: result, scripts: scripts)
  }
}

extension Scenario {
  /// The Byzantine nodes that send nothing to anybody, for the whole run.
  fileprivate var silentNodes: NodeSet {
    var silent = NodeSet()
    var others = NodeSet()
    for fault in byzantine {
      let isSilent =
        fault.behaviours.map(\.kind) == ["silent"] && fault.behaviours[0].options.written.isEmpty
        && fault.from == .zero && fault.until == .never
      if isSilent { silent = silent.union(fault.nodes) } else { others = others.union(fault.nodes) }
    }
    return silent.subtracting(others)
  }
}
