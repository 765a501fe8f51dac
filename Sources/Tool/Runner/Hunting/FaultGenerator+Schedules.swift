import NocturneKit

// Schedules that need no knowledge of the protocol. Unlike a partition, a delay never takes a
// quorum away for good, so the protocol goes on into later rounds.
extension FaultGenerator {
  /// The usual delay of one message.
  private var hop: Ticks { max(scenario.linkDelay(at: .max / 2), Ticks(100)) }

  /// Whether the run may get more time without moving a deadline.
  var mayLengthen: Bool {
    stabilisation == .never && timeBound.isEmpty && !schema.implements.contains(.deadline)
  }

  /// Guesses one of the protocol's timeouts.
  private mutating func drawTimeout() -> Ticks {
    let given = scenario.parameters
    let declared = given.values.compactMap { given.duration($0.name) }
      .filter { $0 > hop && $0 * 2 <= scenario.duration }
    if !declared.isEmpty, chance(60) { return pick(declared) }
    let span = max(profile.times.last ?? 0, hop.microseconds * 32)
    return hop * 2 * logUniform(upTo: span / hop.microseconds / 8)
  }

  /// Delays messages with a long tail, or for so long that timeouts come first.
  mutating func addDelays() {
    guard mayDelay, edited.defaultLink.reorder == nil else { return }
    var reorder = Reordering()
    if chance(40) {
      reorder.chance = Probability(percent: pick([25, 50, 100]))
      (reorder.by, reorder.upTo) = (Ticks(hop.microseconds / 2), hop * pick([4, 16, 64]))
    } else {
      let timeout = drawTimeout()
      reorder.chance = Probability(percent: pick([10, 20, 35, 50]))
      reorder.by = Ticks(timeout.microseconds / pick([1, 1, 4]))
      reorder.upTo = timeout * pick([2, 4, 16])
    }
    if chance(70) {
      reorder.keys = pick([[.sender], [.receiver], [.sender, .receiver], [.sender, .receiver]])
      if chance(65) { reorder.keys.append(.type) }
      if profile.rounds.upperBound + profile.lastSlot > 0, chance(60) {
        reorder.keys += [.round, .slot]
      } else if chance(80) {
        reorder.period = Ticks(reorder.longest.microseconds / pick([1, 2, 8]))
      }
    }
    edited.defaultLink.reorder = reorder
    if mayLengthen {
      edited.lengthen(by: min(reorder.longest * pick([1, 4, 8]), scenario.duration * 4))
    }
  }

  /// Blocks one type of message from some servers to others, in all rounds.
  mutating func blockMessageType() {
    let (senders, all) = (someServers(), NodeSet(servers))
    guard model.allowsPartitions, senders != all, let type = messageType() else { return }
    var rule = RoundRule(0...UInt64(UInt32.max))
    (rule.sides, rule.direction, rule.messages) = (
      [senders, all.subtracting(senders)], .oneWay, [type]
    )
    if chance(50) { rule.sides.reverse() }
    edited.rounds.append(rule)
  }

  /// Hits whoever leads, several times. A leader shows itself by an event that few nodes have.
  mutating func addLeaderFaults() {
    let events = profile.leaderEvents.isEmpty ? profile.events : profile.leaderEvents
    let kinds = scenario.outages(of: scenario.serverNodes)
    guard !events.isEmpty, !kinds.isEmpty else { return }
    let (event, usual, timeout) = (pick(events), pick(kinds), drawTimeout())
    var nth: UInt64 = 0
    for _ in 0...1 + below(5) {
      var trigger = FaultTrigger(
        chance(60) ? usual : pick(kinds), after: event.kind, at: scenario.serverNodes,
        for: chance(50) ? timeout * pick([1, 2, 4]) : drawDuration())
      nth += logUniform(upTo: event.count / 2)
      trigger.occurrences = nth...nth
      trigger.delay = pick([.zero, hop * logUniform(upTo: 4), drawDuration()])
      // An old leader that its clients still reach may answer them alone.
      if trigger.fault == .isolate, chance(80) {
        trigger.peers = chance(70) ? scenario.serverNodes : someServers()
      }
      edited.triggers.append(trigger)
    }
    if mayLengthen, chance(50) { edited.lengthen(by: min(timeout * 8, scenario.duration)) }
  }
}
