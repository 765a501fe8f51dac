import NocturneKit

/// Adds the faults of one strategy to a scenario, as fields that `run` and `shrink` understand.
///
/// At most f replicas become Byzantine. Only nodes with a store crash, because a restart without
/// one is amnesia, which is a Byzantine fault.
struct FaultGenerator {
  var document: ScenarioDocument
  let scenario: Scenario
  let schema: SystemSchema
  let profile: RunProfile
  var random: RandomStream
  /// The replicas that may be Byzantine, including those that the scenario names.
  private(set) var byzantine: [NodeID] = []
  /// The Byzantine replicas that run as two copies.
  private(set) var twins: [NodeID] = []

  /// The paths that the scenario draws from the seed. Only these may be removed or replaced.
  private let drawnPaths: [String]

  /// - Parameter scenario: The parsed form of `document`.
  init(
    _ document: ScenarioDocument, _ scenario: Scenario, _ schema: SystemSchema,
    _ profile: RunProfile, drawnPaths: [String], random: RandomStream
  ) {
    (self.document, self.scenario, self.schema) = (document, scenario, schema)
    (self.profile, self.drawnPaths, self.random) = (profile, drawnPaths, random)
    byzantine = scenario.faultPlan.byzantine.intersection(scenario.serverNodes).map { $0 }
    let limit = schema.faultModel == .crash ? 0 : scenario.cluster.faults
    let voters = schema.faultModel.voters(replicas: scenario.cluster.replicas, faults: limit)
    var others = scenario.serverNodes.prefix(voters).filter { !byzantine.contains($0) }
    self.random.shuffle(&others)
    // The first leader is the most dangerous Byzantine node.
    if chance(40) { others.sort() }
    byzantine += others.prefix(max(0, limit - byzantine.count))
  }

  mutating func addFaults(of strategy: HuntStrategy) {
    // One fault can hide another, so half of the runs leave out the faults that the scenario draws.
    if chance(50) {
      for field in ["partitions", "crashes", "pauses", "byzantine", "rounds", "triggers"]
      where isDrawn(field) {
        document.removeField(field)
      }
    }
    // A run that never becomes quiescent must not use up the hunt's time.
    let events = min(scenario.limits.events, max(50_000, profile.eventCount * 10))
    document.setField("limits.events", "\(events)")
    switch strategy {
    case .seeds, .walks: break
    case .swarm:
      if chance(70) { addBehaviours() }
      if chance(50) { addTimedFaults() }
    case .twins:
      addTwins()
      if chance(40) { addBehaviours() }
      addRounds()
    case .mutations:
      if chance(75) { addTwins() }
      addMutations()
      if chance(twins.isEmpty ? 60 : 100) { addRounds() }
    case .triggers:
      if chance(70) { addTwins() } else if chance(50) { addBehaviours() }
      if chance(twins.isEmpty ? 30 : 90) { addRounds() }
      addTriggers()
    }
    addLinkFaults(percent: strategy == .swarm ? 40 : 10)
  }

  // MARK: Byzantine nodes

  private mutating func addTwins() {
    if byzantine.isEmpty { return }
    if isDrawn("byzantine"), !scenario.faultPlan.twins.isEmpty { document.removeField("byzantine") }
    // A node has at most two copies, so the scenario may already have made all that are possible.
    let existing = isDrawn("byzantine") ? [] : scenario.faultPlan.twins.map(\.node)
    let added = byzantine.filter { !existing.contains($0) }
    twins = byzantine
    if added.isEmpty { return }
    document.appendItem("{nodes: \(list(added)), behaviours: [twins]}", to: "byzantine")
  }

  private mutating func addMutations() {
    let type = chance(30) ? "any" : messageType() ?? "any"
    let share = pick(type == "any" ? [5, 15, 40] : [30, 100, 100])
    let behaviour = "{kind: mutate, type: \(type), chance: \(share) %}"
    document.appendItem("{nodes: \(list(byzantine)), behaviours: [\(behaviour)]}", to: "byzantine")
  }

  /// Adds a few of the system's behaviours, in the system's order.
  private mutating func addBehaviours() {
    let role = scenario.groups.first { $0.role == .replicas }?.singular ?? ""
    // With Twins, the partitions already withhold messages, so `silent` and `delayTo` add nothing.
    let covered = ["twins", "mutate"] + (twins.isEmpty ? [] : ["silent", "delayTo"])
    let known = schema.behaviours.filter { behaviour in
      behaviour.isAvailable && (behaviour.groups.isEmpty || behaviour.groups.contains(role))
        && !covered.contains(behaviour.name)
        && behaviour.options.allSatisfy { $0.defaultValue != nil || $0.kind == .nodes }
    }
    if byzantine.isEmpty || known.isEmpty { return }
    let chosen = (0...below(4)).map { _ in below(known.count) }
    let behaviours = known.indices.filter(chosen.contains).map { index in
      var fields = ["kind: \(known[index].name)"]
      for option in known[index].options where option.defaultValue == nil || chance(50) {
        if option.kind == .nodes { fields.append("\(option.name): \(list(someServers()))") }
        if option.kind == .duration { fields.append("\(option.name): \(drawDuration()) us") }
      }
      return "{\(fields.joined(separator: ", "))}"
    }
    document.appendItem(
      "{nodes: \(list(byzantine)), behaviours: \(Self.list(behaviours))}",
      to: "byzantine")
  }

