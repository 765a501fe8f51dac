import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

// The slow path of sending: partitions, GST, Twins, reordering, corruption and duplication.
extension Simulator {
  /// Sends a message to one node, or to each copy of a Twins node that the sender reaches.
  ///
  /// - Parameter delay: The extra delay that a Byzantine sender adds.
  func transmitOnSlowPath(
    _ number: UInt32, from host: Int, to receiver: NodeID, late delay: Ticks = .zero
  ) {
    if !triggers.isEmpty {
      fireTriggers(after: .message(slab[number].label), at: host)
    }
    if isScripted, injectsMessages, hosts[host].identity != receiver,
      plan.faults.byzantine.contains(receiver)
    {
      nodes.overhear(message: number, from: hosts[host].identity)
    }
    guard let target = receivingHost(from: host, to: receiver) else {
      return recordDrop(.twin, number, to: Int(receiver.index))
    }
    transmitOverLink(number, from: host, to: target, late: delay)
    guard target != host,
      let copy = plan.faults.twins.firstIndex(where: { $0.node == receiver && $0.side == nil })
    else { return }
    countSentMessages(of: number, copies: 1)
    transmitOverLink(number, from: host, to: members.count + copy, late: delay)
  }

  /// Sends one copy of a message, applying every kind of link fault.
  ///
  /// Random draws have a fixed order: loss, delay, jitter, relay, reordering, corruption,
  /// duplication. A fault with probability 0 draws nothing.
  private func transmitOverLink(
    _ number: UInt32, from host: Int, to target: Int, late delay: Ticks
  ) {
    let usesConnection = hasConnections && isConnection(host, target)
    if usesConnection, !admitToConnection(number, from: host, to: target) { return }
    // Safe: the host indices are in bounds, and the link pointer is valid until the next lookup.
    let identity = hosts[host].identity
    let receiver = hosts[target].identity
    let link = unsafe network.link(from: Int(identity.index), to: receiver)
    let (limit, isAfterGST) = deliveryDeadline(from: identity, to: receiver)
    // The links of a second copy are those of the first, and count only its partitions.
    if unsafe link.pointee.partitionCount > 0 || max(host, target) >= members.count,
      partitionDropsMessages(from: host, to: target)
    {
      recordDrop(.partition, number, to: target)
      return recordPartitionHadEffect(from: NodeID(host), to: NodeID(target))
    }
    let isBlocked =
      !plan.faults.rounds.isEmpty && !isAfterGST && Ticks(now) <= endOfRounds
      && isBlockedInItsRound(number, from: host, to: target)
    if isBlocked, !(hasReliableLinks && hosts[host].isCorrect && hosts[target].isCorrect) {
      resetAfterLoss(from: host, to: target)
      return recordDrop(.partition, number, to: target)
    }
    recordTwinsHadEffect(from: host, to: target)
    var profile = unsafe network.profiles[Int(link.pointee.profile)]
    if let change = profile.changes.last(where: { $0.time <= Ticks(now) }) {
      profile = change.profile
    }
    if isAfterGST { profile.removeFaults() }
    if usesConnection {
      profile.isOrdered = true
      profile.duplicate = .never
      profile.corrupt = .never
    }
    if unsafe profile.drawLoss(from: &link.pointee.stream) {
      spendBandwidthOnLostMessage(makeTransfer(of: number, from: host, to: target, profile))
      resetAfterLoss(from: host, to: target)
      return recordRandomLoss(number, to: receiver)
    }
    let group = lastSequenceNumber + 1
    let first = unsafe scheduleDelivery(
      number, from: host, to: target, over: link, profile, late: delay, by: limit)
    if isBlocked, let first { holdUntilRoundsEnd(first.sequence) }
    if usesConnection, let first {
      connections?[from: host, to: target].append(first.sequence, nil)
    }
    guard profile.duplicate != .never, unsafe link.pointee.stream.randomBool(profile.duplicate)
    else {
      if let first, first.bit != nil { addToJournal([first], group, of: number, to: target) }
      return
    }
    countDuplicate(of: number)
    let second = unsafe scheduleDelivery(
      number, from: host, to: target, over: link, profile, late: delay, by: limit)
    addToJournal([first, second].compactMap { $0 }, group, of: number, to: target)
  }

