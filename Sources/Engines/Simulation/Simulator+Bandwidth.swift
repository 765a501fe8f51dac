import Determinism
import Faults
import Machine
import Outcomes

// A transfer has one entry in the event queue: first its arrival at a limited downlink, then its
// delivery. Both use the same sequence number, so that the journal finds the sender's step.
extension Simulator {
  /// Describes a copy of a message for the bandwidth queues; nil if nothing limits its path.
  func transfer(of message: UInt32, from seat: Int, to target: Int, _ profile: LinkProfile)
    -> Transfer?
  {
    if profile.bytesPerSecond == 0, bandwidth.rates(from: seat, to: target) == (0, 0) { return nil }
    // The message is in the slab.
    return Transfer(
      message: message, length: unsafe slab.base[Int(message)].length, sender: seat,
      receiver: target, linkRate: profile.bytesPerSecond, isOrdered: profile.isOrdered)
  }

  /// Spends the sender's bandwidth on a message that is lost on the way.
  mutating func sendLost(_ transfer: Transfer?) {
    guard var transfer else { return }
    transfer.isLost = true
    insertions += 1
    send(transfer, insertion: insertions)
  }

  /// Puts a transfer into the sender's queues.
  mutating func send(_ transfer: Transfer, insertion: UInt64) {
    if bandwidth.transfers.count > 2 * queue.count + 1_024 {
      // Deliveries do not remove their transfers: that would slow down every run.
      let pending = pendingTransfers()
      bandwidth.transfers.removeAll()
      for (insertion, transfer) in pending { bandwidth.transfers.insert(insertion, transfer) }
    }
    var transfer = transfer
    bandwidth.send(&transfer, now: .init(Ticks(now)))
    bandwidth.transfers.insert(insertion, transfer)
    // A schedule selects among pending deliveries, so the delivery must be queued immediately.
    if !transfer.isLost,
      isScripted || bandwidth.rates(from: transfer.sender, to: transfer.receiver).downlink == 0
    {
      return receiveTransfer(insertion)
    }
    // After the queues are reset, a reception in progress must get its reservation back first.
    let time =
      transfer.downlink != nil ? 0 : transfer.isLost ? transfer.lastByte : transfer.firstByte
    queue.push(
      EventQueue.Entry(
        time: time.microseconds,
        order: EventClass.fault.order(insertion), slot: 0, to: 0,
        from: UInt16(FaultAction.reachDownlink.rawValue)))
  }

  /// Puts a transfer into the receiver's queue, and schedules its delivery.
  mutating func receiveTransfer(_ insertion: UInt64) {
    guard var transfer = bandwidth.transfers[insertion], !transfer.isLost else { return }
    // Event times are rounded up to microseconds. Use the exact time unless it has passed.
    let ready = transfer.firstByte.microseconds < now ? .init(Ticks(now)) : transfer.firstByte
    // The receiver's host index is in bounds. A node that is down does not start to receive.
    if !isScripted, transfer.downlink == nil, unsafe seats[transfer.receiver].gate.contains(.down),
      bandwidth.rates(from: transfer.sender, to: transfer.receiver).downlink > 0
    {
      transfer.interruption = (ready, true)
      return dropInterrupted(transfer, insertion)
    }
    guard let arrival = bandwidth.receive(&transfer, from: ready) else {
      return dropInterrupted(transfer, insertion)
    }
    bandwidth.transfers.insert(insertion, transfer)
    // The sender's seat exists.
    queue.push(
      EventQueue.Entry(
        time: arrival.microseconds, order: EventClass.delivery.order(insertion),
        slot: transfer.message, to: UInt16(transfer.receiver),
        from: unsafe seats[transfer.sender].identity.index))
  }

  /// Drops the unfinished transfers of a crashed node or, if nil, across the active partitions.
  /// Then reschedules the remaining transfers.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func interruptTransfers(crashed seat: Int?) {
    if bandwidth.transfers.isEmpty { return }
    let (pending, known) = (pendingTransfers(), bandwidth.transfers)
    let time = Transfer.Time(Ticks(now))
    queue.removeAll { Self.transfer(of: $0, in: known) != nil }
    bandwidth.reset(at: time)
    for (insertion, var transfer) in pending {
      let isHit =
        seat.map { $0 == transfer.sender || $0 == transfer.receiver } ?? isPartitioned(transfer)
      if isHit, transfer.interruption == nil { transfer.interruption = (time, seat != nil) }
      let receiving =
        seat == transfer.receiver && transfer.downlink?.isEmpty == false ? transfer.downlink : nil
      if isHit,
        [transfer.uplink, transfer.link, receiving].contains(where: { $0?.upperBound ?? 0 > time })
      {
        dropInterrupted(transfer, insertion)
        continue
      }
      // Keep only the reservations whose transmission has begun.
      if transfer.uplink?.lowerBound ?? 0 > time { transfer.uplink = nil }
      if transfer.link?.lowerBound ?? 0 > time { transfer.link = nil }
      if transfer.downlink?.lowerBound ?? 0 > time { transfer.downlink = nil }
      send(transfer, insertion: insertion)
    }
  }

  private func isPartitioned(_ transfer: Transfer) -> Bool {
    // Both seats exist.
    let (from, to) = unsafe (seats[transfer.sender].identity, seats[transfer.receiver].identity)
    return network.partitions.contains { $0.closes(from: from, to: to) }
      && !arrivalLimit(from: from, to: to).isCalm
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func dropInterrupted(_ transfer: Transfer, _ insertion: UInt64) {
    if transfer.isLost { return }
    let isCrash = transfer.interruption?.isCrash == true
    drop(isCrash ? .crash : .partition, transfer.message, to: transfer.receiver, order: insertion)
    slab.release(transfer.message)
    if isCrash { return }
    // Both seats exist.
    unsafe feelCut(from: seats[transfer.sender].identity, to: seats[transfer.receiver].identity)
  }

  /// The transfers that have not arrived, in the order of sending.
  @_semantics("optimize.sil.specialize.generic.never")
  private func pendingTransfers() -> [(insertion: UInt64, Transfer)] {
    var pending: [(insertion: UInt64, Transfer)] = []
    queue.forEach { entry in
      guard let transfer = Self.transfer(of: entry, in: bandwidth.transfers) else { return }
      pending.append((Self.insertion(of: entry.order), transfer))
    }
    return pending.sorted { $0.insertion < $1.insertion }
  }

  private static func transfer(
    of entry: EventQueue.Entry, in transfers: LookupTable<UInt64, Transfer>
  ) -> Transfer? {
    // A start event reuses the latest sequence number, which may belong to a transfer.
    let isStart =
      EventClass(order: entry.order) == .fault && entry.from == FaultAction.start.rawValue
    return isStart ? nil : transfers[insertion(of: entry.order)]
  }
}
