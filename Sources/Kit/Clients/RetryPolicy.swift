import NocturneMachine

/// Exponential backoff: a delay that doubles with each retry, up to a limit.
@Canonical
public struct RetryPolicy: Hashable, Canonical {
  /// The number of retries after which the delay stops doubling.
  public static let maxDoublings: UInt8 = 30

  public var initial: Ticks
  /// The longest delay. It never shortens the initial delay.
  public var limit: Ticks

  public init(initial: Ticks, limit: Ticks) {
    self.initial = initial
    self.limit = limit
  }

  public func delay(afterRetries retries: UInt8) -> Ticks {
    max(initial, min(initial * (1 << UInt64(min(retries, Self.maxDoublings))), limit))
  }
}
