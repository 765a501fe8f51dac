import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// A store fault with the random stream that decides when it occurs.
struct StoreFaultSource {
  let fault: StoreFault
  var stream: RandomStream

  /// The call on a file that it fails; nil if it acts on the records.
  var failedAccess: StoreAccess? {
    switch fault.kind {
    case .unavailable, .falseFailure: .write
    case .full: .allocation
    case .unreadable: .read
    case .delay, .ackBeforeDurable, .lostAck, .torn, .truncateTail, .rollback, .bitRot: nil
    }
  }

  /// Decides at random whether the fault affects this write or crash, and counts it if so.
  mutating func shouldInject(at now: UInt64, _ tally: inout RunCounters) -> Bool {
    guard fault.isActive(at: Ticks(now)), stream.randomBool(fault.chance) else { return false }
    tally[fault.kind.faultKind].requested += 1
    if !tally.storeFaults.contains(fault) { tally.storeFaults.append(fault) }
    return true
  }
}

// Disk faults, from the plan or from a schedule.
extension StoreDevice {
  /// Adds the planned faults of this store, each with its own random stream.
  ///
  /// Streams are numbered per kind of fault, so appending a fault does not change the other draws.
  mutating func installFaults(_ plan: FaultPlan, seed: UInt64, node: NodeID, host: Int, store: Int)
  {
    for kind in StoreFault.Kind.allCases {
      for (position, fault) in plan.stores.filter({ $0.kind == kind }).enumerated()
      where fault.store.index == store && fault.nodes.contains(node) {
        let index = UInt64(host) << 40 | UInt64(store) << 32 | UInt64(position)
        let stream = RandomStream(seed: seed, name: "store \(kind.rawValue)", index: index)
        faultSources.append(StoreFaultSource(fault: fault, stream: stream))
      }
    }
  }

  /// Starts a write, applying the store's faults.
  ///
  /// - Returns: The time of the acknowledgement, in microseconds.
  @inline(never)
  mutating func writeWithFaults(
    _ write: consuming Write, at now: UInt64, _ tally: inout RunCounters
  ) -> UInt64 {
    var write = write
    var time = write.isCached ? .zero : Ticks(now) + Ticks(profile.delay.draw(from: &stream))
    var isFailing = false
    var isEarly = false
    var rot: UInt64?
    for index in faultSources.indices where !faultSources[index].fault.kind.isTriggeredByCrash {
      if let access = faultSources[index].failedAccess, failsAtOnce || access != .write { continue }
      // A slow disk does not slow down its cache.
      if write.isCached, faultSources[index].fault.kind != .bitRot { continue }
      guard faultSources[index].shouldInject(at: now, &tally) else { continue }
      let later = time + faultSources[index].fault.by
      switch faultSources[index].fault.kind {
      case .delay:
        tally[.storeDelay].injected += 1
        if later.microseconds > max(time.microseconds, lastDurable) {
          tally[.storeDelay].effective += 1
        }
        time = later
      case .unavailable: isFailing = true
      case .falseFailure: write.seemsToFail = true
      case .ackBeforeDurable:
        isEarly = true
        time = later
      case .bitRot: rot = faultSources[index].stream.next()
      case .lostAck, .torn, .truncateTail, .rollback, .full, .unreadable: break
      }
    }
    lastDurable = max(time.microseconds, lastDurable)
    if isFailing {
      tally[.storeUnavailable].injected += 1
      write.durableAt = Write.failing
    } else {
      if write.seemsToFail { tally[.falseFailure].injected += 1 }
      if let rot {
        tally[.bitRot].injected += 1
        corruptedRecords.append((write.ticket, rot))
      }
      if isEarly { write.durableAt = min(max(1, lastDurable), Write.failing - 1) }
    }
    if write.isCached { return beginCachedWrite(write, at: now) }
    lastAcknowledged = isEarly && !isFailing ? max(now, lastAcknowledged) : lastDurable
    if isEarly, lastAcknowledged < lastDurable { tally[.ackBeforeDurable].injected += 1 }
    return enqueue(write, dueAt: lastAcknowledged)
  }

  /// Draws the outcome of a call on a file before it begins.
  mutating func drawOutcome(of access: StoreAccess, at now: UInt64, _ tally: inout RunCounters)
    -> WriteOutcome
  {
    for index in faultSources.indices where faultSources[index].failedAccess == access {
      guard faultSources[index].shouldInject(at: now, &tally) else { continue }
      let kind = faultSources[index].fault.kind
      tally[kind.faultKind].injected += 1
      tally[kind.faultKind].effective += 1
      return kind == .falseFailure ? .seemsToFail : .failed
    }
    return .stored
  }

  /// The tickets of the pending writes, oldest first.
  var pendingTickets: [WriteTicket] { pending[head...].map(\.ticket) }

  /// Makes the oldest pending write fail, for a schedule.
  mutating func failOldestWrite(_ tally: inout RunCounters) {
    guard pending[head].durableAt != Write.failing else { return }
    pending[head].durableAt = Write.failing
    tally.countInjectedFault(.storeUnavailable, isEffective: false)
  }

  /// Makes pending writes durable without an acknowledgement. A crash must follow.
  mutating func makeDurable(_ tickets: [WriteTicket], at now: UInt64) {
    for index in pending[head...].indices where tickets.contains(pending[index].ticket) {
      keep(pending[index], at: now)
      // Otherwise a torn write would store the record again.
      pending[index].durableAt = Write.failing
    }
  }

  /// Makes an unacknowledged write durable, unless the node has deleted its record.
  private mutating func keep(_ write: Write, at now: UInt64) {
    guard deletedUpTo.map({ $0 < write.ticket }) ?? true else { return }
    var write = write
    write.durableAt = now
    bytes += UInt64(write.length)
    durable.append(write)
  }

