import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

// A transfer has one entry in the event queue: first its arrival at a limited downlink, then its
// delivery. Both use the same sequence number, so that the journal finds the sender's step.
extension Simulator {
  /// Describes a copy of a message for the bandwidth queues; nil if nothing limits its path.
  func makeTransfer(of message: UInt32, from host: Int, to target: Int, _ profile: LinkProfile)
    -> MessageTransfer?
  {
    if profile.bytesPerSecond == 0,
      bandwidth.uplinkAndDownlinkRates(from: host, to: target) == (0, 0)
    {
      return nil
    }
    return MessageTransfer(
      message: message, length: slab[message].length, sender: host,
      receiver: target, linkRate: profile.bytesPerSecond, isOrdered: profile.isOrdered)
  }

  /// Spends the sender's bandwidth on a message that is lost on the way.
  func spendBandwidthOnLostMessage(_ transfer: MessageTransfer?) {
    guard var transfer else { return }
    transfer.isLost = true
    lastSequenceNumber += 1
    enqueueTransfer(transfer, sequence: lastSequenceNumber)
  }

  /// Puts a transfer into the sender's queues.
  func enqueueTransfer(_ transfer: MessageTransfer, sequence: UInt64) {
    if bandwidth.transfers.count > 2 * queue.count + 1_024 {
      // Deliveries do not remove their transfers: that would slow down every run.
      let pending = pendingTransfers()
      bandwidth.transfers.removeAll()
      for (sequence, transfer) in pending { bandwidth.transfers.insert(sequence, transfer) }
    }
    var transfer = transfer
    bandwidth.reserveUplinkAndLink(&transfer, now: .init(Ticks(now)))
    bandwidth.transfers.insert(sequence, transfer)
    // A schedule selects among pending deliveries, so the delivery must be queued immediately.
    if !transfer.isLost,
      isScripted
        || bandwidth.uplinkAndDownlinkRates(from: transfer.sender, to: transfer.receiver).downlink
          == 0
    {
      return receiveTransfer(sequence)
    }
    // After a reset of the queues, a partly received message must be first on the downlink.
    let time =
      transfer.downlink != nil ? 0 : transfer.isLost ? transfer.lastByte : transfer.firstByte
    queue.push(
      EventQueue.Entry(
        time: time.microseconds, order: EventClass.fault.tieBreakKey(sequence), slot: 0, to: 0,
        from: UInt16(FaultAction.reachDownlink.rawValue)))
  }

  /// Puts a transfer into the receiver's queue, and schedules its delivery.
  func receiveTransfer(_ sequence: UInt64) {
    guard var transfer = bandwidth.transfers[sequence], !transfer.isLost else { return }
    // Event times are rounded up to microseconds. Use the exact time unless it has passed.
    let ready = transfer.firstByte.microseconds < now ? .init(Ticks(now)) : transfer.firstByte
    // A node that is down does not start to receive.
    if !isScripted, transfer.downlink == nil,
      hosts[transfer.receiver].blockedBy.contains(.down), !hosts[transfer.receiver].hasKernel,
      bandwidth.uplinkAndDownlinkRates(from: transfer.sender, to: transfer.receiver).downlink > 0
    {
      transfer.interruption = (ready, true)
      return dropInterruptedTransfer(transfer, sequence)
    }
    guard let arrival = bandwidth.reserveDownlink(&transfer, from: ready) else {
      return dropInterruptedTransfer(transfer, sequence)
    }
    bandwidth.transfers.insert(sequence, transfer)
    // The host index is in bounds.
    queue.push(
      EventQueue.Entry(
        time: arrival.microseconds, order: EventClass.delivery.tieBreakKey(sequence),
        slot: transfer.message, to: UInt16(transfer.receiver),
        from: hosts[transfer.sender].identity.index))
  }

  /// Drops the unfinished transfers of a crashed node or, if nil, across the active partitions.
  /// Then reschedules the remaining transfers.
  func interruptTransfers(crashed host: Int?) {
    if bandwidth.transfers.isEmpty { return }
    let pending = pendingTransfers()
    let known = bandwidth.transfers
    let time = MessageTransfer.Time(Ticks(now))
    queue.removeAll { Self.findTransfer(of: $0, in: known) != nil }
    bandwidth.reset(at: time)
    for (sequence, var transfer) in pending {
      let isHit =
        host.map { $0 == transfer.sender || $0 == transfer.receiver } ?? isPartitioned(transfer)
      if isHit, transfer.interruption == nil { transfer.interruption = (time, host != nil) }
      let receiving =
        host == transfer.receiver && transfer.downlink?.isEmpty == false ? transfer.downlink : nil
      if isHit,
        [transfer.uplink, transfer.link, receiving].contains(where: { $0?.upperBound ?? 0 > time })
      {
        dropInterruptedTransfer(transfer, sequence)
        continue
      }
      // Keep only the reservations whose transmission has begun.
      if transfer.uplink?.lowerBound ?? 0 > time { transfer.uplink = nil }
      if transfer.link?.lowerBound ?? 0 > time { transfer.link = nil }
      if transfer.downlink?.lowerBound ?? 0 > time { transfer.downlink = nil }
      enqueueTransfer(transfer, sequence: sequence)
    }
  }

  private func isPartitioned(_ transfer: MessageTransfer) -> Bool {
    partitionDropsMessages(from: transfer.sender, to: transfer.receiver)
  }

  private func dropInterruptedTransfer(_ transfer: MessageTransfer, _ sequence: UInt64) {
    if transfer.isLost { return }
    let isCrash = transfer.interruption?.isCrash == true
    recordDrop(
      isCrash ? .crash : .partition, transfer.message, to: transfer.receiver, order: sequence)
    slab.releaseReference(transfer.message)
    if isCrash { return }
    recordPartitionHadEffect(
      from: hosts[transfer.sender].identity, to: hosts[transfer.receiver].identity)
  }

  /// The transfers that have not arrived, in the order of sending.
  private func pendingTransfers() -> [(sequence: UInt64, MessageTransfer)] {
    var pending: [(sequence: UInt64, MessageTransfer)] = []
    queue.forEach { entry in
      guard let transfer = Self.findTransfer(of: entry, in: bandwidth.transfers) else { return }
      pending.append((Self.sequenceNumber(of: entry.order), transfer))
    }
    return pending.sorted { $0.sequence < $1.sequence }
  }

  private static func findTransfer(
    of entry: EventQueue.Entry, in transfers: LookupTable<UInt64, MessageTransfer>
  ) -> MessageTransfer? {
    // A start event reuses the latest sequence number, which may belong to a transfer.
    let isStart =
      EventClass(order: entry.order) == .fault && entry.from == FaultAction.start.rawValue
    return isStart ? nil : transfers[sequenceNumber(of: entry.order)]
  }
}
