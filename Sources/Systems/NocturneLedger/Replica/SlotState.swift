import Cryptography
import Determinism
import Machine

/// A batch that the replica holds, whatever became of it.
@Canonical
struct KnownBatch: Canonical {
  let digest: Digest
  let batch: Batch
}

/// What a quorum's COMMITs of one view decided.
@Canonical
struct Decision: Canonical {
  let known: KnownBatch
  /// The hashes of the batch's commands.
  let hashes: [Digest]
  @Omissible(.evidence) let certificate: CommitCertificate
}

/// What a replica knows of a slot of its window.
@Canonical
struct SlotState: Canonical {
  /// How far its own votes in its view have come; each stage follows the one before.
  enum Stage: UInt8, Canonical {
    /// It has voted for nothing.
    case open
    /// It accepted the proposal, and logs that.
    case accepted
    /// Its proposal or PREPARE left.
    case voted
    /// A quorum accepted the proposal, and it logs that.
    case prepared
    /// Its COMMIT left.
    case committed
  }

  /// The slot; 0 for none.
  var slot: UInt64 = 0
  var stage = Stage.open
  /// What the view's primary proposed; accepted from that stage on.
  var proposal: Proposal?
  /// The hashes of the proposal's commands, once they are known to ascend.
  var hashes: [Digest] = []
  /// What the view's NEWVIEW proposes again.
  var renewed: Signed<Proposal.Body>?
  /// What the primary of the view that is to begin has proposed already.
  var early: Proposal?
  var prepares = VoteList()
  var commits = VoteList()
  var anchors = VoteList()
  /// The certificate of the highest view in which the replica is prepared.
  var prepared: PreparedCertificate?
  /// Batches of earlier views: the one prepared, and the last one accepted.
  var batches: [KnownBatch] = []
  /// Why the slot is decided, if it is.
  var decision: Decision?
  /// The first write of a vote for the slot in this life of the replica.
  @Omissible(.recovery) var firstWrite: Ticket?
  /// Whether votes of an earlier life are among them.
  var isRestored = false

  /// Whether nothing was heard of it.
  var isBlank: Bool {
    stage == .open && proposal == nil && renewed == nil && early == nil && prepares.votes.isEmpty
      && commits.votes.isEmpty && anchors.votes.isEmpty && prepared == nil && batches.isEmpty
      && decision == nil && firstWrite == nil
  }

  /// The batch of a digest, if the replica holds it.
  func batch(of digest: Digest) -> KnownBatch? {
    if let proposal, proposal.body.batch == digest {
      return KnownBatch(digest: digest, batch: proposal.batch)
    }
    if let decision, decision.known.digest == digest { return decision.known }
    return batches.first { $0.digest == digest }
  }

  /// Forgets what belongs to the view alone. Votes stay: they may be of later views, and COMMITs of
  /// earlier ones still decide.
  mutating func leaveView() {
    // A view that was left without a proposal takes none of what is kept.
    let accepted = proposal?.body.batch ?? batches.last?.digest
    let wanted = [prepared?.body.batch, accepted]
    var kept: [KnownBatch] = []
    for digest in wanted {
      guard let digest, !kept.contains(where: { $0.digest == digest }) else { continue }
      if let known = batch(of: digest) { kept.append(known) }
    }
    batches = kept
    (stage, proposal, hashes, renewed, early) = (.open, nil, [], nil, nil)
  }

  /// A view and a digest for which a quorum committed.
  func committed(by quorum: Int) -> Vote? {
    commits.votes.first { commits.count(for: $0.digest, in: $0.view) >= quorum }
  }
}
