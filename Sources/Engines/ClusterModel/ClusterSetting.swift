public import Cryptography
public import Determinism
public import Faults
public import Machine
public import ModelChecking
public import TemporalLogic

/// What is explored: a cluster, how much may happen to it, and what is said of it.
public struct ClusterSetting<N: Node> {
  /// What a client takes in as its next request is due.
  public struct Request {
    /// The client.
    public let node: NodeID
    /// The input.
    public let timer: N.S.Timer

    /// A client that has requests.
    public init(_ node: NodeID, _ timer: N.S.Timer) { (self.node, self.timer) = (node, timer) }
  }

  /// Something that is said of nodes, whatever was told: it holds where some node makes it hold.
  public struct Proposition: Sendable {
    /// Its name in formulas.
    public let name: String
    /// Whether a member, by its place and node, makes it hold.
    public let holds: @Sendable (Int, N) -> Bool

    /// A proposition.
    public init(_ name: String, _ holds: @escaping @Sendable (Int, N) -> Bool) {
      (self.name, self.holds) = (name, holds)
    }
  }

  /// What Byzantine nodes that say whatever they can construct make of others' messages.
  public struct Schemes: Sendable {
    let members: NodeSet
    let makesUse: @Sendable (N, N.S.Message) -> Bool
    let overhear: @Sendable (inout N, N.S.Message, inout Context<N.S>) -> Void
    let proof: @Sendable (N.S.Message) -> UInt8?

    /// - Parameters:
    ///   - members: Who makes something of them.
    ///   - makesUse: Whether a node has a use for a message.
    ///   - overhear: Takes a message to a node that has a use for it, and lets it send what it makes of it.
    ///   - proof: What kind of proof a message is that many have signed, if it does not matter who has; nil for others.
    public init(
      _ members: NodeSet, makesUse: @escaping @Sendable (N, N.S.Message) -> Bool,
      overhear: @escaping @Sendable (inout N, N.S.Message, inout Context<N.S>) -> Void,
      proof: @escaping @Sendable (N.S.Message) -> UInt8?
    ) {
      (self.members, self.makesUse) = (members, makesUse)
      (self.overhear, self.proof) = (overhear, proof)
    }
  }

  /// The members, each as it starts.
  public var cluster: Cluster<N>
  /// What made their keys. Nobody else uses it.
  public var cryptographer: Cryptographer
  /// How much may happen.
  public var bounds: ClusterBounds
  /// Who is Byzantine: what these emit is not checked, and they owe nobody anything.
  public var liars = NodeSet()
  /// Members that say whatever they can construct, to whom and when they like, and do nothing else.
  public var adversary = NodeSet()
  /// How many different messages of one type, view and slot such a member says to one node at most.
  public var constructionsPerSlot = 1
  /// The types of messages that such a member says, by labels; nil for all.
  public var constructedTypes: [UInt8]?
  /// What others say later on, in this order, that such members make use of once it is on its way to anybody; at most two
  /// messages, and who sends them.
  public var overheard: [(message: N.S.Message, sender: NodeID)] = []
  /// What such a member can construct: from the first, and after each of ``overheard``.
  public var constructions: @Sendable (NodeID) -> [[N.S.Message]] = { _ in [] }
  /// What it can say in the same way, as often as it likes, as nobody should take notice: others would have to vouch for it.
  public var fabrications: @Sendable (NodeID) -> [[N.S.Message]] = { _ in [] }
  /// What some of them make of what others have signed.
  public var schemes: Schemes?
  /// Members that exist twice with one key; each is Byzantine.
  public var twins: [Twin] = []
  /// Byzantine nodes that share their keys.
  public var coalitions: [NodeSet] = []
  /// The clients that have requests.
  public var requests: [Request] = []
  /// What formulas over nodes speak of.
  public var propositions: [Proposition] = []
  /// What is said of nodes.
  public var modelProperties: [ModelProperty] = []
  /// What is said of what nodes tell, by formulas.
  public var properties: [Property<N.S.Fact>] = []
  /// Whether messages between honest members arrive, timers fire, writes end and nodes restart in the end.
  public var isFair = false
  /// Whether liveness is checked after GST: messages arrive, Byzantine nodes are silent, and timers fire.
  public var heals = false
  /// Groups of members that are said to be interchangeable, so that of states that differ in who is who one is explored. The
  /// search sees whether they are; see ``ClusterSystem/asymmetry``.
  public var interchangeable: [NodeSet] = []
  /// The protocol's views; nil to read them from its messages and timers.
  public var views: ViewStructure<N>?
  /// Hints for a reduced search, which then proves nothing; nil for a sound search.
  public var hints: ReductionHints<N>?
  /// What tells two states of a node apart, part by part; nil for both in words.
  public var differences: (@Sendable (N, N) -> [ModelVariable])?
  /// A node in words.
  public var textOfNode: @Sendable (N) -> String

