import NocturneKit
import NocturnePBFT

/// A node of the network. Members of the committee also run PBFT, with the peer as its application.
///
/// Exactly one property is set. An enum would move the whole node out and back at each step, which
/// takes a fifth of a large run.
@Canonical
struct FlatnetNode: Node {
  var consensus: PBFTReplica<Peer>?
  private var follower: Peer?

  typealias S = Flatnet

  /// - Parameter member: The node's index in the committee; nil for any other node.
  init(_ peer: Peer, member: UInt16?) {
    consensus = member.map { PBFTReplica(peer.settings.committee, id: $0, application: peer) }
    follower = member == nil ? peer : nil
  }

  var peer: Peer {
    guard let peer = follower ?? consensus?.application else { preconditionFailure("no peer") }
    return peer
  }

  mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    if follower?.step(input, &context) == nil { consensus?.stepAsMember(input, &context) }
  }
}

/// The protocol that every node runs: it issues, stores and spreads intents, and applies cuts.
@Canonical
struct Peer: Canonical {
  typealias S = Flatnet

  let settings: Settings
  let neighbours: NodeSet
  /// The time of the node's first intent; nil if it issues none.
  let firstIssue: Ticks?
  /// Nil at a node with a fixed address.
  var tunnel: Tunnel?

  /// The end of the node's own chain, including intents that are not durable yet.
  var ownTip = ChainTip()
  /// A time that the node can account for, by stable intents and by its own timer.
  var knownTime: Ticks
  var store = IntentStore()
  var cuts: [Cut] = []
  /// A neighbour offers its number of cuts.
  var cutPull = CatchUp<UInt64>()
  /// The pull of longer parts of chains, and the last intent that it asks for.
  var chainPull = CatchUp<[Summary.Head]>()
  var lastPulled: UInt64?
  var history = History()
  /// The IDs of the intents whose effect has fired, or fires once the journal has stored that.
  var fired = OrderedMap<Digest, Bool>()
  var journal = Journal()
  var proposer = Proposer()

  func isPublished(_ flaw: Flaw) -> Bool { settings.isPublished(flaw) }
  func mutant(_ bug: FlatnetMutant) -> Bool { settings.mutant(bug) }

  /// Handles one input. PBFT's inputs are ignored.
  mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    switch input {
    case .start(let durable): start(from: durable, &context)
    case .received(.gossip(let message), let sender):
      if tunnel == nil || passesTunnel(message, from: sender, &context) {
        receive(message, from: sender, &context)
      }
    case .timerFired(.peer(.issue)): issueIntent(&context)
    case .timerFired(.peer(.summary)):
      if firstIssue != nil, ownTip.sequence < settings.intentCount {
        knownTime = max(knownTime, plausibleTime(context))
      }
      sendSummary(&context)
    case .timerFired(.peer(.audit)): audit(&context)
    case .timerFired(.peer(.tunnel)): tunnelTimerFired(&context)
    case .stored(let ticket): journalWriteCompleted(ticket, &context)
    case .storeFailed(let ticket): journal.markFailed(ticket)
    case .received(.consensus, _), .timerFired(.peer(.cut)), .timerFired(.consensus): break
    }
    journal.flush(&context)
  }

  private mutating func receive(
    _ message: GossipMessage, from sender: NodeID, _ context: inout Context<S>
  ) {
    switch message {
    case .push(let intent, let hops):
      receive(intent, hops: hops, from: sender, &context)
      if hops == 0, intent.body.request == lastPulled { chainPull.didReceivePage(from: sender) }
    case .summary(let summary): receive(summary, from: sender, &context)
    case .pull(let origin, let first, let last):
      answerPull(of: origin, first: first, last: last, from: sender, &context)
    case .proof(let proof): receive(proof, &context)
    case .notice(let cut): receiveNotice(of: cut, from: sender, &context)
    case .pullCuts(let first): sendCuts(from: first, to: sender, &context)
    case .cuts(let cuts): receive(cuts, from: sender, &context)
    case .address(let address): context.send(gossip: .addressAck(address), to: sender)
    case .addressAck: break  // `passesTunnel` handles it.
    }
  }

  private mutating func start(from durable: [S.Record], _ context: inout Context<S>) {
    let committee = settings.committee
    context.observe(
      .started(node: context.me, committee: committee.replicaCount, quorum: committee.quorum))
    for name in Flatnet.counters { context.measure(.count(name, by: 0)) }
    recover(from: durable, &context)
    scheduleIntent(after: ownTip, &context)
    context.setTimer(.peer(.summary), after: settings.summaryInterval)
    if settings.auditInterval > .zero {
      context.setTimer(.peer(.audit), after: settings.auditInterval)
    }
    if tunnel != nil { closeTunnel(&context) }
  }

  /// Signs the next intent. The journal sends it once it is durable.
  private mutating func issueIntent(_ context: inout Context<S>) {
    // A hybrid logical clock: the time is above that of every own intent and every stable intent.
    let time = max(plausibleTime(context), max(ownTip.time, history.latestStableTime) + Ticks(1))
    let intent = settings.makeIntent(after: &ownTip, at: time, &context)
    context.measure(.milestone(.started(request: intent.body.request)))
    context.observe(.signed(origin: context.me, intent: ownTip.id))
    journal.waiting.issued.append(intent)
    if mutant(.sendsBeforeDurable) { publish(intent, &context) }
    scheduleIntent(after: ownTip, &context)
  }

  private var trustsClock: Bool { isPublished(.finality) || mutant(.trustsClock) }

  /// The node's clock, unless that has jumped ahead.
  ///
  /// Timestamps rise along a chain, so one that is an hour ahead would block the origin for an
  /// hour. One that is too old does no harm. So the time follows a jump only at twice real speed.
  private func plausibleTime(_ context: borrowing Context<S>) -> Ticks {
    if trustsClock { return context.now }
    let known = max(knownTime, history.latestStableTime)
    return min(context.now, known + settings.summaryInterval * 2)
  }

  /// The times are fixed in advance, so a busy node does not lower the load that it offers.
  func scheduleIntent(after tip: ChainTip, _ context: inout Context<S>) {
    guard let firstIssue, tip.sequence < settings.intentCount else { return }
    let due = firstIssue + settings.issueInterval * UInt64(tip.sequence)
    // A clock that has jumped back must not postpone the intent.
    let longest = tip.sequence > 0 ? settings.issueInterval : firstIssue - knownTime
    context.setTimer(.peer(.issue), after: min(due - context.now, trustsClock ? .never : longest))
  }

  /// Sends a message to all neighbours except `sender`. Returns the number of receivers.
  @discardableResult
  func flood(_ message: GossipMessage, except sender: NodeID? = nil, _ context: inout Context<S>)
    -> Int
  {
    var receivers = neighbours
    if let sender { receivers.remove(sender) }
    if !receivers.isEmpty { context.broadcast(.gossip(message), to: receivers) }
    return receivers.count
  }
}
