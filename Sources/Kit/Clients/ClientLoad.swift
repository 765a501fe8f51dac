import NocturneMachine
import NocturneScenarios

/// Decides when a client's requests become due.
@Canonical
public enum Arrivals: Hashable, Canonical {
  /// Open loop: the engine fires a timer for each request, whether or not earlier ones completed.
  case open
  /// Closed loop: the client starts with `outstanding` requests. After each completion, it waits
  /// for the time `think` and sends another, up to `commands` requests in total.
  case closed(outstanding: UInt16, think: Ticks, commands: UInt64)

  public init(_ load: ClientLoadSettings) {
    self =
      load.model == .open
      ? .open
      : .closed(
        outstanding: UInt16(clamping: load.outstanding),
        think: Ticks(load.thinkTime.sampler.quantile(at: 0)),
        commands: load.commands.map(UInt64.init) ?? .max)
  }

  /// Returns an error for each client group with a random think time, which is not supported.
  public static func thinkTimeErrors(_ scenario: Scenario) -> [SystemSchema.ValidationError] {
    scenario.clientGroups.compactMap { group in
      let think = group.load.thinkTime.sampler
      if think.quantile(at: 0) == think.quantile(at: .max) { return nil }
      return .init(
        group.path + ".load.think", "the clients of '\(scenario.system)' think for a constant time",
        hint: "write a duration, such as '10 ms'")
    }
  }
}

/// Counts one client's requests as they become due and are sent.
@Canonical
public struct ClientLoad: Canonical {
  public let arrivals: Arrivals
  /// The client's index among all clients.
  public let client: UInt16
  /// The number of requests that have become due.
  public var offered: UInt64 = 0
  /// The number of requests sent. Other due requests wait until fewer are in flight.
  public var sent: UInt64 = 0
  /// The number of think timers that are running.
  @usableFromInline
  var thinking: UInt64 = 0

  public init(_ arrivals: Arrivals, client: UInt16) {
    self.arrivals = arrivals
    self.client = client
  }

  /// Whether the client may still send a new request.
  public var hasMoreRequests: Bool {
    guard case .closed(_, _, let commands) = arrivals else { return true }
    return sent < max(offered, commands)
  }

  /// The ID of this client's `count`-th request, from 1. IDs are unique within a run.
  @inlinable
  public func requestID(_ count: UInt64) -> UInt64 { UInt64(client) << 40 | count }

  public static func clientIndex(ofRequest id: UInt64) -> UInt64 { id >> 40 }
}
