public import Cryptography
public import Determinism
public import Faults
public import Machine
public import Outcomes
public import TemporalLogic

/// A deterministic discrete-event simulation of a cluster, with faults and property monitors.
///
/// The cluster, the plan and the seed determine every event. Events happen one at a time, ordered
/// by time, class and sequence number.
@frozen
@safe
public struct Simulator<N: Node>: ~Copyable {
  @usableFromInline
  var queue = EventQueue()
  @usableFromInline
  var lastSequenceNumber: UInt64 = 0
  /// Virtual time in microseconds.
  @usableFromInline
  var now: UInt64 = 0
  @usableFromInline
  var context: Context<N.S>
  @usableFromInline
  let nodes: UnsafeMutablePointer<N>
  @usableFromInline
  let hosts: UnsafeMutablePointer<HostState>
  @usableFromInline
  let hostCount: Int
  @usableFromInline
  var network: Network
  var bandwidth: BandwidthQueues
  /// Whether a schedule currently controls the order of events.
  var isScripted = false
  /// The messages that other nodes have sent to Byzantine nodes; nil unless a schedule injects.
  @usableFromInline
  var overheard: [Envelope<N.S>]?
  @usableFromInline
  var slab = MessageSlab<N.S.Message>()
  @usableFromInline
  var timers: TimerTable<N.S.Timer>
  @usableFromInline
  var stores: ContiguousArray<ContiguousArray<StoreDevice<N.S.Record>>>
  @usableFromInline
  var deferredSteps: ContiguousArray<DeferredEffects<N.S>> = []
  @usableFromInline
  var freeDeferredIndices: ContiguousArray<UInt32> = []
  @usableFromInline
  var recorder: TraceRecorder
  @usableFromInline
  var scratch = CanonicalWriter(capacity: 1_024)
  @usableFromInline
  var tally = RunCounters()
  @usableFromInline
  var meter: PerformanceMeter
  @usableFromInline
  var monitors: PropertyMonitors<N.S.Fact>
  @usableFromInline
  var loads: ContiguousArray<ArrivalGenerator<N.S.Timer>>
  @usableFromInline
  let cluster: Cluster<N>
  @usableFromInline
  let cryptographer: CryptoProvider
  @usableFromInline
  var plan: SimulationPlan<N.S>
  /// Whether every message takes the slow path, as with Twins, bandwidth limits or triggers.
  @usableFromInline
  let alwaysUsesSlowPath: Bool
  /// Each node's faulty clock; nil for an exact clock.
  @usableFromInline
  var clocks: [NodeClock?]
  @usableFromInline
  let hasClocks: Bool
  /// See `FaultPlan.clockEpoch`.
  let clockEpoch: Ticks
  /// Whether messages are encoded as they are sent, for the digest or for their lengths.
  @usableFromInline
  let encodesMessages: Bool
  /// The event count at which limits are checked next; 0 once the run must end.
  @usableFromInline
  var eventBudget: UInt64
  /// The plan indices of the active partitions that have not yet dropped a message.
  var partitionsWithoutDrops: [Int] = []
  /// The plan indices of the round partitions that have not yet dropped a message.
  var roundsWithoutDrops: [Int]
  /// The progress of each of the plan's triggers.
  @usableFromInline
  var triggers: [TriggerState]
  /// For each Twins node, whether its second copy has exchanged a message with another node.
  var effectiveTwins: [Bool]
  var valueNamer = MessageFieldFormatter()
  var isFinished = false
  /// The limit that ended the run; nil for the event limit.
  @usableFromInline
  var exceededLimit: RunRecord.EndReason?
  /// The time of the latest check of the limits, and the event count when a check first saw it.
  var instant: (time: UInt64, firstEvent: UInt64) = (0, 0)
  /// The `order` of each pending message that a schedule has delivered and kept.
  var keptCopies: [UInt64] = []
  /// The total encoded size of the node states, when last measured.
  var stateBytes: UInt64 = 0
  var nextStateMeasurement: UInt64 = 0
  var memory = MemoryUsage()
  var isInLivenessPhase = false
  /// The start of the liveness phase; nil if there is none, or a schedule has yet to start it.
  var livenessPhaseStart: Ticks?
  /// The trace entries of the events that the plan has asked for.
  public internal(set) var captured: [TraceEntry] = []
  /// The causal history and replay steps, if the plan requests them.
  public internal(set) var journal: RunJournal?
  /// The schedule steps performed so far, each identifying its input exactly. The event number is 0
  /// if the step caused no event, for example at a crashed node.
  public internal(set) var performedSteps: [RunJournal.Entry] = []
  /// Computes the state changes of a step. If set, trace entries include these changes.
  public var diffStates: (@Sendable (_ before: N, _ after: N) -> [StateChange])?
  /// Encodes a node's final state for the trace digest. The default encodes the whole state.
  public var digestState: @Sendable (N, inout CanonicalWriter) -> Void = { $0.encode(into: &$1) }
  /// The state before the latest step that was captured.
  @usableFromInline
  var stateBeforeStep: StateSnapshot<N>?
  /// Whether the next step of a node is traced, or checked against a specification.
  @usableFromInline
  var isStepWatched = false
  var stepMonitors: [any StepMonitor<N>] = []
  /// The results of the step monitors so far.
  var specResults: [SpecResult] = []
  var mismatchTimes: [(monitor: Int, microseconds: UInt64)] = []

