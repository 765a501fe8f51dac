import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

// The rules of `ConnectionEvent`. The model checker has the same ones in `MoveTable+Connections`.
extension Simulator {
  /// The longest time until an end notices that a partition has cut its connection.
  private static var longestSilence: Ticks { .seconds(5) }

  /// Whether the link between two hosts is a connection.
  func isConnection(_ one: Int, _ other: Int) -> Bool { connections?.joins(one, other) == true }

  func isOpenConnection(_ one: Int, _ other: Int) -> Bool {
    isConnection(one, other) && connections?[from: one, to: other].isOpen == true
  }

  /// Opens and resets connections, until exactly those are open that can be.
  ///
  /// - Parameter end: The time at which a new partition will heal.
  func updateConnections(healingAt end: Ticks = .never) {
    guard let nodes = connections?.nodes.map({ Int($0.index) }) else { return }
    for one in nodes {
      for other in nodes where one < other {
        let isOpen = isOpenConnection(one, other)
        if [one, other].contains(where: isDown) {
          if isOpen { disconnect(one, other, because: .crash) }
        } else if !isPartitioned(one, other) {
          if !isOpen { connect(one, other) }
        } else if isOpen {
          recordPartitionHadEffect(from: NodeID(one), to: NodeID(other))
          recordPartitionHadEffect(from: NodeID(other), to: NodeID(one))
          recordReset(one, other)
          let silence = min(end - Ticks(now), Self.longestSilence)
          disconnect(one, other, because: .partition, noticedWithin: silence)
        }
      }
    }
  }

  /// Resets a connection and opens a new one, unless it is closed.
  func resetConnection(_ one: Int, _ other: Int) {
    guard isOpenConnection(one, other) else { return }
    recordReset(one, other)
    disconnect(one, other, because: isScripted ? .schedule : .loss)
    // Without any delay, a link that loses every message would reset for ever at one instant.
    connect(one, other, instantDelay: isScripted ? .zero : .milliseconds(1))
  }

  /// Forgets all that is on its way to a node that has crashed, and resets its connections.
  func closeConnections(of host: Int) {
    for peer in connections?.nodes.map({ Int($0.index) }) ?? [] where isConnection(peer, host) {
      connections?[from: peer, to: host].remove(0...)
      connections?[from: peer, to: host].dropReason = .crash
    }
    updateConnections()
  }

  /// Whether a message enters its connection. If not, it is counted as dropped.
  func admitToConnection(_ number: UInt32, from host: Int, to target: Int) -> Bool {
    guard let connections else { return true }
    let stream = connections[from: host, to: target]
    // A Byzantine node cannot forge the events of a connection.
    if stream.isOpen, !stream.hasGap, !connections[from: target, to: host].hasPendingEvent,
      connections.labels.event(of: slab[number].label) == nil
    {
      return true
    }
    let isCut = isPartitioned(host, target)
    if isCut { recordPartitionHadEffect(from: NodeID(host), to: NodeID(target)) }
    recordDrop(isCut ? .partition : stream.dropReason, number, to: target)
    return false
  }

  /// Plans the reset that follows a lost message, if the link is a connection.
  func resetAfterLoss(from host: Int, to target: Int) {
    guard isConnection(host, target) else { return }
    connections?[from: host, to: target].hasGap = true
    connections?[from: host, to: target].dropReason = .loss
    enqueueEvent(
      .fault, at: now, slot: UInt32(min(host, target) << 16 | max(host, target)), to: 0,
      from: UInt16(FaultAction.reset.rawValue))
  }

  /// Takes a delivery from its connection. Returns false, and drops it, if it is lost.
  func takeFromConnection(_ entry: EventQueue.Entry) -> Bool {
    let sender = Int(entry.from)
    let host = Int(entry.to)
    guard isConnection(sender, host) else { return true }
    let sequence = Self.sequenceNumber(of: entry.order)
    if let position = connections?[from: sender, to: host].position(ofNext: sequence) {
      connections?[from: sender, to: host].remove(...position)
      return true
    }
    let reason = connections?[from: sender, to: host].dropReason ?? .loss
    recordDrop(reason, entry.slot, to: host, order: entry.order)
    slab.releaseReference(entry.slot)
    // An earlier message is missing, as after an interrupted transfer.
    if mustArrive(entry) { resetAfterLoss(from: sender, to: host) }
    return false
  }

