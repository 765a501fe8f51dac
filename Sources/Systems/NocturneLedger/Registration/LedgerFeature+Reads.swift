import NocturneKit

extension LedgerFeature {
  static let teleports = LedgerFeature(
    parameters: [
      .init(
        "objects", .count(0...256), "0",
        about: "objects in each domain, which the clients teleport"),
      .init(
        "virtualNodes", .count(2...64), "3", about: "virtual nodes in each domain with objects"),
      .init(
        "teleportEvery", .count(1...1_000), "1",
        about: "with the value k, every k-th command is a teleport; needs objects"),
    ], properties: ["I1", "Conservation", "NoDoubleTeleport"], behaviours: []
  ) { $0.count("objects") ?? 0 > 0 }

  static let handover = LedgerFeature(
    parameters: [
      .init(
        "handover", \.reading.hasHandover, .boolean, "false",
        about: "whether subscribers join by SUBSCRIBE, and fetch the events that they have missed"),
      .init(
        "joinAfter", \.reading.joinAfter, .duration, "0 ms",
        about: "how long after its start a subscriber joins"),
      .init(
        "poll", \.reading.poll, .duration, "500 ms",
        about: "the time between its SUBSCRIBEs, T_poll"),
    ], properties: ["Delivery"],
    behaviours: [
      .read(.forgeHistory, of: "replica", about: "sends histories with gaps and false events")
    ]
  ) { $0.boolean("handover") ?? false }

  static let reads = LedgerFeature(
    parameters: [
      .init(
        "reads", \.workload.reads, .count(0...255), "0",
        about: "how often a client reads back what a command has written, one read after another"),
      .init(
        "trust", \.workload.trust,
        .word(TrustLevel.allCases.map { "\($0)" }) { word in
          TrustLevel.allCases.first { "\($0)" == word } ?? .local
        }, "local",
        about: "the evidence that a client demands for an answer"),
      .init(
        "queryWait", \.reading.queryWait, .duration, "200 ms",
        about: "how long a replica holds a query that is ahead of it, T_q"),
      .init(
        "openEvery", \.workload.openEvery, .count(0...1_000), "0",
        about:
          "with the value k, every k-th command opens a session, an event that views do not know"),
    ], properties: ["RYFW", "TrueAnswer", "NoSilentDrop", "ReadsComplete"],
    behaviours: [
      .read(.forgeAnswer, of: "replica", about: "answers queries with false and stale values"),
      .read(.forgeQuery, of: "client", about: "subscribes and queries in other clients' names"),
    ]
  ) { $0.count("reads") ?? 0 > 0 }
}

extension LedgerConfiguration {
  /// Completes the settings of teleports and reads. The domains must be complete.
  mutating func configureReads(_ given: Parameters) {
    if let objects = given.count("objects"), objects > 0 {
      let nodes = (0..<(given.count("virtualNodes") ?? 3)).map { Name(known: "node-\($0)") }
      let placements = (0..<objects).map {
        GenesisDomain.InitialObjectPlacement(
          object: Name(known: "object-\($0)"), node: nodes[$0 % nodes.count])
      }
      for index in domains.indices {
        domains[index].nodes = nodes.sorted()
        domains[index].objects = placements.sorted { $0.object < $1.object }
      }
      workload.teleportEvery = UInt16(given.count("teleportEvery") ?? 1)
    }
    reading.hasViews = workload.reads > 0
  }

  /// Refuses the settings of teleports, subscribers and reads that have no effect or cannot work.
  func validateReads(_ given: Parameters) -> [SystemSchema.ValidationError] {
    var errors: [SystemSchema.ValidationError] = []
    func refuse(_ name: String, if isWrong: Bool, _ message: String, hint: String) {
      if isWrong { errors.append(.init("parameters.\(name)", "'\(name)' \(message)", hint: hint)) }
    }
    let defaults = ReadSettings()
    let hasObjects = workload.teleportEvery > 0
    let ineffective = [
      ("virtualNodes", given.count("virtualNodes") != 3 && !hasObjects, "objects"),
      ("teleportEvery", given.count("teleportEvery") != 1 && !hasObjects, "objects"),
      ("handover", reading.hasHandover && subscriptions.isEmpty, "subscribers"),
      ("joinAfter", reading.joinAfter != defaults.joinAfter && !reading.hasHandover, "handover"),
      ("poll", reading.poll != defaults.poll && !reading.hasHandover, "handover"),
      ("trust", workload.trust != .local && !reading.hasViews, "reads"),
      ("queryWait", reading.queryWait != defaults.queryWait && !reading.hasViews, "reads"),
    ]
    for (name, isIneffective, needed) in ineffective {
      refuse(
        name, if: isIneffective, "has no effect without '\(needed)'",
        hint: "set '\(needed)', or leave '\(name)' out")
    }
    refuse("poll", if: reading.poll == .zero, "is 0 us", hint: "it must be above 0, as in '500 ms'")
    refuse(
      "openEvery", if: workload.openEvery == 1 && (hasObjects || reading.hasViews),
      "leaves no command to teleport or to read back", hint: "write 2 or more")
    refuse(
      "retention", if: retention > 0 && (reading.hasHandover || reading.hasViews),
      "deletes the slots that histories and views are built from",
      hint: "leave 'retention' out, or 'handover' and 'reads'")
    refuse(
      "keys", if: reading.hasViews && Int(workload.keys) * sessions.count > 256,
      "is too large for 'reads': each slot writes and checks the whole view",
      hint: "allowed: 256 keys in all sessions together")
    return errors
  }
}
