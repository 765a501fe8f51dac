import NocturneKit

// The faults that a deployment meets, and the settings that it may have.
extension FaultGenerator {
  /// Adds one or two faults of operation.
  mutating func addOperationFaults() {
    if schema.tuning.clientsNeedOnlyWeakQuorum, model.allowsPartitions, scenario.hasNoFaults,
      chance(15)
    {
      return limitClientsToWeakQuorum()
    }
    if !byzantine.isEmpty, chance(30) { silence(NodeSet(byzantine)) }
    for _ in 0...below(2) {
      switch below(6) {
      case 0: if !scenario.outages(of: scenario.serverNodes).isEmpty { addLongOutage() }
      case 1: if model.clockError != .never, chance(50) { skewClocks() } else { addClockStep() }
      case 2: addStoreFault()
      case 3: addBurst()
      case 4: if mayDelay { holdMessages() }
      default: if model.allowsPartitions { cutOffClients() }
      }
    }
  }

  /// Adds a few requests of the operator. Some follow the one before closely, so that they overlap.
  mutating func addOperatorRequests() {
    var rule = OperatorRule()
    for index in 0...below(6) {
      let isClose = index > 0 && chance(40)
      rule.time = isClose ? rule.time + drawDuration() : drawTime()
      rule.kind = UInt8(below(schema.operatorRequests.count))
      rule.member = schema.operatorRequests[Int(rule.kind)].namesMember ? pick(servers) : nil
      rule.receivers = chance(70) ? nil : someServers()
      // Only a spare can be added, so spares must not be rare among the members.
      if rule.member != nil, !scenario.spares.isEmpty, chance(40) {
        rule.member = pick(Array(scenario.spares))
      }
      guard rule.time < min(stabilisation, scenario.duration),
        !edited.operatorRules.contains(where: { ($0.kind, $0.time) == (rule.kind, rule.time) })
      else { continue }
      edited.operatorRules.append(rule)
    }
  }

  /// A long outage, after which every timeout has backed off and much history is missing.
  private mutating func addLongOutage() {
    // Only a deadline that the system computes for a liveness phase allows for a longer run.
    let hasFixedDeadline =
      scenario.liveness.map { $0.chosenDeadline != nil || !mayMovePhase }
      ?? schema.implements.contains(.deadline)
      || scenario.formulas.contains { timeBound.contains($0.name) }
    let (nodes, start) = (someServers(), drawTime())
    var end = stabilisation
    if scenario.gst == .never, !hasFixedDeadline {
      let length = Ticks.seconds(1) * logUniform(upTo: 512)
      edited.lengthen(by: length)
      if let after = edited.liveness?.after { edited.liveness?.after = after + length }
      end = start + length
    }
    guard start < end, end != .never else { return }
    addOutage(of: nodes, from: start, until: end)
    // As in a rolling restart, the quorum then needs the servers that have just returned.
    if !byzantine.isEmpty, chance(60) { silence(NodeSet(byzantine), from: end) }
  }

  /// The time at which the scenario demands that the faults end.
  var stabilisation: Ticks { min(scenario.gst, scenario.liveness?.after ?? .never) }

  /// Under asynchrony no delay is too long, even after the faults. The run grows with the delays.
  mutating func slowDownForGood() {
    guard mayLengthen else { return }
    let median = max(scenario.linkDelay(at: .max / 2), .milliseconds(1))
    let factor = logUniform(upTo: 256)
    var rule = LinkRule(from: NodeSet(0..<scenario.nodeCount), to: NodeSet(0..<scenario.nodeCount))
    rule.jitter = Self.uniformDelay(
      from: chance(50) ? .zero : median * (factor / 2), to: median * factor)
    edited.linkRules.append(Named("slow\(edited.linkRules.count)", rule))
    edited.lengthen(by: Ticks((profile.times.last ?? 0) / 4) * factor)
  }

  /// Every clock is wrong from the start, by as much as the fault model allows.
  private mutating func skewClocks() {
    guard schema.supportedFeatures.contains(.clocks), model.clockError > .zero,
      edited.clocks.isEmpty
    else { return }
    let (some, error) = (
      someServers(), Int64(clamping: model.clockError.microseconds) * pick([1, -1])
    )
    edited.clocks = [
      Named("most", ClockFault(NodeSet(0..<scenario.nodeCount), skew: -error)),
      Named("some", ClockFault(some, skew: error)),
    ]
  }

