import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

/// A deterministic discrete-event simulation of a cluster, with faults and property monitors.
///
/// The cluster, the plan and the seed determine every event. Events happen one at a time, ordered
/// by time, class and sequence number.
public final class Simulator {
  /// A node of the cluster, without its state.
  struct Member {
    let name: String
    let stores: [String]
  }

  var queue = EventQueue()
  var lastSequenceNumber: UInt64 = 0
  /// Virtual time in microseconds.
  var now: UInt64 = 0
  let nodes: any NodeRunner
  let system: any System.Type
  let members: [Member]
  let messageLabels: [String]
  let factTypeCount: Int
  var hosts: ContiguousArray<HostState> = []
  let hostCount: Int
  var network: Network
  var bandwidth: BandwidthQueues
  /// Nil if all links carry datagrams.
  var connections: Connections?
  let hasConnections: Bool
  let hasReliableLinks: Bool
  /// Whether a partition may stop a message that is already in flight.
  let holdsMessages: Bool
  var held = HeldMessages()
  /// Whether a schedule currently controls the order of events.
  var isScripted = false
  /// Whether the schedule has messages of Byzantine nodes.
  let injectsMessages: Bool
  var slab = MessageSlab()
  var timers: TimerTable
  var stores: ContiguousArray<ContiguousArray<StoreDevice>> = []
  var deferredSteps: ContiguousArray<DeferredStep> = []
  var freeDeferredIndices: ContiguousArray<UInt32> = []
  var recorder: TraceRecorder
  var scratch = CanonicalWriter(capacity: 1_024)
  var tally = RunCounters()
  var meter: PerformanceMeter
  var loads: ContiguousArray<ArrivalGenerator> = []
  let cryptographer: CryptoProvider
  var plan: SimulationPlan
  /// Whether every message takes the slow path, as with Twins, bandwidth limits or triggers.
  let alwaysUsesSlowPath: Bool
  /// Each node's faulty clock; nil for an exact clock.
  var clocks: [NodeClock?]
  let hasClocks: Bool
  /// See `FaultPlan.clockEpoch`.
  let clockEpoch: Ticks
  /// Whether messages are encoded as they are sent, for the digest or for their lengths.
  let encodesMessages: Bool
  /// The event count at which limits are checked next; 0 once the run must end.
  var eventBudget: UInt64
  /// The plan indices of the active partitions that have not yet dropped a message.
  var partitionsWithoutDrops: [Int] = []
  /// The plan indices of the round partitions that have not yet dropped a message.
  var roundsWithoutDrops: [Int]
  /// The plan indices of the pauses of one task that have begun and not ended.
  var openTaskPauses: [Int] = []
  /// The progress of each of the plan's triggers.
  var triggers: [TriggerState]
  /// The fingerprint of each operator's request as a timer, and whether some node has got it.
  var operatorTimers: [(fingerprint: UInt64, hasFired: Bool)] = []
  /// For each Twins node, whether its second copy has exchanged a message with another node.
  var effectiveTwins: [Bool]
  var valueNamer = MessageFieldFormatter()
  var isFinished = false
  /// The limit that ended the run; nil for the event limit.
  var exceededLimit: RunRecord.EndReason?
  /// The time of the latest check of the limits, and the event count when a check first saw it.
  var instant: (time: UInt64, firstEvent: UInt64) = (0, 0)
  /// The `order` of each pending message that a schedule has delivered and kept.
  var keptCopies: [UInt64] = []
  /// The steps that a lenient schedule has skipped.
  var skippedSteps: [ScheduleError] = []
  /// The total encoded size of the node states, when last measured.
  var stateBytes: UInt64 = 0
  var nextStateMeasurement: UInt64 = 0
  var memory = MemoryUsage()
  /// The nodes that have crashed or paused for good.
  var stoppedNodes = NodeSet()
  /// The planned faults that have begun. The liveness phase and the fault model can prevent some.
  package internal(set) var begunFaults: [FaultStart] = []
  /// The planned partitions that have stopped a message.
  package internal(set) var blockingPartitions: [FaultStart] = []
  /// Nil unless the run checks that requests get answers.
  var requestWaits: RequestWaits?
  var service = ServiceWatch()
  /// The last time at which the partitions of rounds apply, if no GST ends them.
  let endOfRounds: Ticks
  var isInLivenessPhase = false
  /// The start of the liveness phase; nil if there is none, or a schedule has yet to start it.
  var livenessPhaseStart: Ticks?
  /// The trace entries of the events that the plan has asked for.
  package internal(set) var captured: [TraceEntry] = []
  /// If it is set before the run, it follows the propositions within the captured events.
  package var factNamer: FactNamer?
  /// Whether the trace then shows those in place of the facts.
  package var showsPropositions = true
  /// Follows the propositions, if a trigger waits for one that is not the label of a fact.
  var triggerFacts: (namer: FactNamer, names: [String])?
  /// The causal history and replay steps, if the plan requests them.
  package internal(set) var journal: RunJournal?
  /// The schedule steps performed so far, each identifying its input exactly. The event number is 0
  /// if the step caused no event, for example at a crashed node.
  package internal(set) var performedSteps: [RunJournal.Entry] = []
  /// The index of the trace entry that waits for the state changes of its step.
  var entryOfTracedStep = 0

