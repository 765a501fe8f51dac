import NocturneKit

/// The heights of the peers, and the state of fetching from them.
///
/// A replica's *height* is its last durable slot.
@Canonical
struct PeerProgress: Canonical {
  /// The highest slot for which each peer has signed an ANCHOR or CHECKPOINT.
  var heights: [UInt64]
  /// The peers that have not reported their progress since this replica started.
  var silent = NodeSet()
  /// The slot that the replica was trying to reach when it last sent a FETCH.
  var fetchTarget: UInt64 = 0
  /// The last slot for which the resend timer was shortened.
  var overdueSlot: UInt64 = 0
  private var roundRobin = 0

  init(replicaCount: Int) { heights = Array(repeating: 0, count: replicaCount) }

  /// Returns the highest slot that f + 1 peers, and so one correct peer, report as stored.
  func highestConfirmedSlot(faults: Int) -> UInt64 {
    heights.sorted(by: >)[min(faults, heights.count - 1)]
  }

  mutating func rotateToNextPeer(of replica: UInt16) -> NodeID {
    roundRobin = (roundRobin + 1) % (heights.count - 1)
    return NodeID((Int(replica) + 1 + roundRobin) % heights.count)
  }
}
