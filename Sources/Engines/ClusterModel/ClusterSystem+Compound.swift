import Determinism
import ModelChecking

extension ClusterSystem {
  /// The same cluster in runs of a member, of which others can notice the last move only; what its system can say of nodes
  /// leaves fewer states to tell apart.
  public var compound: Self? { told(apart: .lengths) }

  /// The same cluster in steps after which whatever makes no difference to anybody happens at once; nil where its system
  /// cannot say what does.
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

  /// Forgets what comes too late for a member.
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

  /// The moves that a step stands for, by their places among those that this system tells.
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

  /// The moves that a compound step stands for, in turn, with the places of the members.
  private mutating func moves(
    ofStep ordinal: Int, from row: Span<UInt32>
  ) -> [(Move, place: Int)] {
    if let moves = condensedSteps?.moves(ofStep: ordinal, from: row) { return moves }
    guard let (run, place) = move(ordinal: ordinal, from: row) else { return [] }
    return source.parts(of: run).map { (known.moves[Int($0)], place) }
  }

  /// Takes a move of a member that was told of another system.
  ///
  /// - Returns: Its place among the steps that the state tells; nil if there is none like it.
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
          // Where a node has a choice, it makes the same one.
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
