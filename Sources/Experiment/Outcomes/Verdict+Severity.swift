import TemporalLogic

extension Verdict {
  /// The rank for combining the verdicts of several runs: the highest wins.
  ///
  /// `vacuous` is lowest, because one run that exercises a property is enough.
  var severity: Int {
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