  // MARK: Other faults

  private var mayCrash: Bool { !schema.stores.isEmpty }

  private mutating func addTimedFaults() {
    for _ in 0...below(3) {
      let (nodes, start) = (someServers(), pick(profile.times))
      let end = min(
        start + drawDuration(), scenario.liveness == nil ? scenario.gst.microseconds : .max)
      // A liveness phase ends faults by itself. Without one, they must be over by GST.
      guard start < end else { continue }
      let (from, until) = ("\(start) us", "\(end) us")
      let others = scenario.serverNodes.filter { !nodes.contains($0) }
      switch below(3) {
      case 0 where mayCrash:
        document.appendItem("{node: \(list(nodes)), at: \(from), restart: \(until)}", to: "crashes")
      case 1 where !others.isEmpty:
        let kind = pick(["symmetric", "one-way"])
        document.appendItem(
          "{kind: \(kind), from: \(from), until: \(until), sides: [\(list(nodes)), \(list(others))]}",
          to: "partitions")
      default:
        document.appendItem("{node: \(list(nodes)), at: \(from), until: \(until)}", to: "pauses")
      }
    }
  }

  private mutating func addTriggers() {
    let seen = profile.events.filter { $0.count > 0 }
    for _ in 0...below(2) where !profile.events.isEmpty {
      // Half of the triggers follow a message, to test that a node remembers what it has sent.
      // Some wait for an event that the profile lacks, because other faults may cause it.
      let sent = messageType().map { "message: " + $0 }
      let event =
        (chance(50) ? profile.events.first { $0.yaml == sent } : nil)
        ?? pick(seen.isEmpty || chance(20) ? profile.events : seen)
      let fault =
        mayCrash && chance(isCrashModel ? 33 : 70) ? "crash" : pick(["pause", "isolate"])
      var fields = "\(event.yaml), fault: \(fault), "
      if chance(40) {
        // A correct protocol hardly notices a short outage, so one can follow every occurrence.
        fields += "nth: 1..\(max(event.count, 16) * 2), for: \(drawDuration() / 100 + 1) us"
      } else {
        let first =
          chance(50) ? 1 + random.randomBelow(max(event.count, 4)) : logUniform(upTo: event.count)
        let last = chance(50) ? first : first + logUniform(upTo: event.count)
        fields += "nth: \(first)..\(last), for: \(drawDuration()) us"
        if chance(30) { fields += ", delay: \(drawDuration()) us" }
        if chance(30) { fields += ", nodes: \(list(someServers()))" }
      }
      document.appendItem("{\(fields)}", to: "triggers")
    }
  }

  private mutating func addLinkFaults(percent: Int) {
    let faults = [
      ("loss", "\(pick([2, 10, 30])) %"), ("duplicate", "\(pick([10, 50])) %"),
      ("reorder", "{chance: \(pick([5, 30])) %, by: \(drawDuration()) us}"),
    ]
    let written = document.mappingKeys("links.default")
    for (name, value) in faults where !written.contains(name) && chance(percent) {
      document.setField("links.default.\(name)", value)
    }
  }

  func isDrawn(_ field: String) -> Bool {
    drawnPaths.contains { ($0 + ".").hasPrefix(field + ".") }
  }

  // MARK: Drawing and writing values

  static func list(_ items: [String]) -> String { "[\(items.joined(separator: ", "))]" }

  private func list(_ nodes: [NodeID]) -> String { Self.list(nodes.map(scenario.name)) }

  mutating func below(_ count: Int) -> Int { Int(random.randomBelow(UInt64(count))) }

  mutating func chance(_ percent: Int) -> Bool { below(100) < percent }

  mutating func pick<Value>(_ values: [Value]) -> Value { values[below(values.count)] }

  /// Mostly a type that the profile has seen, and sometimes any type; nil if there is none.
  mutating func messageType() -> String? {
    if schema.messages.isEmpty { return nil }
    return pick(profile.messageTypes.isEmpty || chance(25) ? schema.messages : profile.messageTypes)
  }

  /// One server or several; never none.
  private mutating func someServers() -> [NodeID] {
    var servers = Array(scenario.serverNodes)
    random.shuffle(&servers)
    return servers.prefix(Int(logUniform(upTo: UInt64(servers.count)))).sorted()
  }

  /// A number from 1 to about `limit`, where each order of magnitude is equally likely.
  private mutating func logUniform(upTo limit: UInt64) -> UInt64 {
    let low = UInt64(1) << below(max(1, 64 - limit.leadingZeroBitCount))
    return low + random.randomBelow(low)
  }

  /// A duration in microseconds, from a thousandth of the profile's length to about all of it.
  private mutating func drawDuration() -> UInt64 {
    let thousandth = max((profile.times.last ?? 0) / 1_000, 10)
    let isLong = isCrashModel && chance(50)
    return thousandth * (isLong ? 1 + random.randomBelow(666) : logUniform(upTo: 1_000))
  }

  /// Without Byzantine nodes, most bugs need an old leader that returns after a failover. So pauses
  /// and long outages are drawn more often.
  private var isCrashModel: Bool { schema.faultModel == .crash }
}
