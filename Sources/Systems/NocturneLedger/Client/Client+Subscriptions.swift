import NocturneKit

// A subscriber merges history and live events. It buffers an event until it has delivered the
// previous one, and drops duplicates.
extension Client {
  private var subscribedSessions: [Name] {
    setup.subscriptions.filter { $0.client == index }.map(\.session)
  }

  mutating func startSubscriptions(_ context: inout Context<Ledger>) {
    guard setup.reading.hasHandover, !subscribedSessions.isEmpty else { return }
    for session in subscribedSessions {
      context.observe(.subscribed(client: index, session: session))
    }
    if setup.reading.joinAfter == .zero { return pollNextReplica(&context) }
    context.setTimer(.poll, after: setup.reading.joinAfter)
  }

  /// Sends SUBSCRIBE to the replicas in turn. It never stops: a replica forgets its subscribers in
  /// a crash, and nothing else shows that the last DELIVER was lost.
  mutating func pollNextReplica(_ context: inout Context<Ledger>) {
    guard setup.reading.hasHandover, !subscribedSessions.isEmpty else { return }
    let replica = NodeID((Int(index) + Int(pollTurn)) % setup.replicas)
    pollTurn = (pollTurn + 1) % setup.genesis.replicas
    for session in subscribedSessions { subscribe(to: session, at: replica, &context) }
    if setup.mutant(.subscribesOnce) { return }
    context.setTimer(.poll, after: setup.reading.poll)
  }

  private func subscribe(to session: Name, at replica: NodeID, _ context: inout Context<Ledger>) {
    let body = SubscribeBody(client: key, session: session, after: cursors[session]?.sequence ?? 0)
    context.send(.reads(.subscribe(context.signed(body, .subscribe))), to: replica)
  }

  /// Handles a page of history. If a full page advances the cursor, asks for the next at once.
  mutating func receive(
    history: [OutcomeReport], from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    guard let last = history.last, case .event(let first) = history[0].outcome else { return }
    askForEpoch(of: last, from: sender, &context)
    let before = cursors[first.session]?.sequence ?? 0
    for report in history.prefix(ReadMessage.pageSize) {
      receive(delivery: report, isHistory: true, &context)
    }
    guard history.count == ReadMessage.pageSize, cursors[first.session]?.sequence ?? 0 > before
    else { return }
    subscribe(to: first.session, at: sender, &context)
  }

  /// Handles an event. Final events are delivered to the subscriber in sequence order.
  mutating func receive(
    delivery report: OutcomeReport, isHistory: Bool = false, _ context: inout Context<Ledger>
  ) {
    guard case .proof(let proof) = report.backing, case .event(let event) = report.outcome,
      setup.subscriptions.contains(LedgerSubscription(session: event.session, client: index))
    else { return }
    var cursor = cursors[event.session] ?? DeliveryCursor()
    if setup.mutant(.keepsOverlap), isHistory, event.sequence <= cursor.sequence {
      cursor.jump(before: event)
    }
    // The next event in sequence is exempt from the limit. Otherwise a full buffer never drains.
    guard event.sequence > cursor.sequence, cursor.buffered[event.sequence] == nil,
      cursor.buffered.count < Self.maxBufferedEvents || event.sequence - 1 == cursor.sequence,
      let (digest, execution) = verifyMerkleInclusion(report, &context),
      verifyFinalityProof(report.header, execution, proof, &context)
    else { return }
    if setup.mutant(.skipDeliveryOrder) { cursor.jump(before: event) }
    if setup.mutant(.trustsHistory), isHistory { cursor.jump(before: event) }
    cursor.buffered[event.sequence] = EventLink(hash: digest.hash, previous: event.previous)
    // Two final events fail to link only if the ledger has forked.
    while let next = cursor.buffered.remove(cursor.sequence + 1),
      cursor.sequence == 0 || next.previous == cursor.head
    {
      cursor.sequence += 1
      cursor.head = next.hash
      context.observe(
        .delivered(
          client: index, session: event.session, sequence: cursor.sequence, event: next.hash))
    }
    cursors[event.session] = cursor
  }
}

/// A subscriber's position in the events of a session.
@Canonical
struct DeliveryCursor: Canonical {
  /// The sequence number of the last delivered event.
  var sequence: UInt64 = 0
  /// The hash of that event.
  var head = Digest.zero
  /// The events that are held back, by sequence number.
  var buffered = OrderedMap<UInt64, EventLink>()

  /// Makes an event the next to be delivered. Only mutants do this.
  fileprivate mutating func jump(before event: LedgerEvent) {
    sequence = event.sequence - 1
    head = event.previous
  }
}

/// An event's place in its session's hash chain.
@Canonical
struct EventLink: Canonical {
  let hash: Digest
  let previous: Digest
}
