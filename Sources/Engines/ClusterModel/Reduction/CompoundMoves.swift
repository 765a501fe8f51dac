import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// Partial-order reduction by compound moves: a node's silent moves, followed by one visible move.
///
/// A silent move changes only its own node, so it commutes with later moves of other nodes (a right
/// mover, in Lipton's terms). It can be postponed until the node's next visible move, or omitted if
/// there is none. If the visible move does not need it, it can be postponed further. The adversary
/// forgets nothing, so a forged delivery can be postponed too.
final class CompoundMoves: StepTableUser {
  /// A sequence of one node's moves that other nodes and properties cannot observe.
  private struct InvisibleMovePath {
    let local: UInt32
    /// The index of the path that this path extends by `move`; -1 for the empty path.
    let parent: Int
    let move: UInt32
    let length: UInt32
    var key: UInt64 { UInt64(local) }
  }

  /// A candidate compound move: a path of silent moves, and one final move.
  private struct CandidateMove {
    let path: Int
    let move: UInt32
    let length: UInt32
  }

  private let table: MoveTable
  var steps: StepTable { table.steps }
  private(set) var cache = LookupTable<UInt64, MoveRange>()
  private var parts: [UInt32] = []

  init(_ table: MoveTable) { self.table = table }

  /// - Returns: Nil if the time ran out before the moves were known.
  func moves(of local: UInt32, under conditions: UInt32) -> LocalMoves? {
    let key = UInt64(conditions) << 32 | UInt64(local)
    if let known = cache[key] { return LocalMoves(own: known) }
    var list = table.makeMoveList(of: local)
    list.moves = computeCompoundMoves(from: local, conditions)
    if meter.isStopped { return nil }
    let range = table.storeMoves(list)
    cache.insert(key, range)
    return LocalMoves(own: range)
  }

  private func activeMoves(of local: UInt32, _ conditions: UInt32) -> [Int] {
    table.moves(of: local, under: conditions).map { Array($0.own.active) + $0.forged.active } ?? []
  }

  /// Returns a node's visible moves, each joined with the silent moves that it needs first.
  private func computeCompoundMoves(from local: UInt32, _ conditions: UInt32) -> [Move] {
    let (paths, expanded) = invisibleMovePaths(from: local, within: .max, conditions)
    if meter.isStopped { return [] }
    var groups: [[CandidateMove]] = []
    for (index, path) in paths[..<expanded].enumerated() {
      for moveID in activeMoves(of: path.local, conditions)
      where !table.all[moveID].isSilent {
        let candidate = CandidateMove(path: index, move: UInt32(moveID), length: path.length + 1)
        let group = groups.firstIndex {
          haveSameVisibleEffect(table.all[Int($0[0].move)], table.all[moveID])
        }
        if let group { groups[group].append(candidate) } else { groups.append([candidate]) }
      }
    }
    // Paths beyond the search limit become moves of their own, so that no behaviour is lost.
    let ended = paths[expanded...].map {
      CandidateMove(path: $0.parent, move: $0.move, length: $0.length)
    }
    if !ended.isEmpty { groups.append(ended) }
    return groups.flatMap { removingRedundantMoves($0, conditions) }.map {
      makeCompoundMove($0, paths)
    }
  }

  /// Returns the IDs of the single moves that make up a compound move.
  func componentMoves(of candidate: Move) -> [UInt32] {
    Array(parts[Int(candidate.firstPart)..<Int(candidate.firstPart + candidate.length)])
  }

  /// Limits the search of silent moves, which grows exponentially with the size of the inbox.
  private static var maxSilentPaths: Int { 4_096 }

  /// Finds a shortest silent path to each reachable local state, breadth first.
  ///
  /// - Returns: The paths, and how many of them were expanded before the limit was reached.
  private func invisibleMovePaths(
    from local: UInt32, within length: UInt32, _ conditions: UInt32
  ) -> (paths: [InvisibleMovePath], expanded: Int) {
    var paths = [InvisibleMovePath(local: local, parent: -1, move: 0, length: 0)]
    var known = LookupTable<UInt64, Bool>()
    known.insert(paths[0].key, true)
    var next = 0
    while next < paths.count, paths.count < Self.maxSilentPaths, !meter.mustStop() {
      let path = paths[next]
      if path.length < length {
        for moveID in activeMoves(of: path.local, conditions)
        where table.all[moveID].isSilent {
          let after = InvisibleMovePath(
            local: table.all[moveID].local, parent: next, move: UInt32(moveID),
            length: path.length + 1)
          if known[after.key] == nil {
            known.insert(after.key, true)
            paths.append(after)
          }
        }
      }
      next += 1
    }
    return (paths, next)
  }

  /// Whether two moves look the same to other nodes and to properties.
  private func haveSameVisibleEffect(_ move: Move, _ other: Move) -> Bool {
    move.cost == other.cost && move.factBatch == other.factBatch
      && move.overheard == other.overheard && move.leavesGrid == other.leavesGrid
      && locals.letters[Int(move.local)] == locals.letters[Int(other.local)]
      && steps.sentMessages[move.sends] == steps.sentMessages[other.sends]
  }

  /// Filters candidates with the same visible effect. A candidate is redundant if another, followed
  /// by silent moves, reaches the same local state in no more moves.
  private func removingRedundantMoves(_ candidates: [CandidateMove], _ conditions: UInt32)
    -> [CandidateMove]
  {
    if candidates.count == 1 { return candidates }
    var kept = [CandidateMove]()
    var known = LookupTable<UInt64, UInt32>()
    let longest = candidates[candidates.count - 1].length
    // The candidates are sorted by length.
    for candidate in candidates {
      let move = table.all[Int(candidate.move)]
      if let length = known[UInt64(move.local)], length <= candidate.length { continue }
      kept.append(candidate)
      let paths = invisibleMovePaths(
        from: move.local, within: longest - candidate.length, conditions)
      for path in paths.paths {
        let length = candidate.length + path.length
        if known[path.key].map({ $0 > length }) ?? true { known.insert(path.key, length) }
      }
    }
    return kept
  }

  private func makeCompoundMove(_ candidate: CandidateMove, _ paths: [InvisibleMovePath]) -> Move {
    var parts = [candidate.move]
    var path = candidate.path
    while paths[path].parent >= 0 {
      parts.append(paths[path].move)
      path = paths[path].parent
    }
    var move = table.all[Int(candidate.move)]
    move.firstPart = UInt32(self.parts.count)
    move.length = UInt32(parts.count)
    self.parts += parts.reversed()
    return move
  }
}
