import NocturneKit

extension LedgerFeature {
  static let domains = LedgerFeature(
    parameters: [
      .init("domains", .count(1...64), "1", about: "domains that the sessions are spread over")
    ], properties: ["I2"], behaviours: []
  ) { $0.count("domains") != 1 }

  static let coherence = LedgerFeature(
    parameters: [
      .init(
        "coherence", \.operators.checksCoherence, .boolean, "false",
        about:
          "whether replicas compare ANCHORs, raise lag alarms and quarantine; on with modes or governors"
      )
    ], properties: ["NoFalseQuarantine"], behaviours: []
  ) { $0.boolean("coherence") == true || modes.isEnabled($0) || halting.isEnabled($0) }

  static let modes = LedgerFeature(
    parameters: [
      .init(
        "modes", .boolean, "false", about: "whether replicas degrade and recover with their health"),
      .init(
        "tick", \.modeSettings.tick, .duration, "1 s",
        about: "how often a replica reviews its health and votes"),
      .init(
        "healthWindow", \.modeSettings.window, .count(1...1_000), "10",
        about: "ticks for which a failure counts, T_w"),
      .init(
        "degradeAt", \.modeSettings.degradeAt, .count(1...1_000), "5",
        about: "the weight of failures that degrades a replica, θ_up"),
      .init(
        "recoverAt", \.modeSettings.recoverAt, .count(0...1_000), "1",
        about: "the weight of failures that allows recovery, θ_down"),
      .init(
        "hold", \.modeSettings.hold, .count(1...1_000), "5",
        about: "the minimum number of ticks in a mode, T_hold"),
      .init(
        "recoverAfter", \.modeSettings.recoverAfter, .count(1...1_000), "10",
        about: "ticks with few failures before SYNC_FV, T_rec"),
      .init(
        "normalAfter", \.modeSettings.normalAfter, .count(1...1_000), "10",
        about: "ticks without a failure before SYNC_WS, T_ws"),
      .init(
        "storeLatency", \.modeSettings.storeLatency, .duration, "100 ms",
        about: "the nominal time of a ledger write; three times that is a failure"),
      .init(
        "latencyBudget", \.modeSettings.latencyBudget, .duration, "200 ms",
        about: "the budget for storing a slot; a p95 of twice that is a failure"),
    ], properties: ["ModeAuthority", "NoFlap", "ModeReturn"],
    behaviours: [
      .operators(.forgeHealth, of: "replica", about: "sends false MODEVOTEs, ANCHORs and statuses")
    ]
  ) { $0.boolean("modes") == true }

  static let halting = LedgerFeature(
    parameters: [
      .init(
        "governors", \.governors, .count(0...16), "0",
        about: "nodes that resume the ledger after a fork; without any, replicas never halt"),
      .init(
        "threshold", .count(0...16), "0",
        about: "governors that must sign a RESUME, m; 0 for a majority"),
      .init(
        "review", \.operators.review, .duration, "2 s",
        about: "how long the governors collect reports after a halt"),
    ], properties: ["NoFalseHalt"] + forkProperties,
    behaviours: [
      .operators(.falseHalt, of: "replica", about: "sends HALTPROOFs that prove nothing"),
      .operators(
        .forgeResume, of: "replica", "governor",
        about: "sends RESUMEs that too few governors have signed"),
    ]
  ) { $0.count("governors") != 0 }

  static let observers = LedgerFeature(
    parameters: [
      .init(
        "observers", \.operators.observers, .count(0...64), "0",
        about: "nodes that watch the replicas")
    ],
    properties: ["I5", "ObservedDurable"],
    behaviours: [
      .operators(.meddle, of: "observer", about: "sends requests to the replicas that it watches")
    ]
  ) { $0.count("observers") != 0 }

  /// The properties that need a real fork, and so more than f faulty replicas.
  static let forkProperties = [
    "HaltSpreads", "Accountable", "I4", "EpochUnique", "CutReceipts", "HaltEnds",
  ]

