import NocturneKit

/// Tracks which correct replicas store each outcome, in a slot record or in a snapshot.
///
/// An outcome is dropped once every correct replica has a snapshot for its slot and its client has
/// accepted it as final. The last such outcome of each lane is kept, because a restarted client may
/// request it again. It also represents the dropped outcomes: a replica that loses its ledger loses
/// this one too.
struct OutcomeStorageTracker: Sendable {
  private typealias ID = LedgerProjection.PropositionID

  private struct OutcomeInfo: Sendable {
    /// The correct replicas that store the outcome durably.
    var replicas = NodeSet()
    let slot: UInt64
    /// The command's hash; nil if the outcome is known only from a restarted replica's store.
    var command: Digest?
    /// The client (high 16 bits) and lane (low 16 bits) that accepted the outcome as final.
    var lane: UInt32?
  }

  private var rows = LookupTable<Fingerprint128, OutcomeInfo>()
  private var order = SlotExpiryQueue<Fingerprint128>()
  /// The latest outcome in a truncated slot, by client and lane.
  private var last = OrderedMap<UInt32, (slot: UInt64, key: Fingerprint128)>()
  /// The commands for which a correct client still awaits a final outcome.
  private var isOpen = LookupTable<Fingerprint128, Bool>()
  /// The sum of the pending commands' hashes: an order-independent fingerprint.
  private var openSum: UInt64 = 0

  var bytes: Int { rows.bytes + order.bytes + isOpen.bytes }

  /// Records that a correct client has submitted a command.
  mutating func recordSubmission(_ command: Digest) {
    if isOpen.insert(command.key, true) == nil { openSum &+= command.value }
  }

  func encode(into writer: inout CanonicalWriter) {
    for (slot, key) in last.values + order.live {
      writer.put(key.high)
      writer.put(key.low)
      writer.put(slot)
      guard let row = rows[key] else { continue }
      for node in row.replicas { writer.put(node.index) }
      writer.put(UInt16(row.replicas.count))
      writer.put(row.slot)
      writer.encode(row.command != nil)
      writer.put(row.command?.value ?? 0)
      writer.encode(row.lane)
    }
    writer.put(UInt32(order.live.count))
    writer.put(UInt32(last.count))
    writer.put(openSum)
  }

  // MARK: Ledgers

  mutating func recordStoredOutcome(
    _ outcome: Digest, _ slot: UInt64, _ command: Digest, at replica: UInt16,
    _ horizon: GarbageCollectionHorizon, _ base: inout FactBase
  ) {
    if rows[outcome.key] == nil, slot <= horizon.slot {
      return base.recordFactForPrunedSlot(ID.stored.rawValue, slot: slot)
    }
    markStoredAtReplica(outcome.key, slot, command, replica, &base)
  }

  private mutating func markStoredAtReplica(
    _ key: Fingerprint128, _ slot: UInt64, _ command: Digest?, _ replica: UInt16,
    _ base: inout FactBase
  ) {
    let known = rows[key]
    if known == nil { order.append(key, slot: slot) }
    var row = known ?? OutcomeInfo(slot: slot)
    let isNew = row.replicas.insert(NodeID(Int(replica)))
    if isNew { base.insert(.stored, FactValues(UInt64(replica), key.high)) }
    if !isNew, row.command != nil || command == nil { return }
    if row.command == nil { row.command = command }
    rows.insert(key, row)
  }

  /// Records that a replica's snapshot covers all outcomes up to `slot`.
  mutating func recordSnapshot(_ slot: UInt64, with replica: UInt16, _ base: inout FactBase) {
    for key in trackedKeys {
      if let row = rows[key], row.slot <= slot {
        markStoredAtReplica(key, row.slot, nil, replica, &base)
      }
    }
  }