  /// Whether a schedule may deliver a message now.
  func isNextOnItsLink(_ entry: EventQueue.Entry) -> Bool {
    let sender = Int(entry.from)
    let host = Int(entry.to)
    return !isConnection(sender, host)
      || connections?[from: sender, to: host].position(ofNext: Self.sequenceNumber(of: entry.order))
        != nil
  }

  /// Whether a node's message is on a connection that has not been reset since.
  func mustArrive(_ entry: EventQueue.Entry) -> Bool {
    let pending = connections?[from: Int(entry.from), to: Int(entry.to)].pending ?? []
    let rest = pending.drop { $0.sequence != Self.sequenceNumber(of: entry.order) }
    return !rest.isEmpty && rest.allSatisfy { $0.event == nil }
  }

  private func isDown(_ host: Int) -> Bool { !hosts[host].isRunning }

  /// A connection needs both directions.
  private func isPartitioned(_ one: Int, _ other: Int) -> Bool {
    let one = NodeID(one)
    let other = NodeID(other)
    return network.partitions.contains {
      $0.blocks(from: one, to: other) || $0.blocks(from: other, to: one)
    } && !deliveryDeadline(from: one, to: other).isAfterGST
  }

  private func recordReset(_ one: Int, _ other: Int) {
    recordFaultEvent(.reset, host: nil, payload: UInt64(one << 16 | other))
  }

  /// - Parameter instantDelay: The time that it takes on a link without a delay.
  private func connect(_ one: Int, _ other: Int, instantDelay: Ticks = .zero) {
    // Both ends learn of it at once, so no message can arrive before the event.
    let drawn = max(drawArrival(from: one, to: other), drawArrival(from: other, to: one))
    let time = drawn > Ticks(now) ? drawn : drawn + instantDelay
    for (sender, host) in [(one, other), (other, one)] {
      connections?[from: sender, to: host].isOpen = true
      report(.connected, from: sender, to: host, at: time)
    }
  }

  private func disconnect(
    _ one: Int, _ other: Int, because reason: MessageStatistics.DropReason,
    noticedWithin silence: Ticks = .zero
  ) {
    for (sender, host) in [(one, other), (other, one)] {
      guard var stream = connections?[from: sender, to: host] else { return }
      stream.isOpen = false
      stream.hasGap = false
      stream.dropReason = reason
      let opening = stream.pending.lastIndex { $0.event == .connected }
      if let opening { stream.remove(opening...) }
      connections?[from: sender, to: host] = stream
      if opening != nil || isDown(host) { continue }
      report(
        .disconnected, from: sender, to: host,
        at: drawArrival(from: sender, to: host, plusUpTo: silence))
    }
  }

  /// Draws the time at which an event reaches a host, behind the messages on its link.
  private func drawArrival(from sender: Int, to host: Int, plusUpTo silence: Ticks = .zero) -> Ticks
  {
    // Safe: the link pointer is valid until the next lookup.
    let link = unsafe network.link(from: sender, to: NodeID(host))
    let first = unsafe network.profiles[Int(link.pointee.profile)]
    let profile = first.changes.last { $0.time <= Ticks(now) }?.profile ?? first
    var arrival = unsafe Ticks(now) + profile.drawDelay(from: &link.pointee.stream)
    if silence > .zero {
      arrival = unsafe arrival + Ticks(link.pointee.stream.randomBelow(silence.microseconds))
    }
    let limit = deliveryDeadline(from: NodeID(sender), to: NodeID(host)).arrival
    return unsafe max(min(arrival, limit), Ticks(link.pointee.lastArrival))
  }

  private func report(_ event: ConnectionEvent, from sender: Int, to host: Int, at time: Ticks) {
    let number = nodes.storeMessage(for: event, self)
    countSentMessages(of: number, copies: 1)
    slab[number].references += 1
    // Safe: the pointer is used at once.
    unsafe network.link(from: sender, to: NodeID(host)).pointee.lastArrival = time.microseconds
    enqueueEvent(
      .delivery, at: time.microseconds, slot: number, to: UInt16(host), from: UInt16(sender))
    connections?[from: sender, to: host].append(lastSequenceNumber, event)
  }
}
