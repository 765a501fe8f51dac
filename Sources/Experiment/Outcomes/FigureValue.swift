/// The value of a figure, such as a percentile or a count per run.
public struct FigureValue: Equatable, Sendable {
  /// What it is counted in.
  public let unit: FigureUnit
  /// The exact value is this number, …
  let numerator: UInt128
  /// … divided by this one, at least 1.
  let denominator: UInt64
  /// The upper bound of the true value, if the value is only a lower bound.
  var ceiling: UInt64?

  init(_ unit: FigureUnit, _ numerator: UInt128, over denominator: UInt64 = 1) {
    precondition(denominator > 0, "a figure over nothing")
    self.unit = unit
    self.numerator = numerator
    self.denominator = denominator
  }

  /// A whole value.
  public init(_ unit: FigureUnit, _ value: UInt64) { self.init(unit, UInt128(value)) }

  /// The value rounded to the nearest whole number, a half upwards.
  public var value: UInt64 {
    let divisor = UInt128(denominator)
    let (whole, rest) = numerator.quotientAndRemainder(dividingBy: divisor)
    return UInt64(clamping: rest * 2 >= divisor ? whole + 1 : whole)
  }

  /// Whether the exact value meets an expectation, however long unfinished requests take.
  public func meets(_ limit: FigureLimit) -> Bool {
    limit.isMet(by: numerator, over: denominator) && ceiling.map(limit.isMet) != false
  }

  /// Whether the unfinished requests decide if an expectation is met.
  func leavesOpen(_ limit: FigureLimit) -> Bool {
    guard let ceiling, !meets(limit) else { return false }
    return [value, ceiling, min(max(limit.expected, value), ceiling)].contains(where: limit.isMet)
  }
}

/// What a figure counts.
public enum FigureUnit: String, CaseIterable, Sendable {
  /// Microseconds.
  case microseconds = "us"
  /// Things.
  case count
  /// Thousandths a second.
  case perSecondMilli
  /// Bytes.
  case bytes
}
