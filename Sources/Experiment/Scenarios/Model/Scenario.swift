import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

/// One case of a scenario file, validated and with all defaults filled in.
///
/// Node IDs are assigned group by group. ``name(of:)`` converts an ID to a name.
public struct Scenario: Equatable, Sendable {
  var names = ScenarioNames.none

  // MARK: The fields of the file. `Scenario+Fields.swift` describes them.

  public package(set) var name = ""
  public package(set) var about = ""
  /// The name of the system under test.
  public internal(set) var system = ""
  var chosenVariant: ProtocolVariantChoice?
  /// The numbers n, f and quorum; all 0 in a system without replicas.
  public package(set) var cluster = ClusterSize()
  package var chosenFaults: Int?
  package var chosenQuorum: Int?
  /// The system's fault model, with the overrides of `assumes:`.
  public package(set) var faultModel = FaultModel.byzantine
  var variables: [Named<String>] = []
  /// The system's own parameters, in the order of its schema.
  public package(set) var parameters = Parameters()
  package var roles: [Named<ProgramRole>] = []
  package var disks: DiskStamp?
  /// The digest of each real file that the binaries of a saved run have loaded, by its path.
  package var loadedFiles: [Named<String>] = []
  /// The date at which the wall clocks of programs begin.
  package var date = CalendarTime.standard
  package var clients = ClientGroup()
  /// The events that the clients submit, in the order of their lines; none for a generated load.
  package var events: [ClientEvent] = []
  package var topology = Topology.full
  /// The faults of all fields, each with one effect. The fields themselves exist only in YAML.
  public package(set) var faults: [Fault] = [] {
    didSet { removeIdleLinkRules(of: oldValue) }
  }
  /// The rules of `links:` without their faults, which name them.
  package var linkRules: [Named<LinkRule>] = []
  package var bandwidthRules: [Named<NodeBandwidth>] = []
  package var placement = RegionPlacement()
  /// The stores, in the order of the system's schema.
  public package(set) var stores: [Named<StoreSettings>] = []
  /// The cost of each operation, in the order of the system's schema.
  public package(set) var costs: [Named<CPUTime>] = []
  /// The number of CPU cores per node.
  public package(set) var cores = 1
  /// The classes of nodes with their own hardware. `bandwidth` includes their bandwidth rules.
  public package(set) var classes: [Named<NodeClass>] = []
  package var chosenLeaders: [ChosenLeader] = []
  package var operatorRules: [OperatorRule] = []
  /// The servers that are no members at first. They run, and an operator's request can add them.
  public package(set) var spares = NodeSet()
  package var chosenGST: Ticks?
  /// The maximum message delay after GST, Δ.
  public package(set) var delta = Ticks.milliseconds(100)
  /// The length of a run in virtual time.
  public package(set) var duration = Ticks.seconds(60)
  /// The bound on progress, as a multiple of the duration or of the end of the last fault.
  package var settle = ProgressBound.defaultSettle
  /// The time from which latency and throughput are measured.
  public package(set) var warmup = Ticks.zero
  package var limits = RunLimits()
  /// The seeds that are run if the command line names none.
  package var seeds = SeedRange(1, 1)
  package var chosenCrypto: CryptoMode?
  var writtenFormulas: [Verbatim<PropertyFormula>] = []
  package var chosenProperties: [String]?
  /// The name of the deliberate bug to enable, if any.
  public package(set) var mutant: String?
  /// The settings for checking progress after GST; nil if the file has no `liveness:` section.
  public package(set) var liveness: LivenessSettings?
  /// The fields that each seed draws at random, by path.
  package internal(set) var draw: [Named<RandomFieldRule>] = []
  var canaries: [PlantedBugEntry] = []
  var script: [ScheduleItem]?
  /// The bounds for model checking.
  public package(set) var check: CheckSettings?
  /// Always empty: the loader expands these two before it reads a case.
  var cases: [CaseSpec] = []
  var sweep = Verbatim<[SweepAxis]>([])
  var expected = Verbatim<[ScenarioExpectation]>([])
  package var asksForCoverage = true
  var paperFigures = Verbatim<[PaperFigure]>([])
  /// The expected growth of figures over a sweep.
  package internal(set) var scaling: ScalingSettings?
  /// The bug that this scenario shows, if a hunt has saved it.
  package var bug: SavedBug?

