public import TemporalLogic

/// What a search found out.
public struct Exploration: Sendable {
  /// What the search did.
  public let counts: ExplorationCounts
  /// Why the search ended before everything was explored; nil if it did not, or if a violation ended it.
  public internal(set) var limit: SearchLimits.Reason?
  /// The share of all runs that the search covered.
  public internal(set) var coverage: Coverage
  /// What is known of each property, in their order.
  public internal(set) var properties: [PropertyResult]
  /// A path to a deadlock, if there is one.
  public let deadlock: StatePath?
  /// A path to a state in which the system reported an error, if there is one.
  public let failure: StatePath?
  /// How many bits tell states apart; nil if all of a state does.
  public let fingerprintBits: Int?

  /// How probable it is at most that two of the states had the same fingerprint, so that one was missed; as `1.2e-9`.
  public var collisionProbability: String {
    guard let fingerprintBits else { return "0" }
    return CollisionProbability(states: counts.distinct, bits: fingerprintBits).description
  }

  /// Whether everything was explored.
  public var isComplete: Bool { coverage == .complete }

  /// A copy with partial coverage, for a search that stopped early.
  func ended(by limit: SearchLimits.Reason?) -> Self {
    var result = self
    (result.limit, result.coverage) = (limit, .partial)
    for index in properties.indices { result.properties[index].evidence.coverage = .partial }
    return result
  }

  /// What is known of the property of a name.
  public subscript(name: String) -> PropertyResult? { properties.first { $0.name == name } }
}

/// What is known of a property.
public struct PropertyResult: Hashable, Sendable {
  /// The property's name.
  public let name: String
  /// The evidence that the search found.
  public internal(set) var evidence: Evidence
  /// The verdict that follows from the evidence.
  public var verdict: Verdict { evidence.verdict }
  /// A run that decides it: that violates it, or that is a witness of it; a shortest one if the search gives such.
  public let path: StatePath?

  init(_ property: LetterProperty, path: StatePath?, coverage: Coverage) {
    (name, self.path) = (property.name, path)
    let needsWitness = property.quantity == .sometimes
    evidence = Evidence(
      run: path == nil ? nil : needsWitness ? .witness : .counterexample, coverage: coverage)
    evidence.needsWitness = needsWitness
  }
}
