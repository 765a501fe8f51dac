/// The statistics of a search, counted as in TLC.
public struct ExplorationCounts: Hashable, Sendable {
  /// The number of distinct states.
  public var distinct = 0
  /// The number of initial states and successors generated, including duplicates.
  public var generated = 0
  /// The depth of the deepest state. An initial state has depth 1.
  public var depth = 0
  /// The number of distinct initial states.
  public var initial = 0
  /// The number of states without a successor.
  public var deadlocks = 0
  public var actions: [ActionCount]
  /// The size of the visited table, measured when `tableBytes + linkBytes` was at its peak.
  public var tableBytes = 0
  /// The size of the parent links, measured at the same time as ``tableBytes``.
  public var linkBytes = 0
  /// The peak size of the queued states.
  public var frontierBytes = 0

  /// The peak size of the data spilled to disk.
  public var spilledBytes = 0

  package init(actions: [String]) { self.actions = actions.map { ActionCount(name: $0) } }

  /// The peak memory use of the search's own data.
  public var bytes: Int { tableBytes + linkBytes + frontierBytes }
}

/// The statistics of one action.
public struct ActionCount: Hashable, Sendable {
  public let name: String
  /// The number of steps that took the action.
  public var taken = 0
  /// The number of states first reached by the action.
  public var distinct = 0
}
