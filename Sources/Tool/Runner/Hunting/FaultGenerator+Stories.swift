import NocturneKit

// Classic schedules. Each needs a few faults in the right order, which independent draws almost
// never give. Their times follow from the first run.
extension FaultGenerator {
  /// A guess at the time in which the system chooses a leader and serves a request.
  private var startup: Ticks { min(max(profile.startup, hop * 4), scenario.duration) }
  private var instant: Ticks { Ticks(hop.microseconds / 20) }

  private mutating func draw(percent range: ClosedRange<Int>, of time: Ticks) -> Ticks {
    Ticks(time.microseconds / 100) * UInt64(range.lowerBound + below(range.count))
  }

  /// Lets the run last until this time. A run that checks only safety also ends then.
  mutating func end(at time: Ticks) {
    guard mayLengthen else { return }
    if time > edited.duration { return edited.lengthen(by: time - edited.duration) }
    var shorter = edited
    shorter.duration = time
    if !demandsProgress, scenario.hasNoFaults, (try? shorter.validated()) != nil {
      edited = shorter
    }
  }

  /// Two servers cannot reach each other, so each may lead. Returns the others, which hear both.
  @discardableResult
  mutating func cutLink(among servers: [NodeID]) -> NodeSet {
    var nodes = servers
    random.shuffle(&nodes)
    let other = Fault.Separation(from: [NodeSet(nodes.dropFirst().prefix(1))])
    add(Fault(.partition(other), of: NodeSet(nodes.prefix(1)), until: edited.duration))
    return NodeSet(nodes.dropFirst(2))
  }

  /// The servers that two quorums share restart after each message of one type.
  mutating func addForgetfulVoters() {
    let type = profile.messageTypes[turn % profile.messageTypes.count]
    end(at: startup * pick([2, 2, 4]))
    add(
      Fault(
        .crash, of: cutLink(among: servers), after: .init(.message(type), nth: 1...8), for: instant)
    )
  }

  /// A server is away while the others work, catches up, and then restarts.
  mutating func addLaggard() {
    let node = pick(servers)
    let back = draw(percent: 150...300, of: startup)
    let again = back + draw(percent: 200...2_000, of: hop)
    end(at: again + hop * 12)
    guard addOutage(of: [node], from: draw(percent: 0...50, of: back), until: back) else { return }
    addRestart(of: [node], at: again, for: instant)
    guard !schema.operatorRequests.isEmpty else { return }
    addOperatorRequest(
      turn % schema.operatorRequests.count, at: back - hop * pick([1, 4]), to: nil)
  }

  /// The leader works, is away until its successor has worked too, and returns.
  mutating func addSleepingLeader() {
    var trigger = Fault.Trigger(pick(profile.leaderEvents).kind)
    trigger.delay = draw(percent: 0...120, of: startup)
    let length = draw(percent: 120...250, of: max(startup, drawTimeout()))
    end(at: startup + trigger.delay + length + hop * 12)
    let effects =
      (chance(.even) ? [.pause()] : []) + drawOutages(.init(from: [scenario.serverNodes]))
    _ = effects.contains { add(Fault($0, of: scenario.serverNodes, after: trigger, for: length)) }
  }

  /// In each of the first rounds, some servers miss one sender. The last one stays unheard.
  mutating func addThinRounds() {
    let count = 2 + UInt64(below(5))
    end(at: max(scenario.duration, drawTimeout() * (count + 4)))
    if chance(twins.isEmpty ? .rare : .frequent) {
      muteLeader(ofFirst: count)
    } else {
      muteOneSenderInEach(of: count)
    }
  }

  /// Copies of messages arrive timeouts late, while one server after the other is away.
  mutating func addOldCopies() {
    let timeout = min(drawTimeout(), Ticks(scenario.duration.microseconds / 8))
    var late = Reordering(
      chance: Probability(percent: pick([30, 50])), by: Ticks(timeout.microseconds / 2))
    late.upTo = timeout * 4
    guard addToAllLinks(.duplicate(.always)), addToAllLinks(.reorder(late)) else { return }
    var time = drawTime()
    for node in servers.prefix(3) {
      let length = draw(percent: 200...400, of: timeout)
      end(at: max(time + length + timeout * 2, edited.duration))
      addOutage(of: [node], from: time, until: time + length)
      time = time + length + draw(percent: 0...200, of: timeout)
    }
  }

  /// All servers crash at once. Some may return late, so that the others must do without them.
  mutating func addPowerLoss() {
    // An early time keeps the run short.
    let time = Ticks(pick(profile.times.filter { Ticks($0) <= startup * 3 }) + 1)
    let late = chance(.even) ? someServers() : []
    let absence = late.isEmpty ? .zero : max(startup, drawTimeout()) * 2
    end(at: time + absence + startup * 2)
    addRestart(of: scenario.serverNodes.subtracting(late), at: time, for: instant)
    addRestart(of: late, at: time, for: absence)
  }
}
