public import Cryptography
public import Determinism
public import Faults
public import Outcomes
public import TemporalLogic

/// One case of a scenario file, validated and with all defaults filled in.
///
/// Node IDs are assigned group by group. ``name(of:)`` converts an ID to a name.
public struct Scenario: Sendable {
  public internal(set) var name: String
  /// Whether the model checker runs it. Planned crashes and pauses then do not happen.
  public var isExplored = false
  /// A short description of the scenario.
  public internal(set) var about: String
  /// The name of the system under test.
  public internal(set) var system: String
  /// The protocol variant: as published, or repaired.
  public internal(set) var variant: ProtocolVariantChoice
  /// The numbers n, f and quorum; all 0 in a system without replicas.
  public internal(set) var cluster: ClusterSize
  /// The system's own parameters, in the order of its schema.
  public internal(set) var parameters: Parameters
  public internal(set) var groups: [NodeGroup]
  /// The clients and their load; none in a system without clients.
  public internal(set) var clientGroups: [ClientGroup]
  /// The shape of the graph among the servers. See ``neighbours()``.
  var topology: Topology
  /// The link rules. Later rules override earlier rules.
  public internal(set) var links: [LinkRule]
  /// The nodes in each geographic region. ``links`` includes the delays between regions.
  public internal(set) var regions: [Named<NodeSet>]
  /// The stores, in the order of the system's schema.
  public internal(set) var stores: [Named<StoreSettings>]
  /// The bandwidth of nodes; later rules override earlier ones.
  public internal(set) var bandwidth: [NodeBandwidth]
  public internal(set) var clocks: [ClockRule]
  /// The cost of each operation, in the order of the system's schema.
  public internal(set) var costs: [Named<CPUTime>]
  /// The number of CPU cores per node.
  public internal(set) var cores: Int
  /// The classes of nodes with their own hardware. ``bandwidth`` includes their bandwidth rules.
  public internal(set) var classes: [Named<NodeClass>]
  public internal(set) var partitions: [Partition]
  public internal(set) var crashes: [Outage]
  public internal(set) var pauses: [Outage]
  public internal(set) var byzantine: [ByzantineGroup]
  public internal(set) var rounds: [RoundRule]
  public internal(set) var triggers: [FaultTrigger]
  /// The global stabilisation time; `Ticks.never` for an asynchronous network.
  public internal(set) var gst: Ticks
  /// The maximum message delay after GST, Δ.
  public internal(set) var delta: Ticks
  /// The length of a run in virtual time.
  public internal(set) var duration: Ticks
  /// The time from which latency and throughput are measured.
  public internal(set) var warmup: Ticks
  public internal(set) var limits: RunLimits
  /// The seeds that are run if the command line names none.
  public internal(set) var seeds: SeedRange
  public internal(set) var crypto: CryptoMode
  /// Whether the file sets `crypto:` explicitly.
  public internal(set) var hasChosenCrypto: Bool
  public internal(set) var mode: ScenarioMode
  /// Additional properties that the file defines as temporal formulas.
  public internal(set) var formulas: [PropertyFormula]
  public internal(set) var properties: [String]
  /// Whether the file lists ``properties`` explicitly.
  var hasChosenProperties: Bool
  /// The name of the deliberate bug to enable, if any.
  public internal(set) var mutant: String?
  /// The settings for checking progress after GST; nil if the file has no `liveness:` section.
  public internal(set) var liveness: LivenessSettings?
  /// The fields that each seed draws at random, by path.
  public internal(set) var draw: [Named<RandomFieldRule>]
  /// The configurations that are known to fail.
  var canaries: [PlantedBugEntry]
  /// A scripted order of events, if any.
  public internal(set) var schedule: Schedule?
  /// The bounds for model checking.
  public internal(set) var check: CheckSettings?
  /// The expected verdicts and metrics.
  public internal(set) var expectations: [ScenarioExpectation]
  /// Whether some seed must inject each listed fault, and exercise each named property. A scripted
  /// run never has to.
  public internal(set) var requiresCoverage: Bool
  /// The figures that a paper states, with their marks.
  public internal(set) var paper: [PaperFigure]
  /// The expected growth of figures over a sweep.
  public internal(set) var scaling: ScalingSettings?
}

extension Scenario {
  /// The planned faults, in the form that the engines use.
  ///
  /// The behaviour `twins` becomes a `Twin`. With any other behaviour, the nodes of one
  /// `byzantine:` entry collude.
  public var faultPlan: FaultPlan {
    var plan = FaultPlan()
    plan.partitions = partitions
    plan.crashes = crashes.flatMap { outage in
      outage.nodes.map {
        Crash($0, at: outage.from, restart: outage.until, every: outage.every)
      }
    }
    plan.pauses = pauses.flatMap { outage in
      outage.nodes.map { Pause($0, at: outage.from, until: outage.until) }
    }
    plan.stores = stores.flatMap(\.value.faults)
    plan.clocks = clocks.map {
      ClockFault(
        $0.nodes, skew: $0.skewMicroseconds, drift: $0.driftPartsPerBillion, from: $0.from)
    }
    plan.rounds = rounds.map(\.partition).filter { !$0.sides.isEmpty }
    plan.triggers = triggers
    plan.twins = byzantine.twins
    plan.coalitions = byzantine.filter { $0.behaviours.contains { $0.kind != "twins" } }.map(
      \.nodes)
    return plan
  }

  /// The nodes that can crash: by plan, by a trigger or by a step of the schedule.
  public var crashingNodes: NodeSet {
    var nodes = crashes.reduce(into: NodeSet()) { $0 = $0.union($1.nodes) }
    for trigger in triggers where trigger.fault == .crash { nodes = nodes.union(trigger.nodes) }
    for step in schedule?.steps ?? [] {
      if case .crash(let node) = step.action { nodes.insert(node) }
    }
    return nodes
  }

  /// All nodes listed under `byzantine:`.
  public var byzantineNodes: NodeSet {
    byzantine.reduce(into: NodeSet()) { set, group in for node in group.nodes { set.insert(node) } }
  }

  /// Returns the profile of a directed link, by applying all matching rules in order.
  public func linkProfile(from sender: NodeID, to receiver: NodeID) -> LinkProfile {
    var profile = LinkProfile(delay: Delay.none.sampler)
    for rule in links where rule.from.contains(sender) && rule.to.contains(receiver) {
      rule.apply(to: &profile)
    }
    return profile
  }

  public var clientNodes: NodeSet { groups.first { $0.role == .clients }?.nodes ?? NodeSet() }

  /// The replicas; in a system without replicas, all nodes but the clients.
  public var serverNodes: NodeSet {
    groups.first { $0.role == .replicas }?.nodes ?? NodeSet(0..<nodeCount).subtracting(clientNodes)
  }

  /// Builds the graph of `topology:` among the ``serverNodes``. It is undirected and connected.
  ///
  /// The engines deliver messages between any two nodes, so the nodes must keep to this graph.
  ///
  /// - Returns: One list for each server, with its neighbours in ascending order.
  /// - Complexity: Linear in the number of edges. Call it once for a cluster.
  public func neighbours() -> [[NodeID]] {
    let servers = Array(serverNodes)
    return topology.adjacencyLists(size: servers.count).map { $0.map { servers[$0] } }
  }

  public var nodeCount: Int { groups.reduce(0) { $0 + $1.count } }

  /// The name of a node, such as `replica 0`.
  public func name(of node: NodeID) -> String { groups.name(of: node) }
}