  /// Prepares a run. `cryptographer` must be the one that created the cluster's keys.
  public init(
    _ cluster: Cluster<N>, cryptographer: CryptoProvider, plan: SimulationPlan<N.S>,
    properties: [Property<N.S.Fact>]
  ) {
    let members = cluster.members
    let count = members.count + plan.faults.twins.count
    precondition(!members.isEmpty && count < Int(UInt16.max), "a cluster of \(count) nodes")
    (self.cluster, self.cryptographer) = (cluster, cryptographer)
    let plan = Self.normalisePlan(plan, to: members)
    self.plan = plan
    livenessPhaseStart = plan.schedule?.startsLivenessPhase == true ? nil : plan.livenessPhase?.at
    Self.validatePlan(plan, nodeCount: members.count)
    hostCount = count
    if plan.schedule?.injectsMessages == true { overheard = [] }
    alwaysUsesSlowPath = plan.needsSlowPath
    triggers = plan.faults.triggers.map { _ in TriggerState() }
    roundsWithoutDrops = Array(plan.faults.rounds.indices)
    clocks = members.indices.map { NodeClock(NodeID($0), plan.faults.clocks) }
    (hasClocks, clockEpoch) = (clocks.contains { $0 != nil }, plan.faults.clockEpoch)
    effectiveTwins = plan.faults.twins.map { _ in false }
    encodesMessages =
      plan.computesDigest || !plan.bandwidth.isEmpty
      || plan.profiles.contains { $0.bytesPerSecond > 0 }
    eventBudget = min(plan.eventLimit, Self.checkInterval)
    context = Context(
      cryptographer: cryptographer, costs: plan.costs,
      choices: .randomPerNode(seed: plan.seed, nodes: members.count))
    // Safe: the simulator owns both buffers. They are initialised below and freed in `deinit`.
    unsafe nodes = .allocate(capacity: count)
    unsafe hosts = .allocate(capacity: count)
    network = Network(
      size: members.count, seed: plan.seed, profiles: plan.profiles, profile: plan.profile)
    bandwidth = BandwidthQueues(
      plan.bandwidth, hosts: members.indices.map(NodeID.init) + plan.faults.twins.map(\.node))
    timers = TimerTable(hosts: count)
    stores = []
    recorder = TraceRecorder(isOn: plan.computesDigest)
    meter = PerformanceMeter(stages: N.S.stages.count, phases: N.S.phases.count, hosts: count)
    monitors = PropertyMonitors(properties)
    loads = []
    let byzantine = plan.faults.byzantine
    for host in 0..<count {
      let identity =
        host < members.count ? NodeID(host) : plan.faults.twins[host - members.count].node
      let member = members[Int(identity.index)]
      unsafe (nodes + host).initialize(to: member.node)
      unsafe (hosts + host).initialize(
        to: HostState(cores: UInt16(max(1, min(plan.cores(identity), 65_535))), identity: identity))
      unsafe hosts[host].isCorrect = !byzantine.contains(identity)
      stores.append(Self.makeStores(of: member, host: host, identity, plan))
    }
    monitors.beginRun(correct: NodeSet(members.indices.map(NodeID.init)).subtracting(byzantine))
    tally.byBehaviour = plan.behaviours.map { _ in FaultCount() }
    beginMeasuring()
    shareColludersKeys()
    tally.byType = N.S.Message.labels.map(MessageStatistics.MessageTypeCounts.init)
    if plan.isJournalled { journal = RunJournal(hosts: count) }
    scheduleInitialEvents()
  }

  deinit {
    // Safe: `init` has initialised every host and node.
    unsafe nodes.deinitialize(count: hostCount)
    unsafe nodes.deallocate()
    unsafe hosts.deinitialize(count: hostCount)
    unsafe hosts.deallocate()
  }

