import ClusterModel
import Cryptography
import Determinism
public import Diagnostics
public import Faults
import Machine
public import ModelChecking
public import Outcomes
import Scenarios
import Simulation
import TemporalLogic

/// A scenario field that the model checker does not support.
public struct UnsupportedField: Error, Hashable, Sendable {
  /// The field's path, such as `check.clock`.
  public let field: String
  public let reason: String
  /// The remedy, for the diagnostic.
  public let hint: String

  init(_ field: String, _ reason: String, hint: String? = nil) {
    (self.field, self.reason, self.hint) = (field, reason, hint ?? "see the field '\(field)'")
  }
}

/// An error that prevents the model checking of a scenario.
public enum ModelCheckError: Error, Sendable {
  case unsupported(UnsupportedField)
  case engine(ExplorationError)
  /// An error in a TLA+ module, its constants or its evaluation.
  case spec([Diagnostic])
  /// The child process that hosts the nodes has failed.
  case child(ChildFailure)
}

/// The result of model checking a scenario.
public struct CheckOutcome: Sendable {
  /// The seed that generates the signing keys. A replay must use it too, because forged messages
  /// may contain other nodes' signatures.
  public static let seed: UInt64 = 0

  public let record: ModelCheckResult
  /// The counterexamples that a simulation can replay.
  public let scripts: [ScriptedCounterexample]

  public init(record: ModelCheckResult, scripts: [ScriptedCounterexample]) {
    (self.record, self.scripts) = (record, scripts)
  }

  /// Adds the results of a second search of the same scenario. If both have checked a property, a
  /// violation counts first, and a proof last.
  func merged(with other: Self, inOrder names: [String]) -> Self {
    var joined = record
    joined.isComplete = record.isComplete && other.record.isComplete
    joined.limit = record.limit ?? other.record.limit
    joined.specs += other.record.specs
    let known = other.record.properties + record.properties
    joined.properties = names.compactMap { name in
      let results = known.filter { $0.name == name }
      return results.first { $0.verdict == .violated } ?? results.first(where: \.isUndecided)
        ?? results.first
    }
    joined.addLimits(other.record.withheld)
    return Self(record: joined, scripts: scripts + other.scripts)
  }
}

/// A counterexample as a schedule for the simulator.
public struct ScriptedCounterexample: Sendable {
  public let property: String
  public let steps: [Schedule.Step]
  /// True for a liveness counterexample: the run ends with an obligation unmet. False if the last
  /// step violates the property.
  public let isLiveness: Bool
  /// The index of the first step of the loop that repeats for ever; nil if the run ends.
  public var loopStart: Int?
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
    for index in result.properties.indices
    where result.byzantine.count == scenario.nodeCount && result.properties[index].verdict == .holds
    {
      result.properties[index].verdict = .vacuous
    }
    if result.isComplete, scenario.requiresCoverage,
      result.properties.allSatisfy({ $0.example == nil })
    {
      let injected = record.injected.numbers.map { behaviours[$0] }
      let listed = scenario.listedBehaviours { name, _ in injected.contains(name) }
      result.gaps += listed.compactMap { $0.gap(after: 1) }
    }
    result.prefix = prefixLength.map { ($0, check.prefix.map(\.name)) }
    result.addLimits(check.describeLimits(in: record))
    if check.budgets.crash > 0, !check.crashing.isEmpty {
      let names = check.crashing.map(scenario.name).joined(separator: ", ")
      result.addLimits([
        .init(field: "check.crashing", withheld: "only \(names) can crash", hint: nil)
      ])
    }
    let scripts = run.paths.map { name, path in
      let (steps, loopStart) = schedule(for: path)
      return ScriptedCounterexample(
        property: name, steps: steps, isLiveness: path.stem != nil, loopStart: loopStart)
    }
    // Real time would have passed before a timer fires, and a node may have read it.
    for index in result.properties.indices
    where result.withheld.contains(where: { $0.field == "check.clock" && $0.hint != nil })
      && scripts.contains(where: {
        $0.property == result.properties[index].name && $0.steps.contains(where: \.firesTimer)
      })
    {
      result.properties[index].premise =
        "a timer may fire while the clock reads 0; 'check.clock' lets time pass"
    }
    return CheckOutcome(record: result, scripts: scripts)
  }
}

