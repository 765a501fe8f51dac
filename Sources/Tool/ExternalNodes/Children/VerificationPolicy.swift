/// Chooses the runs that a second process repeats, to detect nondeterminism at a small cost.
struct VerificationPolicy {
  enum Verifier {
    /// A new process. It also shows state that leaks from one run into the next.
    case new
    /// A process that has verified earlier runs, which saves the start.
    case reused
  }

  private var runs = 0
  private var violations = 0
  /// The exchanges that may still be repeated. Every twenty exchanges of a run add one.
  private var allowance = 20_000

  /// A new process repeats the runs number 1, 4, 16 and so on, and the same numbers among the runs
  /// with a violation.
  mutating func verifier(forRunOfLength length: Int, hasViolation: Bool) -> Verifier? {
    func isPowerOfFour(_ count: Int) -> Bool {
      count.nonzeroBitCount == 1 && count.trailingZeroBitCount.isMultiple(of: 2)
    }
    runs += 1
    violations += hasViolation ? 1 : 0
    allowance += length / 20
    if isPowerOfFour(runs) || hasViolation && isPowerOfFour(violations) { return .new }
    guard allowance >= length else { return nil }
    allowance -= length
    return .reused
  }
}
