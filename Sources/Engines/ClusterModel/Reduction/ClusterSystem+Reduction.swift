import Determinism
import ModelChecking

extension ClusterSystem {
  /// The cluster under partial-order reduction: each step joins a node's invisible moves with its
  /// next visible move. Hints, if given, merge more states.
  public var compound: Self? { reduced(to: .compound) }

  /// The cluster under a stronger reduction, which takes commuting moves immediately. Nil if there
  /// are no hints, or they do not apply.
  public var condensed: Self? {
    guard usesHints else { return nil }
    var system = reduced(to: .condensed)
    guard let traits = system.specialised.condensedOptions else { return nil }
    let condensed = CondensedSteps(system.specialised, nodeCount: nodeCount, traits)
    (system.condensedSteps, system.width) = (condensed, condensed.width)
    return system
  }

  private func reduced(to level: ReductionLevel) -> Self {
    var system = self
    system.specialised = specialised.reduced(level)
    system.clearCaches()
    // The new core has other IDs, so it repeats the prefix, in single moves.
    guard (try? system.start(after: prefix)) != nil else {
      preconditionFailure("a node took different steps in the same prefix")
    }
    system.isCompound = true
    system.clearCaches()
    return system
  }

  mutating func dropObsoleteMessages(_ nodeIndex: Int, _ draft: inout MutableSpan<UInt32>) {
    let local = draft[nodeIndex]
    let after: UInt32
    if let known = dropObsoleteCache[UInt64(local)] {
      after = known
    } else {
      after = specialised.droppingObsoleteMessages(local)
      dropObsoleteCache.insert(UInt64(local), after)
      refreshCache()
    }
    setLocalState(nodeIndex, to: after, &draft)
  }

  public mutating func splitIntoSingleSteps(
    ofStep ordinal: Int, from before: Span<UInt32>, in compound: inout Self, at row: Span<UInt32>
  ) -> [Int]? {
    var (row, ordinals) = (row.indices.map { row[$0] }, [Int]())
    for (move, nodeIndex) in compound.splitIntoSingleMoves(ofStep: ordinal, from: before) {
      let signature = compound.core.fingerprint(of: move, without: compound.core.omissions)
      guard
        let ordinal = applyMatchingMove(
          signature, choice: move.choice, without: compound.core.omissions, at: nodeIndex, &row)
      else { return nil }
      ordinals.append(ordinal)
    }
    return ordinals
  }

  /// Returns the single moves of a reduced step in order, each with its node's index.
  private mutating func splitIntoSingleMoves(
    ofStep ordinal: Int, from row: Span<UInt32>
  ) -> [(Move, nodeIndex: Int)] {
    if let moves = condensedSteps?.singleMoves(ofStep: ordinal, from: row) { return moves }
    guard let (run, nodeIndex) = enabledMoves(from: row).dropFirst(ordinal).first else { return [] }
    return core.componentMoves(of: run).map { (cache.moves[Int($0)], nodeIndex) }
  }

  /// Applies the move that matches a move of the reduced system.
  ///
  /// - Returns: The move's index among the state's successors; nil if no move matches.
  private mutating func applyMatchingMove(
    _ signature: MoveFingerprint, choice: UInt32, without omissions: OmittedState,
    at nodeIndex: Int,
    _ row: inout [UInt32]
  ) -> Int? {
    var found: (ordinal: Int, move: Move, rank: Int)?
    for (ordinal, (move, mover)) in enabledMoves(from: row.span).enumerated()
    where mover == nodeIndex {
      let other = core.fingerprint(of: move, without: omissions)
      guard other.event == signature.event else { continue }
      // Prefer the same next state. Two choices with the same state may still emit different facts.
      let rank = other.effect != signature.effect ? 0 : move.choice != choice ? 1 : 2
      if rank > found?.rank ?? -1 { found = (ordinal, move, rank) }
    }
    guard let (ordinal, move, _) = found else { return nil }
    var draft = row.mutableSpan
    applyMove(move, at: nodeIndex, &draft)
    return ordinal
  }
}
