import NocturneKit

/// The part of a replica that serves subscribers and readers (`Protocol.md`, "Reading").
///
/// It follows the log and serves only final slots. It sends each reply to the client whose key
/// signed the request, so a node that replays a request learns nothing.
@Canonical
struct ReadSide: Canonical {
  /// The maximum number of queries that a replica holds for one client.
  static let maxWaitingQueries = 64

  private let setup: LedgerSetup
  private var archive: Archive
  /// Nil if clients do not read.
  private var projector: Projector?
  /// The queries that this replica cannot answer yet, by hash.
  private var waiting = OrderedMap<Digest, QueryBody>()

  /// Returns nil if both handover and views are off.
  init?(setup: LedgerSetup, genesis: LedgerState) {
    guard setup.reading.hasHandover || setup.reading.hasViews else { return nil }
    self.setup = setup
    archive = Archive(setup: setup, genesis: genesis)
    projector = setup.reading.hasViews ? Projector(setup: setup, genesis: genesis) : nil
  }

  /// Handles an input of the replica. Call it after the pipeline has handled that input.
  mutating func step(
    _ input: Input<Ledger>, _ xavier: inout Xavier, _ context: inout Context<Ledger>
  ) {
    var hasAdvanced = archive.follow(xavier.log, &context)
    if hasAdvanced { dropRevokedSubscribers(&xavier.application) }
    switch input {
    case .start(let durable): projector?.restore(from: durable, xavier.log, &context)
    case .received(.reads(.subscribe(let request)), _): receive(request, &xavier, &context)
    case .received(.reads(.query(let query)), _): receive(query, xavier, &context)
    case .timerFired(.notYet(let hash)):
      if let query = waiting.remove(hash), !answerIfReady(query, xavier, &context) {
        send(AnswerBody(query: query, replica: xavier.id), nil, xavier, &context)
      }
    case .timerFired(.project): projector?.writeTransaction(&context)
    case .stored(let ticket):
      if projector?.commit(ticket, replica: xavier.id, &context) == true { hasAdvanced = true }
    case .storeFailed(let ticket): projector?.scheduleRetry(of: ticket, &context)
    case .received, .timerFired: break
    }
    projector?.project(xavier.log, &context)
    guard hasAdvanced else { return }
    for query in waiting where answerIfReady(query.value, xavier, &context) {
      waiting[query.key] = nil
      context.cancelTimer(.notYet(query: query.key))
    }
  }

  // MARK: Subscribers

  /// Registers the subscriber first and then reads the history, so that no event is missed.
  private func receive(
    _ request: Signed<SubscribeBody>, _ xavier: inout Xavier, _ context: inout Context<Ledger>
  ) {
    let body = request.body
    guard setup.reading.hasHandover, let node = setup.node(withKey: body.client),
      xavier.application.state.readableDomain(of: body.session, for: body.client) != nil,
      context.verify(request.signature, of: body, .subscribe, by: body.client)
    else { return }
    let subscription = LedgerSubscription(
      session: body.session, client: node.index - setup.genesis.replicas)
    let reports = xavier.withApplication { pipeline, log in
      if !pipeline.phoenix.subscriptions.contains(subscription) {
        pipeline.phoenix.subscriptions.append(subscription)
        pipeline.phoenix.subscriptions.sort()
      }
      return archive.history(of: body.session, after: body.after).compactMap {
        pipeline.phoenix.makeReport(.event($0), &log, &context)
      }
    }
    if !reports.isEmpty, xavier.application.phoenix.mode.isServing {
      context.send(.reads(.history(reports)), to: node)
    }
  }

  private func dropRevokedSubscribers(_ pipeline: inout Pipeline) {
    let state = pipeline.state
    pipeline.phoenix.subscriptions.removeAll {
      state.readableDomain(of: $0.session, for: setup.genesis.clientKeys[Int($0.client)]) == nil
    }
  }

  // MARK: Queries

  private mutating func receive(
    _ signed: Signed<QueryBody>, _ xavier: Xavier, _ context: inout Context<Ledger>
  ) {
    let query = signed.body
    let state = xavier.application.state
    guard projector != nil, let domain = state.readableDomain(of: query.session, for: query.client),
      query.item.scope == (query.item.kind == .object ? state.domains[domain].name : query.session),
      context.verify(signed.signature, of: query, .query, by: query.client)
    else { return }
    let hash = context.hash(query, .query)
    guard waiting[hash] == nil, !answerIfReady(query, xavier, &context),
      waiting.count(where: { $0.value.client == query.client }) < Self.maxWaitingQueries
    else { return }
    waiting[hash] = query
    context.setTimer(.notYet(query: hash), after: setup.reading.queryWait)
  }

  /// Returns false if the replica cannot answer for the query's `minSlot` yet.
  private mutating func answerIfReady(
    _ query: QueryBody, _ xavier: Xavier, _ context: inout Context<Ledger>
  ) -> Bool {
    let slot = query.level == .proof ? archive.state.slot : projector?.view.cursor ?? 0
    guard slot >= query.minSlot, xavier.application.phoenix.mode.isServing else { return false }
    var answer = AnswerBody(query: query, replica: xavier.id, slot: slot)
    var proof: StateProof?
    if query.level == .proof {
      guard let domain = archive.state.findSession(query.session)?.domain,
        let proven = archive.prove(query.item, in: domain, xavier.log, &context)
      else { return false }
      answer.row = ViewRow(value: proven.value, version: 0)
      proof = proven.proof
    } else {
      answer.row = projector?.lookUp(query.item, &context)
    }
    send(answer, proof, xavier, &context)
    return true
  }

  private func send(
    _ answer: AnswerBody, _ proof: StateProof?, _ xavier: Xavier,
    _ context: inout Context<Ledger>
  ) {
    guard let node = setup.node(withKey: answer.query.client),
      xavier.application.phoenix.mode.isServing
    else { return }
    context.send(.reads(.answer(context.signed(answer, .answer), proof)), to: node)
  }
}
