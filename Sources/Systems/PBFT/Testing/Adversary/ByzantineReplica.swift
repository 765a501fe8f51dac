import NocturneKit

/// Forges PBFT messages from an honest replica's state and the keys of its colluders.
public struct ByzantineReplica<Application: AttackableApplication> {
  public typealias S = Application.S

  public let replica: PBFTReplica<Application>
  /// The nodes whose keys this replica holds, including itself.
  let colluders: NodeSet

  public init(_ replica: PBFTReplica<Application>, colluders: NodeSet) {
    self.replica = replica
    self.colluders = colluders
  }

  var configuration: PBFTConfiguration { replica.configuration }
  var id: UInt16 { replica.id }

  /// The signatures of all colluding replicas: too few for a quorum, unless more than f collude.
  package func colluderSignatures<Body: Canonical>(
    _ tag: Tag, except excluded: UInt16? = nil, _ context: inout Context<S>,
    body: (_ replica: UInt16) -> Body
  ) -> [ReplicaSignature] {
    colluders.filter { configuration.isReplica($0) && $0.index != excluded }.map {
      ReplicaSignature(replica: $0.index, signature: context.sign(body($0.index), tag, as: $0))
    }
  }

  /// The colluders' COMMITs for the view, slot and digest of a certificate.
  public func colluderCommits(for certificate: SlotCertificate, _ context: inout Context<S>)
    -> [ReplicaSignature]
  {
    let body = ProposalBody(
      epoch: certificate.epoch, view: certificate.view, slot: certificate.slot,
      batch: certificate.digest)
    return colluderSignatures(.commit, &context, body: body.voteBody)
  }

  /// Adds an invalid signature for each replica that is missing.
  package func paddedWithInvalidSignatures(_ endorsements: [ReplicaSignature]) -> [ReplicaSignature]
  {
    configuration.replicas.map { node in
      endorsements.first { $0.replica == node.index }
        ?? ReplicaSignature(replica: node.index, signature: .zero)
    }
  }

  /// Returns copies of a vote that name `other` as their author. For a PREPREPARE, returns matching
  /// votes in that name. The signatures are invalid.
  public func impersonate(_ other: NodeID, in message: PBFTMessage<S>) -> [PBFTMessage<S>] {
    guard configuration.isReplica(other) else { return [] }
    func withForgedAuthor<Body>(_ vote: Signed<Body>, _ author: WritableKeyPath<Body, UInt16>)
      -> Signed<Body>
    {
      var vote = vote
      vote.body[keyPath: author] = other.index
      return vote
    }
    switch message {
    case .prePrepare(let proposal):
      let ballot = PhaseVote(
        body: proposal.body.voteBody(of: other.index), signature: proposal.signature)
      if configuration.primary(of: message.view) == other.index { return [.commit(ballot)] }
      return [.prepare(ballot), .commit(ballot)]
    case .prepare(let ballot): return [.prepare(withForgedAuthor(ballot, \.replica))]
    case .commit(let ballot): return [.commit(withForgedAuthor(ballot, \.replica))]
    case .anchor(let anchor): return [.anchor(withForgedAuthor(anchor, \.replica))]
    case .checkpoint(let vote): return [.checkpoint(withForgedAuthor(vote, \.replica))]
    case .viewChange(let change): return [.viewChange(withForgedAuthor(change, \.replica))]
    case .newView, .fetchBatch, .batch, .fetch, .slots, .state, .have, .want: return []
    }
  }

  /// Signs a PREPARE or a COMMIT, depending on the tag.
  func signVote(_ tag: Tag, for proposal: ProposalBody, _ context: inout Context<S>) -> PBFTMessage<
    S
  > {
    let ballot = context.signed(proposal.voteBody(of: id), tag)
    return tag == .prepare ? .prepare(ballot) : .commit(ballot)
  }

  func makeNewView(_ view: UInt32, from changes: [ViewChange], _ context: inout Context<S>)
    -> NewView
  {
    var scratch = replica
    return scratch.makeNewView(view, from: changes, &context)
  }
}

extension PBFTMessage {
  /// The message with an invalid signature; nil if it is unsigned.
  public var withBrokenSignature: Self? {
    switch self {
    case .prePrepare(var proposal):
      proposal.signature.corrupt()
      return .prePrepare(proposal)
    case .prepare(let ballot): return .prepare(ballot.withBrokenSignature)
    case .commit(let ballot): return .commit(ballot.withBrokenSignature)
    case .anchor(let anchor): return .anchor(anchor.withBrokenSignature)
    case .checkpoint(let vote): return .checkpoint(vote.withBrokenSignature)
    case .viewChange(let change): return .viewChange(change.withBrokenSignature)
    case .newView(let newView): return .newView(newView.withBrokenSignature)
    case .fetchBatch, .batch, .fetch, .slots, .state, .have, .want: return nil
    }
  }
}

extension Signed {
  package var withBrokenSignature: Self {
    var copy = self
    copy.signature.corrupt()
    return copy
  }
}

extension Signature {
  /// Flips one bit.
  public mutating func corrupt() {
    self = Signature(head: Bytes32(head.word0 ^ 1, head.word1, head.word2, head.word3), tail: tail)
  }
}

extension Digest {
  /// Flips one bit.
  public mutating func corrupt() {
    self = Digest(Bytes32(raw.word0 ^ 1, raw.word1, raw.word2, raw.word3))
  }
}

extension SlotRecord {
  /// A record without outcomes. A receiver ignores them, because it executes the batch itself.
  init(unexecuted batch: Batch<S>, view: UInt32 = 0, commits: [ReplicaSignature] = []) {
    self.init(
      batch: batch, certificate: CommitCertificate(view: view, endorsements: commits),
      outcomes: batch.commands.map { _ in .noOutcome })
  }
}

extension InterceptedEffects where S: PBFTSystem {
  /// Rewrites each outgoing PBFT message. Returning nil keeps it.
  mutating func rewritePBFTMessages(
    _ edit: (PBFTMessage<S>, OutgoingMessage<S>, inout Self) -> [OutgoingMessage<S>]?
  ) {
    rewriteMessages { outgoing, effects in
      S.unwrap(message: outgoing.message).flatMap { edit($0, outgoing, &effects) } ?? [outgoing]
    }
  }

  /// Replaces each outgoing PBFT message by forgeries to the same receivers. Nil keeps it.
  mutating func replacePBFTMessages(_ forgeries: (PBFTMessage<S>) -> [PBFTMessage<S>]?) {
    rewritePBFTMessages { message, outgoing, effects in
      forgeries(message)?.map { effects.forge(outgoing, pbft: $0) }
    }
  }

  func forge(_ outgoing: OutgoingMessage<S>, pbft message: PBFTMessage<S>) -> OutgoingMessage<S> {
    forge(outgoing, S.wrap(message: message))
  }
}

extension Input where S: PBFTSystem {
  var receivedPBFT: (message: PBFTMessage<S>, sender: NodeID)? {
    guard case .received(let message, let sender) = self else { return nil }
    return S.unwrap(message: message).map { ($0, sender) }
  }
}