  /// Prepares a run.
  ///
  /// - Parameters:
  ///   - cluster: The nodes in their initial states.
  ///   - cryptographer: The provider that created the cluster's keys.
  ///   - plan: The network, faults, load and limits.
  ///   - properties: The properties to monitor.
  ///   - stepMonitors: The monitors that check every step against a specification.
  ///   - driver: Runs and inspects the nodes; nil for the default one.
  @inlinable
  public convenience init<N: Node>(
    _ cluster: Cluster<N>, cryptographer: CryptoProvider, plan: SimulationPlan,
    properties: [Property<N.S.Fact>], stepMonitors: [any StepMonitor<N>] = [],
    driver: NodeDriver<N>? = nil
  ) {
    self.init(cluster, cryptographer, plan, properties, stepMonitors, driver ?? NodeDriver())
  }

  @usableFromInline
  @_semantics("optimize.sil.specialize.generic.never")
  convenience init<N: Node>(
    _ cluster: Cluster<N>, _ cryptographer: CryptoProvider, _ plan: SimulationPlan,
    _ properties: [Property<N.S.Fact>], _ stepMonitors: [any StepMonitor<N>],
    _ driver: NodeDriver<N>
  ) {
    Self.validatePlan(plan, nodeCount: cluster.members.count)
    let members = cluster.members.map { Member(name: $0.name, stores: $0.stores) }
    let plan = Self.normalisePlan(plan, to: members)
    self.init(
      SimulatedNodes(cluster, driver, cryptographer, plan, properties, stepMonitors), of: N.S.self,
      members: members, labels: (N.S.Message.labels, N.S.Fact.labels),
      Connections(among: plan.connectedNodes, ConnectionLabels(of: N.S.self)), cryptographer, plan)
    requestWaits = properties.firstIndex { $0.name == RequestWaits.property && $0.formula == nil }
      .map(RequestWaits.init)
    operatorTimers = plan.operatorRequests.map {
      (Fingerprint.hash64(N.S.timer(for: $0)?.canonicalBytes ?? []), false)
    }
  }

