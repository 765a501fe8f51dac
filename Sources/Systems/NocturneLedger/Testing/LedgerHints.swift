import NocturneKit

// State-space reduction hints for requests and clients. The consensus hints are in module PBFT.
extension ReductionHints where N == LedgerNode {
  static func ledger(_ cluster: Cluster<LedgerNode>) -> ReductionHints {
    let hasOneRequest = cluster.hasOneRequestAtATime
    return ReductionHints(
      relevance: { node, message, sender, isInLastView in
        switch node {
        case .replica(let replica): replica.relevance(of: message, from: sender, isInLastView)
        case .client(let client): client.relevance(of: message)
        case .durableClient, .governor, .observer: .actionable
        }
      },
      commutativity: { node, input, assumptions in
        switch node {
        case .replica(let replica): replica.commutativity(of: input, assumptions, hasOneRequest)
        case .client(let client): client.commutativity(of: input, assumptions)
        case .durableClient, .governor, .observer: .never
        }
      },
      isSenderIndependent: { Ledger.unwrap(message: $0)?.isSenderIndependent ?? false },
      simplified: { node, omissions in
        var node = node
        node.consensus = node.consensus?.simplified(omissions)
        return node
      })
  }
}

extension Cluster<LedgerNode> {
  /// Whether a single client sends one request at a time to all replicas. Then nothing else can be
  /// proposed, so the moment at which a replica receives the request is irrelevant.
  fileprivate var hasOneRequestAtATime: Bool {
    let clients = members.filter { $0.node.consensus == nil }
    guard clients.count == 1, case .client(let client) = clients[0].node,
      case .closed(outstanding: 1, _, _) = client.workload.arrivals
    else { return false }
    return client.workload.sendsToAllReplicas
  }
}

extension Replica {
  private var nightcrawler: Nightcrawler { xavier.application.nightcrawler }

  fileprivate func relevance(of message: LedgerMessage, from sender: NodeID, _ isInLastView: Bool)
    -> MessageRelevance
  {
    // The hints do not model pauses, halts or the comparison of ANCHORs.
    if hasOptionalDuties { return .actionable }
    switch message {
    case .consensus(let message): return xavier.relevance(of: message, isInLastView: isInLastView)
    case .client(.request(let request)):
      // An unsigned request is only counted. A relayed duplicate at most causes a repeated reply.
      if request.signature == .zero { return .obsolete }
      let isKnown =
        request.sequence <= nightcrawler.state.lanes.lastSequence(of: request.laneKey)
        || nightcrawler.pool.contains(request)
      return isKnown && xavier.configuration.isReplica(sender) ? .obsolete : .actionable
    case .client: return .obsolete
    case .operators, .reads: return .actionable
    }
  }

  fileprivate func commutativity(
    of input: Input<Ledger>, _ assumptions: SearchAssumptions, _ hasOneRequest: Bool
  ) -> Commutativity {
    if hasOptionalDuties || readSide != nil { return .never }
    // A primary proposes a command again if the request arrives after a view change carried the
    // command over. That is harmless unless a mutant executes duplicates.
    let setup = nightcrawler.setup
    let executesDuplicates = setup.mutant(.skipExecutedCheck) || setup.mutant(.frozenFloors)
    let mayExecuteTwice =
      executesDuplicates && xavier.mayBeProposingCommand { !nightcrawler.pool.contains($0) }
    let commutes: Bool
    switch input {
    case .stored(let ticket):
      return xavier.commutativity(ofWrite: ticket, assumptions, votesCommute: !mayExecuteTwice)
    case .received(.consensus(let message), _):
      commutes = xavier.deliveryCommutes(message, assumptions)
    case .received(.client(.request(let request)), _):
      let onlyRelays = assumptions.isInLastView && xavier.status.relayTarget != nil
      commutes =
        onlyRelays || hasDurableOutcome(request)
        || hasOneRequest && !(executesDuplicates && xavier.mayBecomePrimary(assumptions))
    default: commutes = false
    }
    return commutes && !mayExecuteTwice ? .unlessObserved : .never
  }

  private func hasDurableOutcome(_ request: SignedCommand) -> Bool {
    guard let lane = nightcrawler.state.lanes[request.laneKey] else { return false }
    return lane.lastSequence == request.sequence && lane.lastOutcome.slot <= xavier.log.lastDurable
  }
}

extension Client {
  /// Whether the next reply decides which replica gets the following requests.
  private var mayChangeContact: Bool {
    load.hasMoreRequests && !workload.sendsToAllReplicas
      && lanes.contains { $0.open.contains { $0.attempt > 0 } }
  }

  fileprivate func commutativity(of input: Input<Ledger>, _ assumptions: SearchAssumptions)
    -> Commutativity
  {
    guard case .received(.client(.outcome), _) = input, !mayChangeContact else { return .never }
    // The order of outcomes decides what the client teleports and reads next.
    if workload.learnsFromOutcomes { return .never }
    // Unless the ledger can fork, there is no other outcome that the client could accept.
    let isUnique = assumptions.byzantineCount <= setup.faults && setup.plantedBug == nil
    return isUnique ? .unlessDelayCanViolate : .unlessObserved
  }

  fileprivate func relevance(of message: LedgerMessage) -> MessageRelevance {
    switch message {
    case .client(.outcome(let report)): relevance(of: report)
    case .client(.deliver): setup.subscriptions.isEmpty ? .obsolete : .actionable
    case .consensus(.want), .operators, .reads: .actionable
    case .client(.request), .client(.refusal), .consensus: .obsolete
    }
  }

  private func relevance(of report: OutcomeReport) -> MessageRelevance {
    guard let (lane, position) = findPendingRequest(report.outcome.command) else {
      return .obsolete
    }
    let (request, domain) = (lanes[lane].open[position], DomainSeparator(chain: setup.chain))
    guard case .anchor(let anchor) = report.backing else {
      // Finality proofs of the same outcome are interchangeable.
      let content = domain.hash(report.outcome, .event).raw.word0
      return mayChangeContact ? .actionable : .vote(subject: 0, kind: content, missing: 1)
    }
    if request.isCommitted || request.tally.replies[anchor.replica] != nil { return .obsolete }
    let execution = domain.hash(report.header, .execution)
    let matching = request.tally.replies.count { $0.value.execution == execution }
    let subject = report.outcome.command.raw.word0 ^ execution.raw.word0
    return .vote(subject: subject, missing: setup.faults + 1 - matching)
  }
}
