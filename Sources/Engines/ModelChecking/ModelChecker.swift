import NocturneDeterminism
import NocturneTemporalLogic

/// Explores a system, and checks its properties.
public struct ModelChecker<System: TransitionSystem>: Sendable {
  public let system: System

  public init(_ system: System) { self.system = system }

  /// Explores breadth first, so that every reported path is a shortest path.
  ///
  /// The result does not depend on the number of workers. At most 64 properties can be checked.
  ///
  /// - Throws: An ``ExplorationError`` if the system or the options do not allow a sound answer.
  public func explore(
    _ properties: [StateProperty] = [], _ options: SearchOptions = SearchOptions()
  ) throws(ExplorationError) -> Exploration {
    try explore(properties, options, from: nil)
  }

  /// Resumes a breadth-first search from a checkpoint. The result equals that of an uninterrupted
  /// search with the new limits.
  ///
  /// - Parameters:
  ///   - store: The checkpoint's store; see ``SearchOptions/checkpoints``.
  ///   - properties: The properties of the saved search.
  ///   - options: The options of the saved search. Limits, workers and checkpoints may differ.
  /// - Throws: ``ExplorationError/checkpoint(_:)`` if the checkpoint is missing, damaged or from
  ///   another search.
  public func resume(
    from store: any BlockStore, _ properties: [StateProperty] = [],
    _ options: SearchOptions = SearchOptions()
  ) throws(ExplorationError) -> Exploration {
    try explore(properties, options, from: store)
  }

  private func explore(
    _ properties: [StateProperty], _ options: SearchOptions, from saved: (any BlockStore)?
  ) throws(ExplorationError) -> Exploration {
    try validate(properties, options)
    try validateSpillOptions(options, resumes: saved != nil)
    let isSymmetric = options.usesSymmetry && system.hasSymmetry
    if options.usesPartialOrderReduction, !isSymmetric, let compound = system.compound {
      if options.checksDeadlock {
        throw .unsound("partial-order reduction of this system cannot detect deadlocks")
      }
      if options.checkpoints != nil || saved != nil {
        throw .checkpoint(.unsupportedForCompoundSearch)
      }
      var search = CompoundSearch(compound, of: system, properties, options)
      return try search.run()
    }
    switch options.stateComparison {
    case .fingerprint64:
      return try BreadthFirstSearch<System, FingerprintTable<UInt64>>(system, properties, options)
        .run(from: saved)
    case .fingerprint128:
      return try BreadthFirstSearch<System, FingerprintTable<Fingerprint128>>(
        system, properties, options
      )
      .run(from: saved)
    case .exact:
      return try BreadthFirstSearch<System, ExactStateTable>(system, properties, options).run(
        from: saved)
    }
  }

  private func validateSpillOptions(
    _ options: SearchOptions, resumes: Bool
  ) throws(ExplorationError) {
    if options.spill == nil { return }
    if options.stateComparison == .exact {
      throw .spill(.unavailable("exact state comparison keeps everything in memory"))
    }
    if options.usesPartialOrderReduction {
      throw .spill(.unavailable("partial-order reduction is on"))
    }
    if resumes || options.checkpoints != nil {
      throw .spill(.unavailable("a search with checkpoints keeps everything in memory"))
    }
  }

  /// Checks the properties on seeded random walks.
  public func walk(
    _ walks: RandomWalks, _ properties: [StateProperty] = [],
    _ options: SearchOptions = SearchOptions()
  ) throws(ExplorationError) -> Exploration {
    try validate(properties, options)
    return try walks.run(on: system, properties, options)
  }

  func validate(_ properties: [StateProperty], _ options: SearchOptions) throws(ExplorationError) {
    let counts = [
      ("properties", properties.count), ("propositions", system.propositions.count),
      ("fairness conditions", system.fairness.count),
    ]
    for (what, count) in counts where count > 64 { throw .tooMany(what, count: count) }
    if options.usesPartialOrderReduction && system.hasConstraint {
      throw .unsound(
        "a constraint may exclude the only interleaving that partial-order reduction keeps")
    }
  }
}
