import NocturneKit

/// The batches and signatures in the messages that the Byzantine replicas have received.
struct OverheardMessages<S: PBFTSystem> {
  let configuration: PBFTConfiguration
  var batches: [Batch<S>] = []
  var offers: [DataOffer] = []
  var viewChanges: [ViewChange] = []
  var proposals = SignaturePool<ProposalBody>(.prePrepare) { body, _ in body }
  var prepares = SignaturePool<ProposalBody>(.prepare) { $0.voteBody(of: $1) }
  var commits = SignaturePool<ProposalBody>(.commit) { $0.voteBody(of: $1) }
  /// The keys name replica 0.
  var anchors = SignaturePool<AnchorBody>(.anchor) { $0.naming($1) }
  /// The keys have no endorsements.
  var checkpoints = SignaturePool<CheckpointProof>(.checkpoint) { $0.voteBody(of: $1) }

  init(_ configuration: PBFTConfiguration) { self.configuration = configuration }

  /// The number of different offers, VIEWCHANGEs and signatures that the colluders cannot make.
  func partCount(besides colluders: NodeSet) -> Int {
    offers.distinct().count + viewChanges.distinct().count
      + [proposals, prepares, commits].reduce(0) { $0 + $1.count(besides: colluders) }
      + anchors.count(besides: colluders) + checkpoints.count(besides: colluders)
  }

  mutating func add(_ message: PBFTMessage<S>, _ context: inout Context<S>) {
    switch message {
    case .prePrepare(let proposal):
      add(proposal.body, proposal.signature, &context)
      batches.append(proposal.batch)
    case .prepare(let vote):
      prepares.add(vote.body.proposal, vote.by(vote.body.replica), configuration, &context)
    case .commit(let vote):
      commits.add(vote.body.proposal, vote.by(vote.body.replica), configuration, &context)
    case .anchor(let vote):
      anchors.add(vote.body.naming(0), vote.by(vote.body.replica), configuration, &context)
    case .checkpoint(let vote):
      let body = vote.body
      add(
        CheckpointProof(
          epoch: body.epoch, slot: body.slot, execution: body.execution, state: body.state,
          endorsements: vote.by(body.replica)), &context)
    case .viewChange(let change):
      if configuration.isValid(change, &context) { viewChanges.append(change) }
      add(change.body.checkpoint, &context)
      for certificate in change.body.prepared {
        add(certificate.body, certificate.signature, &context)
        prepares.add(certificate.body, certificate.endorsements, configuration, &context)
      }
    case .newView(let newView):
      for change in newView.body.viewChanges { add(.viewChange(change), &context) }
      for proposal in newView.body.proposals { add(proposal.body, proposal.signature, &context) }
    case .batch(let batch): batches.append(batch)
    case .slots(let transfer):
      for record in transfer.records {
        batches.append(record.batch)
        let body = ProposalBody(for: record.batch, view: record.certificate.view, &context)
        commits.add(body, record.certificate.endorsements, configuration, &context)
      }
      for anchor in transfer.anchors { add(.anchor(anchor), &context) }
      add(transfer.stable, &context)
    case .state(let snapshot): add(snapshot.proof, &context)
    case .have(let offer): offers.append(offer)
    case .fetchBatch, .fetch, .want: break
    }
  }

  private mutating func add(
    _ body: ProposalBody, _ signature: Signature, _ context: inout Context<S>
  ) {
    let signed = ReplicaSignature(
      replica: configuration.primary(of: body.view), signature: signature)
    proposals.add(body, [signed], configuration, &context)
  }

  private mutating func add(_ proof: CheckpointProof?, _ context: inout Context<S>) {
    guard let proof else { return }
    checkpoints.add(proof.endorsed(by: []), proof.endorsements, configuration, &context)
  }
}

/// The valid signatures of one type of vote, grouped by the thing that they vote for.
struct SignaturePool<Key: Canonical> {
  private let tag: Tag
  private let body: (Key, _ replica: UInt16) -> any Canonical
  private(set) var keys: [Key] = []
  private var signatures: [[ReplicaSignature]] = []

  init(_ tag: Tag, body: @escaping (Key, _ replica: UInt16) -> any Canonical) {
    self.tag = tag
    self.body = body
  }

  mutating func add<S>(
    _ key: Key, _ votes: [ReplicaSignature], _ configuration: PBFTConfiguration,
    _ context: inout Context<S>
  ) {
    for vote in votes
    where configuration.verify(
      vote.signature, of: body(key, vote.replica), tag, by: vote.replica, &context)
    {
      let index = keys.firstIndex(of: key) ?? keys.count
      if index == keys.count {
        keys = keys + [key]
        signatures = signatures + [[]]
      }
      signatures[index] = signatures[index].adding(vote.signature, of: vote.replica)
    }
  }

  func count(besides signers: NodeSet) -> Int {
    signatures.joined().count { !signers.contains(NodeID(Int($0.replica))) }
  }

  /// Each set of `size` signatures of `signers` that the pool and the colluders' keys yield.
  func quorums<S>(
    for key: Key, size: Int, among signers: NodeSet, colluders: NodeSet,
    _ context: inout Context<S>
  ) -> [[ReplicaSignature]] {
    var known = keys.firstIndex(of: key).map { signatures[$0] } ?? []
    known.removeAll { !signers.contains(NodeID(Int($0.replica))) }
    let colluders = colluders.intersection(signers)
    guard known.count + colluders.count >= size else { return [] }
    for node in colluders {
      known = known.adding(context.sign(body(key, node.index), tag, as: node), of: node.index)
    }
    return known.subsets(ofSize: size)
  }
}

extension Signed {
  fileprivate func by(_ replica: UInt16) -> [ReplicaSignature] {
    [ReplicaSignature(replica: replica, signature: signature)]
  }
}