  /// A cluster of which nothing is said.
  public init(
    _ cluster: Cluster<N>, _ cryptographer: Cryptographer, _ bounds: ClusterBounds,
    textOfNode: @escaping @Sendable (N) -> String
  ) {
    (self.cluster, self.cryptographer, self.bounds) = (cluster, cryptographer, bounds)
    self.textOfNode = textOfNode
  }

  /// The members, and after them the second copies of those that exist twice.
  var members: [Cluster<N>.Member] {
    cluster.members + twins.map { cluster.members[Int($0.node.index)] }
  }

  /// Whether a member that says whatever it can construct says messages of some type.
  func isSaid(_ message: N.S.Message) -> Bool { constructedTypes?.contains(message.label) ?? true }

  /// What reports call them.
  var memberNames: [String] {
    cluster.members.map(\.name) + twins.map { cluster.members[Int($0.node.index)].name + "′" }
  }

  /// Who is Byzantine, by place.
  var lyingPlaces: NodeSet {
    NodeSet(cluster.members.count..<members.count).union(liars).union(adversary)
      .union(NodeSet(twins.map(\.node)))
  }

  /// The propositions that a member makes hold, as bits.
  var letterOfNode: @Sendable (Int, N) -> UInt64 {
    { [propositions] place, node in
      var letter: UInt64 = 0
      for (bit, proposition) in propositions.enumerated() where proposition.holds(place, node) {
        letter |= 1 << UInt64(bit)
      }
      return letter
    }
  }

  /// What may happen, by name.
  var actionNames: ActionNames { ActionNames(members: memberNames, isPossible: isPossible) }

  /// What may happen to whom, and from whom.
  var isPossible: (ActionNames.Kind, Int, Int) -> Bool {
    let (members, routes) = (members, Routes(originals: cluster.members.count, twins: twins))
    let lossy = bounds.network != .set
    let (adversary, schemers) = (adversary, schemes?.members ?? NodeSet())
    func isPassive(_ place: Int) -> Bool { adversary.contains(NodeID(place)) }
    return { [bounds, requests] kind, member, sender in
      if kind == .deliver, schemers.contains(NodeID(member)), !isPassive(sender) {
        return routes.connects(sender, with: member)
      }
      if isPassive(member), kind != .boot || member > 0 { return false }
      return switch kind {
      case .deliver: routes.connects(sender, with: member)
      case .drop:
        !isPassive(sender) && lossy && bounds.drops > 0 && routes.connects(sender, with: member)
      case .duplicate:
        !isPassive(sender) && lossy && bounds.duplicates > 0
          && routes.connects(sender, with: member)
      case .timer: bounds.timerCounts.isEmpty || bounds.timerCounts.contains { $0 > 0 }
      case .request:
        bounds.requests > 0 && requests.contains { $0.node == routes.identity(member) }
      case .stored: !members[member].stores.isEmpty
      case .storeFailed: bounds.storeFaults > 0 && !members[member].stores.isEmpty
      case .crash: bounds.crashes > 0
      // All start in the beginning.
      case .boot: member == 0 || bounds.restarts > 0
      }
    }
  }
}

/// Who talks with whom, where some members exist twice.
struct Routes: Sendable {
  /// How many places are those of no second copies.
  let originals: Int
  let twins: [Twin]

  /// Who a member is to others: the second copy of one that exists twice is that one.
  func identity(_ place: Int) -> NodeID {
    place < originals ? NodeID(place) : twins[place - originals].node
  }

  /// Where a message arrives: at the copy of its addressee that talks with the sender; nil where no copy does.
  func place(from place: Int, to receiver: NodeID) -> Int? {
    let sender = identity(place)
    if receiver == sender { return place }
    for twin in twins where twin.node == sender {
      if twin.side.contains(receiver) != (place >= originals) { return nil }
    }
    let copy = twins.firstIndex { $0.node == receiver && $0.side.contains(sender) }
    return copy.map { originals + $0 } ?? Int(receiver.index)
  }

  /// Whether messages from one place arrive at another.
  func connects(_ sender: Int, with place: Int) -> Bool {
    self.place(from: sender, to: identity(place)) == place
  }
}
