import NocturneKit

// Schedules that need no knowledge of the protocol. Unlike a partition, a delay never takes a
// quorum away for good, so the protocol goes on into later rounds.
extension FaultGenerator {
  /// The median delay of one message.
  var hop: Ticks { max(scenario.linkDelay(at: .max / 2), Ticks(100)) }

  /// Whether the run may get more time without moving a deadline.
  var mayLengthen: Bool {
    stabilisation == .never && timeBound.isEmpty && !schema.implements.contains(.deadline)
  }

  /// Guesses one of the protocol's timeouts.
  mutating func drawTimeout() -> Ticks {
    let given = scenario.parameters
    let declared = given.values.compactMap { given.duration($0.name) }
      .filter { $0 > hop && $0 < scenario.duration * 4 }
    // A long timeout needs a long run, so the short ones come first.
    let short = declared.filter { $0 * 2 <= scenario.duration }
    if !short.isEmpty, chance(.likely) { return pick(short) }
    if !declared.isEmpty, chance(.occasional) { return pick(declared) }
    let span = max(profile.times.last ?? 0, hop.microseconds * 32)
    return hop * 2 * logUniform(upTo: span / hop.microseconds / 8)
  }

  /// Delays messages with a long tail, or for so long that timeouts come first.
  mutating func addDelays() {
    guard defaultLink.reorder == nil || chance(.dominant) else { return }
    var reorder = Reordering()
    if chance(.frequent) {
      reorder.chance = Probability(percent: pick([25, 50, 100]))
      reorder.by = Ticks(hop.microseconds / 2)
      reorder.upTo = hop * pick([4, 16, 64])
    } else {
      let timeout = drawTimeout()
      reorder.chance = Probability(percent: pick([10, 20, 35, 35, 50, 75]))
      reorder.by = Ticks(timeout.microseconds / pick([1, 1, 4]))
      reorder.upTo = timeout * pick([2, 4, 16])
    }
    if chance(.likely) {
      reorder.keys = pick([[.sender], [.receiver], [.sender, .receiver], [.sender, .receiver]])
      if chance(.likely) { reorder.keys.append(.type) }
      if profile.rounds.upperBound + profile.lastSlot > 0, chance(.likely) {
        reorder.keys += [.round, .slot]
      } else if chance(.dominant) {
        reorder.period = Ticks(reorder.longest.microseconds / pick([1, 2, 8]))
      }
    }
    guard addToAllLinks(.reorder(reorder)) else { return }
    if !edited.byzantine.isEmpty, edited.roundRuleCount == 0, chance(.frequent) { drawLeaders() }
    if mayLengthen {
      edited.lengthen(by: min(reorder.longest * pick([2, 4, 8]), scenario.duration * 4))
    }
  }

  /// Adds restarts that take almost no time. They hardly disturb the other faults of a run, and
  /// show at once what a node has failed to store.
  mutating func addQuickRestarts() {
    let all = scenario.serverNodes
    let downtime = Ticks(hop.microseconds / 20)
    if chance(.even) {
      for _ in 0...below(3) {
        guard let type = messageType() else { return }
        let first = chance(.likely) ? 1 : logUniform(upTo: 32)
        let trigger = Fault.Trigger(.message(type), nth: first...first + logUniform(upTo: 16))
        add(Fault(.crash, of: chance(.likely) ? all : someServers(), after: trigger, for: downtime))
      }
      return
    }
    // The nodes that have just come through another fault are the most likely to lack something.
    let earlier = edited.faults.filter { $0.until != .never }.map { ($0.nodes, $0.until) }
    let (nodes, after) = earlier.isEmpty || chance(.occasional) ? (all, drawTime()) : pick(earlier)
    addRestart(of: nodes.intersection(all), at: after + hop * logUniform(upTo: 16), for: downtime)
  }

  /// Lets clients with few requests think between them, so that some come after a failover.
  mutating func spreadLoad() {
    guard mayLengthen, schema.implements.contains(.think) else { return }
    for (group, path) in zip(scenario.clientGroups, scenario.clientGroupPaths)
    where group.load.model == .closed && group.load.thinkTime == .none && group.load.commands != nil
    {
      let think = hop * logUniform(upTo: 8)
      attempt {
        $0[keyPath: path].load.thinkTime = Delay(durationText(think), .constantDelay(think))
      }
    }
  }

  /// Hits whoever leads, several times. A leader shows itself by an event that few nodes have.
  mutating func addLeaderFaults() {
    let events = profile.leaderEvents.isEmpty ? profile.events : profile.leaderEvents
    let event = pick(events)
    let preferred = drawOutages()
    let timeout = drawTimeout()
    var nth: UInt64 = 0
    for _ in 0...1 + below(5) {
      nth += logUniform(upTo: event.count / 2)
      var trigger = Fault.Trigger(event.kind, nth: nth...nth)
      trigger.delay = pick([.zero, hop * logUniform(upTo: 4), drawDuration()])
      let length = chance(.even) ? timeout * pick([1, 2, 4]) : drawDuration()
      for var effect in chance(.likely) ? preferred : drawOutages() {
        // An old leader that its clients still reach may answer them alone.
        if case .partition = effect, chance(.dominant) {
          effect = .partition(.init(from: [chance(.likely) ? scenario.serverNodes : someServers()]))
        }
        if add(Fault(effect, of: scenario.serverNodes, after: trigger, for: length)) { break }
      }
    }
    if mayLengthen, chance(.even) { edited.lengthen(by: min(timeout * 8, scenario.duration)) }
  }
}
