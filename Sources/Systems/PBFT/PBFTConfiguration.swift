import NocturneKit

/// The constants that all replicas share. The replicas are nodes 0 to n − 1 of the cluster.
@Canonical
public struct PBFTConfiguration: Canonical {
  public let keys: [PublicKey]
  /// The number of Byzantine replicas to tolerate, f.
  public private(set) var faults: Int
  public private(set) var quorum: Int
  public let plantedBug: PBFTMutant?
  /// Part of every vote. Votes of other epochs are ignored.
  public var epoch: UInt32 = 0
  /// The last slot that earlier epochs decided; 0 in the first epoch.
  public private(set) var origin: UInt64 = 0
  /// The replicas that are no longer members, ascending. Their signatures are invalid.
  public private(set) var removed: [UInt16] = []
  /// The chain identifier that separates this cluster's hashes from those of others.
  public var chain = Digest.zero
  /// The number of slots between the low and the high water mark, W.
  public var window: UInt64 = 64
  /// The number of slots between checkpoints, K. It must divide ``window``.
  public var checkpointInterval: UInt64 = 16
  /// The number of checkpoint intervals that log compaction keeps; 0 turns compaction off.
  public var retention: UInt64 = 0
  /// The maximum difference between a fresh batch's time and a backup's clock, Δ_ts.
  public var clockTolerance = Ticks.seconds(2)
  package var timeouts = PBFTTimeouts()

  /// The default quorum is ⌈(n + f + 1) / 2⌉: any two such quorums share a correct replica.
  package init(keys: [PublicKey], faults: Int, quorum: Int? = nil, plantedBug: PBFTMutant? = nil) {
    self.keys = keys
    self.faults = faults
    self.plantedBug = plantedBug
    self.quorum = quorum ?? (keys.count + faults) / 2 + 1
    if mutant(.majorityQuorum) { self.quorum = keys.count / 2 + 1 }
  }

  /// The configuration of a later epoch. It tolerates as many faults as its members allow, up to f.
  ///
  /// - Precondition: At least one replica is not removed.
  package func inEpoch(_ epoch: UInt32, after origin: UInt64, without removed: [UInt16]) -> Self {
    var next = self
    next.epoch = epoch
    next.origin = origin
    next.removed = removed
    let members = next.replicas.count
    next.faults = min(faults, (members - 1) / 3)
    next.quorum = (members + next.faults) / 2 + 1
    return next
  }

  /// The number of replicas, including those that were removed.
  public var replicaCount: Int { keys.count }

  /// The members of this epoch.
  public var replicas: NodeSet {
    var members = NodeSet(0..<replicaCount)
    for replica in removed { members.remove(NodeID(Int(replica))) }
    return members
  }

  /// The execution digest before slot 1.
  package var genesisExecution: Digest {
    DomainSeparator(chain: chain).hash(chain, .executionStart)
  }

  /// Whether this bug is planted in the run.
  public func mutant(_ bug: PBFTMutant) -> Bool { plantedBug == bug }

  /// The primary of a view, round-robin over the members of this epoch.
  public func primary(of view: UInt32) -> UInt16 {
    var primary = UInt16(Int(view) % (replicaCount - removed.count))
    for replica in removed where replica <= primary { primary += 1 }
    return primary
  }

  package func isReplica(_ node: NodeID) -> Bool { isMember(node.index) }
  func isMember(_ replica: UInt16) -> Bool {
    Int(replica) < replicaCount && !removed.contains(replica)
  }
  func isCheckpointSlot(_ slot: UInt64) -> Bool { slot % checkpointInterval == 0 }

  /// The votes that prepare or commit a batch. The PREPREPARE counts as the primary's PREPARE.
  var voteQuorum: Int {
    if mutant(.quorumOffByOne) { return quorum - 1 }
    return quorum
  }

  var viewChangeQuorum: Int {
    if mutant(.newViewBelowQuorum) { return quorum - 1 }
    return quorum
  }

  var anchorQuorum: Int {
    if mutant(.finalAtOneAnchor) { return 1 }
    return quorum
  }
}

/// The initial values and limits of a replica's timeouts.
@Canonical
package struct PBFTTimeouts: Hashable, Canonical {
  /// The time without progress before a replica resends, T_resend. Each attempt doubles it.
  package var resend = Ticks.milliseconds(500)
  package var resendLimit = Ticks.seconds(8)
  /// The time that a backup waits for a command to be executed, T_req. View changes double it.
  package var request = Ticks.milliseconds(500)
  /// The time that a replica waits for a NEWVIEW, T_vc. View changes double it.
  package var viewChange = Ticks.seconds(1)
  /// The upper limit for the backoff of the request and view-change timeouts.
  package var limit = Ticks.seconds(64)

  package init() {}

  /// The backoff from ``resend`` to ``resendLimit``.
  package var resendBackoff: RetryPolicy { RetryPolicy(initial: resend, limit: resendLimit) }
}
