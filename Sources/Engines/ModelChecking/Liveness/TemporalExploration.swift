public import TemporalLogic

/// The result of checking temporal formulas on a system.
public struct TemporalExploration: Sendable {
  /// The statistics of building the state graph.
  public let counts: ExplorationCounts
  /// The limit that left a formula undecided, if any.
  public let limit: SearchLimits.Reason?
  /// One result per formula, in the order given.
  public let properties: [TemporalResult]

  package init(counts: ExplorationCounts, limit: SearchLimits.Reason?, properties: [TemporalResult])
  {
    (self.counts, self.limit, self.properties) = (counts, limit, properties)
  }

  /// An upper bound on the probability that a fingerprint collision hid a state, such as `1.2e-9`.
  public var collisionProbability: String {
    CollisionProbability(states: counts.distinct, bits: 128).description
  }

  public subscript(name: String) -> TemporalResult? { properties.first { $0.name == name } }
}

/// The result of checking one temporal formula.
public struct TemporalResult: Sendable {
  public let name: String
  public package(set) var evidence: Evidence
  /// The verdict that follows from the evidence; `vacuous` if the system has no run.
  public var verdict: Verdict { evidence.verdict }
  /// The counterexample, if the formula is violated.
  public let run: FairLasso?
  /// The statistics of the search for a counterexample.
  public let search: SearchStatistics?

  package init(
    _ name: String, run: FairLasso? = nil, coverage: Coverage, search: SearchStatistics? = nil
  ) {
    (self.name, self.run, self.search) = (name, run, search)
    evidence = Evidence(run: run == nil ? nil : .counterexample, coverage: coverage)
  }
}