  /// Whether a partition drops what is sent now. A reliable link holds it instead, unless an end
  /// has a twin: a message in flight does not show which copy has sent it.
  func partitionDropsMessages(from host: Int, to target: Int) -> Bool {
    let sender = hosts[host].identity
    let receiver = hosts[target].identity
    return network.partitions.contains { $0.blocks(from: NodeID(host), to: NodeID(target)) }
      && (!hasReliableLinks || hasTwin(sender) || hasTwin(receiver))
      && !deliveryDeadline(from: sender, to: receiver).isAfterGST
  }

  func hasTwin(_ node: NodeID) -> Bool { plan.faults.twins.contains { $0.node == node } }

  /// A queued delivery: its sequence number and, if corrupted, the index of the flipped bit.
  private struct SentMessageCopy {
    var sequence: UInt64
    var bit: Int?
  }

  /// Records corrupted or duplicated copies of a message in the journal.
  private func addToJournal(
    _ copies: [SentMessageCopy], _ group: UInt64, of number: UInt32, to target: Int
  ) {
    guard journal != nil else { return }
    let slot = slab[number]
    let original = Schedule.PendingInputKey(
      view: slot.view, slot: slot.slot, payload: slot.fingerprint,
      host: UInt16(target))
    for copy in copies {
      journal?.add(
        RunJournal.MessageCopy(
          sequence: copy.sequence, group: group, original: original,
          label: slot.label, bit: copy.bit))
    }
  }

  /// Returns the latest arrival that partial synchrony allows for a message sent now (`never` if
  /// unbounded), and whether GST has passed for the link.
  func deliveryDeadline(
    from sender: NodeID, to receiver: NodeID
  ) -> (arrival: Ticks, isAfterGST: Bool) {
    let isCorrect = hosts[Int(sender.index)].isCorrect && hosts[Int(receiver.index)].isCorrect
    guard isCorrect else { return (.never, false) }
    var arrival = Ticks.never
    var isAfterGST = false
    func applySynchronyBound(_ synchrony: PartialSynchrony) {
      guard synchrony.nodes?.contains(sender) ?? true, synchrony.nodes?.contains(receiver) ?? true
      else { return }
      arrival = min(arrival, max(Ticks(now), synchrony.from) + synchrony.bound)
      if now >= synchrony.from.microseconds { isAfterGST = true }
    }
    if let synchrony = plan.synchrony { applySynchronyBound(synchrony) }
    if let phase = plan.livenessPhase, let time = livenessPhaseStart {
      applySynchronyBound(phase.partialSynchrony(gst: time))
    }
    return (arrival, isAfterGST)
  }

  /// Returns the receiving host. For a Twins node, this is the copy on the sender's side.
  ///
  /// - Returns: Nil if a Twins copy sends to a peer of the other copy.
  func receivingHost(from host: Int, to receiver: NodeID) -> Int? {
    let members = self.members.count
    let sender = hosts[host].identity
    if receiver == sender { return host }
    for twin in plan.faults.twins where twin.node == sender {
      if let side = twin.side, side.contains(receiver) != (host >= members) { return nil }
    }
    let twins = plan.faults.twins
    let copy = twins.firstIndex { $0.node == receiver && $0.side?.contains(sender) == true }
    return if let copy { members + copy } else { Int(receiver.index) }
  }

  /// Counts a Twins fault as effective once the second copy exchanges a message with another node.
  private func recordTwinsHadEffect(from host: Int, to target: Int) {
    let members = self.members.count
    guard host != target, host >= members || target >= members else { return }
    for copy in [host - members, target - members] where copy >= 0 && !effectiveTwins[copy] {
      effectiveTwins[copy] = true
      tally[.twin].effective += 1
    }
  }

