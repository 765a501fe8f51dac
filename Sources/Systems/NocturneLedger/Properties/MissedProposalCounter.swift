import NocturneKit

/// Counts the proposals that each replica has not voted on since its last vote.
///
/// A proposal counts only if the replica had to vote. Both it and the primary must be synchronous,
/// it must have had time to catch up after GST, and it must not have started a view change.
struct MissedProposalCounter: Sendable {
  private var counts: [(replica: UInt16, missed: UInt64)] = []
  /// The time from which proposals count, in microseconds.
  private var start = UInt64.max

  mutating func startCounting(core: NodeSet, at time: UInt64) {
    counts = core.map { ($0.index, 0) }
    start = time
  }

  /// Records a proposal. `views` holds the current view of every replica.
  mutating func recordProposal(
    by primary: UInt16, in view: UInt32, views: [UInt32], at time: UInt64, _ base: inout FactBase
  ) {
    guard time >= start, counts.contains(where: { $0.replica == primary }) else { return }
    for (replica, missed) in counts
    where replica != primary && views.element(at: Int(replica)) ?? 0 <= view {
      setCount(of: replica, to: missed + 1, &base)
    }
  }

  mutating func setCount(of replica: UInt16, to missed: UInt64, _ base: inout FactBase) {
    guard let index = counts.firstIndex(where: { $0.replica == replica }) else { return }
    let before = counts[index].missed
    let proposition = LedgerProjection.PropositionID.missed.rawValue
    if before > 0 { base.revoke(proposition, FactValues(UInt64(replica), before)) }
    if missed > 0 { base.insert(proposition, FactValues(UInt64(replica), missed)) }
    counts[index].missed = missed
  }

  /// Omits the replica IDs, which ``ReplicaProgress`` encodes.
  func encode(into writer: inout CanonicalWriter) {
    writer.put(start)
    for count in counts { writer.put(count.missed) }
  }
}
