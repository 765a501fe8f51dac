import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting
import NocturneSimulation

extension LoadedScenario {
  /// A stuck node may poll for ever, so a repeated run needs a limit.
  private static let maxRepeatedEvents: UInt64 = 500_000

  /// Names the assumption that a stall may lack, and the line that states it.
  ///
  /// The verdict stands. The run is tried on reliable links, and then without its dead nodes.
  ///
  /// - Returns: Nil if the property is not about progress, or fails in those runs too.
  func causeOfStall(_ property: String, in scenarioCase: ScenarioCase, seed: UInt64) -> String? {
    guard let scenario = try? scenarioCase.samplingRandomFields(seed: seed).scenario,
      scenario.schedule == nil
    else { return nil }
    let demand = system(of: scenario).variant(for: scenario).demand(scenario, property)
    guard demand.isLiveness else { return nil }
    var executor = executor(for: scenarioCase).part("stall")
    executor.isStopped = { Interrupt.isRequested }
    let rerunner = Rerunner(executor)
    var request = RunRequest(seed: seed, crypto: cryptoMode(of: scenario))
    request.property = property
    request.maxEvents = Self.maxRepeatedEvents
    func changedRun(_ purpose: String, _ edit: (inout Scenario) -> Void) -> RunRecord? {
      var changed = scenario
      edit(&changed)
      changed.check = nil
      guard rerunner.canContinue, let changed = try? changed.validated() else { return nil }
      return rerunner.run(changed, request, for: purpose)?.record
    }
    func passingRun(_ purpose: String, _ edit: (inout Scenario) -> Void) -> RunRecord? {
      let run = changedRun(purpose, edit)
      return [.holds, .presumablyHolds].contains(run?.result(of: property)?.verdict) ? run : nil
    }
    // A byte stream resends by itself, so reliable links would only change its timing.
    if scenario.faultModel.links == .fairLossy, scenario.canLoseMessages,
      let run = passingRun("reliable", { $0.makeLinksReliable() }),
      !run.messages.byType.contains(where: { $0.label == "TCP_DATA" })
    {
      return "On reliable links this run makes progress, so the stall needs a lost message. "
        + FaultScope.reliableLinksHint
    }
    if !scenario.nodesThatMayStop.isEmpty || scenario.liveness?.includesSurvivors == false,
      passingRun("alive", { $0.removeDeaths() }) != nil,
      let dead = changedRun("dead", { $0.settle = 1 })?.stoppedNodes,
      let advice = scenario.adviceOnStall(of: property, demand, besideDead: dead)
    {
      return advice
    }
    let attackers = scenario.faultPlan.byzantine
    guard property == RequestWaits.property,
      let role = scenario.allowances.first(where: { attackers.contains(where: $0.nodes.contains) })
    else { return nil }
    let field = role.field(with: "progress: {byzantine: 0}")
    return "The fault model demands progress beside Byzantine \(role.plural). If the system is "
      + "then only meant to be safe, write 'assumes: {\(field)}'."
  }
}

extension Scenario {
  /// Advises on a stall that is gone if every node lives and is healed; nil if all are anyway.
  ///
  /// - Parameter stopped: The nodes that have stopped for good.
  fileprivate func adviceOnStall(
    of property: String, _ demand: ProgressDemand, besideDead stopped: NodeSet
  ) -> String? {
    let correct = serverNodes.subtracting(faultPlan.byzantine)
    let dead = stopped.isEmpty ? correct.subtracting(liveness?.core ?? correct) : stopped
    guard let role = allowances.first(where: { dead.contains(where: $0.nodes.contains) }) else {
      return nil
    }
    let names = dead.prefix(4).map(name).joined(separator: " and ")
    let isClient = role.group.role == .clients
    let excuse = isClient ? "abandoned" : "crashed"
    let hasExcuse = isClient ? demand.namesAbandoned : demand.namesCrashed
    let cause =
      stopped.isEmpty
      ? "This run makes progress if the liveness phase heals \(names) too. "
      : "This run makes progress without the death of \(names). "
    let safe =
      "If the system is only meant to be safe beside dead \(role.plural), write "
      + "'assumes: {\(role.field(with: "progress: {dead: 0}"))}'. "
    let hint = "If the stall is no bug, a formula can excuse it by the fact '\(excuse)'. "
    return cause + (property == RequestWaits.property ? safe : hasExcuse ? "" : safe + hint)
      + "If no \(role.group.singular) may die, write 'assumes: {\(role.field(with: "dead: 0"))}'."
  }
}

extension FaultScope {
  static let reliableLinksHint =
    "If the protocol need not resend, write 'assumes: {links: reliable}'."
}

extension Scenario {
  fileprivate var canLoseMessages: Bool {
    hasLossyLinks || faults.contains { $0.separation != nil }
  }

  fileprivate mutating func makeLinksReliable() {
    // The other faults stay, even those that reliable links forbid.
    faultModel.links = .reliable
    cluster.isUnsafe = true
    faults.removeAll { if case .loss = $0.linkEffect { true } else { false } }
  }
}
