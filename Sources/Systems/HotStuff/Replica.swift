import NocturneKit

/// The voting and commit rules, which alone decide safety: Algorithm 4 of the paper.
@Canonical
struct Replica: Node {
  @Canonical
  struct Proposal: Canonical {
    let block: Block
    let digest: Digest
  }

  let settings: Settings
  var validators: ValidatorSet { settings.validators }

  /// The view of the last vote: the paper's `vheight`.
  var lastVoted: UInt32 = 0
  var locked = Ballot.genesis
  /// The certificate of the highest view: the paper's `qc_high`.
  var highest = Certificate(.genesis)

  var blocks = PagedMap<Digest, Block>()
  /// The heights of the committed blocks.
  var heights = PagedMap<Digest, UInt64>()
  /// The missing blocks that this replica has asked for in this view.
  var fetching: [Digest] = []
  /// The proposal of each leader that still waits for its parent, its view or its requests.
  var proposals = OrderedMap<NodeID, Proposal>()
  var votes = VoteCollector<Ballot>()
  /// The votes that wait for their safety records.
  var unsent = OrderedMap<WriteTicket, Signed<Ballot>>()
  var pacemaker = Pacemaker()
  var pool = RequestPool()

  init(_ settings: Settings) {
    self.settings = settings
    blocks[.zero] = Block()
    heights[.zero] = 0
  }

  func mutant(_ bug: HotStuffMutant) -> Bool { settings.plantedBug == bug }

  mutating func step(_ input: Input<HotStuff>, _ context: inout Context<HotStuff>) {
    let before = Views(of: self)
    defer { if settings.plantedBug == nil { assertInvariants(since: before) } }
    switch input {
    case .start(let records): recover(from: records, &context)
    case .received(let message, let sender): receive(message, from: sender, &context)
    case .timerFired(.replica(.timeout)): timeOut(&context)
    case .timerFired(.replica(.propose)): propose(&context)
    case .timerFired(.replica(.want)): askForRequests(&context)
    case .timerFired(.client): break
    case .storeFailed(let ticket): unsent[ticket] = nil
    case .stored(let ticket):
      guard let vote = unsent.remove(ticket) else { return }
      context.observe(.sentVote(replica: context.me, view: vote.body.view, block: vote.body.block))
      context.send(.vote(vote), to: settings.leader(of: vote.body.view + 1))
    }
    for proposal in proposals where tryToVote(for: proposal.value, &context) {
      proposals[proposal.key] = nil
    }
    proposeIfReady(&context)
  }

  private mutating func receive(
    _ message: HotStuff.Message, from sender: NodeID, _ context: inout Context<HotStuff>
  ) {
    if case .request(let command, let payload, let signature) = message {
      return admit(command, payload, signature, from: sender, &context)
    }
    guard validators.all.contains(sender), message.view <= settings.lastView + 1 else { return }
    switch message {
    case .propose(let proposal):
      let block = proposal.body
      guard block.parent.view < block.view, block.view <= settings.lastView,
        sender == settings.leader(of: block.view),
        validators.verify(proposal, by: sender, &context), learn(block.justify, &context)
      else { return }
      // The parent may be a proposal that still waits. A slow replica must not lose it.
      for waiting in proposals.values where waiting.digest == block.parent.block {
        blocks[waiting.digest] = waiting.block
      }
      proposals[sender] = Proposal(block: block, digest: block.digest(&context))
    case .vote(let vote):
      guard vote.body.view > highest.body.view,
        let certificate = votes.add(vote, from: sender, among: validators, &context)
      else { return }
      context.observe(.certified(view: vote.body.view, block: vote.body.block))
      raiseHighest(to: certificate, &context)
    case .newView(let view, let certificate):
      if learn(certificate, &context) { countNewView(leaving: view, from: sender, &context) }
    case .fetch(let view, let digest):
      if let block = blocks[digest] { context.send(.block(view: view, block), to: sender) }
    case .block(_, let block):
      // The replica looks blocks up only by digest, so a forged block cannot replace a real one.
      blocks[block.digest(&context)] = block
      _ = find(block.parent, &context)
    case .want(_, let commands): forward(commands, to: sender, &context)
    case .request, .reply: break
    }
  }

  // MARK: Voting and committing

