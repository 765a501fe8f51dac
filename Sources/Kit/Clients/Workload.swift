import NocturneMachine

/// The system-specific part of a ``Client``: it builds requests and reads replies.
public protocol Workload: Canonical {
  associatedtype S: ClientSystem
  /// The result of a request. Correct replicas must send equal results.
  associatedtype Result: Canonical

  /// The kinds of request that a scenario's `clients.mix` can name. Empty by default.
  static var requestKinds: [String] { get }
  /// Whether requests use ``ClientRequest/payloadBytes``. If false, the default, a scenario cannot
  /// set `clients.payload`.
  static var usesPayload: Bool { get }

  /// Builds the message for a new request. Retries resend the same message.
  mutating func makeMessage(for request: ClientRequest, _ context: inout Context<S>) -> S.Message

  /// Authenticates a reply. Returns nil if the message is not a valid reply.
  func readReply(
    _ message: S.Message, from sender: NodeID, _ context: inout Context<S>
  ) -> ClientReply<Result>?

  /// Called once per request, when enough replies match. Emit the client's facts here.
  mutating func didAccept(_ result: Result, for request: UInt64, _ context: inout Context<S>)

  /// The fact that the client has stopped for good with this request open; nil by default.
  func abandonedFact(of request: UInt64) -> S.Fact?

  /// Signs a request that a Byzantine client has changed. By default, it keeps its old signature.
  func signedAgain(_ message: S.Message, _ context: inout Context<S>) -> S.Message?
}

extension Workload {
  public func abandonedFact(of request: UInt64) -> S.Fact? { nil }
  public func signedAgain(_ message: S.Message, _ context: inout Context<S>) -> S.Message? { nil }
  public static var requestKinds: [String] { [] }
  public static var usesPayload: Bool { false }
}

/// A request that a client is about to send.
public struct ClientRequest: Sendable {
  /// Unique within the run. Replies must carry it.
  public let id: UInt64
  /// The index of the client's request stream. Each stream has one request in flight at a time.
  public let lane: UInt16
  /// The sequence number within the request stream `lane`, from 1. It identifies duplicates.
  public let sequence: UInt64
  /// An index into ``Workload/requestKinds``, drawn from the scenario's mix.
  public let kind: Int
  public let payloadBytes: Int
}

/// One replica's reply to a request.
@Canonical
public struct ClientReply<Result: Canonical>: Canonical {
  public var request: UInt64
  public var replica: NodeID
  public var result: Result
  /// The consensus slot that executed the request. Used only for the latency breakdown by phase.
  public var slot: UInt64

  @inlinable
  public init(request: UInt64, replica: NodeID, result: Result, slot: UInt64 = 0) {
    self.request = request
    self.replica = replica
    self.result = result
    self.slot = slot
  }
}
