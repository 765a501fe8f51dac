import NocturneDeterminism
import NocturneModelChecking

extension ClusterSystem {
  /// The cluster under partial-order reduction: each step joins a node's invisible moves with its
  /// next visible move. The result is valid only without ``SearchRecord/needsSingleSteps``.
  package var compound: Self? {
    var system = self
    system.isCompound = true
    system.moveCache = []
    system.conditionalMoveCache = LookupTable()
    return system
  }

  package mutating func splitIntoSingleSteps(
    ofStep ordinal: Int, from before: Span<UInt32>, in compound: inout Self, at row: Span<UInt32>
  ) -> [Int]? {
    guard let id = compound.enabledMoves(from: before).ids.dropFirst(ordinal).first else {
      return nil
    }
    let move = compound.cache.moves[id]
    var row = row.indices.map { row[$0] }
    var ordinals = [Int]()
    let parts =
      move.kind.isGlobal ? [id] : shared { $0.compound.componentMoves(of: move) }.map(Int.init)
    for part in parts {
      guard let ordinal = enabledMoves(from: row.span).ids.firstIndex(of: part) else { return nil }
      ordinals.append(ordinal)
      row = successor(of: row, by: cache.moves[part])
    }
    return ordinals
  }
}
