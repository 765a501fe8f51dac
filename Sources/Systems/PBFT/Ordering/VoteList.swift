import NocturneKit

/// A verified PREPARE, COMMIT or ANCHOR. An ANCHOR has view 0.
@Canonical
struct Vote: Canonical {
  let replica: UInt16
  let view: UInt32
  let digest: Digest
  let signature: Signature
}

extension Vote {
  init(_ ballot: PhaseVote) {
    let body = ballot.body
    self.init(
      replica: body.replica, view: body.view, digest: body.batch, signature: ballot.signature)
  }

  init(_ anchor: Anchor) {
    let body = anchor.body
    self.init(replica: body.replica, view: 0, digest: body.execution, signature: anchor.signature)
  }
}

/// One vote for each replica: its first vote in its highest view. Ascending by replica.
@Canonical
struct VoteList: Canonical {
  private(set) var votes: [Vote] = []

  /// Whether the replica has voted in this view or a later one.
  func hasVoted(_ replica: UInt16, view: UInt32 = 0) -> Bool {
    votes.contains { $0.replica == replica && $0.view >= view }
  }

  mutating func add(_ vote: Vote) {
    let index = votes.prefixCount { $0.replica < vote.replica }
    if index == votes.count || votes[index].replica != vote.replica {
      votes.insert(vote, at: index)
    } else if votes[index].view < vote.view {
      votes[index] = vote
    }
  }

  mutating func removeVotes(below view: UInt32) { votes.removeAll { $0.view < view } }

  /// Adds a vote even if its replica has voted. Only a mutant does this.
  mutating func addDuplicate(_ vote: Vote) {
    votes.insert(vote, at: votes.prefixCount { $0.replica < vote.replica })
  }

  func voteCount(for digest: Digest, in view: UInt32 = 0) -> Int {
    votes.count { $0.view == view && $0.digest == digest }
  }

  /// A vote whose view and digest have at least `quorum` votes.
  func voteWithQuorum(quorum: Int) -> Vote? {
    votes.first { voteCount(for: $0.digest, in: $0.view) >= quorum }
  }

  func signatures(of digest: Digest, in view: UInt32 = 0) -> [ReplicaSignature] {
    votes.filter { $0.digest == digest && $0.view == view }
      .map { ReplicaSignature(replica: $0.replica, signature: $0.signature) }
  }
}
