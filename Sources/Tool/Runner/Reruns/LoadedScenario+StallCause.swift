import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneReporting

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
    guard !scenario.nodesThatMayStop.isEmpty, passingRun("alive", { $0.removeDeaths() }) != nil,
      let dead = changedRun("dead", { $0.settle = 1 })?.stoppedNodes,
      let group = scenario.groups.first(where: { dead.contains(where: $0.nodes.contains) })
    else { return nil }
    let names = dead.prefix(4).map(scenario.name).joined(separator: " and ")
    let excuse = group.role == .clients ? "abandoned(request: r)" : "crashed(node: r)"
    let hasExcuse = group.role == .clients ? demand.namesAbandoned : demand.namesCrashed
    let field =
      switch group.role {
      case .replicas: "replicas: {dead: 0}"
      case .clients: "clients: {dead: 0}"
      default: "others: {\(group.plural): {dead: 0}}"
      }
    let hint = "If the stall is no bug, a formula can excuse it by '\(excuse)'. "
    return "This run makes progress without the death of \(names). "
      + (hasExcuse ? "" : hint)
      + "If no \(group.singular) may die, write 'assumes: {\(field)}'."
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
