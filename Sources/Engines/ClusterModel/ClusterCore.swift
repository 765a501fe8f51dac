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
  /// The cluster's nodes, followed by the second copies of Twins nodes.
  let nodes: [Cluster<N>.Member]
  let routes: TwinsRouting
  let cryptographer: CryptoProvider
  let bounds: ClusterBounds
  let actionTable: ActionTable
  let requests: [N.S.Timer?]
  /// The correct nodes. Properties observe only their facts.
  let correct: NodeSet
  let grants: [(key: SigningKey, owner: NodeID, holder: NodeID)]
  let diffNodes: (@Sendable (N, N) -> [StateChange])?
  let evaluatePropositions: @Sendable (Int, N) -> UInt64
  let describeNode: @Sendable (N) -> String

  private(set) var forgeries: [Forgery] = []
  let maxForgeriesPerSlot: Int
  /// The IDs of the messages that enable more forgeries once the adversary overhears them.
  private(set) var overheard: [UInt32] = []
  let adversary: NodeSet
  let byzantineNodes: NodeSet

  var inputs = Interner<PendingInput<N.S>>()
  var snapshots = Interner<NodeSnapshot<N>>()
  /// The interned inboxes. Each lists the IDs of a node's pending messages and timers.
  var inboxes = Interner<[UInt32]>()
  /// The local states, by ID. A global state holds one such ID per node.
  private(set) var locals: [LocalState] = []
  private(set) var localKeys: [Fingerprint128] = []
  private(set) var localLetters: [UInt64] = []
  private var localIDs = LookupTable<UInt64, UInt32>()
  var monitors: MonitorStates<N.S.Fact>
  var stepMonitor: StepMonitorStates<N>?
  /// The monitors for the `until` formulas of a prefix. They are not part of a state.
  var goals: MonitorStates<N.S.Fact>
  var snapshotLetters: [UInt64] = []
  var snapshotSummaries: [SnapshotSummary] = []
  var moves: [Move] = []
  var sentMessages: [SentMessage] = []
  var moveCache = LookupTable<UInt64, IndexRange>()
  var compoundMoveCache = LookupTable<UInt64, IndexRange>()
  var compoundParts: [UInt32] = []
  /// The keys of the moves that the search is restricted to; nil for no restriction.
  var allowedMoves: LookupTable<Fingerprint128, Bool>?
  /// The results of all node steps computed so far.
  var results: [StepResult] = []
  var resultCache = LookupTable<UInt64, IndexRange>()
  var inputEncodings: [[UInt8]] = []
  var inputSummaries: [InputSummary] = []
  let setting: ClusterSetting<N>
  /// The reduction hints in use; nil if states are compared exactly.
  let hints: ReductionHints<N>?
  let omissions: OmittedState
  let takesEagerMoves: Bool
  // Stored separately, because reading it through `setting` would copy the whole setting.
  let views: ViewStructure<N>?
  var skipped = SkippedSteps()
  var valueNamer = MessageFieldFormatter()
  /// Whether fairness forces each message to be delivered, and delivery consumes the message.
  let mustConsumeMessages: Bool
  var symmetry: SymmetryTables
  /// The relevance of messages, keyed by snapshot ID and input ID.
  var relevanceCache = LookupTable<UInt64, MessageRelevance>()
  /// The forged messages that have an effect, keyed by the receiver's snapshot ID.
  var forgeryCache = LookupTable<UInt64, [ForgedDelivery]>()

  init(_ setting: ClusterSetting<N>, _ actionTable: ActionTable, _ level: ReductionLevel = .exact) {
    self.setting = setting
    // Hints do not apply to FIFO links, where a skipped message would block later messages.
    hints = level == .exact || setting.bounds.network == .fifo ? nil : setting.hints
    omissions =
      hints == nil
      ? [] : setting.bounds.ignorableFields(resendTimers: setting.views?.resendTimers ?? [])
    takesEagerMoves = level == .condensed
    let groups = level == .exact ? setting.interchangeable : []
    symmetry = SymmetryTables(Permutations(of: groups, among: setting.nodes.count))
    (nodes, cryptographer) = (setting.nodes, setting.cryptographer)
    routes = TwinsRouting(originalCount: setting.cluster.members.count, twins: setting.twins)
    bounds = setting.bounds
    byzantineNodes = setting.byzantineIndices
    self.actionTable = actionTable
    correct = NodeSet(setting.nodes.indices).subtracting(setting.byzantineIndices)
    requests = setting.nodes.indices.map { nodeIndex in
      setting.requests.first { $0.node.index == nodeIndex }?.timer
    }
    evaluatePropositions = setting.evaluatePropositions
    views = setting.views
    mustConsumeMessages = setting.isFair && setting.bounds.network != .set
    describeNode = setting.describeNode
    diffNodes = setting.differences
    monitors = MonitorStates(
      setting.properties, correct: correct, factsArePermanent: setting.bounds.crashes == 0)
    precondition(
      setting.stepMonitor == nil
        || level == .exact && setting.properties.isEmpty && setting.interchangeable.isEmpty,
      "a step monitor needs an unreduced search of its own")
    stepMonitor = setting.stepMonitor.map(StepMonitorStates.init)
    goals = MonitorStates(setting.prefixGoals, correct: correct, factsArePermanent: false)
    (adversary, maxForgeriesPerSlot) = (setting.adversary, setting.maxForgeriesPerSlot)
    let originals = setting.cluster.members
    grants = setting.coalitions.flatMap { nodes in
      nodes.flatMap { owner in
        nodes.compactMap { holder in
          guard owner != holder, let key = originals[Int(owner.index)].key else { return nil }
          return (key, owner, holder)
        }
      }
    }
    overheard = setting.overheard.map { intern(.message($0.message, from: $0.sender.index)) }
    for sender in setting.adversary {
      addForgeries(
        setting.signableMessages(sender), setting.badlySignedMessages(sender), by: sender)
    }
    recordInitialSymmetricPairs()
  }

  /// A message that the adversary can send at any time, once it has overheard any prerequisite.
  struct Forgery {
    let input: UInt32
    let cost: Budgets.Cost
    let sender: NodeID
    /// An ID shared by forged messages with the same sender, type, view and slot.
    let group: Int
    /// Whether this message has more variants than `maxForgeriesPerSlot` lets a node receive.
    var isCounted = false
  }

  private func addForgeries(
    _ messages: [[N.S.Message]], _ badlySigned: [[N.S.Message]], by sender: NodeID
  ) {
    let first = forgeries.count
    var groups: [(label: UInt8, view: UInt32, slot: UInt64, key: UInt64)] = []
    func appendForgery(_ message: N.S.Message, _ cost: Budgets.Cost, group: Int) {
      if !setting.adversaryMaySend(message) { return }
      let input = intern(.message(message, from: sender.index))
      if exceedsViewBound(input) || forgeries[first...].contains(where: { $0.input == input }) {
        return
      }
      forgeries.append(Forgery(input: input, cost: cost, sender: sender, group: group))
    }
    for (messages, cost) in zip(messages, Budgets.Cost.overheard) {
      for message in messages {
        let kind = (message.label, message.view, message.slot, message.conflictKey)
        let group = groups.firstIndex { $0 == kind } ?? groups.count
        if group == groups.count { groups.append(kind) }
        appendForgery(message, cost, group: first + group)
      }
    }
    for index in first..<forgeries.count {
      let alternatives = forgeries[first...].count { $0.group == forgeries[index].group }
      forgeries[index].isCounted = alternatives > maxForgeriesPerSlot
    }
    for (messages, cost) in zip(badlySigned, Budgets.Cost.overheard) {
      // Badly signed messages are exempt from the per-slot limit.
      for message in messages { appendForgery(message, cost, group: .max) }
    }
  }

  /// The options for the condensed search; nil if this cluster does not support that search.
  var condensedOptions: CondensedSearchOptions? {
    // A Byzantine node that runs protocol code may depend on the order of its inputs.
    if hints == nil || byzantineNodes != adversary || nodes.count > 64 { return nil }
    return CondensedSearchOptions(
      isSetNetwork: bounds.network == .set, hasAdversary: !adversary.isEmpty,
      mayDrop: bounds.network != .set && bounds.drops > 0)
  }

  func withLock<Result>(_ body: () -> Result) -> Result { lock.withLock(body) }

  // MARK: Node steps

  /// A node's state and effects after a step, before interning.
  struct RawStepResult {
    var snapshot: NodeSnapshot<N>
    var effects: [Effect<N.S>]
    var log: [String]

    var writes: Bool {
      effects.contains {
        switch $0 {
        case .write, .deleteRecords: true
        default: false
        }
      }
    }
  }

  /// Runs a node's step once for each combination of answers to its nondeterministic choices.
  func runStep(of input: Input<N.S>, at snapshot: NodeSnapshot<N>, isLogged: Bool = false)
    -> [RawStepResult]
  {
    var (outcomes, answers): ([RawStepResult], [Int]?) = ([], [])
    while let given = answers {
      var context = Context<N.S>(
        cryptographer: cryptographer, costs: CostModel(),
        choices: .scripted(answers: given, alternatives: []))
      for grant in grants { context.grantKey(grant.key, of: grant.owner, to: grant.holder) }
      let nodeIndex = Int(snapshot.nodeIndex)
      context.beginStep(
        as: routes.nodeID(nodeIndex), at: .zero, key: nodes[nodeIndex].key,
        nextTicket: snapshot.nextTicket)
      if isLogged { context.logLines = [] }
      var after = snapshot
      // A crashed node restarts from its initial state.
      var node = snapshot.node ?? nodes[nodeIndex].node
      if let schemes = setting.signatureReuse, adversary.contains(NodeID(nodeIndex)),
        case .received(let message, _) = input
      {
        schemes.intercept(&node, message, &context)
      } else {
        node.step(input, &context)
      }
      after.node = node
      after.nextTicket = context.nextTicketNumber
      outcomes.append(
        RawStepResult(snapshot: after, effects: context.effects, log: context.logLines ?? []))
      answers = Self.nextChoiceCombination(given, context.alternatives)
    }
    return outcomes
  }

  /// Returns the next combination of answers in lexicographic order; nil after the last.
  private static func nextChoiceCombination(_ answers: [Int], _ alternatives: [Int]) -> [Int]? {
    var all = alternatives.indices.map { $0 < answers.count ? answers[$0] : 0 }
    while let last = all.popLast() {
      if last + 1 < alternatives[all.count] { return all + [last + 1] }
    }
    return nil
  }

  // MARK: Interning

  func intern(_ pending: PendingInput<N.S>) -> UInt32 {
    let bytes = encoding(of: pending, without: omissions)
    let id = inputs.intern(bytes: bytes) { pending }
    if Int(id) == inputEncodings.count {
      inputEncodings.append(bytes)
      switch pending {
      case .message(_, let sender):
        inputSummaries.append(InputSummary(isMessage: true, sender: sender, timerLabel: 0))
      case .timer(let timer):
        inputSummaries.append(InputSummary(isMessage: false, sender: .max, timerLabel: timer.label))
      }
    }
    return id
  }

  /// Encodes an input for state comparison. A Byzantine message keeps every field, except the
  /// signers of a certificate.
  func encoding(of pending: PendingInput<N.S>, without omissions: OmittedState) -> [UInt8] {
    guard case .message(let message, let sender) = pending else {
      return pending.canonicalEncoding(without: omissions)
    }
    if isByzantine(Int(sender)) {
      guard let kind = setting.signatureReuse?.certificateKind(message) else {
        return pending.canonicalEncoding()
      }
      return [.max, kind]
        + pending.canonicalEncoding(without: omissions.intersection(.certificateSignatures))
    }
    return
      (!omissions.isEmpty && isSenderIndependent(pending) ? .message(message, from: .max) : pending)
      .canonicalEncoding(without: omissions)
  }

  /// Whether the input is a correct node's message whose meaning does not depend on the sender.
  func isSenderIndependent(_ pending: PendingInput<N.S>) -> Bool {
    guard case .message(let message, let sender) = pending, !isByzantine(Int(sender)) else {
      return false
    }
    return setting.hints?.isSenderIndependent(message) ?? false
  }

  func isByzantine(_ nodeIndex: Int) -> Bool { byzantineNodes.contains(NodeID(nodeIndex)) }

  func isAdversary(_ nodeIndex: UInt16) -> Bool { adversary.contains(NodeID(Int(nodeIndex))) }

  /// Encodes a snapshot for state comparison. With hints, durable records count only if the node
  /// may still recover from them.
  private func encoding(of snapshot: NodeSnapshot<N>) -> [UInt8] {
    var omissions = omissibleFields(omissions, for: snapshot)
    if mayCrash(snapshot) {
      // Recovery state affects liveness: it decides which lagging peers the node helps.
      if mustConsumeMessages { omissions.remove(.recoveryState) }
      // Keep the timer budgets, because the node may restart in an earlier view.
      return snapshot.canonicalEncoding(without: omissions, keepsTimers: true)
    }
    let isRead = hints == nil || snapshot.node == nil || isByzantine(Int(snapshot.nodeIndex))
    return (isRead ? snapshot : snapshot.withoutDurableRecords).canonicalEncoding(
      without: omissions)
  }

  /// Returns the kinds of fields in `omissions` that comparison may ignore in this node state.
  func omissibleFields(_ omissions: OmittedState, for snapshot: NodeSnapshot<N>) -> OmittedState {
    if adversary.contains(NodeID(Int(snapshot.nodeIndex))) {
      return omissions.intersection(.certificateSignatures)
    }
    if isByzantine(Int(snapshot.nodeIndex)) { return [] }
    return viewsLeft(for: snapshot) == 0 ? omissions : omissions.subtracting(.timeoutState)
  }

  func mayCrash(_ snapshot: NodeSnapshot<N>) -> Bool {
    if bounds.crashes == 0 || bounds.crashes == 1 && snapshot.hasRestarted { return false }
    return bounds.crashing?.contains(routes.nodeID(Int(snapshot.nodeIndex))) ?? true
  }

  private func summary(of snapshot: NodeSnapshot<N>) -> SnapshotSummary {
    SnapshotSummary(
      nodeIndex: Int(snapshot.nodeIndex), isUp: snapshot.node != nil, mayCrash: mayCrash(snapshot),
      timerBudgets: snapshot.timerBudgets, viewsLeft: viewsLeft(for: snapshot),
      receivedForgeries: snapshot.receivedForgeries,
      pendingWrites: snapshot.stores.map { $0.pending.first?.ticket })
  }

  func fingerprint(of snapshot: NodeSnapshot<N>) -> Fingerprint128 {
    Fingerprint.hash128(encoding(of: snapshot))
  }

  func intern(_ snapshot: NodeSnapshot<N>) -> UInt32 {
    let id = snapshots.intern(bytes: encoding(of: snapshot)) { resettingOmittedFields(snapshot) }
    if Int(id) == snapshotLetters.count {
      snapshotSummaries.append(summary(of: snapshot))
      snapshotLetters.append(
        snapshot.node.map { evaluatePropositions(Int(snapshot.nodeIndex), $0) } ?? 0)
    }
    return id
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

  func inbox(of local: UInt32) -> [UInt32] { inboxContents(locals[Int(local)].inbox) }

  func internInbox(_ inbox: [UInt32], at nodeIndex: Int) -> UInt32 {
    var writer = CanonicalWriter(capacity: 16 * inbox.count + 8)
    writer.put(UInt16(nodeIndex))
    for input in inbox {
      let key = inputs.fingerprintOfValue(input)
      writer.put(key.high)
      writer.put(key.low)
    }
    return inboxes.intern(bytes: writer.bytes) { inbox }
  }

  /// Returns an inbox's input IDs, in canonical order.
  func inboxContents(_ id: UInt32) -> [UInt32] { inboxes[id] }

}
