import NocturneKit

// Every peer answers the WISH of a replica that is behind, so each sends only one decision. The
// replica then fetches the rest in pages, from one peer at a time.
extension Replica {
  /// The most decisions in a page. It also ends once it has `pageRequests` requests.
  private static let pageDecisions = 32
  private static let pageRequests = 128

  /// Repeats the WISH for the current round, which only a peer at a later height answers.
  ///
  /// Each new round resets the timer `wish`. So a Byzantine replica could keep two correct ones
  /// going from round to round, and they would never ask the third for its decision.
  mutating func askForDecision(_ context: inout Context<Consensus>) {
    catchUp.tick()
    fetchNextPage(round: round, &context)
    schedule(.height, &context)
    guard round > 1, !mutant(.neverWishes), !mutant(.wishesOnlyWhenIdle) else { return }
    let wish = context.signed(Wish(height: height, round: round))
    context.broadcast(.wish(wish), to: validators.all.subtracting([context.me]))
  }

  func sendDecisions(
    from first: UInt64, isPage: Bool, round: UInt32, to receiver: NodeID,
    _ context: inout Context<Consensus>
  ) {
    let missed = decisions[Int(first - 1)...]
    var requests = 0
    var page = missed.prefix(isPage ? Self.pageDecisions : 1).prefix { decision in
      defer { requests += decision.block.requests.count }
      return requests < Self.pageRequests
    }
    if mutant(.sendsWholeHistory) { page = missed }
    context.send(
      .decisions(Array(page), round: round, hasMore: page.count < missed.count), to: receiver)
  }

  mutating func takeDecisions(
    _ decided: [CertifiedBlock], hasMore: Bool, round: UInt32, from sender: NodeID,
    _ context: inout Context<Consensus>
  ) {
    let before = height
    for decision in decided where isCertified(decision, .precommit, &context) {
      decide(decision, &context)
    }
    // A single decision with more behind it answers a WISH, and not the FETCH.
    if decided.count > 1 || !hasMore || height > before { catchUp.didReceivePage(from: sender) }
    if hasMore, let last = decided.last?.vote.height, last < height {
      catchUp.record(last, from: sender)
    }
    fetchNextPage(round: round, &context)
  }

  private mutating func fetchNextPage(round: UInt32, _ context: inout Context<Consensus>) {
    guard let turn = catchUp.takeTurn(where: { [height] in $0 >= height - 1 }) else { return }
    context.send(.fetch(height: height, round: round), to: turn.peer)
  }
}
