import NocturneDeterminism

/// The planned faults of a run.
///
/// Random faults of single messages are in ``LinkProfile``.
public struct FaultPlan: Equatable, Sendable {
  package var partitions: [Partition] = []
  package var rounds: [RoundPartition] = []
  package var crashes: [Crash] = []
  package var pauses: [Pause] = []
  package var triggers: [FaultTrigger] = []
  /// Nodes that run as two copies with one key.
  package var twins: [Twin] = []
  /// Groups of colluding Byzantine nodes. The nodes of a group share their signing keys.
  public var coalitions: [NodeSet] = []
  public var stores: [StoreFault] = []
  package var clocks: [ClockFault] = []
  /// A crash that would exceed one of these does not happen.
  package var downLimits: [DownLimit] = []

  package init() {}

  /// The Byzantine nodes. Their facts are not checked, and they count towards f.
  ///
  /// These are Twins nodes, nodes with behaviours, and nodes whose store may lose or alter
  /// acknowledged writes. A node is Byzantine for the whole run. Crashes, pauses, partitions, other
  /// store faults and clock faults do not make a node Byzantine.
  public var byzantine: NodeSet {
    coalitions.reduce(NodeSet(twins.map(\.node)).union(nodesWithByzantineStores)) { $0.union($1) }
  }

  /// Puts each second copy that no side names on the side of its first copy.
  package func placingTwins(on sides: [NodeSet], nodeCount: Int) -> [NodeSet] {
    var sides = sides
    for (position, twin) in twins.prefix(NodeSet.capacity - nodeCount).enumerated() {
      let copy = NodeID(nodeCount + position)
      guard sides.allSatisfy({ !$0.contains(copy) }),
        let side = sides.firstIndex(where: { $0.contains(twin.node) })
      else { continue }
      sides[side].insert(copy)
    }
    return sides
  }

  package func downLimit(of node: NodeID) -> DownLimit? {
    downLimits.first { $0.nodes.contains(node) }
  }

  /// Returns `node` and the Byzantine nodes that share their keys with it.
  package func colluders(of node: NodeID) -> NodeSet {
    coalitions.reduce([node]) { $1.contains(node) ? $0.union($1) : $0 }
  }

  /// The time that an exact clock shows when the run begins. It is 0, unless a slow clock would
  /// otherwise have to show a negative time.
  public var clockEpoch: Ticks {
    let slowestRate = Int128(max(1, 1_000_000_000 + min(0, clocks.map(\.drift).min() ?? 0)))
    let deficits = clocks.map {
      -Int128($0.skew) - Int128($0.from.microseconds) * slowestRate / 1_000_000_000
    }
    return Ticks(UInt64(clamping: deficits.max() ?? 0))
  }

  /// The nodes that are Byzantine because a store may lose or alter acknowledged writes.
  package var nodesWithByzantineStores: NodeSet {
    stores.reduce(NodeSet()) { $1.isByzantine ? $0.union($1.nodes) : $0 }
  }
}

/// A network partition during an interval of time.
///
/// It drops messages that are sent across it or still wait for bandwidth. Messages that are already
/// in flight arrive.
package struct Partition: Equatable, Sendable {
  /// The direction and timing with which a partition blocks links.
  package enum Shape: Equatable, Sendable {
    /// No message passes between any two sides.
    case symmetric
    /// Blocks messages from each side to the sides listed after it, but not the reverse.
    case oneWay
    /// Alternates: blocks both directions for the time `closed`, then heals for the time `open`.
    case flapping(closed: Ticks, open: Ticks)
  }

  package var shape: Shape
  /// The groups that cannot reach each other. A node in none of them is not affected.
  ///
  /// The second copies of Twins nodes have their own IDs, as in a ``RoundPartition``.
  package var sides: [NodeSet]
  package var from: Ticks
  /// The time at which the partition heals; `Ticks.never` if it is permanent.
  package var until: Ticks

  package init(_ shape: Shape, sides: [NodeSet], from: Ticks, until: Ticks) {
    self.shape = shape
    self.sides = sides
    self.from = from
    self.until = until
  }

  /// Whether the partition, while active, blocks a directed link.
  package func blocks(from sender: NodeID, to receiver: NodeID) -> Bool {
    func isOnEarlierSide(_ one: NodeID, _ other: NodeID) -> Bool {
      sides.drop { !$0.contains(one) }.dropFirst().contains { $0.contains(other) }
    }
    return isOnEarlierSide(sender, receiver)
      || shape != .oneWay && isOnEarlierSide(receiver, sender)
  }
}

/// A node crash. The node loses its volatile state and its pending writes.
package struct Crash: Equatable, Sendable {
  package var node: NodeID
  package var at: Ticks
  /// The time of the restart; `Ticks.never` if the node stays down.
  package var restart: Ticks
  /// The period with which the crash repeats; `Ticks.never` for a single crash. If crashes overlap,
  /// the node restarts when the last one ends.
  package var every: Ticks

  /// Creates a crash. By default the node crashes once and never restarts.
  package init(_ node: NodeID, at time: Ticks, restart: Ticks = .never, every: Ticks = .never) {
    self.node = node
    self.at = time
    self.restart = restart
    self.every = every
  }
}

/// The most correct nodes of one role that are down or recovering at once.
package struct DownLimit: Equatable, Sendable {
  package var nodes: NodeSet
  package var count: Int
  /// The label of the fact that ends a node's recovery; nil if its restart does.
  package var recoveryFact: UInt8?

  package init(_ count: Int, of nodes: NodeSet, recoveryFact: UInt8? = nil) {
    self.count = count
    self.nodes = nodes
    self.recoveryFact = recoveryFact
  }
}

/// A process pause. The node keeps its state, and its inputs queue up.
package struct Pause: Equatable, Sendable {
  package var node: NodeID
  package var at: Ticks
  package var until: Ticks
  /// If it is set, only one task waits; see `TaskPause`.
  package var task: Int?

  package init(_ node: NodeID, at time: Ticks, until end: Ticks, task: Int? = nil) {
    self.node = node
    self.at = time
    self.until = end
    self.task = task
  }
}

/// A node that runs as two copies with one key.
///
/// Both copies run the honest code. Together they equivocate, so you get a Byzantine node without
/// writing an attack.
///
/// The second copy has its own state, timers and stores. Both have the same address, and neither
/// gets the messages that the other sends to that address.
///
/// - Source: Bano et al., *Twins: BFT Systems Made Robust* (OPODIS 2021), §3.
package struct Twin: Equatable, Sendable {
  package var node: NodeID
  /// The peers that reach only the second copy; all others reach only the first. If nil, all
  /// peers reach both copies, unless a ``RoundPartition`` separates them.
  package var side: NodeSet?

  package init(_ node: NodeID, side: NodeSet? = nil) {
    self.node = node
    self.side = side
  }
}
