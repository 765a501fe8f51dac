/// Virtual time in microseconds: an instant since the start of a run, or a duration.
///
/// Arithmetic saturates, so an oversized parameter means ``never`` instead of trapping.
@Canonical
@frozen
public struct Ticks: Hashable, Comparable, Canonical, CustomStringConvertible {
  public let microseconds: UInt64

  @inlinable
  public init(_ microseconds: UInt64) { self.microseconds = microseconds }

  public static let zero = Ticks(0)
  /// Later than every instant that a run reaches.
  public static let never = Ticks(.max)

  @inlinable
  public static func milliseconds(_ count: UInt64) -> Self { Ticks(1_000) * count }

  @inlinable
  public static func seconds(_ count: UInt64) -> Self { Ticks(1_000_000) * count }

  @inlinable
  public static func < (left: Self, right: Self) -> Bool {
    left.microseconds < right.microseconds
  }

  /// Adds, saturating at ``never``.
  @inlinable
  public static func + (left: Self, right: Self) -> Self {
    Ticks(left.microseconds.saturatingSum(with: right.microseconds))
  }

  /// Subtracts, saturating at zero.
  @inlinable
  public static func - (left: Self, right: Self) -> Self {
    Ticks(left.microseconds > right.microseconds ? left.microseconds - right.microseconds : 0)
  }

  /// Multiplies, saturating at ``never``.
  @inlinable
  public static func * (left: Self, count: UInt64) -> Self {
    let (product, overflow) = left.microseconds.multipliedReportingOverflow(by: count)
    return Ticks(overflow ? .max : product)
  }

  /// The time in milliseconds with three decimals, such as `160.064 ms`.
  public var description: String {
    let fraction = String(microseconds % 1_000)
    return
      "\(microseconds / 1_000).\(String(repeating: "0", count: 3 - fraction.count))\(fraction) ms"
  }
}
