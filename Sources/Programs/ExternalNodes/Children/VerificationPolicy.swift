/// Chooses the runs that a second process repeats, to detect nondeterminism at a small cost.
struct VerificationPolicy {
  enum Verifier {
    /// A new process. It also detects state that leaks from one run into the next.
    case new
    /// A process that has verified earlier runs, which saves the time to start one.
    case reused
  }

  private let verifiesEveryRun: Bool
  private var runs = 0
  private var violations = 0
  /// The number of exchanges that may still be repeated. Each run adds a fortieth of its length.
  private var allowance = 10_000
  /// A hunt leaves this much of it unused. It makes many runs, and replays each failure anyway.
  private static let unusedByHunts = 9_000

  init(verifiesEveryRun: Bool = false) { self.verifiesEveryRun = verifiesEveryRun }

  /// Returns nil if the run is not repeated. A new process repeats the 1st, 4th, 16th, … run, and
  /// the 1st, 4th, 16th, … run with a violation.
  mutating func verifier(forRunOfLength length: Int, hasViolation: Bool, isHunted: Bool = false)
    -> Verifier?
  {
    func isPowerOfFour(_ count: Int) -> Bool {
      count.nonzeroBitCount == 1 && count.trailingZeroBitCount.isMultiple(of: 2)
    }
    runs += 1
    violations += hasViolation ? 1 : 0
    allowance += length / 40
    if isPowerOfFour(runs) || hasViolation && isPowerOfFour(violations) { return .new }
    let available = allowance - (isHunted ? Self.unusedByHunts : 0)
    guard verifiesEveryRun || available >= length else { return nil }
    allowance -= length
    return .reused
  }
}
