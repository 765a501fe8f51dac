import NocturneKit

/// The highest slot that every correct replica has replaced by a snapshot.
///
/// Monitors discard their data up to this slot. If a replica later emits a fact about such a slot,
/// the property becomes inconclusive. The horizon stays at 0 if replicas never truncate their logs.
struct GarbageCollectionHorizon: Sendable {
  private(set) var slot: UInt64 = 0
  /// The slot of each replica's latest snapshot; 0 if it has none.
  private(set) var snapshots: [UInt64] = []
  /// The slot up to which each replica has truncated its log.
  private var forgotten: [UInt64] = []
  var correct = NodeSet()

  func encode(into writer: inout CanonicalWriter) {
    writer.put(slot)
    for replica in snapshots.indices {
      writer.put(snapshots[replica])
      writer.put(forgotten[replica])
    }
    writer.put(UInt32(snapshots.count))
  }

  /// Processes a fact, and returns whether the horizon has advanced.
  mutating func advanceOnFact(_ fact: LedgerFact) -> Bool {
    switch fact {
    case .cluster(let replicas, _, _):
      while snapshots.count < Int(replicas) {
        snapshots.append(0)
        forgotten.append(0)
      }
      return false
    case .snapshot(let replica, let slot, let forgets):
      return updateSnapshotSlot(replica, forgets: forgets) { max($0, slot) }
    case .kept(let kept):
      // A replica that has lost its snapshot may execute those slots again.
      let isLost = forgotten.element(at: Int(kept.replica)) ?? 0 > kept.snapshot
      return updateSnapshotSlot(kept.replica, forgets: isLost) { _ in kept.snapshot }
    case .joined, .offered, .admitted, .submitted, .rejected, .ordered, .executed, .bound, .refused,
      .durable, .anchored, .finalised, .discarded, .shown, .shownFinal, .delivered, .summarised,
      .view, .height, .resolved, .declined, .voted, .operators, .reads, .prepared, .abandoned,
      .application, .panicked, .folded:
      return false  // Unrelated to snapshots.
    }
  }

  private mutating func updateSnapshotSlot(
    _ replica: UInt16, forgets: Bool, _ change: (UInt64) -> UInt64
  ) -> Bool {
    guard Int(replica) < snapshots.count else { return false }
    snapshots[Int(replica)] = change(snapshots[Int(replica)])
    guard forgets else { return false }
    forgotten[Int(replica)] = snapshots[Int(replica)]
    var least: UInt64?
    for (number, slot) in forgotten.enumerated() where correct.contains(NodeID(number)) {
      least = min(least ?? slot, slot)
    }
    guard let least, least > slot else { return false }
    slot = least
    return true
  }
}
