import NocturneDeterminism

/// Virtual CPU time in nanoseconds: the cost of an operation or of a step.
///
/// Arithmetic saturates at about 584 years, which counts as `Ticks.never`.
@frozen
public struct CPUTime: Hashable, Comparable, Sendable {
  public let nanoseconds: UInt64

  @inlinable
  public init(nanoseconds: UInt64) { self.nanoseconds = nanoseconds }

  @inlinable
  public init(_ time: Ticks) { self = Self(nanoseconds: 1_000) * time.microseconds }

  @inlinable
  public static var zero: Self { Self(nanoseconds: 0) }

  /// The time in whole microseconds, rounded down.
  @inlinable
  public var microseconds: UInt64 { nanoseconds == .max ? .max : nanoseconds / 1_000 }

  @inlinable
  public static func < (left: Self, right: Self) -> Bool { left.nanoseconds < right.nanoseconds }

  @inlinable
  public static func + (left: Self, right: Self) -> Self {
    Self(nanoseconds: left.nanoseconds.saturatingSum(with: right.nanoseconds))
  }

  @inlinable
  public static func * (left: Self, count: UInt64) -> Self {
    let (product, overflow) = left.nanoseconds.multipliedReportingOverflow(by: count)
    return Self(nanoseconds: overflow ? .max : product)
  }
}