  /// One clock is up to an hour wrong, for up to a second.
  private mutating func addClockStep() {
    guard schema.supportedFeatures.contains(.clocks), model.clockError > .zero else { return }
    let node = chance(75) ? pick(servers) : NodeID(below(scenario.nodeCount))
    var wrong = ClockFault([node], from: drawTime())
    let error = min(Ticks.seconds(1) * logUniform(upTo: 2_048), model.clockError)
    wrong.skew = Int64(error.microseconds) * pick([1, -1])
    let end = wrong.from + Ticks.milliseconds(1) * logUniform(upTo: 512)
    if end > scenario.gst { return }
    // The clock returns to the rule that it would have followed.
    let earlier = edited.clocks.map(\.value).filter { $0.nodes.contains(node) && $0.from <= end }
    var corrected = earlier.reversed().max { $0.from < $1.from } ?? ClockFault([])
    (corrected.nodes, corrected.from) = ([node], end)
    let number = edited.clocks.count
    edited.clocks += [Named("wrong\(number)", wrong), Named("corrected\(number)", corrected)]
  }

  /// The messages from or to some servers are held for a while, and then arrive all at once.
  private mutating func holdMessages() {
    let (some, all) = (someServers(), NodeSet(0..<scenario.nodeCount))
    var rule = chance(50) ? LinkRule(from: some, to: all) : LinkRule(from: all, to: some)
    rule.since = drawTime()
    (rule.until, rule.holds) = (rule.since + drawDuration(), true)
    if rule.until > scenario.gst { return }
    edited.linkRules.append(Named("held\(edited.linkRules.count)", rule))
  }

  /// Each client offers all its requests at once.
  private mutating func addBurst() {
    for (group, path) in zip(scenario.clientGroups, scenario.clientGroupPaths) {
      guard let commands = group.load.commands, commands > 1, commands <= 1_000,
        group.load.eventTimes == nil
      else { continue }
      if group.load.model == .open {
        (edited[keyPath: path].load.pattern, edited[keyPath: path].load.burst) = (.burst, commands)
      } else if schema.implements.contains(.lanes) {
        edited[keyPath: path].load.outstanding = commands
        edited[keyPath: path].lanes = commands
      }
    }
  }

  /// For a while, some clients reach only some servers. Or one pauses until the faults end.
  private mutating func cutOffClients() {
    if scenario.clientNodes.count > 0, mayDelay, scenario.gst == .never, chance(25) {
      let (client, start) = (pick(Array(scenario.clientNodes)), drawTime())
      return edited.pauses.append(Outage([client], from: start, until: edited.duration))
    }
    let end =
      stabilisation != .never && chance(40)
      ? stabilisation : min(drawTime() + drawDuration(), scenario.gst)
    for client in scenario.clientNodes.prefix(4) where end > .zero && chance(70) {
      let lost = chance(50) ? NodeSet(servers) : someServers()
      edited.partitionRules.append(PartitionRule(sides: [[client], lost], until: end))
    }
  }

  /// Each client reaches only f + 1 replicas, for ever.
  private mutating func limitClientsToWeakQuorum() {
    for client in scenario.clientNodes.prefix(4) {
      var shuffled = servers
      random.shuffle(&shuffled)
      let lost = NodeSet(shuffled.dropFirst(scenario.cluster.faults + 1))
      if !lost.isEmpty { edited.partitionRules.append(PartitionRule(sides: [[client], lost])) }
    }
    faultsMustEnd = false
  }

  /// Makes an edit unless the system refuses it, for example because the store is not in use.
  @discardableResult
  mutating func attempt(_ edit: (inout Scenario) -> Void) -> Bool {
    var changed = edited
    edit(&changed)
    guard schema.check(changed).isEmpty else { return false }
    edited = changed
    return true
  }

  // MARK: Parameters