extension Blueprint {
  /// Model checks a scenario.
  ///
  /// The first search looks for finite runs that violate a property, and gives the counts. The
  /// second checks the formulas that also say something about infinite runs. If it goes beyond
  /// GST, a third checks the other properties there.
  @_semantics("optimize.sil.specialize.generic.never")
  func modelCheck(
    _ scenario: Scenario, _ check: CheckSettings, _ request: ModelCheckRequest
  ) throws(ModelCheckError) -> CheckOutcome {
    var (checked, unchecked) = ([Property<N.S.Fact>](), [ModelCheckResult.CheckedProperty]())
    for name in request.properties {
      let property = searchedProperty(name, in: scenario)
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
        UnsupportedField(
          "properties", "there are \(checked.count), and at most 63 are checked at a time"))
    }
    if checked.isEmpty, let first = unchecked.first {
      let reason = obstacle(toChecking: searchedProperty(first.name, in: scenario)) ?? ""
      throw .unsupported(UnsupportedField("properties", "'\(first.name)' \(reason)"))
    }
    let outcome = try runSearches(scenario, check, request, checked)
    var record = outcome.record
    let all = record.properties + unchecked
    record.properties = request.properties.compactMap { name in all.first { $0.name == name } }
    record.unexplored = unchecked.map(\.name)
    for (index, result) in record.properties.enumerated() {
      guard let formula = checked.first(where: { $0.name == result.name })?.formula else {
        continue
      }
      // A violation is real in both cases, but a proof would claim too much.
      var caveats: [String] = []
      if formula.hasTimeBound { caveats.append("its deadline after GST is read as 'eventually'") }
      if !formula.isSafety, check.network == .set, result.verdict == .holds {
        caveats.append("a fair 'set' network repeats each message for ever; a proof needs 'bag'")
      }
      if caveats.isEmpty { continue }
      record.properties[index].premise = ((result.premise.map { [$0] } ?? []) + caveats).joined(
        separator: "; ")
      if result.verdict == .holds { record.properties[index].verdict = .inconclusive }
    }
    return CheckOutcome(record: record, scripts: outcome.scripts)
  }

  private func runSearches(
    _ scenario: Scenario, _ check: CheckSettings, _ request: ModelCheckRequest,
    _ checked: [Property<N.S.Fact>]
  ) throws(ModelCheckError) -> CheckOutcome {
    var temporal = request.search == .random ? [] : checked.filter { $0.formula?.isSafety == false }
    let finite = checked.filter { property in
      property.formula?.hasSafetyPart == true || !temporal.contains { $0.name == property.name }
    }
    var later = request
    (later.options.usesPartialOrderReduction, later.options.usesSymmetry) = (false, false)
    if finite.isEmpty, !temporal.isEmpty {
      return try runSingleSearch(scenario, check, later, .init(checked: temporal, isFair: true))
    }
    let first = try runSingleSearch(scenario, check, request, .init(checked: finite))
    func verdict(_ property: Property<N.S.Fact>) -> Verdict? {
      first.record.properties.first { $0.name == property.name }?.verdict
    }
    temporal.removeAll { verdict($0) == .violated }
    // The steps after GST must be safe too. There are some only if a timer was withheld.
    let hasGST =
      check.stabilises
      && first.record.withheld.contains { ["check.timers", "check.views"].contains($0.field) }
    let safety = finite.filter { property in
      hasGST && [.holds, .vacuous].contains(verdict(property))
        && !temporal.contains { $0.name == property.name }
    }
    if request.skipsLivenessAfterViolation, finite.contains(where: { verdict($0) == .violated }),
      !(temporal + safety).isEmpty
    {
      var record = first.record
      (record.isComplete, record.specs) = (false, [])
      record.properties = (temporal + safety).map {
        .init(name: $0.name, about: "", verdict: .inconclusive, expected: nil, example: nil)
      }
      return first.merged(
        with: CheckOutcome(record: record, scripts: []), inOrder: request.properties)
    }
    (later.options.checkpoints, later.options.spill) = (nil, nil)
    var outcome = first
    for plan in [
      SearchPlan(checked: temporal, isFair: true),
      SearchPlan(checked: safety, awaited: temporal, isFair: true),
    ] where !plan.checked.isEmpty {
      outcome = outcome.merged(
        with: try runSingleSearch(scenario, check, later, plan), inOrder: request.properties)
    }
    return outcome
  }

  /// Searches for violations of the plan's properties, or for a step that `spec` does not allow.
  func runSingleSearch(
    _ scenario: Scenario, _ check: CheckSettings, _ request: ModelCheckRequest, _ plan: SearchPlan,
    spec: SpecBinding? = nil
  ) throws(ModelCheckError) -> CheckOutcome {
    if !check.prefix.isEmpty, request.options.usesSymmetry {
      throw .unsupported(
        UnsupportedField("check.prefix", "after a prefix, the only reduction is '--reduce por'"))
    }
    var (request, plan) = (request, plan)
    request.properties = spec.map { [$0.property] } ?? plan.checked.map(\.name)
    plan.shouldStop = request.options.limits.shouldStop
    plan.savesCheckpoints = request.options.checkpoints != nil
    let temporal = (plan.isFair && plan.awaited == nil ? plan.checked : []).compactMap {
      property in
      property.formula.map(\.instanceFormula).map { TemporalProperty(property.name, $0, in: $1) }
    }
    var system = try makeTransitionSystem(
      scenario, request.options.usesSymmetry ? check : check.withoutSymmetry, plan, spec: spec)
    let names = behaviours.map(\.name)
    do throws(ExplorationError) {
      let outcome = Result { () throws(ExplorationError) in
        try system.runModelCheck(request, temporal: temporal, scenario, check, behaviours: names)
      }
      guard request.options.usesPartialOrderReduction, system.record.needsSingleSteps else {
        return try outcome.get()
      }
      request.options.usesPartialOrderReduction = false
      return try system.runModelCheck(
        request, temporal: temporal, scenario, check, behaviours: names)
    } catch {
      if case .unsound(let why) = error, system.asymmetry != nil {
        throw .unsupported(
          UnsupportedField(
            "check.symmetry", why,
            hint:
              "after their IDs are swapped, their steps must be the same; or leave out the reduction"
          ))
      }
      throw .engine(error)
    }
  }

  /// Returns the form of a property that a search can monitor; nil if it has none.
  func searchedProperty(_ name: String, in scenario: Scenario) -> Property<N.S.Fact>? {
    (formulas + compileFormulas(scenario.formulas)).first {
      $0.name == name && ($0.formula != nil || $0.makeSearchMonitor != nil)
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
    return nil
  }
}
