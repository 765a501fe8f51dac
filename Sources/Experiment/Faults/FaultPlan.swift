public import Determinism

/// The planned faults of a run.
///
/// Random faults of single messages are in ``LinkProfile``.
public struct FaultPlan: Equatable, Sendable {
  /// Network partitions.
  public var partitions: [Partition] = []
  /// Nodes that crash, and perhaps restart.
  public var crashes: [Crash] = []
  /// Nodes that stand still for a while with their memory intact.
  public var pauses: [Pause] = []
  /// Nodes that run as two copies with one key.
  public var twins: [Twin] = []
  /// Nodes with Byzantine behaviours, in groups that share their keys.
  public var coalitions: [NodeSet] = []
  /// What goes wrong with stores.
  public var stores: [StoreFault] = []
  /// Clocks that are not exact.
  public var clocks: [ClockFault] = []

  /// Nothing goes wrong.
  public init() {}

  /// The Byzantine nodes. Their facts are not checked, and they count towards f.
  ///
  /// These are twins, nodes with behaviours, and nodes whose store may lose or alter acknowledged
  /// writes (``StoreFault/Kind/isLie``). A node is Byzantine for the whole run. Crashes, pauses,
  /// partitions, other store faults and inexact clocks do not make it so.
  public var byzantine: NodeSet {
    coalitions.reduce(NodeSet(twins.map(\.node)).union(lyingStores)) { $0.union($1) }
  }

  /// A node and the Byzantine nodes that share their keys with it.
  public func colluders(of node: NodeID) -> NodeSet {
    coalitions.reduce([node]) { $1.contains(node) ? $0.union($1) : $0 }
  }

  /// The nodes that have a store which may lose or alter what it acknowledged.
  public var lyingStores: NodeSet {
    stores.reduce(NodeSet()) { $1.isLie ? $0.union($1.nodes) : $0 }
  }
}

/// A network partition, for a time.
///
/// A message sent across the partition is lost. So is one that still waits for bandwidth. One that is
/// already in flight arrives.
public struct Partition: Equatable, Sendable {
  /// What the partition does to the links between its sides.
  public enum Shape: Equatable, Sendable {
    /// No message passes between any two sides.
    case symmetric
    /// No message passes from an earlier side to a later one; the other way is open.
    case oneWay
    /// Symmetric for `closed`, then open for `open`, and so on.
    case flapping(closed: Ticks, open: Ticks)
  }

  /// Which links are cut, and how steadily.
  public var shape: Shape
  /// The groups that cannot reach each other. A node in none of them is not affected.
  public var sides: [NodeSet]
  /// When the partition begins.
  public var from: Ticks
  /// When it is healed; `Ticks.never` for a permanent one.
  public var until: Ticks

  /// A partition between sides.
  public init(_ shape: Shape, sides: [NodeSet], from: Ticks, until: Ticks) {
    self.shape = shape
    self.sides = sides
    self.from = from
    self.until = until
  }

  /// Whether the partition, while active, blocks a directed link.
  public func closes(from sender: NodeID, to receiver: NodeID) -> Bool {
    func isBefore(_ one: NodeID, _ other: NodeID) -> Bool {
      sides.drop { !$0.contains(one) }.dropFirst().contains { $0.contains(other) }
    }
    return isBefore(sender, receiver) || shape != .oneWay && isBefore(receiver, sender)
  }
}

/// A node that stops at an instant: its volatile state and its unfinished writes are gone.
public struct Crash: Equatable, Sendable {
  /// Who crashes.
  public var node: NodeID
  /// When.
  public var at: Ticks
  /// When it restarts from its stores; `Ticks.never` if it does not.
  public var restart: Ticks
  /// The period with which the crash repeats; `Ticks.never` for a single crash. If crashes overlap,
  /// the node restarts when the last one ends.
  public var every: Ticks

  /// A crash, for ever unless `restart` says otherwise, and once unless `every` does.
  public init(
    _ node: NodeID, at time: Ticks, restart: Ticks = .never, every: Ticks = .never
  ) {
    self.node = node
    self.at = time
    self.restart = restart
    self.every = every
  }
}

/// A node that stops for a while. Its inputs wait, and it keeps its memory.
public struct Pause: Equatable, Sendable {
  /// Who pauses.
  public var node: NodeID
  /// From when.
  public var at: Ticks
  /// Until when.
  public var until: Ticks

  /// A pause.
  public init(_ node: NodeID, at time: Ticks, until end: Ticks) {
    self.node = node
    self.at = time
    self.until = end
  }
}

/// A node that runs as two copies with one key, each with its own peers.
///
/// Both copies run the honest code. Together they equivocate, so you get a Byzantine node without
/// writing an attack.
///
/// The second copy has its own state, timers and stores. Peers in ``side`` reach only the second
/// copy, and all others only the first. Both have the same address.
///
/// - Source: Bano et al., *Twins: BFT Systems Made Robust* (OPODIS 2021), §3.
public struct Twin: Equatable, Sendable {
  /// The node that is duplicated.
  public var node: NodeID
  /// The peers that talk with the second copy.
  public var side: NodeSet

  /// Gives a node a second copy.
  public init(_ node: NodeID, side: NodeSet) {
    self.node = node
    self.side = side
  }
}
