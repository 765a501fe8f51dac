import Cryptography
import Determinism
import Faults
import Machine
import ModelChecking
import Outcomes
import TemporalLogic

/// The interning tables and step caches that all workers of a search share.
///
/// Nodes take their steps here, once for each state and input. Workers cache the results, so calls
/// are rare and one lock is enough.
final class ClusterCore<N: Node>: AnyClusterCore, @unchecked Sendable {
  // Sendable is unchecked because this lock guards all mutable state.
  private let lock = Lock()
  let setting: ClusterSetting<N>
  /// The cluster's nodes, followed by the second copies of Twins nodes.
  let nodes: [Cluster<N>.Member]
  let runner: NodeRunner<N>
  let routes: TwinsRouting
  let actionTable: ActionTable
  // Stored separately, because reading them through `setting` would copy the whole setting.
  let bounds: ClusterBounds
  let views: ViewStructure<N>?
  let byzantineNodes: NodeSet
  let isFair: Bool
  let evaluatePropositions: @Sendable (Int, N) -> UInt64
  let shouldStop: @Sendable () -> Bool

  var inputs = Interner<PendingInput<N.S>>()
  var inputEncodings: [[UInt8]] = []
  var inputSummaries: [InputSummary] = []
  var snapshots = Interner<NodeSnapshot<N>>()
  var snapshotLetters: [UInt64] = []
  var snapshotSummaries: [SnapshotSummary] = []
  /// The interned inboxes. Each lists the IDs of a node's pending messages and timers.
  var inboxes = Interner<[UInt32]>()
  /// The local states, by ID. A global state holds one such ID per node.
  private(set) var locals: [LocalState] = []
  private(set) var localKeys: [Fingerprint128] = []
  private(set) var localLetters: [UInt64] = []
  private var localIDs = LookupTable<UInt64, UInt32>()
  var environments = EnvironmentTables()

  var monitors: MonitorStates<N.S.Fact>
  var stepMonitor: StepMonitorStates<N>?
  /// The monitors for the `until` formulas of a prefix. They are not part of a state.
  var goals: MonitorStates<N.S.Fact>

  /// The results of all node steps computed so far.
  var results: [StepResult] = []
  /// The results by snapshot and input. Table 0 has the steps that do not depend on the time, and
  /// table `tick + 1` has the others.
  var resultCache = [LookupTable<UInt64, IndexRange>()]
  var scratch = ScratchNode<N>(nil, snapshot: nil)
  var sentMessages: [SentMessage] = []
  var moves: [Move]
  var moveCache = LookupTable<UInt64, MoveRange>()
  var compoundMoveCache = LookupTable<UInt64, MoveRange>()
  var compoundParts: [UInt32] = []
  var symmetry: SymmetryTables
  var record = SearchRecord()
  /// The number of events whose results are missing, because the time has run out.
  var interruptions = 0
  private var pollsAfterStop: Int
  var valueNamer = MessageFieldFormatter()

  init(_ setting: ClusterSetting<N>, _ actionTable: ActionTable) {
    (self.setting, self.actionTable, nodes) = (setting, actionTable, setting.nodes)
    runner = NodeRunner(setting.cluster, setting.cryptographer, coalitions: setting.coalitions)
    routes = TwinsRouting(originalCount: setting.cluster.members.count, twins: setting.twins)
    (bounds, views, byzantineNodes) = (setting.bounds, setting.views, setting.byzantineIndices)
    (evaluatePropositions, shouldStop) = (setting.evaluatePropositions, setting.shouldStop)
    (isFair, pollsAfterStop) = (setting.isFair, setting.pollsAfterStop)
    symmetry = SymmetryTables(Permutations(of: setting.interchangeable, among: nodes.count))
    let correct = NodeSet(nodes.indices).subtracting(byzantineNodes)
    monitors = MonitorStates(setting.properties, correct: correct, keepsLetters: setting.isFair)
    goals = MonitorStates(setting.prefixGoals, correct: correct, keepsLetters: false)
    precondition(
      setting.stepMonitor == nil || setting.properties.isEmpty && setting.interchangeable.isEmpty,
      "a step monitor needs an unreduced search of its own")
    stepMonitor = setting.stepMonitor.map(StepMonitorStates.init)
    moves = GlobalMove.allCases.map {
      Move(
        action: actionTable.actionIndex($0.kind, at: 0), local: 0, node: 0, kind: $0.kind,
        isFair: true)
    }
    if !bounds.adversary.nodes.isEmpty, !bounds.adversary.isActive {
      record.reached.insert(ReachedLimit(.perTypeViewSlot))
    }
    recordInitialSymmetricPairs()
    _ = internEnvironment(Environment())
  }

  func withLock<Result>(_ body: () -> Result) -> Result { lock.withLock(body) }

