import Host
import NocturneKit
import Outcomes

extension LoadedScenario {
  /// Names the assumption that a stall may lack, and the line that states it.
  ///
  /// It repeats the run on reliable links, and then without its dead nodes.
  ///
  /// - Returns: Nil if the property is not about progress, or fails in those runs too.
  func causeOfStall(_ property: String, in scenarioCase: ScenarioCase, seed: UInt64) -> String? {
    guard let scenario = try? scenarioCase.samplingRandomFields(seed: seed).scenario,
      scenario.schedule == nil, case let system = system(of: scenario),
      system.variant(for: scenario).demand(scenario, property).isLiveness
    else { return nil }
    func passes(_ form: String, _ edit: (inout Scenario) -> Void) -> Bool {
      var changed = scenario
      edit(&changed)
      changed.check = nil
      var request = RunRequest(seed: seed, crypto: cryptoMode(of: scenario))
      (request.property, request.maxEvents) = (property, 500_000)
      guard !Interrupt.isRequested, let changed = try? changed.validated() else { return false }
      let outcome = Traps.runUnlessKnownToTrap(
        "\(replayCommand(scenarioCase, seed: seed))  # \(form)"
      ) {
        try? system.run(changed, request)
      }
      return [.holds, .presumablyHolds].contains(outcome??.record.properties.first?.result.verdict)
    }
    if scenario.faultModel.links == .fairLossy, scenario.canLoseMessages,
      passes("reliable", { $0.makeLinksReliable() })
    {
      return "On reliable links this run makes progress, so the stall needs a lost message. "
        + FaultScope.reliableLinksHint
    }
    let dead = NodeSet(scenario.crashes.filter { $0.until == .never }.flatMap(\.nodes))
    guard let group = scenario.groups.first(where: { dead.contains(where: $0.nodes.contains) }),
      passes("alive", { $0.removeDeaths() })
    else { return nil }
    let names = dead.prefix(4).map(scenario.name).joined(separator: " and ")
    let excuse = group.role == .clients ? "abandoned(request: r)" : "crashed(node: r)"
    let field =
      switch group.role {
      case .replicas: "replicas: {dead: 0}"
      case .clients: "clients: {dead: 0}"
      default: "others: {\(group.plural): {dead: 0}}"
      }
    return "This run makes progress without the death of \(names). "
      + "A formula can excuse that by '\(excuse)'. "
      + "If no \(group.singular) may die, write 'assumes: {\(field)}'."
  }
}

extension FaultScope {
  static let reliableLinksHint =
    "If the protocol need not resend, write 'assumes: {links: reliable}'."
}

extension Scenario {
  fileprivate var canLoseMessages: Bool {
    hasLossyLinks || !partitions.isEmpty || !faultPlan.rounds.isEmpty
      || triggers.contains { $0.fault == .isolate }
  }

  fileprivate mutating func makeLinksReliable() {
    // The other faults stay, even those that reliable links forbid.
    (faultModel.links, cluster.isUnsafe) = (.reliable, true)
    for index in linkRules.indices { linkRules[index].value.loss = nil }
  }
}
