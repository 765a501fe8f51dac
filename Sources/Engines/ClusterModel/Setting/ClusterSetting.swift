import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneOutcomes
import NocturneTemporalLogic

/// The input to model checking: a cluster, its fault budgets, its adversary and its properties.
package struct ClusterSetting<N: Node> {
  /// A client with an open load.
  package struct OpenLoad {
    package let node: NodeID
    /// The number of its requests; nil if the load has no end.
    package let count: UInt64?

    package init(_ node: NodeID, count: UInt64? = nil) {
      self.node = node
      self.count = count
    }
  }

  /// A predicate on node state. It holds in a global state if it holds for at least one node.
  package struct Proposition: Sendable {
    /// The name used in formulas.
    package let name: String
    /// Evaluates the predicate, given a node's index and state.
    package let holds: @Sendable (Int, N) -> Bool

    package init(_ name: String, _ holds: @escaping @Sendable (Int, N) -> Bool) {
      self.name = name
      self.holds = holds
    }
  }

  /// The nodes in their initial states.
  package var cluster: Cluster<N>
  /// The cryptographer that created the nodes' keys. The search needs exclusive use of it.
  package var cryptographer: CryptoProvider
  package var bounds: ClusterBounds
  /// Nil if the search is made where the node type is known, or need not be fast.
  package var driver: SearchDriver<N>?
  /// The Byzantine nodes. Properties ignore their facts, and fairness does not apply to them.
  package var byzantineNodes = NodeSet()
  /// The clients whose answers ``SearchRecord/hasAnswer`` reports.
  package var measuredClients = NodeSet()
  /// Lists what the nodes of ``ClusterBounds/adversary`` can send; see ``addAdversary(_:)``.
  var forge: (([Envelope<N.S>], _ tick: UInt32, _ mustStop: () -> Bool) -> ForgeryList<N.S>)?
  /// Byzantine nodes that run as two copies with one key, as in Twins.
  package var twins: [Twin] = []
  /// Byzantine nodes that share their keys.
  package var coalitions: [NodeSet] = []
  /// The nodes between which the links are connections, if the system has those. Such a search
  /// needs a `bag` or `fifo` network, and allows no reduction, prefix, Twins or adversary.
  package var connectedNodes = NodeSet()
  package var operatorRequests: [OperatorRequest] = []
  package var requests: [OpenLoad] = []
  /// The input that makes a client submit its next request.
  package var requestTimer: N.S.Timer?
  /// The state predicates that ``modelProperties`` refer to.
  package var propositions: [Proposition] = []
  /// Properties of the nodes' states.
  package var modelProperties: [ModelProperty] = []
  /// Properties of the facts that nodes emit.
  package var properties: [Property<N.S.Fact>] = []
  /// Checks every step against a specification. A search with it must have no ``properties``, no
  /// reduction and no checkpoints.
  package var stepMonitor: (any StepMonitor<N>)?
  /// The monitors that name the TLA+ actions of a counterexample's steps. They decide nothing.
  package var tracedMonitors: [any StepMonitor<N>] = []
  /// The `until` formulas of the prefix, in order. See ``ClusterSystem/start(after:)``.
  package var prefixGoals: [Property<N.S.Fact>] = []
  /// Whether the search keeps what ``ClusterSystem/testMergedStates(shouldStop:)`` needs.
  package var testsMergedStates = true
  /// Whether there is a prefix, which may crash nodes.
  package var hasPrefix = false
  /// Whether a simulation has bandwidths or CPU costs, so that a crash can lose a step's output.
  package var sendingTakesTime = false
  /// Whether the system is for ``ClusterSystem/checkLiveness(_:_:)``. It then has more states.
  package var isFair = false
  /// Whether a run that a timer budget stops continues after GST. It needs ``isFair``.
  package var stabilises = false
  /// Polled while steps are computed. Once it is true, states have no further successors; see
  /// ``SearchRecord/isStopped``.
  package var shouldStop: @Sendable () -> Bool = { false }
  /// How many more polls follow a stop. They let a search reach a point that it can save.
  package var pollsAfterStop = 0
  /// Groups of interchangeable nodes, for symmetry reduction. The search verifies the symmetry; see
  /// ``ClusterSystem/asymmetry``.
  package var interchangeable: [NodeSet] = []
  /// The protocol's views; nil to read them from its messages and timers.
  package var views: ViewStructure<N>?
  /// Lists the fields that differ between two states of a node. If nil, traces show whole states.
  package var differences: (@Sendable (N, N) -> [StateChange])?
  /// Lists the parts of a node or a message. If set, traces include states and messages.
  package var describe: (@Sendable (Any) -> [ValuePart])?
  /// The projection whose propositions a trace shows in place of the facts.
  package var tracedProjection: (any FactProjection.Type)?
  /// Describes a node's state for traces.
  package var describeNode: @Sendable (N) -> String

  /// Creates a setting without properties or Byzantine nodes.
  package init(
    _ cluster: Cluster<N>, _ cryptographer: CryptoProvider, _ bounds: ClusterBounds,
    describeNode: @escaping @Sendable (N) -> String
  ) {
    self.cluster = cluster
    self.cryptographer = cryptographer
    self.bounds = bounds
    self.describeNode = describeNode
  }

  /// The cluster's nodes, followed by the second copies of Twins nodes.
  var nodes: [Cluster<N>.Member] {
    cluster.members + twins.map { cluster.members[Int($0.node.index)] }
  }

  /// The nodes' names in reports. The second copy of a Twins node has a prime (′) after its name.
  var nodeNames: [String] {
    cluster.members.map(\.name) + twins.map { cluster.members[Int($0.node.index)].name + "′" }
  }

  /// The indices of all Byzantine nodes, including adversary nodes and both copies of Twins nodes.
  var byzantineIndices: NodeSet {
    NodeSet(cluster.members.count..<nodes.count).union(byzantineNodes).union(bounds.adversary.nodes)
      .union(NodeSet(twins.map(\.node)))
  }

  var actionTable: ActionTable { ActionTable(nodeNames: nodeNames, isPossible: isPossible) }

  /// Whether the bounds allow an action, given its kind, node index and sender index.
  private var isPossible: (ActionTable.Kind, Int, Int) -> Bool {
    let nodes = nodes
    let routes = TwinsRouting(originalCount: cluster.members.count, twins: twins)
    let lossy = bounds.network != .set
    return { [bounds] kind, receiver, sender in
      func isAdversary(_ index: Int) -> Bool { bounds.adversary.nodes.contains(NodeID(index)) }
      // Node 0's start action also labels the initial states, so it must always exist.
      if kind == .start, receiver == 0 { return true }
      if isAdversary(receiver), !kind.isGlobal { return false }
      let isRealLink = !isAdversary(sender) && routes.canSend(sender, to: receiver)
      return switch kind {
      case .deliver: routes.canSend(sender, to: receiver)
      case .drop: isRealLink && lossy && sender != receiver && bounds.drops > 0
      case .duplicate: isRealLink && lossy && sender != receiver && bounds.duplicates > 0
      case .lose:
        isRealLink && (isFair || bounds.network == .fifo) && bounds.restarts > 0
          && (bounds.crashes > 0 || hasPrefix)
      case .timer:
        bounds.timerKinds?.contains { $0.count > 0 } ?? (bounds.timers != 0)
          || !bounds.freeTimers.isEmpty || isFair && stabilises
      case .request:
        bounds.requests > 0 && requests.contains { $0.node == routes.nodeID(receiver) }
      case .stored: !nodes[receiver].stores.isEmpty
      case .storeFailed: bounds.storeFaults > 0 && !nodes[receiver].stores.isEmpty
      case .crash: bounds.crashes > 0
      case .start: bounds.restarts > 0
      case .tick: bounds.clock != nil
      case .wait: !properties.isEmpty
      case .round: isFair && stabilises
      }
    }
  }
}

