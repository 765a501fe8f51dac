import Determinism
import TemporalLogic

/// Counts, for each replica of the core, the proposals of the core since its last vote.
///
/// Only those count that it can be blamed for. A primary outside the core may never reach it. Just after GST it may
/// still be catching up. And once it has asked for a later view, PBFT forbids it to vote.
struct MissedProposals: Sendable {
  private var counts: [(replica: UInt16, missed: UInt64)] = []
  /// From when proposals count, in microseconds.
  private var start = UInt64.max

  mutating func begin(core: NodeSet, at time: UInt64) {
    counts = core.map { ($0.index, 0) }
    start = time
  }

  /// A primary has proposed in a view; `views` are those of all replicas.
  mutating func propose(
    by primary: UInt16, in view: UInt32, views: [UInt32], at time: UInt64, _ base: inout FactBase
  ) {
    guard time >= start, counts.contains(where: { $0.replica == primary }) else { return }
    for (replica, missed) in counts
    where replica != primary && views.element(at: Int(replica)) ?? 0 <= view {
      set(replica, to: missed + 1, &base)
    }
  }

  mutating func set(_ replica: UInt16, to missed: UInt64, _ base: inout FactBase) {
    guard let place = counts.firstIndex(where: { $0.replica == replica }) else { return }
    let (proposition, before) = (LedgerProjection.Said.missed.rawValue, counts[place].missed)
    if before > 0 { base.revoke(proposition, FactValues(UInt64(replica), before)) }
    if missed > 0 { base.tell(proposition, FactValues(UInt64(replica), missed)) }
    counts[place].missed = missed
  }

  /// Appends all of it but the core, which ``CoreHeights`` has.
  func encode(into writer: inout CanonicalWriter) {
    writer.put(start)
    for count in counts { writer.put(count.missed) }
  }
}
