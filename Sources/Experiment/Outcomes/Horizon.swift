public import Determinism

/// The time until which a liveness formula was tested, on runs that never rest.
///
/// No finite run can show that such a formula holds, so this bound is a part of its verdict.
@Canonical
public struct Horizon: Canonical {
  /// A timer, message or other input that was too far away for the run to await it.
  @Canonical
  public struct PendingInput: Canonical {
    /// The input in words, such as `timer lease of replica 0`.
    public var input: String
    /// The virtual time at which it is due, in microseconds.
    public var dueUs: UInt64

    public init(_ input: String, dueUs: UInt64) { (self.input, self.dueUs) = (input, dueUs) }
  }

  public var property: String
  /// The virtual time in microseconds; for several runs, the earliest. The run has gone on further,
  /// but may have missed a failure that begins later.
  public var untilUs: UInt64
  /// The first input that some run has not awaited.
  public var pending: PendingInput?
  /// The limits that have ended the test of `F G p` while p still changed, in words and sorted.
  public var cutAt: [String]

  public init(
    of property: String, untilUs: UInt64, pending: PendingInput? = nil, cutAt: [String] = []
  ) {
    (self.property, self.untilUs, self.pending, self.cutAt) = (property, untilUs, pending, cutAt)
  }

  /// Adds the horizons of other runs, and sorts all by property. The order of runs has no effect.
  public static func merge(_ others: [Self], into horizons: inout [Self]) {
    horizons.merge(others, by: \.property) { own, other in
      own.untilUs = min(own.untilUs, other.untilUs)
      own.pending = [own, other].firstPendingInput
      own.cutAt = (own.cutAt + other.cutAt.filter { !own.cutAt.contains($0) }).sorted()
    }
    horizons.sort { $0.property < $1.property }
  }
}

extension [Horizon] {
  /// The input that is due first, among those that were not awaited.
  public var firstPendingInput: Horizon.PendingInput? {
    compactMap(\.pending).min { ($0.dueUs, $0.input) < ($1.dueUs, $1.input) }
  }
}