  /// Schedules the delivery of one copy of a message.
  ///
  /// - Returns: Nil if corruption made the message undecodable.
  private func scheduleDelivery(
    _ number: UInt32, from host: Int, to target: Int,
    over link: UnsafeMutablePointer<Network.Link>, _ profile: LinkProfile, late delay: Ticks,
    by limit: Ticks
  ) -> SentMessageCopy? {
    var flipped: Int?
    var number = number
    // Safe: the link table outlives this call, and the message is in the slab.
    let transfer = makeTransfer(of: number, from: host, to: target, profile)
    var arrival = unsafe Ticks(now) + profile.drawDelay(from: &link.pointee.stream)
    if profile.reorder.chance != .never,
      let extra = unsafe drawReordering(
        profile.reorder, of: number, host, target, &link.pointee.stream)
    {
      tally.countInjectedFault(.reorder, isEffective: extra > .zero)
      arrival = arrival + extra
    }
    if profile.heldUntil > Ticks(now) { tally.countInjectedFault(.hold) }
    arrival = arrival + delay + (profile.heldUntil - Ticks(now))
    let propagation = arrival - Ticks(now)
    arrival = min(arrival, limit)
    if profile.isOrdered {
      arrival = max(arrival, Ticks(unsafe link.pointee.lastArrival))
      unsafe link.pointee.lastArrival = arrival.microseconds
    }
    if profile.corrupt != .never, unsafe link.pointee.stream.randomBool(profile.corrupt) {
      guard let altered = unsafe corruptMessage(number, over: link) else {
        spendBandwidthOnLostMessage(transfer)
        return nil
      }
      slab[altered.0].forgeryID = slab[number].forgeryID
      (number, flipped) = altered
    }
    slab[number].references += 1
    if var transfer {
      transfer.message = number
      transfer.delay = .init(propagation)
      transfer.latestArrival = .init(limit)
      lastSequenceNumber += 1
      enqueueTransfer(transfer, sequence: lastSequenceNumber)
    } else {
      enqueueEvent(
        .delivery, at: arrival.microseconds, slot: number, to: UInt16(target),
        from: unsafe link.pointee.from.index)
    }
    return SentMessageCopy(sequence: lastSequenceNumber, bit: flipped)
  }

  private func drawReordering(
    _ reordering: Reordering, of number: UInt32, _ host: Int, _ target: Int,
    _ stream: inout RandomStream
  ) -> Ticks? {
    if reordering.keys.isEmpty { return reordering.drawDelay(from: &stream) }
    var shared = reordering.sharedStream(seed: plan.seed, at: Ticks(now)) { key in
      switch key {
      case .sender: UInt64(host)
      case .receiver: UInt64(target)
      case .type: UInt64(slab[number].label)
      case .round: UInt64(slab[number].view)
      case .slot: slab[number].slot
      }
    }
    return reordering.drawDelay(from: &shared)
  }

  /// Flips a random bit of an encoded message. An empty message is returned unchanged.
  ///
  /// - Returns: The new message's slab index and the bit; nil if it no longer decodes.
  private func corruptMessage(
    _ number: UInt32, over link: UnsafeMutablePointer<Network.Link>
  ) -> (UInt32, Int?)? {
    // Safe: the message is in the slab, and the link table outlives this call.
    let length = nodes.message(at: number).canonicalBytes.count
    guard length > 0 else {
      tally[.corrupt].requested += 1
      return (number, nil)
    }
    let bit = unsafe Int(link.pointee.stream.randomBelow(UInt64(length * 8)))
    tally.countInjectedFault(.corrupt)
    guard let altered = storeCopyWithFlippedBit(bit, of: number) else {
      recordDrop(.corruption, number, to: unsafe Int(link.pointee.to.index))
      return nil
    }
    return (altered, bit)
  }

  /// Stores a copy of a message with one bit flipped; nil if the result does not decode.
  func storeCopyWithFlippedBit(_ bit: Int, of number: UInt32) -> UInt32? {
    var bytes = nodes.message(at: number).canonicalBytes
    guard bit >= 0, bit < bytes.count * 8 else { return nil }
    bytes[bit >> 3] ^= 1 << UInt8(bit & 7)
    return nodes.storeMessage(decoding: bytes, self)
  }
}
