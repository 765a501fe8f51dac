import NocturneKit

/// A client's request for a position in the log.
@Canonical
struct Request: Signable {
  static var tag: Tag { Tag("cmd") }

  var id: UInt64
  var lane: UInt16
  var sequence: UInt64

  var client: UInt64 { ClientLoad.clientIndex(ofRequest: id) }
  /// The client and its lane. A lane has one request in flight.
  var stream: UInt64 { client << 16 | UInt64(lane) }
}

/// The service above consensus: the paper's getValue() and valid(v), and the replies to clients.
@Canonical
struct Application: Canonical {
  @Canonical
  struct Executed: Canonical {
    let sequence: UInt64
    let position: UInt64
    let height: UInt64
  }

  let keys: ClusterKeys
  let settings: Settings
  /// The requests that wait for a block, in the order of arrival.
  var mempool: [Signed<Request>] = []
  /// The latest verified request of each stream.
  var admitted = OrderedMap<UInt64, Signed<Request>>()
  /// The latest executed request of each stream.
  var executed = OrderedMap<UInt64, Executed>()
  var length: UInt64 = 0

  /// Whether a new height should begin. Without clients, one always should.
  var hasWork: Bool { !mempool.isEmpty || keys.clients.isEmpty }

  mutating func admit(
    _ request: Signed<Request>, from sender: NodeID, _ context: inout Context<Consensus>
  ) {
    let body = request.body
    guard isAuthentic(request, &context) else { return }
    if !isNew(body) {
      if settings.mutant == .neverRepeatsReply { return }
      if sender == address(of: body) { reply(to: body, &context) }
    } else if body.sequence > admitted[body.stream]?.body.sequence ?? 0 {
      admitted[body.stream] = request
      mempool.append(request)
      guard settings.relaysRequests, sender == address(of: body) else { return }
      context.broadcast(
        .request(request), to: NodeSet(keys.replicas.indices).subtracting([context.me]))
    }
  }

  func makeBlock(_ context: inout Context<Consensus>) -> Block {
    Block(
      author: context.me, nonce: settings.values > 1 ? UInt32(context.choose(settings.values)) : 0,
      requests: Array(mempool.prefix(settings.batch)))
  }

  func isValid(_ block: Block, _ context: inout Context<Consensus>) -> Bool {
    context.inParallel { context in block.requests.allSatisfy { isAuthentic($0, &context) } }
  }

  /// Gives each new request of a block the next position.
  mutating func execute(
    _ block: Block, at height: UInt64, replies: Bool, _ context: inout Context<Consensus>
  ) {
    let early = settings.mutant == .ordersByArrival ? mempool.filter(block.requests.contains) : []
    for request in (early + block.requests).lazy.map(\.body) where isNew(request) {
      length += 1
      executed[request.stream] = .init(sequence: request.sequence, position: length, height: height)
      context.observe(.executed(request: request.id, position: length))
      if replies { reply(to: request, &context) }
    }
    mempool = mempool.filter { isNew($0.body) }
    context.measure(.saturated("batch", mempool.count > settings.batch))
  }

  private func isNew(_ request: Request) -> Bool {
    request.sequence > executed[request.stream]?.sequence ?? 0
  }

  private func isAuthentic(_ request: Signed<Request>, _ context: inout Context<Consensus>) -> Bool
  {
    guard request.body.client < keys.clients.count else { return false }
    let key = keys.clients[Int(request.body.client)]
    return admitted[request.body.stream] == request
      || context.verify(request.signature, of: request.body, Request.tag, by: key)
  }

  private func address(of request: Request) -> NodeID? {
    request.client < keys.clients.count ? NodeID(keys.replicas.count + Int(request.client)) : nil
  }

  private func reply(to request: Request, _ context: inout Context<Consensus>) {
    guard let last = executed[request.stream], last.sequence == request.sequence,
      let client = address(of: request)
    else { return }
    let reply = ClientReply(
      request: request.id, replica: context.me, result: last.position, slot: last.height)
    context.send(.reply(reply, context.sign(reply, .reply)), to: client)
  }
}

/// The client's side: it signs requests and verifies replies.
@Canonical
struct Requests: Workload {
  typealias S = Consensus

  let replicaKeys: [PublicKey]

  func makeMessage(for request: ClientRequest, _ context: inout Context<S>) -> S.Message {
    context.observe(.submitted(request: request.id))
    return .request(
      context.signed(Request(id: request.id, lane: request.lane, sequence: request.sequence)))
  }

  func readReply(_ message: S.Message, from _: NodeID, _ context: inout Context<S>)
    -> ClientReply<UInt64>?
  {
    guard case .reply(let reply, let signature) = message, reply.replica.index < replicaKeys.count,
      context.verify(signature, of: reply, .reply, by: replicaKeys[Int(reply.replica.index)])
    else { return nil }
    return reply
  }

  func didAccept(_ position: UInt64, for request: UInt64, _ context: inout Context<S>) {
    context.observe(.accepted(request: request, position: position))
  }

  func abandonedFact(of request: UInt64) -> S.Fact? { .abandoned(request: request) }

  func signedAgain(_ message: S.Message, _ context: inout Context<S>) -> S.Message? {
    if case .request(let request) = message { .request(context.signed(request.body)) } else { nil }
  }
}

extension Tag {
  static let reply = Tag("reply")
}
