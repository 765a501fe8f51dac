import NocturneKit

/// The attacks of a Byzantine replica in a run. `BehaviourDefinition.pbft` describes each.
@Canonical
public enum PBFTAttack<N: PBFTNode>: Forger {
  case equivocate(EquivocationSplit)
  case doublePrepare(VoteRateLimiter)
  case doubleCommit(VoteRateLimiter)
  case wrongDigest(EquivocationSplit)
  case reorderBatch(favouring: NodeSet)
  case proposeAsBackup

  case hidePrepared
  case claimPrepared(claimed: OrderedMap<UInt64, Batch<N.S>>)
  case spamViewChange(ViewChangeSpam)
  case forgeNewView
  case equivocateNewView(EquivocationSplit)

  case staleCheckpoint(first: CheckpointProof?)
  case forgeTransfers

  public mutating func rewriteEffects(
    _ effects: inout InterceptedEffects<N.S>, after input: Input<N.S>, at node: N,
    among colluders: NodeSet, _ context: inout Context<N.S>
  ) {
    // Taking the replica out of the node copies it, so most steps should end before that.
    guard effects.sendsMessages || canStartMessages(after: input), let replica = node.consensus
    else { return }
    let adversary = ByzantineReplica(replica, colluders: colluders)
    switch self {
    case .equivocate(let split): adversary.equivocate(&effects, split, &context)
    case .doublePrepare(var limiter):
      adversary.voteForEachPeersProposal(&effects, .prepare, after: input, &limiter, &context)
      self = .doublePrepare(limiter)
    case .doubleCommit(var limiter):
      adversary.voteForEachPeersProposal(&effects, .commit, after: input, &limiter, &context)
      self = .doubleCommit(limiter)
    case .wrongDigest(let split): adversary.sendWrongDigests(&effects, split, &context)
    case .reorderBatch(let clients):
      adversary.reorderBatches(&effects, favouring: clients, &context)
    case .proposeAsBackup: adversary.proposeAsBackup(&effects, after: input, &context)
    case .hidePrepared: adversary.hidePreparedCertificates(&effects, &context)
    case .claimPrepared(var claimed):
      adversary.forgePreparedCertificates(&effects, after: input, &claimed, &context)
      self = .claimPrepared(claimed: claimed)
    case .spamViewChange(var spam):
      adversary.spamViewChange(&effects, &spam, &context)
      self = .spamViewChange(spam)
    case .forgeNewView: adversary.forgeNewViews(&effects, &context)
    case .equivocateNewView(let split): adversary.equivocateNewView(&effects, split, &context)
    case .staleCheckpoint(let first):
      let stable = replica.checkpoints.stable
      adversary.claimStaleCheckpoint(first == stable ? nil : first, &effects, &context)
      self = .staleCheckpoint(first: first ?? stable)
    case .forgeTransfers: adversary.falsifyStateTransfers(&effects, &context)
    }
  }

  /// Whether the attack can act in a step in which the honest replica sends nothing.
  private func canStartMessages(after input: Input<N.S>) -> Bool {
    switch self {
    case .spamViewChange, .staleCheckpoint: true
    case .doublePrepare, .doubleCommit, .proposeAsBackup, .claimPrepared:
      if case .received = input { true } else { false }
    case .equivocate, .wrongDigest, .reorderBatch, .hidePrepared, .forgeNewView, .equivocateNewView,
      .forgeTransfers:
      false
    }
  }
}

/// Selects the receivers of the second version when a replica equivocates.
@Canonical
public struct EquivocationSplit: Canonical {
  /// The receivers of the second version. Nil selects every second replica, alternating by slot.
  var side: NodeSet?
  /// The delay after which each side also gets the other version; nil for never.
  var swap: Ticks?

  func secondVersionReceivers(from receivers: NodeSet, view: UInt32, slot: UInt64) -> NodeSet {
    if let side { return receivers.intersection(side) }
    let parity = Int(truncatingIfNeeded: UInt64(view) &+ slot)
    return NodeSet(receivers.enumerated().filter { ($0.offset &+ parity) % 2 != 0 }.map(\.element))
  }
}

/// The state of a replica that asks for ever higher views.
@Canonical
public struct ViewChangeSpam: Canonical {
  let minInterval: Ticks
  var lastTime: Ticks?
  var lastView: UInt32 = 0
}

/// Limits how often a vote is echoed to a peer. Two Byzantine replicas would otherwise never stop.
@Canonical
public struct VoteRateLimiter: Canonical {
  @Canonical
  struct SentVote: Canonical {
    let peer: NodeID
    let proposal: ProposalBody
    var lastTime: Ticks
    var count: UInt8 = 1
  }

  private static let capacity = 512
  private static let maxRepeats: UInt8 = 16
  private static let minInterval = Ticks.milliseconds(100)

  private var sent: [SentVote] = []

  /// Returns whether the vote may be sent now, and counts it if so.
  mutating func recordSendIfAllowed(voteFor proposal: ProposalBody, to peer: NodeID, at now: Ticks)
    -> Bool
  {
    guard let index = sent.lastIndex(where: { $0.peer == peer && $0.proposal == proposal }) else {
      if sent.count == Self.capacity { sent.removeFirst() }
      sent.append(SentVote(peer: peer, proposal: proposal, lastTime: now))
      return true
    }
    guard sent[index].count < Self.maxRepeats, now - sent[index].lastTime >= Self.minInterval else {
      return false
    }
    sent[index].lastTime = now
    sent[index].count += 1
    return true
  }
}
