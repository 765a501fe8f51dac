import NocturneDeterminism

/// An instruction from the people who run a cluster, such as to add a member or take a snapshot.
///
/// It reaches each receiver once, as the timer of ``System/timer(for:)``. A receiver that is down
/// at that time misses it.
@Canonical
public struct OperatorRequest: Hashable, Canonical {
  /// A kind of request that a system declares.
  public struct Kind: Hashable, Sendable {
    public let name: String
    /// Whether each request of this kind is about one server, such as the member to add.
    public let namesMember: Bool

    public init(_ name: String, namesMember: Bool = false) {
      self.name = name
      self.namesMember = namesMember
    }
  }

  /// The index in ``System/operatorRequests``.
  public var kind: UInt8
  /// The server that the request is about, if its kind names one.
  public var member: NodeID?
  public var time: Ticks
  /// The servers that get the request.
  public var receivers: NodeSet

  public init(kind: UInt8, member: NodeID? = nil, at time: Ticks, to receivers: NodeSet) {
    self.kind = kind
    self.member = member
    self.time = time
    self.receivers = receivers
  }
}

extension System {
  /// Returns the timers that an engine sets for a node which starts now, each with its delay.
  package static func timers(
    for requests: [OperatorRequest], at node: NodeID, now: Ticks, isRestart: Bool
  ) -> [(timer: Timer, delay: Ticks)] {
    requests.filter { $0.receivers.contains(node) && ($0.time > now || !isRestart) }.map {
      request in
      guard let timer = timer(for: request) else {
        preconditionFailure("\(self) declares operator requests, but has no timer for them")
      }
      return (timer, request.time - now)
    }
  }
}
