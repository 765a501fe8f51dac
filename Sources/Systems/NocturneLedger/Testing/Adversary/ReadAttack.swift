import NocturneKit

/// The attacks on subscribers and readers, and on the replicas that serve them.
package enum ReadAttack: UInt8, CaseIterable, Canonical {
  /// A replica sends histories with gaps, in the wrong order, and with false events.
  case forgeHistory
  /// A replica sends false and stale answers: one for each check that a client makes.
  case forgeAnswer
  /// A client repeats each SUBSCRIBE and QUERY in other clients' names, and with extreme numbers.
  case forgeQuery

  func rewrite(
    _ effects: inout InterceptedEffects<Ledger>, at node: LedgerNode,
    _ context: inout Context<Ledger>
  ) {
    guard effects.sendsMessages else { return }
    var setup: LedgerSetup?
    if case .replica(let replica) = node { setup = replica.value.setup }
    if case .client(let client) = node { setup = client.value.setup }
    if case .durableClient(let durable) = node { setup = durable.value.client.setup }
    guard let setup else { return }
    effects.rewriteMessages { outgoing, effects in
      guard case .reads(let message) = outgoing.message,
        let forged = forgeries(of: message, setup, &context)
      else { return [outgoing] }
      return forged.map { effects.forge(outgoing, .reads($0)) }
    }
  }

  /// The messages that replace a genuine one; nil if the attack leaves it alone.
  private func forgeries(
    of message: ReadMessage, _ setup: LedgerSetup, _ context: inout Context<Ledger>
  ) -> [ReadMessage]? {
    let keys = setup.genesis.clientKeys
    switch (self, message) {
    case (.forgeHistory, .history(let reports)):
      let rest = Array(reports.dropFirst())
      return [reports.map(\.withFalseEvent), rest, rest.reversed() + rest].map { .history($0) }
    case (.forgeAnswer, .answer(let answer, let proof)):
      return Self.falseAnswers(to: answer.body, proof, setup, &context)
    case (.forgeQuery, .subscribe(let request)):
      let bodies = keys.map {
        SubscribeBody(client: $0, session: request.body.session, after: .max)
      }
      return [message] + bodies.map { .subscribe(context.signed($0, .subscribe)) }
    case (.forgeQuery, .query(let request)):
      var body = request.body
      body.minSlot = .max
      return [message]
        + keys.map { key in
          body.client = key
          return .query(context.signed(body, .query))
        }
    default: return nil
    }
  }

  /// All colluders derive the same false value, so that their answers match.
  private static func falseAnswers(
    to genuine: AnswerBody, _ proof: StateProof?, _ setup: LedgerSetup,
    _ context: inout Context<Ledger>
  ) -> [ReadMessage] {
    var forged = genuine
    var stale = genuine
    let value = DomainValue.counter(-1)
    forged.row = ViewRow(value: value, version: genuine.row?.version ?? 0)
    stale.slot = 0
    stale.row = nil
    var answers = [stale, forged, forged].map {
      ReadMessage.answer(context.signed($0, .answer), proof)
    }
    if var proof {
      // A state with the false value, under the signatures for the true state.
      let domain = DomainSeparator(chain: setup.chain)
      let entry = context.hash(MapEntry(key: genuine.query.item.key, value: value), .entry)
      let entries = MerkleTree(of: [entry], in: domain)
      let parts = MerkleTree(
        of: Array(repeating: entries.root, count: Int(proof.domainPath.count)), in: domain)
      proof.entryPath = entries.inclusionProof(forLeaf: 0)
      proof.domainRoot = entries.root
      proof.domainPath = parts.inclusionProof(forLeaf: Int(proof.domainPath.index))
      proof.header.state = parts.root
      answers.append(.answer(context.signed(forged, .answer), proof))
    }
    for other in 0..<setup.genesis.replicas where other != genuine.replica {
      forged.replica = other
      answers.append(.answer(context.signed(forged, .answer), proof))
    }
    return answers
  }
}

extension OutcomeReport {
  fileprivate var withFalseEvent: Self {
    guard case .event(var event) = outcome else { return self }
    event.payload.corrupt()
    var report = self
    report.outcome = .event(event)
    return report
  }
}

extension ReadMessage {
  var withBrokenSignature: Self {
    switch self {
    case .subscribe(let request): .subscribe(request.withBrokenSignature)
    case .history(let reports): .history(reports.map(\.withBrokenSignatures))
    case .query(let query): .query(query.withBrokenSignature)
    case .answer(let answer, let proof): .answer(answer.withBrokenSignature, proof)
    }
  }
}

extension ByzantineReplica<Pipeline> {
  /// Signs a message again with this replica's key. Returns nil if that needs another node's key.
  func signAgain(_ message: ReadMessage, _ context: inout Context<Ledger>) -> ReadMessage? {
    switch message {
    case .subscribe(let request):
      let body = request.body
      return context.verify(request.signature, of: body, .subscribe, by: body.client)
        ? message : nil
    case .query(let query):
      return context.verify(query.signature, of: query.body, .query, by: query.body.client)
        ? message : nil
    case .history(let reports):
      let signed = reports.compactMap { signAgain($0, &context) }
      return signed.count == reports.count ? .history(signed) : nil
    case .answer(let answer, let proof):
      return .answer(context.signed(answer.body, .answer), proof)
    }
  }
}