  /// Draws some of the system's counts anew, in half of the runs.
  mutating func varyParameters(_ random: inout RandomStream) {
    guard !schema.tuning.ranges.isEmpty, random.randomBelow(2) == 0 else { return }
    // Parameters depend on each other, and only the system's validation knows how.
    for _ in 0..<4 {
      let ranges = schema.tuning.ranges
      let isValid = attempt { varied in
        for (name, values) in ranges where random.randomBelow(4) > 0 {
          let value = values.lowerBound + Int(random.randomBelow(UInt64(values.count)))
          varied.parameters.set(name, to: .count(value))
        }
      }
      if isValid { return }
    }
  }

  // MARK: Calm

  /// Removes every fault and every resend, and makes the delays random.
  ///
  /// A node that drops an early message is then stuck, and no resend rescues it.
  mutating func makeCalm() {
    let written = edited
    edited.removeFaults()
    // The scenario's own formulas may be about the faults and the timing that are gone.
    let isPlain = edited == written && scenario.liveness == nil && scenario.gst == .never
    leaveOut(scenario.formulas.map(\.name).filter { !isPlain || timeBound.contains($0) })
    (edited.liveness, edited.chosenGST, edited.delta) = (nil, nil, scenario.defaults.delta)
    for index in edited.stores.indices where mayDelay && chance(50) {
      let delay = drawCalmDelay()
      attempt { $0.stores[index].value.delay = delay }
    }
    if mayDelay {
      edited.keepOnlyOrderOfLinks()
      edited.defaultLink.delay = drawCalmDelay()
      if chance(50) {
        // A long tail lets one message fall several phases behind.
        var tail = Reordering(chance: Probability(percent: pick([5, 25])), by: .milliseconds(4))
        tail.upTo = .milliseconds(64)
        (edited.defaultLink.delay, edited.defaultLink.reorder) = (
          Self.uniformDelay(from: .zero, to: .milliseconds(2)), tail
        )
      }
    }
    var unused = schema.tuning.resendTimeouts + schema.tuning.primaryTimeouts
    // With a silent replica, the quorum needs every message of every other one.
    if !schema.tuning.primaryTimeouts.isEmpty, !byzantine.isEmpty, chance(75) {
      let isPrimary = chance(33)
      silence([isPrimary ? servers[0] : pick(Array(servers.dropFirst()))])
      if isPrimary { unused = schema.tuning.resendTimeouts }
      // A client may have asked the silent replica.
      unused.removeAll(where: ["retry", "retryLimit"].contains)
    }
    let never = Continuation.unreachedTime(of: scenario, schema)
    // From the end, because a timeout must not exceed the limit that is listed after it.
    for name in unused.reversed() { attempt { $0.parameters.set(name, to: .duration(never)) } }
  }

  private mutating func drawCalmDelay() -> Delay {
    Self.uniformDelay(from: .zero, to: Ticks.milliseconds(1) * logUniform(upTo: 16))
  }

  private static func uniformDelay(from low: Ticks, to high: Ticks) -> Delay {
    (try? Sampler.uniform(low: low.microseconds, high: high.microseconds)).map {
      Delay("{uniform: [\(durationText(low)), \(durationText(high))]}", $0)
    } ?? .none
  }

  private mutating func silence(_ nodes: NodeSet, from start: Ticks = .zero) {
    guard schema.behaviours.contains(where: { $0.name == "silent" }) else { return }
    var group = ByzantineGroup(nodes, [behaviour("silent")])
    group.from = start
    edited.byzantine.append(group)
  }
}

extension Scenario {
  /// Removes the faults of nodes, stores and links. The delays stay.
  mutating func removeFaults() {
    (partitionRules, crashes, pauses, triggers) = ([], [], [], [])
    (byzantine, rounds, clocks) = ([], [], [])
    for index in stores.indices { stores[index].value.faults = [] }
    linkRules.removeAll(where: \.value.isTimed)
    for index in linkRules.indices {
      var rule = linkRules[index].value
      (rule.loss, rule.duplicate, rule.reorder, rule.corrupt) = (nil, nil, nil, nil)
      linkRules[index].value = rule
    }
  }

  var hasNoFaults: Bool {
    partitionRules.isEmpty && crashes.isEmpty && pauses.isEmpty && byzantine.isEmpty
      && rounds.isEmpty && triggers.isEmpty && stores.allSatisfy(\.value.faults.isEmpty)
  }
}
