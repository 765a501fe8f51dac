import NocturneKit
import NocturneOutcomes

/// The system in which PBFT replicas run a ``StateMachine`` for generic clients.
enum ReplicatedService<M: StateMachine>: PBFTSystem, ClientSystem {
  typealias Message = ServiceMessage<M>
  typealias Timer = ServiceTimer
  typealias Record = PBFTRecord<Self>
  typealias Fact = ServiceFact
  typealias Command = ServiceRequest<M>
  typealias State = ServiceState<M>

  /// The latency phases. Replicas reply without waiting for the peers' ANCHOR messages.
  static var phases: [String] { PBFTPhase.names.filter { $0 != "anchor" } }
  static var decisionStage: String? { "consensus" }

  static func wrap(message: PBFTMessage<Self>) -> Message { .consensus(message) }
  static func wrap(timer: PBFTTimer) -> Timer { .consensus(timer) }
  static func wrap(_ timer: ClientTimer) -> Timer { .client(timer) }

  static func unwrap(message: Message) -> PBFTMessage<Self>? {
    if case .consensus(let message) = message { message } else { nil }
  }

  static func unwrap(timer: Timer) -> PBFTTimer? {
    if case .consensus(let timer) = timer { timer } else { nil }
  }

  static func clientTimer(in timer: Timer) -> ClientTimer? {
    if case .client(let timer) = timer { timer } else { nil }
  }
}

@Flattened
enum ServiceTimer: Labelled {
  case client(ClientTimer)
  case consensus(PBFTTimer)
}

/// The facts that formulas can name. `operation` is the index of the operation's case.
@Canonical @Labelled @Facts
enum ServiceFact: Facts {
  case submitted(request: UInt64, operation: EncodedOperation)
  case accepted(request: UInt64, result: UInt64)
  case decided(slot: UInt64, batch: Digest)
  case executed(slot: UInt64, request: UInt64, operation: UInt8, result: UInt64)
  case state(slot: UInt64, digest: Digest)
  case view(replica: NodeID, view: UInt32)
  case voted(replica: NodeID, view: UInt32, slot: UInt64, batch: Digest)
  case prepared(view: UInt32, slot: UInt64, batch: Digest)
  /// The client has stopped for good with this request open.
  case abandoned(request: UInt64)
}

/// An operation in a fact. Formulas see the index of its case; `Linearizable` decodes the bytes.
@Canonical
struct EncodedOperation: Canonical, FactValue, CustomStringConvertible {
  let label: UInt8
  let bytes: [UInt8]

  var factValue: UInt64 { UInt64(label) }
  var description: String { "\(label)" }
}

@Canonical
enum ServiceMessage<M: StateMachine>: Labelled, TraceDescribable {
  case request(ServiceRequest<M>)
  case reply(ClientReply<M.Result>, Signature)
  case consensus(PBFTMessage<ReplicatedService<M>>)

  static var labels: [String] { ["REQUEST", "REPLY"] + PBFTMessage<ReplicatedService<M>>.labels }

  var label: UInt8 {
    switch self {
    case .request: 0
    case .reply: 1
    case .consensus(let message): 2 + message.label
    }
  }

  var view: UInt32 { if case .consensus(let message) = self { message.view } else { 0 } }
  var slot: UInt64 { if case .consensus(let message) = self { message.slot } else { 0 } }
  var conflictKey: UInt64 { if case .reply(let reply, _) = self { reply.request } else { 0 } }

  var traceDescription: String? {
    switch self {
    case .request(let request): "\(request.body.operation)"
    case .reply(let reply, _): "result \(reply.result)"
    case .consensus: nil
    }
  }

  static func signed(
    _ reply: ClientReply<M.Result>, _ context: inout Context<ReplicatedService<M>>
  ) -> Self {
    .reply(reply, context.sign(reply, .reply))
  }
}

/// A client's signed operation.
@Canonical
struct ServiceRequest<M: StateMachine>: LaneCommand {
  @Canonical
  struct Body: Canonical {
    var id: UInt64
    var lane: LaneKey
    var sequence: UInt64
    var operation: M.Operation
  }

  var body: Body
  var signature: Signature

  var laneKey: LaneKey { body.lane }
  var sequence: UInt64 { body.sequence }

  func digest(_ crypto: inout some CryptoVerifier & ~Copyable) -> Digest {
    crypto.hash(body, .command)
  }
}

/// The client's side of the service: it signs requests and verifies replies.
@Canonical
struct ServiceWorkload<M: StateMachine>: Workload {
  typealias S = ReplicatedService<M>

  static var requestKinds: [String] { M.Operation.labels }

  let key: PublicKey
  let replicaKeys: [PublicKey]

  func makeMessage(for request: ClientRequest, _ context: inout Context<S>) -> S.Message {
    let operation = M.operation(for: request)
    let encoded = EncodedOperation(label: operation.label, bytes: operation.canonicalBytes)
    context.observe(.submitted(request: request.id, operation: encoded))
    let body = ServiceRequest<M>.Body(
      id: request.id, lane: LaneKey(client: key, lane: request.lane), sequence: request.sequence,
      operation: operation)
    return .request(ServiceRequest(body: body, signature: context.sign(body, .command)))
  }

  func readReply(
    _ message: S.Message, from _: NodeID, _ context: inout Context<S>
  ) -> ClientReply<M.Result>? {
    guard case .reply(let reply, let signature) = message, reply.replica.index < replicaKeys.count,
      context.verify(signature, of: reply, .reply, by: replicaKeys[Int(reply.replica.index)])
    else { return nil }
    return reply
  }

  func didAccept(_ result: M.Result, for request: UInt64, _ context: inout Context<S>) {
    context.observe(.accepted(request: request, result: result.factValue))
  }

  func abandonedFact(of request: UInt64) -> S.Fact? { .abandoned(request: request) }
}

extension Tag {
  static let reply = Tag("reply")
  static let serviceState = Tag("state")
}
