import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// A simulated disk: the durable records and pending writes of one store.
struct StoreDevice {
  /// A written record with its metadata.
  struct Write {
    var record: any Labelled
    var ticket: WriteTicket
    /// The encoded size in bytes. Like `fingerprint`, it is 0 if the run does not encode records.
    var length: UInt32
    var fingerprint: UInt64
    /// Whether it only changes a page cache. It then overtakes the writes that wait for the disk.
    var isCached = false
    /// The time of its acknowledgement, in microseconds.
    var dueAt: UInt64 = 0
    /// The time at which the write becomes durable, in microseconds. For a pending write, 0 means
    /// on acknowledgement, and ``failing`` means never.
    var durableAt: UInt64 = 0
    /// Whether the node hears of a failure even if the write succeeds.
    var seemsToFail = false

    /// The value of `durableAt` for a write that fails.
    static var failing: UInt64 { .max }
  }

  let profile: StoreProfile
  var stream: RandomStream
  /// The time at which the latest write becomes durable, in microseconds. Writes complete in order.
  var lastDurable: UInt64 = 0
  /// The same for the latest write that is cached. No later write overtakes it.
  var lastCached: UInt64 = 0
  /// The acknowledged records, oldest first.
  var durable: ContiguousArray<Write> = []
  /// The highest ticket up to which the node has deleted records.
  var deletedUpTo: WriteTicket?
  /// The writes in flight, in the order of their acknowledgements.
  var pending: ContiguousArray<Write> = []
  var head = 0
  var busyTime = SerialWriteTimer()
  /// The total encoded size of the durable and pending records.
  var bytes: UInt64 = 0
  var faultSources: ContiguousArray<StoreFaultSource> = []
  /// Whether failures are drawn before a write begins, as for files. No write then fails later.
  var failsAtOnce = false
  /// The time of the latest acknowledgement, in microseconds. Tracked only for faulty stores.
  var lastAcknowledged: UInt64 = 0
  /// The records with bit rot, each with the random number that selects the flipped bit.
  var corruptedRecords: [(ticket: WriteTicket, draw: UInt64)] = []
  /// The deleted records that a rollback could restore, with their deletion times.
  var rollbackHistory: [(write: Write, at: UInt64)] = []

  /// Starts a write on a store without faults.
  ///
  /// - Returns: The time at which the write is durable, in microseconds.
  mutating func beginWrite(_ write: consuming Write, at now: UInt64) -> UInt64 {
    if write.isCached { return beginCachedWrite(write, at: now) }
    lastDurable = max(
      (Ticks(now) + Ticks(profile.delay.draw(from: &stream))).microseconds, lastDurable)
    return enqueue(write, dueAt: lastDurable)
  }

  mutating func beginCachedWrite(_ write: consuming Write, at now: UInt64) -> UInt64 {
    lastCached = max(
      (Ticks(now) + Ticks(profile.writeDelay.draw(from: &stream))).microseconds, lastCached)
    return enqueue(write, dueAt: lastCached)
  }

  /// Returns the time of the write's acknowledgement.
  mutating func enqueue(_ write: consuming Write, dueAt time: UInt64) -> UInt64 {
    let due = max(time, lastCached)
    write.dueAt = due
    bytes += UInt64(write.length)
    var index = pending.count
    while write.isCached, index > head, pending[index - 1].dueAt > due { index -= 1 }
    if index == pending.count { pending.append(write) } else { pending.insert(write, at: index) }
    return due
  }

  /// Completes the oldest pending write, and returns its ticket, whether it succeeded, and whether
  /// the store says so.
  mutating func completeOldestWrite(at now: UInt64) -> (
    ticket: WriteTicket, isStored: Bool, isAcknowledged: Bool
  ) {
    var write = pending[head]
    head += 1
    if head == pending.count || (head > 256 && head * 2 > pending.count) {
      pending.removeFirst(head)
      head = 0
    }
    let isStored = write.durableAt != Write.failing
    if isStored, deletedUpTo.map({ $0 < write.ticket }) ?? true {
      if write.durableAt == 0 { write.durableAt = now }
      durable.append(write)
    } else {
      bytes -= UInt64(write.length)
    }
    return (write.ticket, isStored, isStored && !write.seemsToFail)
  }

  /// Returns the fingerprint of an acknowledged record; 0 if it was deleted or its write failed.
  func fingerprint(of ticket: WriteTicket) -> UInt64 {
    // The record is recent, so search from the end.
    durable.last { $0.ticket == ticket }?.fingerprint ?? 0
  }

  /// Deletes the records up to and including a ticket, even if their writes are still pending.
  mutating func deleteRecords(upTo ticket: WriteTicket, at now: UInt64) {
    if !faultSources.isEmpty { saveForRollback(upTo: ticket, at: now) }
    removeDurableRecords { $0.ticket <= ticket }
    deletedUpTo = max(ticket, deletedUpTo ?? ticket)
  }

  /// Discards the pending writes, and applies the faults that a crash triggers.
  mutating func crash(at now: UInt64, _ tally: inout RunCounters) {
    if faultSources.isEmpty {
      discardPendingWrites()
    } else {
      crashWithFaults(at: now, &tally)
    }
  }

  mutating func removeDurableRecords(where isGone: (Write) -> Bool) {
    durable.removeAll { write in
      guard isGone(write) else { return false }
      bytes -= UInt64(write.length)
      return true
    }
  }

  mutating func discardPendingWrites() {
    for write in pending[head...] { bytes -= UInt64(write.length) }
    pending.removeAll()
    head = 0
    lastDurable = 0
    lastCached = 0
  }
}
