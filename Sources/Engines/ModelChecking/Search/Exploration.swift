import NocturneTemporalLogic

/// The result of a search: for invariant violations, witnesses and deadlocks, or for fair runs
/// that violate temporal formulas.
public struct Exploration: Sendable {
  package let counts: ExplorationCounts
  /// The limit that ended the search; nil if it completed or stopped at a violation.
  package let limit: SearchLimits.Reason?
  /// The share of all runs that the search covered.
  package let coverage: Coverage
  /// One result per property, in the order given.
  package let properties: [PropertyResult]
  /// A path to a deadlock, if there is one.
  package let deadlock: StatePath?
  /// A path to a state in which the system reported an error, if there is one.
  package let failure: StatePath?
  /// The fingerprint size; nil if the search used no fingerprints to identify states.
  public let fingerprintBits: Int?

  /// An upper bound on the probability that a fingerprint collision hid a state, such as `1.2e-9`.
  package var collisionProbability: String {
    guard let fingerprintBits else { return "0" }
    return CollisionProbability(states: counts.distinct, bits: fingerprintBits).description
  }

  package var isComplete: Bool { coverage == .complete }

  package subscript(name: String) -> PropertyResult? { properties.first { $0.name == name } }
}

extension Exploration {
  /// Creates a result without deadlocks. `limit` is the one that left a formula undecided.
  package init(
    counts: ExplorationCounts, limit: SearchLimits.Reason?, coverage: Coverage = .complete,
    properties: [PropertyResult]
  ) {
    self.init(
      counts: counts, limit: limit, coverage: limit == nil ? coverage : .partial,
      properties: properties, deadlock: nil, failure: nil, fingerprintBits: 128)
  }
}

/// The result of checking one property.
package struct PropertyResult: Hashable, Sendable {
  package let name: String
  package var evidence: Evidence
  package var verdict: Verdict { evidence.verdict }
  /// The counterexample or witness, if the search found one.
  package let path: StatePath?

  package init(
    _ name: String, path: StatePath? = nil, coverage: Coverage, needsWitness: Bool = false
  ) {
    self.name = name
    self.path = path
    evidence = Evidence(
      run: path == nil ? nil : needsWitness ? .witness : .counterexample, coverage: coverage)
    evidence.needsWitness = needsWitness
  }

  init(_ property: StateProperty, path: StatePath?, coverage: Coverage) {
    self.init(
      property.name, path: path, coverage: coverage, needsWitness: property.quantifier == .sometimes
    )
  }
}
