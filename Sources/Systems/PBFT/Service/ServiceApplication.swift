import NocturneKit

/// The replicated state: the state machine, and PBFT's cache of the last reply in each lane.
@Canonical
struct ServiceState<M: StateMachine>: Canonical {
  @Canonical
  struct LastReply: Canonical {
    let request: UInt64
    let sequence: UInt64
    let slot: UInt64
    let result: M.Result
  }

  var machine: M
  var replies = OrderedMap<LaneKey, LastReply>()

  func lastSequence(in lane: LaneKey) -> UInt64 { replies[lane]?.sequence ?? 0 }
}

/// The replica's side of the service: it queues requests, executes each once, and replies.
@Canonical
struct ServiceApplication<M: StateMachine>: ReplicatedApplication {
  typealias S = ReplicatedService<M>

  let keys: ClusterKeys
  let batchLimit: Int
  var state: ServiceState<M>
  var pool = RequestPool<ServiceRequest<M>>()

  // MARK: Requests and replies

  /// Queues a request. A backup also relays a client's request, and waits for its execution.
  mutating func enqueue(
    _ request: S.Command, from sender: NodeID, _ status: ReplicaStatus, _ context: inout Context<S>
  ) {
    guard request.sequence > state.lastSequence(in: request.laneKey),
      isAuthentic(request, &context)
    else { return }
    let queued = QueuedRequest(hash: request.digest(&context), command: request)
    if pool.request(queued.hash, of: request.laneKey) == nil {
      guard pool.hasRoom(for: request.laneKey) else { return }
      pool.append(queued)
    }
    guard sender == client(of: request) else { return }
    if let primary = status.relayTarget { context.send(.request(request), to: primary) }
    pool.awaitExecution(of: queued, status, state.lastSequence)
  }

  /// Sends the cached reply to a request, if it was executed in a slot up to `lastDurable`.
  func sendReply(to request: S.Command, lastDurable: UInt64, _ context: inout Context<S>) {
    guard let last = state.replies[request.laneKey], last.request == request.body.id,
      last.slot <= lastDurable, let client = client(of: request)
    else { return }
    let reply = ClientReply(
      request: last.request, replica: context.me, result: last.result, slot: last.slot)
    context.send(.signed(reply, &context), to: client)
  }

  /// The client that owns both the request's ID and its key; nil if there is none.
  func client(of request: S.Command) -> NodeID? {
    let index = Int(ClientLoad.clientIndex(ofRequest: request.body.id))
    guard index < keys.clients.count, keys.clients[index] == request.laneKey.client else {
      return nil
    }
    return NodeID(keys.replicas.count + index)
  }

  func isAuthentic(_ request: S.Command, _ context: inout Context<S>) -> Bool {
    client(of: request) != nil
      && context.verify(request.signature, of: request.body, .command, by: request.laneKey.client)
  }

  // MARK: Proposing

  var hasPendingCommands: Bool { pool.hasPendingCommands }
  var backlog: Backlog { pool.backlog }

  mutating func takeCommands(byteLimit: Int, _ context: inout Context<S>) -> [(
    hash: Digest, command: S.Command
  )] {
    pool.takeCommands(batchLimit, byteLimit: byteLimit)
  }

  mutating func didRepropose(_ batch: Batch<S>, hashes: [Digest]) {
    pool.didRepropose(batch.commands, hashes: hashes)
  }

  mutating func didStartRequestTimer() { pool.didStartRequestTimer() }

  mutating func didEnterView(_ status: ReplicaStatus, _ context: inout Context<S>) {
    let waiting = pool.didEnterView(status, state.lastSequence)
    guard let primary = status.relayTarget else { return }
    for request in waiting { context.send(.request(request.command), to: primary) }
  }

  // MARK: Executing

  func validate(_ batch: Batch<S>, isFresh: Bool, _ context: inout Context<S>) -> Validation {
    batch.commands.allSatisfy { isAuthentic($0, &context) } ? .accept : .reject
  }

  mutating func execute(
    _ batch: Batch<S>, hashes: [Digest], _ status: ReplicaStatus, _ context: inout Context<S>
  ) -> (outcomes: [Digest], state: Digest) {
    let outcomes = batch.commands.map { execute($0.body, slot: batch.slot, &context) }
    pool.didExecute(batch.commands, hashes: hashes, status, state.lastSequence)
    return (outcomes, context.hash(state, .serviceState))
  }

  /// Executes a request if it is the next in its lane. Returns the hash of its result.
  private mutating func execute(
    _ request: S.Command.Body, slot: UInt64, _ context: inout Context<S>
  ) -> Digest {
    guard request.sequence == state.lastSequence(in: request.lane) + 1 else { return .noOutcome }
    let result = state.machine.apply(request.operation)
    state.replies[request.lane] = .init(
      request: request.id, sequence: request.sequence, slot: slot, result: result)
    context.observe(
      .executed(
        slot: slot, request: request.id, operation: request.operation.label,
        result: result.factValue))
    return context.hash(result, .reply)
  }

  func didCommit(_ slot: UInt64, _ log: inout ExecutionLog<S>, _ context: inout Context<S>) {
    for request in log[slot]?.record.batch.commands ?? [] {
      sendReply(to: request, lastDurable: slot, &context)
    }
  }

  func observe(_ event: PBFTEvent, _ log: ExecutionLog<S>, _ context: inout Context<S>) {
    switch event {
    case .decided(let slot, let batch): context.observe(.decided(slot: slot, batch: batch))
    case .executed(let slot, let digest): context.observe(.state(slot: slot, digest: digest))
    case .view(let view): context.observe(.view(replica: context.me, view: view))
    case .voted(let body):
      context.observe(
        .voted(replica: context.me, view: body.view, slot: body.slot, batch: body.batch))
    case .prepared(let body):
      context.observe(.prepared(view: body.view, slot: body.slot, batch: body.batch))
    case .phaseEnded(let phase, let slot) where phase != .anchor:
      context.measure(.phase(phase.rawValue, slot: slot))
    default: break
    }
  }

  // MARK: State transfer

  func digest(of state: S.State, _ context: inout Context<S>) -> Digest? {
    context.hash(state, .serviceState)
  }

  mutating func install(_ snapshot: Snapshot<S>, _ status: ReplicaStatus) {
    state = snapshot.state
    pool.didInstallSnapshot(status, state.lastSequence)
  }
}

/// A replica or a client of a replicated service.
@Canonical
enum ServiceNode<M: StateMachine>: Node {
  case replica(PBFTReplica<ServiceApplication<M>>)
  case client(Client<ServiceWorkload<M>>)

  typealias S = ReplicatedService<M>

  mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    // Consuming the node avoids a copy of its arrays.
    switch consume self {
    case .replica(var replica):
      if case .received(.request(let request), let sender) = input {
        replica.application.sendReply(to: request, lastDurable: replica.log.lastDurable, &context)
        replica.application.enqueue(request, from: sender, replica.status, &context)
        replica.updateRequestTimer(&context)
        replica.propose(&context)
      } else {
        replica.step(input, &context)
      }
      self = .replica(replica)
    case .client(var client):
      client.step(input, &context)
      self = .client(client)
    }
  }

  var factsWhenStopped: [S.Fact] {
    if case .client(let client) = self { client.factsWhenStopped } else { [] }
  }
}
