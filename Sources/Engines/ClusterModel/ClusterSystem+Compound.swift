import Determinism
import ModelChecking

extension ClusterSystem {
  /// The cluster under partial-order reduction: each step joins a node's invisible moves with its
  /// next visible move. Hints, if given, merge more states.
  public var compound: Self? { told(apart: .lengths) }

  /// The cluster under a stronger reduction, which takes commuting moves immediately. Nil if there
  /// are no hints, or they do not apply.
  public var condensed: Self? {
    var system = told(apart: .verdicts)
    guard let traits = system.steps.condensed else { return nil }
    let condensed = CondensedSteps(system.steps, members: members, traits)
    (system.condensedSteps, system.width) = (condensed, condensed.width)
    return system
  }

  private func told(apart detail: Detail) -> Self {
    var system = self
    system.steps = steps.told(detail)
    system.isCompound = true
    system.forget()
    return system
  }

  /// Removes the obsolete messages from a node's inbox.
  mutating func settle(_ place: Int, _ draft: inout MutableSpan<UInt32>) {
    let local = draft[place]
    let after: UInt32
    if let known = timely[UInt64(local)] {
      after = known
    } else {
      after = steps.timely(local)
      timely.insert(UInt64(local), after)
      learn()
    }
    replace(place, with: after, &draft)
  }

  public mutating func steps(
    ofStep ordinal: Int, from before: Span<UInt32>, in compound: inout Self, at row: Span<UInt32>
  ) -> [Int]? {
    var (row, ordinals) = (row.indices.map { row[$0] }, [Int]())
    for (move, place) in compound.moves(ofStep: ordinal, from: before) {
      let likeness = compound.source.likeness(of: move, without: compound.source.omissions)
      guard let ordinal = take(likeness, without: compound.source.omissions, at: place, &row)
      else { return nil }
      ordinals.append(ordinal)
    }
    return ordinals
  }

  /// Returns the single moves of a reduced step in order, each with its node's index.
  private mutating func moves(
    ofStep ordinal: Int, from row: Span<UInt32>
  ) -> [(Move, place: Int)] {
    if let moves = condensedSteps?.moves(ofStep: ordinal, from: row) { return moves }
    guard let (run, place) = move(ordinal: ordinal, from: row) else { return [] }
    return source.parts(of: run).map { (known.moves[Int($0)], place) }
  }

  /// Applies the move that matches a move of the reduced system.
  ///
  /// - Returns: The move's index among the state's successors; nil if no move matches.
  private mutating func take(
    _ likeness: MoveLikeness, without omissions: Omissions, at place: Int, _ row: inout [UInt32]
  ) -> Int? {
    var (count, found) = (0, nil as (ordinal: Int, move: Move)?)
    search: for member in 0...place {
      for number in moves(of: row[member]).range {
        let move = known.moves[number]
        if move.cost.mask != 0, row[budgetWord] & move.cost.mask == 0 { continue }
        if member == place {
          let other = source.likeness(of: move, without: omissions)
          // Prefer the move in which the node makes the same nondeterministic choice.
          if other.cause == likeness.cause, found == nil || other.effect == likeness.effect {
            found = (count, move)
            if other.effect == likeness.effect { break search }
          }
        }
        count += 1
      }
    }
    guard let (ordinal, move) = found else { return nil }
    var draft = row.mutableSpan
    take(move, at: place, &draft)
    return ordinal
  }
}