  private init(
    _ nodes: any NodeRunner, of system: any System.Type, members: [Member],
    labels: (messages: [String], facts: [String]), _ connections: Connections?,
    _ cryptographer: CryptoProvider,
    _ plan: SimulationPlan
  ) {
    let count = members.count + plan.faults.twins.count
    precondition(!members.isEmpty && count < Int(UInt16.max), "a cluster of \(count) nodes")
    self.nodes = nodes
    self.system = system
    self.members = members
    messageLabels = labels.messages
    factTypeCount = labels.facts.count
    self.cryptographer = cryptographer
    self.plan = plan
    livenessPhaseStart = plan.schedule?.startsLivenessPhase == true ? nil : plan.livenessPhase?.at
    hostCount = count
    if case .facts(let labels) = plan.signOfService { service.awaitedFacts = labels }
    service.idleStages = plan.stages
    endOfRounds = plan.synchrony == nil && plan.livenessPhase == nil ? plan.duration : .never
    injectsMessages = plan.schedule?.injectsMessages == true
    self.connections = connections
    hasConnections = connections != nil
    hasReliableLinks = plan.hasReliableLinks
    holdsMessages = plan.hasReliableLinks || plan.synchrony != nil && !hasConnections
    alwaysUsesSlowPath = plan.needsSlowPath || hasConnections
    triggers = plan.faults.triggers.map { _ in TriggerState() }
    roundsWithoutDrops = Array(plan.faults.rounds.indices)
    clocks = members.indices.map { NodeClock(NodeID($0), plan.faults.clocks) }
    hasClocks = clocks.contains { $0 != nil }
    clockEpoch = plan.faults.clockEpoch
    effectiveTwins = plan.faults.twins.map { _ in false }
    encodesMessages =
      plan.computesDigest || !plan.bandwidth.isEmpty
      || plan.profiles.contains { $0.bytesPerSecond > 0 }
    eventBudget = min(plan.eventLimit, Self.checkInterval)
    network = Network(
      size: members.count, seed: plan.seed, profiles: plan.profiles, profile: plan.profile)
    bandwidth = BandwidthQueues(
      plan.bandwidth, hosts: members.indices.map(NodeID.init) + plan.faults.twins.map(\.node))
    timers = TimerTable(hosts: count)
    recorder = TraceRecorder(isOn: plan.computesDigest)
    meter = PerformanceMeter(stages: system.stages, phases: system.phases.count, hosts: count)
    let byzantine = plan.faults.byzantine
    for host in 0..<count {
      let identity =
        host < members.count ? NodeID(host) : plan.faults.twins[host - members.count].node
      let member = members[Int(identity.index)]
      hosts.append(
        HostState(cores: UInt16(max(1, min(plan.cores(identity), 65_535))), identity: identity))
      hosts[host].isCorrect = !byzantine.contains(identity)
      stores.append(Self.makeStores(of: member, host: host, identity, plan))
    }
    tally.byBehaviour = plan.behaviours.map { _ in FaultCount() }
    beginMeasuring()
    tally.byType = messageLabels.map(MessageStatistics.MessageTypeCounts.init)
    if plan.isJournalled { journal = RunJournal(hosts: count) }
    if !plan.faults.stores.isEmpty { nodes.connectStoreFaults(of: self) }
    scheduleInitialEvents()
  }

  /// Restricts store faults to the nodes that have the store. Adds a behaviour name under which
  /// injected messages are counted.
  private static func normalisePlan(
    _ plan: SimulationPlan, to members: [Member]
  ) -> SimulationPlan {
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
    of member: Member, host: Int, _ identity: NodeID, _ plan: SimulationPlan
  ) -> ContiguousArray<StoreDevice> {
    ContiguousArray(
      member.stores.indices.map { store in
        var device = StoreDevice(
          profile: plan.stores(identity, StoreID(UInt8(store))),
          stream: RandomStream(
            seed: plan.seed, name: "store", index: UInt64(host) << 8 | UInt64(store)))
        device.installFaults(plan.faults, seed: plan.seed, node: identity, host: host, store: store)
        return device
      })
  }

  /// The current state of a node.
  ///
  /// - Precondition: `N` is the node type of the cluster.
  @_semantics("optimize.sil.specialize.generic.never")
  package func state<N: Node>(of node: NodeID, as type: N.Type = N.self) -> N {
    guard let nodes = nodes as? SimulatedNodes<N> else { preconditionFailure("no \(N.self)") }
    return nodes.states[Int(node.index)]
  }

  /// The acknowledged records of a node's stores, store by store and oldest first.
  package func durableRecords(of node: NodeID) -> [any Labelled] {
    stores[Int(node.index)].flatMap { $0.durable.sorted { $0.ticket < $1.ticket }.map(\.record) }
  }

  /// The size of the link table in bytes.
  package var linkBytes: Int { network.bytes }

  /// Returns the name of a host's node. The second copy of a Twins node gets a prime (′).
  func name(ofHost host: Int) -> String {
    let twins = plan.faults.twins
    guard host >= members.count else { return members[host].name }
    return members[Int(twins[host - members.count].node.index)].name + "′"
  }

  /// The maximum number of inputs dropped at crashed nodes. Reaching it ends the run.
  static var maxDroppedInputs: UInt64 { 1_000_000_000 }

  /// The number of events between two checks of the queue and memory limits.
  static var checkInterval: UInt64 { 4_096 }

  /// Traps on a plan that names nodes which do not exist.
  private static func validatePlan(_ plan: SimulationPlan, nodeCount: Int) {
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
    let separated = faults.partitions.flatMap(\.sides).flatMap { $0 }
    for node in faults.crashes.map(\.node) + faults.pauses.map(\.node) + separated {
      precondition(Int(node.index) < hosts, "a fault of node \(node) of \(hosts)")
    }
    for node in plan.loads.map(\.node) {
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