  /// Restricts store faults to the nodes that have the store. Adds a behaviour name under which
  /// injected messages are counted.
  private static func normalisePlan(
    _ plan: SimulationPlan<N.S>, to members: [Cluster<N>.Member]
  ) -> SimulationPlan<N.S> {
    var plan = plan
    if plan.schedule?.injectsMessages ?? false {
      plan.behaviours.append(Schedule.injectionFaultName)
    }
    for index in plan.faults.stores.indices {
      let fault = plan.faults.stores[index]
      plan.faults.stores[index].nodes = NodeSet(
        fault.nodes.filter { node in
          let position = Int(node.index)
          return position < members.count
            && members[position].stores.count > Int(fault.store.index)
        })
    }
    return plan
  }

  private static func makeStores(
    of member: Cluster<N>.Member, host: Int, _ identity: NodeID, _ plan: SimulationPlan<N.S>
  ) -> ContiguousArray<StoreDevice<N.S.Record>> {
    ContiguousArray(
      member.stores.indices.map { store in
        var device = StoreDevice<N.S.Record>(
          profile: plan.stores(identity, StoreID(UInt8(store))),
          stream: RandomStream(
            seed: plan.seed, name: "store", index: UInt64(host) << 8 | UInt64(store)))
        device.installFaults(plan.faults, seed: plan.seed, node: identity, host: host, store: store)
        return device
      })
  }

  /// The current state of a node.
  public subscript(node: NodeID) -> N {
    precondition(Int(node.index) < hostCount, "node \(node) of \(hostCount)")
    // Safe: `init` has initialised every host and node.
    return unsafe nodes[Int(node.index)]
  }

  /// The acknowledged records of a node's stores, store by store and oldest first.
  public func durableRecords(of node: NodeID) -> [N.S.Record] {
    stores[Int(node.index)].flatMap { $0.durable.map(\.record) }
  }

  /// The size of the link table in bytes.
  public var linkBytes: Int { network.bytes }

  /// Returns the name of a host's node. The second copy of a Twins node gets a prime (′).
  @usableFromInline
  func name(ofHost host: Int) -> String {
    let twins = plan.faults.twins
    guard host >= cluster.members.count else { return cluster.members[host].name }
    return cluster.members[Int(twins[host - cluster.members.count].node.index)].name + "′"
  }

  /// The maximum number of inputs dropped at crashed nodes. Reaching it ends the run.
  @usableFromInline
  static var maxDroppedInputs: UInt64 { 1_000_000_000 }

  /// The number of events between two checks of the queue and memory limits.
  @usableFromInline
  static var checkInterval: UInt64 { 4_096 }

  /// Traps on a plan that names nodes which do not exist.
  private static func validatePlan(_ plan: SimulationPlan<N.S>, nodeCount: Int) {
    let faults = plan.faults
    let hosts = nodeCount + faults.twins.count
    for (position, twin) in faults.twins.enumerated() {
      precondition(Int(twin.node.index) < nodeCount, "twin \(twin.node) of \(nodeCount) nodes")
      precondition(
        !faults.twins[..<position].contains { $0.node == twin.node },
        "node \(twin.node) has two twins")
    }
    precondition(
      plan.behaviours.count <= BehaviourSet.capacity,
      "a system has at most \(BehaviourSet.capacity) Byzantine behaviours")
    for node in faults.byzantine {
      precondition(Int(node.index) < nodeCount, "Byzantine node \(node) of \(nodeCount) nodes")
    }
    for node in faults.clocks.flatMap(\.nodes) {
      precondition(Int(node.index) < nodeCount, "the clock of node \(node) of \(nodeCount) nodes")
    }
    for node in faults.crashes.map(\.node) + faults.pauses.map(\.node) {
      precondition(Int(node.index) < hosts, "a fault of node \(node) of \(hosts)")
    }
    for node in faults.partitions.flatMap(\.sides).flatMap({ $0 }) + plan.loads.map(\.node) {
      precondition(Int(node.index) < nodeCount, "node \(node) of \(nodeCount) nodes")
    }
    for node in plan.livenessPhase?.nodes ?? NodeSet() {
      precondition(Int(node.index) < nodeCount, "node \(node) of \(nodeCount) nodes stabilises")
    }
  }
}

extension SimulationPlan {
  fileprivate var needsSlowPath: Bool {
    !faults.twins.isEmpty || synchrony != nil || livenessPhase != nil || !bandwidth.isEmpty
      || !faults.rounds.isEmpty || !faults.triggers.isEmpty || schedule?.injectsMessages == true
  }
}