extension ClusterSetting where N: Forging {
  /// Lets the nodes of ``ClusterBounds/adversary`` send what the adversary can forge. Without it
  /// they are silent.
  package mutating func addAdversary(_ adversary: Adversary<N>) {
    forge = { adversary.forge(from: $0, atTick: $1, mustStop: $2) }
  }
}

/// Routes messages between nodes, some of which run as two copies (Twins).
struct TwinsRouting: Sendable {
  /// The number of nodes, counting each Twins node once.
  let originalCount: Int
  let twins: [Twin]

  /// Returns the node ID for an index. Both copies of a Twins node have the same ID.
  func nodeID(_ nodeIndex: Int) -> NodeID {
    nodeIndex < originalCount ? NodeID(nodeIndex) : twins[nodeIndex - originalCount].node
  }

  /// Returns the index of the receiver's copy that the sender can reach; nil if there is none.
  func receiverIndex(from nodeIndex: Int, to receiver: NodeID) -> Int? {
    let sender = nodeID(nodeIndex)
    if receiver == sender { return nodeIndex }
    for twin in twins where twin.node == sender {
      if (twin.side ?? []).contains(receiver) != (nodeIndex >= originalCount) { return nil }
    }
    let copy = twins.firstIndex { $0.node == receiver && $0.side?.contains(sender) == true }
    return copy.map { originalCount + $0 } ?? Int(receiver.index)
  }

  /// Whether messages from the sender reach the node with this index.
  func canSend(_ sender: Int, to nodeIndex: Int) -> Bool {
    self.receiverIndex(from: sender, to: nodeID(nodeIndex)) == nodeIndex
  }
}
