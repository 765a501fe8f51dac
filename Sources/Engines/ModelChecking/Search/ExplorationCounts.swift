/// The statistics of a search, counted as in TLC.
package struct ExplorationCounts: Hashable, Sendable {
  /// The number of distinct states.
  package var distinct = 0
  /// The number of initial states and successors generated, including duplicates.
  package var generated = 0
  /// The depth of the deepest state. An initial state has depth 1.
  package var depth = 0
  /// The number of distinct initial states.
  package var initial = 0
  /// The number of states without a successor.
  package var deadlocks = 0
  package var actions: [ActionCount]
  /// The size of the visited table, measured when `tableBytes + linkBytes` was at its peak.
  package var tableBytes = 0
  /// The size of the parent links, measured at the same time as ``tableBytes``.
  package var linkBytes = 0
  /// The peak size of the queued states.
  package var frontierBytes = 0

  /// The peak size of the data spilled to disk.
  package var spilledBytes = 0

  package init(actions: [String]) { self.actions = actions.map { ActionCount(name: $0) } }

  /// The peak memory use of the search's own data.
  package var bytes: Int { tableBytes + linkBytes + frontierBytes }
}

/// The statistics of one action.
package struct ActionCount: Hashable, Sendable {
  package let name: String
  /// The number of steps that took the action.
  package var taken = 0
  /// The number of states first reached by the action.
  package var distinct = 0
}
