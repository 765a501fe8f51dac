import NocturneCryptography
import NocturneDeterminism

/// The nodes of a cluster, in their initial states.
public struct Cluster<N: Node>: Sendable {
  /// A node with its name, signing key and stores.
  public struct Member: Sendable {
    /// The node's role, in the singular, such as `replica`.
    public var group: String
    /// The node's index within its group, from 0.
    public var index: Int
    /// The initial state. A crash resets the node to this state.
    public var node: N
    public var key: SigningKey?
    /// The names of the node's stores, indexed by ``StoreID``.
    public var stores: [String]

    public init(group: String, index: Int, node: N, key: SigningKey? = nil, stores: [String] = []) {
      self.group = group
      self.index = index
      self.node = node
      self.key = key
      self.stores = stores
    }

    /// The name in reports and scenario files, such as `replica 0`.
    public var name: String { "\(group) \(index)" }
  }

  /// The nodes, indexed by `NodeID`.
  public var members: [Member]

  public init(_ members: [Member]) { self.members = members }

  /// Returns the cluster with every node wrapped, for example to add Byzantine behaviours.
  public func map<Wrapped: Node>(_ wrap: (NodeID, N) -> Wrapped) -> Cluster<Wrapped>
  where Wrapped.S == N.S {
    Cluster<Wrapped>(
      members.enumerated().map { position, member in
        .init(
          group: member.group, index: member.index, node: wrap(NodeID(position), member.node),
          key: member.key, stores: member.stores)
      })
  }
}

extension Node {
  /// Runs one step without an engine and returns its effects. Use it in unit tests of a node.
  public mutating func effects(
    of input: Input<S>, as node: NodeID = NodeID(0), at now: Ticks = .zero,
    with cryptographer: CryptoProvider = CryptoProvider(mode: .ideal, seed: 0),
    key: SigningKey? = nil
  ) -> [Effect<S>] {
    var context = Context<S>(
      cryptographer: cryptographer, costs: CostModel(),
      choices: .scripted(answers: [], alternatives: []))
    context.beginStep(as: node, at: now, key: key, nextTicket: 0)
    step(input, &context)
    return context.effects
  }
}
