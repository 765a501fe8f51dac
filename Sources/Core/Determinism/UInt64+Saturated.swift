extension UInt64 {
  /// The sum, or `max` on overflow.
  @inlinable
  public func saturatingSum(with amount: UInt64) -> UInt64 {
    let (sum, overflow) = addingReportingOverflow(amount)
    return overflow ? .max : sum
  }
}
