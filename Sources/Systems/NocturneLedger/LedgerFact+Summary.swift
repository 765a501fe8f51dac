public import Determinism
import Machine

extension LedgerFact {
  /// What a replica said of the requests that it had rejected unjudged.
  @Canonical
  public struct Summary: Hashable, Canonical {
    /// The replica.
    public var replica: UInt16
    /// The interval, counted from 0 by the replica's clock.
    public var interval: UInt64
    /// How long an interval is, in microseconds.
    public var length: UInt64
    /// The number of requests.
    public var count: UInt64

    /// Describes a summary.
    public init(replica: UInt16, interval: UInt64, length: UInt64, count: UInt64) {
      self.replica = replica
      self.interval = interval
      self.length = length
      self.count = count
    }
  }
}