  /// Whether the time has run out. The core then computes no further moves.
  func mustStop() -> Bool {
    if !record.isStopped, shouldStop() {
      record.isStopped = pollsAfterStop == 0
      pollsAfterStop -= 1
    }
    return record.isStopped
  }

  var lastTick: UInt32 { UInt32(bounds.clock?.lastTick ?? 0) }

  func isByzantine(_ nodeIndex: Int) -> Bool { byzantineNodes.contains(NodeID(nodeIndex)) }

  func isAdversary(_ nodeIndex: UInt16) -> Bool {
    bounds.adversary.nodes.contains(NodeID(Int(nodeIndex)))
  }

  // MARK: Interning

  func intern(_ pending: PendingInput<N.S>) -> UInt32 {
    var identity: UInt32?
    if case .timer(let timer, let due) = pending, due > 0 {
      identity = intern(.timer(timer, due: 0))
    }
    let bytes = pending.canonicalBytes
    let id = inputs.intern(bytes: bytes) { pending }
    guard Int(id) == inputEncodings.count else { return id }
    inputEncodings.append(bytes)
    switch pending {
    case .message(let sender, let message):
      inputSummaries.append(
        InputSummary(
          isMessage: true, sender: sender, label: message.label, view: message.view, identity: id,
          due: 0))
    case .timer(let timer, let due):
      inputSummaries.append(
        InputSummary(
          isMessage: false, sender: .max, label: timer.label, view: timer.view,
          identity: identity ?? id, due: due))
    }
    return id
  }

  private func summary(of snapshot: NodeSnapshot<N>) -> SnapshotSummary {
    let id = routes.nodeID(Int(snapshot.nodeIndex))
    let view = snapshot.node.flatMap { views?.view($0) }
    return SnapshotSummary(
      nodeIndex: Int(snapshot.nodeIndex), isUp: snapshot.node != nil,
      mayCrash: bounds.crashes > 0 && bounds.crashing?.contains(id) ?? true,
      mayStart: snapshot.mayStart, timerBudgets: snapshot.timerBudgets,
      isInLastView: view.map { $0 >= (bounds.views ?? .max) - 1 } ?? false,
      hasRequest: snapshot.requestsLeft != 0, receivedForgeries: snapshot.receivedForgeries,
      pendingWrites: snapshot.stores.map { $0.pending.first?.ticket })
  }

  func intern(_ snapshot: NodeSnapshot<N>) -> UInt32 {
    let id = snapshots.intern(bytes: snapshot.canonicalBytes) { snapshot }
    if Int(id) == snapshotLetters.count {
      snapshotSummaries.append(summary(of: snapshot))
      snapshotLetters.append(
        snapshot.node.map { evaluatePropositions(Int(snapshot.nodeIndex), $0) } ?? 0)
    }
    return id
  }

  /// Interns a node's local state before its first start.
  func internUnstartedState(at nodeIndex: Int) -> UInt32 {
    let trigger = setting.requests.first { $0.node.index == nodeIndex }
    let snapshot = NodeSnapshot<N>(
      nodeIndex: UInt16(nodeIndex), stores: nodes[nodeIndex].stores.map { _ in .init() },
      timerBudgets: bounds.timerBudgets, requestsLeft: trigger == nil ? 0 : trigger?.count)
    return internLocalState(snapshot: intern(snapshot), inbox: internInbox([], at: nodeIndex))
  }

  func internLocalState(snapshot: UInt32, inbox: UInt32) -> UInt32 {
    let key = UInt64(snapshot) << 32 | UInt64(inbox)
    if let known = localIDs[key] { return known }
    let id = UInt32(locals.count)
    localIDs.insert(key, id)
    locals.append(LocalState(snapshot: snapshot, inbox: inbox))
    let (own, waiting) = (snapshots.fingerprintOfValue(snapshot), inboxes.fingerprintOfValue(inbox))
    localKeys.append(
      Fingerprint128(high: own.high &+ waiting.high, low: own.low &+ waiting.low))
    localLetters.append(snapshotLetters[Int(snapshot)])
    return id
  }

  /// Returns the input IDs of a local state, in canonical order.
  func inbox(of local: UInt32) -> [UInt32] { inboxes[locals[Int(local)].inbox] }

  func internInbox(_ inbox: [UInt32], at nodeIndex: Int) -> UInt32 {
    inboxes.intern(bytes: encoding(of: inbox, tag: UInt32(nodeIndex))) { inbox }
  }

  /// Encodes a list of inputs by their fingerprints, after a tag.
  func encoding(of list: [UInt32], tag: UInt32) -> [UInt8] {
    var writer = CanonicalWriter(capacity: 16 * list.count + 8)
    writer.put(tag)
    for input in list {
      let key = inputs.fingerprintOfValue(input)
      writer.put(key.high)
      writer.put(key.low)
    }
    return writer.bytes
  }
}