  // MARK: The values that follow from the fields

  /// The clients and their load; none in a system without clients.
  public internal(set) var clientGroups: [ClientGroup] = []
  /// The link rules with their faults. Later rules override earlier rules.
  package internal(set) var links: [LinkRule] = []
  /// The properties to check.
  public internal(set) var properties: [String] = []
  /// A scripted order of events, if any.
  public internal(set) var schedule: Schedule?

  /// The names, without the regions that an edit has removed.
  var currentNames: ScenarioNames {
    var current = names
    current.regions = regions
    return current
  }

  public var groups: [NodeGroup] { names.groups }
  /// The protocol variant: as published, or repaired.
  public var variant: ProtocolVariantChoice {
    chosenVariant ?? ProtocolVariantChoice(base: names.system.defaultVariant)
  }
  /// The nodes in each geographic region. `links` includes the delays between regions.
  public var regions: [Named<NodeSet>] { placement.regions }
  /// The bandwidth of nodes; later rules override earlier ones.
  package var bandwidth: [NodeBandwidth] {
    namedBandwidth.map(\.value) + classes.compactMap(\.value.bandwidth)
  }
  /// The global stabilisation time; `Ticks.never` for an asynchronous network.
  public var gst: Ticks { chosenGST ?? .never }
  package var crypto: CryptoMode { chosenCrypto ?? .memo }
  /// Whether the file sets `crypto:` explicitly.
  package var hasChosenCrypto: Bool { chosenCrypto != nil }
  /// Additional properties that the file defines as temporal formulas.
  package var formulas: [PropertyFormula] { writtenFormulas.map(\.value) }
  /// The expected verdicts and metrics.
  package var expectations: [ScenarioExpectation] { expected.value }
  /// Whether some seed must inject each listed fault, and exercise each named property. A scripted
  /// run never has to.
  package var requiresCoverage: Bool { asksForCoverage && script == nil }
  /// The figures that a paper states, with their marks.
  package var paper: [PaperFigure] { paperFigures.value }
}

extension Scenario {
  package var operatorRequests: [OperatorRequest] {
    operatorRules.map {
      OperatorRequest(
        kind: $0.kind, member: $0.member, at: $0.time, to: $0.receivers ?? serverNodes)
    }
  }

  /// The nodes that can crash: by plan, by a trigger or by a step of the schedule.
  public var crashingNodes: NodeSet {
    var nodes = nodes { $0.effect == .crash }
    for step in schedule?.steps ?? [] {
      if case .crash(let node) = step.action { nodes.insert(node) }
    }
    return nodes
  }

  /// All nodes listed under `byzantine:`, and those of Byzantine roles.
  public var byzantineNodes: NodeSet { nodes { $0.field == "byzantine" }.union(alteredNodes) }

  /// Returns the profile of a directed link, by applying all matching rules in order.
  public func linkProfile(from sender: NodeID, to receiver: NodeID) -> LinkProfile {
    let rules = links.filter { $0.from.contains(sender) && $0.to.contains(receiver) }
    func makeProfile(at time: Ticks) -> LinkProfile {
      var profile = LinkProfile(delay: Delay.none.sampler)
      for rule in rules where rule.since <= time && time < rule.until { rule.apply(to: &profile) }
      if faultModel.isFIFO { profile.isOrdered = true }
      return profile
    }
    var profile = makeProfile(at: .zero)
    profile.changes = rules.flatMap { [$0.since, $0.until] }.filter { $0 > .zero && $0 < .never }
      .sorted().map { .init(at: $0, to: makeProfile(at: $0)) }
    return profile
  }

  public var clientNodes: NodeSet { groups.first { $0.role == .clients }?.nodes ?? NodeSet() }

  /// The replicas; in a system without replicas, all nodes but the clients.
  public var serverNodes: NodeSet {
    groups.first { $0.role == .replicas }?.nodes ?? nodesExceptClients
  }

  package var nodesExceptClients: NodeSet { NodeSet(0..<nodeCount).subtracting(clientNodes) }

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
