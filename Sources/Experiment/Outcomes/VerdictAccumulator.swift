import NocturneDeterminism
import NocturneTemporalLogic

/// Accumulates the results of one property over seeds, in any order.
@Canonical
struct VerdictAccumulator: Canonical {
  let name: String
  let tla: String?
  /// The worst result so far.
  private(set) var result: MonitorResult
  /// The lowest seed with the worst verdict.
  private(set) var seed: UInt64
  private(set) var violations: UInt64
  private(set) var failures: [DistinctFailure] = []

  init(_ record: PropertyRunResult, seed: UInt64) {
    name = record.name
    tla = record.tla
    result = record.result
    self.seed = seed
    violations = record.result.verdict == .violated ? 1 : 0
    if let violation = result.violation, violation.signature != nil {
      failures = [DistinctFailure(violation: violation, firstSeed: seed)]
    }
  }

  mutating func merge(_ other: VerdictAccumulator) {
    violations &+= other.violations
    failures.merge(other.failures, by: \.violation.signature) { mine, theirs in
      let count = mine.count &+ theirs.count
      if theirs.firstSeed < mine.firstSeed { mine = theirs }
      mine.count = count
    }
    failures.sort { $0.firstSeed < $1.firstSeed }
    let mine = result.verdict.severity
    let theirs = other.result.verdict.severity
    guard theirs > mine || theirs == mine && other.seed < seed else { return }
    result = other.result
    seed = other.seed
  }
}

extension Verdict {
  /// The rank for combining the verdicts of several runs: the highest wins.
  ///
  /// `vacuous` is lowest, because one run that exercises a property is enough.
  fileprivate var severity: Int {
    switch self {
    case .vacuous: 0
    case .holds: 1
    case .presumablyHolds: 2
    case .inconclusive, .notFound: 3
    case .presumablyViolated: 4
    case .violated: 5
    }
  }
}
