import NocturneKit

/// The ID of a request. Clients send the payload to every replica, so blocks carry only IDs.
@Canonical
struct Command: Hashable, Signable {
  static var tag: Tag { Tag("cmd") }

  var id: UInt64
  var lane: UInt16

  var client: UInt64 { ClientLoad.clientIndex(ofRequest: id) }
  /// Identifies the lane among those of all clients. The IDs of a lane increase.
  var stream: UInt64 { client << 16 | UInt64(lane) }
}

/// The requests that wait for a block, and the latest request of each client lane.
@Canonical
struct RequestPool: Canonical {
  @Canonical
  struct Stream: Canonical {
    var received: UInt64?
    /// The rest of the request `received`, for replicas that lack it.
    var payload: [UInt8] = []
    var signature: Signature?
    var isQueued = false
    var executed: UInt64 = 0
    /// The slot in which the replica executed the request `executed`.
    var slot: UInt64 = 0
  }

  var streams = OrderedMap<UInt64, Stream>()
  var queue: [Command] = []
  var executedCount: UInt64 = 0
  /// Whether the timer `want` is set.
  var isWaiting = false

  /// Whether the replica has the request, or would skip it as a duplicate.
  func has(_ command: Command) -> Bool {
    streams[command.stream].map { $0.received == command.id || $0.executed >= command.id } == true
  }

  /// The last request is the most likely to be missing.
  func hasAll(_ batch: [Command]) -> Bool { batch.reversed().allSatisfy(has) }

  /// Takes requests out of the queue. If their block is abandoned, the clients send them again.
  mutating func dequeue(_ batch: [Command]) {
    for command in batch where streams[command.stream]?.received == command.id {
      streams[command.stream]?.isQueued = false
    }
    queue.removeAll { [streams] command in
      streams[command.stream].map { $0.isQueued && $0.received == command.id } != true
    }
  }
}

extension Replica {
  /// Queues a request, or repeats its reply.
  mutating func admit(
    _ command: Command, _ payload: [UInt8], _ signature: Signature?, from sender: NodeID,
    _ context: inout Context<HotStuff>
  ) {
    if settings.node(ofClient: command.client) != sender {
      guard let signature, command.client < settings.clientKeys.count,
        context.verify(
          signature, of: command, Command.tag, by: settings.clientKeys[Int(command.client)])
      else { return }
    }
    context.work(Tag("request"))
    var stream = pool.streams[command.stream] ?? .init()
    if command.id == stream.executed { return reply(to: command, slot: stream.slot, &context) }
    let received = stream.received ?? 0
    guard command.id > stream.executed,
      command.id > received || command.id == received && !stream.isQueued
    else { return }
    // The older request loses its payload, so nobody could vote for a block that has it.
    if stream.isQueued { pool.queue.removeAll { $0.stream == command.stream } }
    stream.received = command.id
    stream.isQueued = true
    stream.payload = payload
    stream.signature = signature
    pool.streams[command.stream] = stream
    pool.queue.append(command)
  }

  /// Asks each leader for the requests that its waiting proposal needs. Otherwise a client that
  /// reaches only some replicas would spoil every block that has its request.
  mutating func askForRequests(_ context: inout Context<HotStuff>) {
    pool.isWaiting = false
    for proposal in proposals where !mutant(.neverFetchesRequests) {
      let block = proposal.value.block
      let missing = block.batch.filter { !pool.has($0) }
      if !missing.isEmpty { context.send(.want(view: block.view, missing), to: proposal.key) }
    }
  }

  func forward(_ commands: [Command], to replica: NodeID, _ context: inout Context<HotStuff>) {
    for command in commands.prefix(settings.batch) {
      guard let stream = pool.streams[command.stream], stream.received == command.id,
        stream.signature != nil
      else { continue }
      context.send(.request(command, payload: stream.payload, stream.signature), to: replica)
    }
  }

  /// Executes the requests of a committed block. The only result of a request is its slot.
  mutating func execute(_ block: Block, _ context: inout Context<HotStuff>) {
    let slot = UInt64(block.view)
    context.measure(.phase(1, slot: slot))
    context.measure(.decided(slot: slot))
    let early = mutant(.ordersByArrival) ? pool.queue.filter(block.batch.contains) : []
    for command in early + block.batch {
      var stream = pool.streams[command.stream] ?? .init()
      guard command.id > stream.executed || mutant(.executesTwice) else { continue }
      stream.executed = command.id
      stream.slot = slot
      pool.streams[command.stream] = stream
      context.work(Tag("execute"))
      pool.executedCount += 1
      context.observe(.executed(request: command.id, slot: slot, position: pool.executedCount))
      reply(to: command, slot: slot, &context)
    }
    pool.dequeue(block.batch)
  }

  private func reply(to command: Command, slot: UInt64, _ context: inout Context<HotStuff>) {
    guard let client = settings.node(ofClient: command.client) else { return }
    context.send(.reply(request: command.id, slot: slot, payload: settings.reply), to: client)
  }
}

/// The requests of the generic client. Links are authenticated, so replies are not signed.
@Canonical
struct HotStuffWorkload: Workload {
  static let usesPayload = true

  let signs: Bool

  func makeMessage(for request: ClientRequest, _ context: inout Context<HotStuff>)
    -> HotStuff.Message
  {
    context.observe(.submitted(request: request.id))
    let command = Command(id: request.id, lane: request.lane)
    return .request(
      command, payload: Array(repeating: 0, count: request.payloadBytes),
      signs ? context.signed(command).signature : nil)
  }

  func readReply(_ message: HotStuff.Message, from sender: NodeID, _: inout Context<HotStuff>)
    -> ClientReply<UInt64>?
  {
    guard case .reply(let request, let slot, _) = message else { return nil }
    return ClientReply(request: request, replica: sender, result: slot, slot: slot)
  }

  func didAccept(_ slot: UInt64, for request: UInt64, _ context: inout Context<HotStuff>) {
    context.observe(.accepted(request: request, slot: slot))
  }

  func abandonedFact(of request: UInt64) -> HotStuff.Fact? { .abandoned(request: request) }

  func signedAgain(_ message: HotStuff.Message, _ context: inout Context<HotStuff>)
    -> HotStuff.Message?
  {
    guard signs, case .request(let command, let payload, _) = message else { return message }
    return .request(command, payload: payload, context.signed(command).signature)
  }
}