  /// Refuses settings of the operators that contradict each other, or would have no effect.
  static func validateOperators(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    let given = scenario.parameters
    let settings = modes.parameters.read(given, into: LedgerConfiguration()).modeSettings
    let governors = given.count("governors") ?? 0
    let threshold = given.count("threshold") ?? 0
    let observers = scenario.groups.last?.nodes ?? NodeSet()
    var errors: [SystemSchema.ValidationError] = []
    func refuse(_ path: String, if isWrong: Bool, _ message: String, hint: String) {
      if isWrong { errors.append(.init(path, message, hint: hint)) }
    }
    refuse(
      "parameters", if: !modes.isEnabled(given) && settings != ModeSettings(),
      "the settings of the modes have no effect", hint: "add 'modes: true'")
    refuse(
      "parameters.tick", if: settings.tick == .zero,
      "'tick' is 0 us", hint: "it must be above 0, as in '1 s'")
    refuse(
      "parameters.recoverAt", if: settings.recoverAt >= settings.degradeAt,
      "'recoverAt' is not below 'degradeAt', so there is no hysteresis", hint: "lower 'recoverAt'")
    refuse(
      "parameters.review",
      if: governors == 0 && given.duration("review") != OperatorSettings().review,
      "'review' has no effect", hint: "add 'governors: 3'")
    refuse(
      "parameters.threshold", if: threshold > governors,
      "'threshold' is above the \(governors) governors", hint: "raise 'governors'")
    refuse(
      "parameters.threshold", if: threshold > 0 && 2 * threshold <= governors,
      "\(threshold) of \(governors) governors are not a majority", hint: "raise 'threshold'")
    refuse(
      "parameters.retention", if: governors > 0 && given.count("retention") != 0,
      "'retention' deletes the slots that a resurrection needs",
      hint: "leave 'retention' out, or 'governors'")
    refuse(
      "parameters.subscribers", if: given.count("subscribers") ?? 0 > scenario.clientNodes.count,
      "there are more subscribers than clients", hint: "lower 'subscribers'")
    refuse(
      "parameters.domains", if: given.count("domains") ?? 1 > given.count("sessions") ?? 1,
      "a domain would have no session", hint: "raise 'sessions'")
    refuse(
      "parameters.observers", if: !observers.isEmpty && !scenario.bandwidth.isEmpty,
      "STATUS messages would use up the replicas' bandwidth, so observers would disturb them",
      hint: "limit the bandwidth of links instead of nodes")
    return errors + idleBehaviours(in: scenario)
  }

  /// The errors for behaviours whose part of the ledger is off, or whose node has nothing to forge.
  private static func idleBehaviours(in scenario: Scenario) -> [SystemSchema.ValidationError] {
    let coordinator = NodeID(scenario.cluster.replicas + scenario.clientNodes.count)
    return scenario.byzantine.enumerated().flatMap { index, group in
      group.behaviours.compactMap { behaviour in
        let name = behaviour.kind
        let path = "byzantine.\(index).behaviours"
        let feature = all.first { $0.behaviours.contains { $0.behaviour.name == name } }
        if let feature, !feature.isEnabled(scenario.parameters) {
          let needed = feature.switchName
          return .init(
            path, "'\(name)' has no effect without '\(needed)'", hint: "set 'parameters.\(needed)'")
        }
        guard name == "forgeResume", group.nodes.contains(coordinator) else { return nil }
        return .init(
          path, "'forgeResume' changes the first governor's draft, so governor 0 cannot use it",
          hint: "take another governor")
      }
    }
  }
}

extension LedgerConfiguration {
  /// The settings of the modes. Setting them turns the modes on.
  fileprivate var modeSettings: ModeSettings {
    get { operators.modes ?? ModeSettings() }
    set { operators.modes = newValue }
  }

  mutating func configureOperators(_ given: Parameters) {
    if !LedgerFeature.modes.isEnabled(given) { operators.modes = nil }
    guard governors > 0 else { return }
    operators.halts = true
    governorThreshold = max(given.count("threshold") ?? 0, governors / 2 + 1)
  }
}