  /// The paper's `onReceiveProposal`. Returns false if the proposal must wait.
  private mutating func tryToVote(for proposal: Proposal, _ context: inout Context<HotStuff>)
    -> Bool
  {
    let block = proposal.block
    let digest = proposal.digest
    guard update(block, &context) else { return false }
    var isNew = block.view > lastVoted
    // The mutant does not repeat a vote for the same block, which keeps the state space finite.
    if mutant(.votesTwice), block.view == lastVoted { isNew = blocks[digest] == nil }
    let isSafe = block.parent == locked || block.parent.view > locked.view || mutant(.noLock)
    guard isNew, isSafe else { return true }
    // A vote in a future view would let a Byzantine leader use up the views of correct leaders.
    guard block.view <= pacemaker.view else { return false }
    blocks[digest] = block
    guard pool.hasAll(block.batch) || mutant(.skipsRequestCheck) else {
      if !pool.isWaiting {
        context.setTimer(.replica(.want), after: Ticks(settings.timeout.initial.microseconds / 8))
      }
      pool.isWaiting = true
      return false
    }
    lastVoted = block.view
    context.observe(.voted(view: block.view, block: digest))
    let ticket = context.write(
      .safety(voted: block, locked: locked, highest: highest), to: StoreID(0))
    unsent[ticket] = context.signed(Ballot(view: block.view, block: digest))
    pool.dequeue(block.batch)
    enter(block.view + 1, &context)
    return true
  }

  /// The paper's `update`: locks the block's grandparent, and may commit the block before that.
  /// Returns false if the parent is missing.
  private mutating func update(_ block: Block, _ context: inout Context<HotStuff>) -> Bool {
    let third = block.parent
    guard let second = find(third, &context)?.parent else { return false }
    if second.view > locked.view {
      locked = second
      context.observe(.locked(view: second.view, block: second.block))
    }
    if mutant(.twoChainCommit), third.view == second.view + 1 { commit(second, &context) }
    guard let first = find(second, &context)?.parent else { return true }
    let isConsecutive = third.view == second.view + 1 && second.view == first.view + 1
    if isConsecutive || mutant(.nonConsecutiveCommit) { commit(first, &context) }
    return true
  }

  /// Commits a block and its ancestors. If one is missing, it leaves them all to a later commit.
  private mutating func commit(_ last: Ballot, _ context: inout Context<HotStuff>) {
    var chain: [(digest: Digest, block: Block)] = []
    var ancestor: Ballot = last
    while heights[ancestor.block] == nil {
      guard let block = find(ancestor, &context) else { return }
      chain.append((ancestor.block, block))
      ancestor = block.parent
    }
    for (digest, block) in chain.reversed() {
      let height = (heights[block.parent.block] ?? 0) + 1
      heights[digest] = height
      context.observe(.committed(height: height, block: digest))
      pacemaker.lastProgress = max(pacemaker.lastProgress, block.view)
      execute(block, &context)
    }
  }

  // MARK: Certificates and blocks

  /// Verifies a certificate, and keeps it if it is the highest. Returns false if it is invalid.
  private mutating func learn(_ certificate: Certificate, _ context: inout Context<HotStuff>)
    -> Bool
  {
    if certificate == highest || certificate == Certificate(.genesis) { return true }
    guard validators.verify(certificate, &context) else { return false }
    context.observe(.certified(view: certificate.body.view, block: certificate.body.block))
    raiseHighest(to: certificate, &context)
    return true
  }

  /// The paper's `updateQCHigh`.
  private mutating func raiseHighest(
    to certificate: Certificate, _ context: inout Context<HotStuff>
  ) {
    guard certificate.body.view > highest.body.view else { return }
    highest = certificate
    votes.removeAll { $0.view <= certificate.body.view }
    enter(certificate.body.view + 1, &context)
  }

  /// Returns a certified block. If it is missing, asks the other replicas, once in each view.
  private mutating func find(_ ballot: Ballot, _ context: inout Context<HotStuff>) -> Block? {
    if let block = blocks[ballot.block] { return block }
    if fetching.contains(ballot.block) { return nil }
    fetching.append(ballot.block)
    context.broadcast(
      .fetch(view: pacemaker.view, ballot.block), to: validators.all.subtracting([context.me]))
    return nil
  }

  /// Restores the safety state. The replica executes the chain again at its next commit.
  private mutating func recover(from records: [HotStuff.Record], _ context: inout Context<HotStuff>)
  {
    for case .safety(let block, let lock, let certificate) in records {
      blocks[block.digest(&context)] = block
      lastVoted = min(block.view, settings.lastView)
      locked = lock
      highest = certificate
      if mutant(.forgetsLock) { locked = .genesis }
    }
    pacemaker.lastProgress = lastVoted
    enter(max(lastVoted, min(highest.body.view, settings.lastView)) + 1, &context)
  }
}