  /// Removes all faults. Pending writes keep their outcome.
  mutating func removeFaults() {
    faultSources.removeAll()
    lastDurable = max(lastDurable, lastAcknowledged)
  }

  /// Saves records that are about to be deleted, for as long as a rollback could restore them.
  mutating func saveForRollback(upTo ticket: WriteTicket, at now: UInt64) {
    corruptedRecords.removeAll { $0.ticket <= ticket }
    let rollbacks = faultSources.lazy.map(\.fault).filter { $0.kind == .rollback }
    guard let longest = rollbacks.map(\.by).max() else { return }
    rollbackHistory.removeAll { Ticks($0.at) + longest < Ticks(now) }
    for write in durable where write.ticket <= ticket { rollbackHistory.append((write, now)) }
  }

  /// Discards the writes that are not durable, then applies the faults that a crash triggers.
  mutating func crashWithFaults(at now: UInt64, _ tally: inout RunCounters) {
    let cached = durable.filter { $0.durableAt > now }
    removeDurableRecords { $0.durableAt > now }
    var unfinished = ContiguousArray(cached)
    unfinished += pending[head...].filter { $0.durableAt != Write.failing }
    discardPendingWrites()
    lastAcknowledged = 0
    var left = 0
    for index in faultSources.indices where faultSources[index].fault.kind.isTriggeredByCrash {
      guard faultSources[index].shouldInject(at: now, &tally) else { continue }
      let fault = faultSources[index].fault
      switch fault.kind {
      case .lostAck where !unfinished.isEmpty:
        let count = Int(faultSources[index].stream.randomBelow(UInt64(unfinished.count) + 1))
        tally[.lostAck].injected += 1
        if count > 0 { tally[.lostAck].effective += 1 }
        for write in unfinished.prefix(count) { keep(write, at: now) }
        left += count
        // Only the next write has begun, so `torn`, which comes later, must hit that one.
        unfinished = ContiguousArray(unfinished.dropFirst(count).prefix(1))
      case .torn:
        left += tearLastWrite(unfinished, at: now, &tally)
        unfinished = []
      case .truncateTail: truncateLogTail(to: Ticks(now) - fault.by, &tally)
      case .rollback: rollBack(to: Ticks(now) - fault.by, &tally)
      case .lostAck, .delay, .unavailable, .falseFailure, .ackBeforeDurable, .bitRot, .full,
        .unreadable:
        break
      }
    }
    tally[.ackBeforeDurable].effective += UInt64(max(0, cached.count - left))
  }

  /// Tears the last unfinished write, and makes the earlier writes durable.
  ///
  /// - Returns: The number of writes that survive intact.
  private mutating func tearLastWrite(
    _ unfinished: ContiguousArray<Write>, at now: UInt64, _ tally: inout RunCounters
  ) -> Int {
    guard let last = unfinished.last else { return 0 }
    tally[.torn].injected += 1
    var left = unfinished.dropLast()
    if !profile.hasChecksums {
      let bytes = last.record.canonicalBytes
      if let half = last.record.decodingSameType(Array(bytes.prefix(bytes.count / 2))) {
        left.append(replacingRecord(last, to: half))
      }
    }
    if !left.isEmpty { tally[.torn].effective += 1 }
    for write in left { keep(write, at: now) }
    return unfinished.count - 1
  }

  private mutating func truncateLogTail(to time: Ticks, _ tally: inout RunCounters) {
    guard let last = durable.last?.ticket else { return }
    tally[.truncateTail].injected += 1
    tally[.truncateTail].effective += 1
    removeDurableRecords { $0.durableAt > time.microseconds || $0.ticket == last }
  }

  private mutating func rollBack(to time: Ticks, _ tally: inout RunCounters) {
    guard !durable.isEmpty || !rollbackHistory.isEmpty else { return }
    tally[.rollback].injected += 1
    let before = durable.count
    let past = time.microseconds
    removeDurableRecords { $0.durableAt > past }
    let isChanged = durable.count < before
    let back = rollbackHistory.filter { $0.at > past && $0.write.durableAt <= past }.map(\.write)
    rollbackHistory.removeAll { $0.at > past }
    for write in back { bytes += UInt64(write.length) }
    durable.insert(contentsOf: back, at: 0)
    if isChanged || !back.isEmpty { tally[.rollback].effective += 1 }
  }

  /// Applies bit rot on a restart: each affected record is corrupted or, if detected, dropped.
  mutating func applyBitRot(_ tally: inout RunCounters) {
    for (ticket, draw) in corruptedRecords {
      guard let index = durable.firstIndex(where: { $0.ticket == ticket }) else { continue }
      var raw = durable[index].record.canonicalBytes
      guard !raw.isEmpty else { continue }
      tally[.bitRot].effective += 1
      let bit = draw % UInt64(raw.count * 8)
      raw[Int(bit >> 3)] ^= 1 << UInt8(bit & 7)
      if !profile.hasChecksums, let other = durable[index].record.decodingSameType(raw) {
        durable[index] = replacingRecord(durable[index], to: other)
      } else {
        bytes -= UInt64(durable[index].length)
        durable.remove(at: index)
      }
    }
    corruptedRecords = []
  }

  private func replacingRecord(_ write: Write, to record: any Labelled) -> Write {
    var write = write
    write.record = record
    write.fingerprint = Fingerprint.hash64(record.canonicalBytes)
    return write
  }
}

extension Labelled {
  fileprivate func decodingSameType(_ bytes: [UInt8]) -> Self? { try? Self(canonicalBytes: bytes) }
}
