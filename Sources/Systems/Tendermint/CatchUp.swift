import NocturneKit

/// The FETCH that a replica has in flight. It asks only one peer, so its link gets each page once.
@Canonical
struct CatchUp: Canonical {
  /// The most decisions in a page. It also ends once it has `pageRequests` requests.
  static let pageDecisions = 32
  static let pageRequests = 128

  private(set) var peer: NodeID?
  /// The timeouts since the FETCH was sent.
  private var waited: UInt32 = 0
  /// The timeouts after which the replica gives up. It doubles each time, for a slow link.
  private var maxWaits: UInt32 = 1

  mutating func didAsk(_ peer: NodeID?) { (self.peer, waited) = (peer, 0) }

  mutating func timeOut() {
    guard peer != nil else { return }
    waited += 1
    if waited >= maxWaits { (peer, maxWaits) = (nil, min(2 * maxWaits, 64)) }
  }
}

// Every peer answers the WISH of a replica that is behind, so each sends only one decision. The
// replica then fetches the rest in pages, from the peer that has answered first.
extension Replica {
  /// Repeats the WISH for the current round, which only a peer at a later height answers.
  ///
  /// Each new round resets the timer `wish`. So a Byzantine replica could keep two correct ones
  /// going from round to round, and they would never ask the third for its decision.
  mutating func askForDecision(_ context: inout Context<Consensus>) {
    catchUp.timeOut()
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
    let page = missed.prefix(isPage ? CatchUp.pageDecisions : 1).prefix { decision in
      defer { requests += decision.block.requests.count }
      return requests < CatchUp.pageRequests
    }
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
    guard height > before, catchUp.peer ?? sender == sender else { return }
    catchUp.didAsk(hasMore ? sender : nil)
    if hasMore { context.send(.fetch(height: height, round: round), to: sender) }
  }
}
