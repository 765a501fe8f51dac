import NocturneMachine

/// A system that uses the generic ``Client``. Its timer type includes the client's timers.
///
/// If the other nodes need no timers, `typealias Timer = ClientTimer` is enough.
public protocol ClientSystem: System {
  /// Converts a client's timer to the system's timer type.
  static func wrap(_ timer: ClientTimer) -> Timer
  /// The client's timer inside a system's timer; nil for the timers of other nodes.
  static func clientTimer(in timer: Timer) -> ClientTimer?
}

extension ClientSystem {
  public static var stages: [String] { ["reply"] }
}

extension ClientSystem where Timer == ClientTimer {
  public static func wrap(_ timer: ClientTimer) -> Timer { timer }
  public static func clientTimer(in timer: Timer) -> ClientTimer? { timer }
}

/// The timers of a ``Client``.
@Canonical @Labelled
public enum ClientTimer: Labelled {
  /// The next request of an open loop is due. The engine fires this timer.
  case due
  /// A request has timed out. `lane` identifies it among the client's concurrent requests.
  case retry(lane: UInt16)
  /// A think time of a closed loop has ended.
  case think(request: UInt64)
}