  /// Resets a restarted replica's outcomes to those that its store returned.
  mutating func recordRestart(
    _ kept: LedgerFact.RecoveredLedger, _ horizon: GarbageCollectionHorizon, _ base: inout FactBase
  ) {
    let node = NodeID(Int(kept.replica))
    var isKept = LookupTable<Fingerprint128, Bool>()
    for outcome in kept.outcomes {
      let key = outcome.hash.key
      isKept.insert(key, true)
      // The store may hold a write that was never acknowledged.
      if rows[key] != nil || outcome.slot > horizon.slot {
        markStoredAtReplica(key, outcome.slot, nil, kept.replica, &base)
      }
    }
    for key in trackedKeys {
      guard var row = rows[key] else { continue }
      if isKept[key] != nil || row.slot <= kept.snapshot {
        markStoredAtReplica(key, row.slot, nil, kept.replica, &base)
      } else if row.replicas.contains(node) {
        row.replicas.remove(node)
        rows.insert(key, row)
        base.revoke(ID.stored.rawValue, FactValues(UInt64(kept.replica), key.high))
      }
    }
  }

  private var trackedKeys: [Fingerprint128] { last.values.map(\.key) + order.live.map(\.key) }

  // MARK: Clients

  func recordAcceptedAsCommitted(
    _ accepted: LedgerFact.AcceptedOutcome, _ horizon: GarbageCollectionHorizon,
    _ base: inout FactBase
  ) {
    if isGarbageCollected(accepted, horizon) {
      return base.recordFactForPrunedSlot(ID.shown.rawValue, slot: accepted.slot)
    }
    base.insert(.shown, Self.factValues(accepted))
  }

  /// Records that a client has accepted an outcome as final, which `needed` replicas must store.
  mutating func recordAcceptedAsFinal(
    _ accepted: LedgerFact.AcceptedOutcome, needed: UInt16, _ horizon: GarbageCollectionHorizon,
    _ base: inout FactBase
  ) {
    if isOpen.remove(accepted.command.key) != nil { openSum &-= accepted.command.value }
    if isGarbageCollected(accepted, horizon) {
      return base.recordFactForPrunedSlot(ID.shownFinal.rawValue, slot: accepted.slot)
    }
    let key = accepted.outcome.hash.key
    if var row = rows[key], row.lane == nil {
      row.lane = UInt32(accepted.client) << 16 | UInt32(accepted.lane)
      rows.insert(key, row)
    }
    let values = Self.factValues(accepted)
    base.insert(
      .shownFinal, FactValues(values[0], values[1], values[2], values[3], UInt64(needed)))
  }

  func recordFinalityProof(_ outcome: Digest, at replica: UInt16, _ base: inout FactBase) {
    guard let row = rows[outcome.key] else { return }
    base.insert(.finalSlot, FactValues(UInt64(replica), row.slot))
  }

  /// Whether the outcome's slot was garbage-collected, so that it cannot be checked.
  private func isGarbageCollected(
    _ accepted: LedgerFact.AcceptedOutcome, _ horizon: GarbageCollectionHorizon
  ) -> Bool {
    accepted.slot <= horizon.slot && rows[accepted.outcome.hash.key] == nil
  }

  private static func factValues(_ accepted: LedgerFact.AcceptedOutcome) -> FactValues {
    FactValues(
      UInt64(accepted.client), accepted.slot, accepted.command.value, accepted.outcome.hash.value)
  }

  // MARK: Garbage collection

  /// Drops the outcomes up to `slot` that no client still needs.
  mutating func collectGarbage(upTo slot: UInt64, _ base: inout FactBase) {
    while let entry = order.popFirst(upTo: slot) {
      guard let row = rows[entry.key] else { continue }
      if let command = row.command, isOpen[command.key] != nil {
        // Its client still waits for it, so it goes to the back of the queue.
        order.append(entry.key, slot: slot + 1)
        continue
      }
      guard let lane = row.lane, row.slot >= last[lane]?.slot ?? 0 else {
        stopTrackingOutcome(entry.key, &base)
        continue
      }
      if let before = last[lane] { stopTrackingOutcome(before.key, &base) }
      last[lane] = (row.slot, entry.key)
    }
  }

  private mutating func stopTrackingOutcome(_ key: Fingerprint128, _ base: inout FactBase) {
    for node in rows[key]?.replicas ?? NodeSet() {
      base.garbageCollectFact(ID.stored.rawValue, FactValues(UInt64(node.index), key.high))
    }
    rows.remove(key)
  }
}

extension Digest {
  /// The first 128 bits, which stand for the digest in a table.
  fileprivate var key: Fingerprint128 { Fingerprint128(high: raw.word0, low: raw.word1) }
}
