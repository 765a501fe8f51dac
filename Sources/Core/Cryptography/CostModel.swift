import NocturneDeterminism

/// The virtual CPU time of cryptographic operations and other work. Costs default to 0.
///
/// A cost is named by an operation and an optional tag: `sign`, `verify.cmd`, `work.fanout`. A
/// tagged cost overrides the untagged cost.
@frozen
public struct CostModel: Hashable, Sendable {
  /// An operation that takes virtual time.
  public enum Operation: String, CaseIterable, Sendable {
    case sign
    /// A signature verification. It is charged even if the simulator has cached the result.
    case verify
    case hash
    /// Other work, which a node declares explicitly.
    case work
  }

  /// The cost of one operation, optionally for one tag only.
  @frozen
  public struct Entry: Hashable, Sendable {
    public let operation: Operation
    /// The message type that this cost applies to; nil for the operation's default cost.
    public let tag: Tag?
    public var cost: CPUTime
  }

  @usableFromInline
  struct Override: Hashable, Sendable {
    let nodes: NodeSet
    let costs: CostModel
  }

  /// The costs, in the order in which they were first set.
  public private(set) var entries: [Entry] = []
  /// The nodes that have costs of their own.
  private var overrides: [Override] = []
  /// Whether all costs are 0, at all nodes.
  public private(set) var isFree = true

  public init() {}

  /// - Throws: ``CostNameError`` for the first invalid or duplicate name.
  package init(_ costs: [(name: String, cost: CPUTime)]) throws(CostNameError) {
    for (name, cost) in costs {
      let (operation, tag) = try Self.parseCostName(name)
      if entries.contains(where: { $0.operation == operation && $0.tag == tag }) {
        throw .duplicate(name)
      }
      setCost(operation, tag, to: cost)
    }
  }

  /// Adds or replaces a cost.
  public mutating func setCost(_ operation: Operation, _ tag: Tag? = nil, to cost: CPUTime) {
    if let index = entries.firstIndex(where: { $0.operation == operation && $0.tag == tag }) {
      entries[index].cost = cost
    } else {
      entries.append(Entry(operation: operation, tag: tag, cost: cost))
    }
    isFree = entries.allSatisfy { $0.cost == .zero } && overrides.allSatisfy(\.costs.isFree)
  }

  /// Replaces all costs for some nodes. If a node is named twice, the first call counts.
  public mutating func setCosts(_ costs: CostModel, at nodes: NodeSet) {
    overrides.append(Override(nodes: nodes, costs: costs))
    isFree = isFree && costs.isFree
  }

  /// A node's cost for this tag if set, or else its default cost of the operation.
  @inlinable
  public func cost(of operation: Operation, _ tag: Tag, at node: NodeID) -> CPUTime {
    isFree ? .zero : lookUpCost(operation, tag, at: node)
  }

  @usableFromInline
  func lookUpCost(_ operation: Operation, _ tag: Tag, at node: NodeID) -> CPUTime {
    for other in overrides where other.nodes.contains(node) {
      return other.costs.cost(of: operation, tag, at: node)
    }
    var general = CPUTime.zero
    for entry in entries where entry.operation == operation {
      if entry.tag == tag { return entry.cost }
      if entry.tag == nil { general = entry.cost }
    }
    return general
  }

  private static func parseCostName(_ name: String) throws(CostNameError) -> (Operation, Tag?) {
    let parts = name.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
    guard let operation = Operation(rawValue: String(parts[0])) else {
      throw .unknownOperation(name)
    }
    guard parts.count == 2 else { return (operation, nil) }
    guard let tag = Tag(parsing: parts[1]) else { throw .badTag(name) }
    return (operation, tag)
  }
}
