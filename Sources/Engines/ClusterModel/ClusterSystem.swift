public import Determinism
public import Faults
public import Machine
public import ModelChecking
import Outcomes
import TemporalLogic

/// A cluster as a transition system for the model checker. It runs the same node code as the
/// simulator.
///
/// A state is a row of words: one local state ID per node, the remaining budgets, the monitor state
/// ID, and an incrementally updated sum of fingerprints. IDs depend on the order of discovery, so
/// ordering and fingerprints use canonical bytes instead. Node steps are cached, so most
/// transitions only change a few words.
///
/// The model is untimed: clocks read 0, and a timer that is set may fire at any moment.
public struct ClusterSystem: CompiledModel {
  public internal(set) var width: Int
  public let actions: [String]
  /// The state predicates, followed by `NAME_violated` and `NAME_open` for each fact property.
  public let propositions: [String]
  public let properties: [ModelProperty]
  /// Weak fairness of deliveries, timers, requests, writes and restarts, if the setting asks for
  /// it. Deliveries are fair per link, or per receiver if there are too many links.
  public let fairness: [ActionFairness]
  public let network: NetworkSemantics
  /// Whether the ``LivenessPremise`` holds, and a sentence about it; nil if there is none.
  public let livenessPremise: (holds: Bool, text: String)?

  private let factProperties: [String]
  var specialised: SpecialisedCore
  var core: any AnyClusterCore { specialised.erased }
  public let usesHints: Bool
  let actionTable: ActionTable
  let nodeCount: Int
  /// The index of the state word that holds the remaining fault and request budgets.
  var budgetWord: Int { nodeCount }
  /// The index of the state word that holds the ID of the property monitors' state.
  var monitorWord: Int { nodeCount + 1 }
  /// The index of the two state words that hold the sum of the node and monitor fingerprints.
  var sumWord: Int { nodeCount + 2 }
  let routes: TwinsRouting
  let initialBudgets: UInt32
  /// Whether the adversary learns from other nodes' messages.
  let overhears: Bool
  private let firstMonitorBit: UInt64
  /// Whether liveness is checked after GST.
  public let stabilises: Bool
  private let fairnessByAction: [UInt64]
  /// Whether each step joins a node's invisible moves with its next visible move.
  var isCompound = false

  var cache = WorkerCache()
  /// The cached moves of each local state; `.unknown` until first needed.
  private var moveCache: [IndexRange] = []
  private var addInputCache = LookupTable<UInt64, UInt32>()
  var dropObsoleteCache = LookupTable<UInt64, UInt32>()
  private var monitorCache = LookupTable<UInt64, UInt32>()
  var canonicaliser: SymmetryCanonicaliser
  /// Generates the successors if this system is the ``condensed`` reduction; otherwise nil.
  var condensedSteps: CondensedSteps?
  var prefix: [PrefixStep] = []
  /// The runs whose last states are the initial states; empty without a prefix.
  var prefixRuns: [PrefixRun] = []

  /// - Precondition: Every fact property is a formula. There are at most 64 propositions, counting
  ///   two for each fact property.
  public init<N: Node>(_ setting: ClusterSetting<N>) {
    let actionTable = setting.actionTable
    self.actionTable = actionTable
    specialised = SpecialisedCore(ClusterCore(setting, actionTable))
    canonicaliser = SymmetryCanonicaliser(specialised.erased.permutations)
    usesHints = setting.hints != nil
    nodeCount = actionTable.nodeNames.count
    routes = TwinsRouting(originalCount: setting.cluster.members.count, twins: setting.twins)
    width = nodeCount + 4
    actions = actionTable.names
    initialBudgets = Budgets.packIntoWord(setting.bounds)
    overhears = !setting.overheard.isEmpty
    firstMonitorBit = UInt64(setting.propositions.count)
    stabilises = setting.stabilises
    let spec = setting.stepMonitor?.initialResult
    propositions =
      setting.propositions.map(\.name)
      + setting.properties.flatMap { ["\($0.name)_violated", "\($0.name)_open"] }
      + (spec == nil ? [] : ["mismatch"])
    properties =
      setting.modelProperties + setting.properties.map(Self.makeModelProperty)
      + (spec.map { [Self.makeModelProperty(of: $0)] } ?? [])
    factProperties = spec.map { [$0.property] } ?? setting.properties.map(\.name)
    network = setting.bounds.network
    livenessPremise = setting.evaluateLivenessPremise()
    fairness = setting.isFair ? Self.makeFairnessConditions(setting, actionTable) : []
    var conditions = [UInt64](repeating: 0, count: actions.count)
    for (bit, condition) in fairness.enumerated() {
      for action in condition.actions { conditions[action] |= 1 << UInt64(bit) }
    }
    fairnessByAction = conditions
  }

  /// Clears this worker's caches, which are invalid after the core is replaced or restricted.
  mutating func clearCaches() {
    (cache, moveCache, dropObsoleteCache) = (WorkerCache(), [], LookupTable())
    (addInputCache, monitorCache) = (LookupTable(), LookupTable())
    canonicaliser = SymmetryCanonicaliser(core.permutations)
  }

  // MARK: Steps

  public mutating func appendInitialStates(to buffer: inout SuccessorBuffer) {
    for row in prefixRuns.isEmpty ? startStates() : prefixRuns.map(\.row) {
      buffer.emit(
        Int(actionTable.actionIndex(.start, at: 0)),
        condensedSteps?.convertToCondensedState(of: row) ?? row)
    }
  }

  /// Starts all nodes in index order. Each combination of their choices gives one state.
  mutating func startStates() -> [[UInt32]] {
    let unstarted = (0..<nodeCount).map { core.unstartedState($0) }
    var rows = [unstarted + [initialBudgets, 0, 0, 0]]
    for nodeIndex in 0..<nodeCount {
      let moveIDs = core.startMoves(of: nodeIndex)
      refreshCache()
      rows = rows.flatMap { row in
        moveIDs.range.map { moveID in
          var next = row
          let move = cache.moves[moveID]
          var draft = next.mutableSpan
          applyMove(move, at: nodeIndex, &draft, isInitial: true)
          // Keep the messages that were sent to this node before it started.
          if row[nodeIndex] != unstarted[nodeIndex] {
            next[nodeIndex] = core.mergeInbox(of: row[nodeIndex], into: next[nodeIndex])
            refreshCache()
          }
          return next
        }
      }
    }
    return rows.map(recomputingFingerprintSum)
  }

  public mutating func appendSuccessors(
    of row: Span<UInt32>, to buffer: inout SuccessorBuffer
  ) {
    if condensedSteps?.appendSuccessors(of: row, to: &buffer) != nil { return }
    if canonicaliser.foundAsymmetry { return buffer.reportFailure() }
    let left = row[budgetWord]
    for nodeIndex in 0..<nodeCount {
      let moveIDs = moves(of: row[nodeIndex])
      for moveID in moveIDs.range {
        let move = cache.moves[moveID]
        let mask = move.cost.mask
        if mask != 0, left & mask == 0 { continue }
        if isCompound {
          buffer.emit(Int(move.action), length: Int(move.length), copying: row) {
            applyMove(move, at: nodeIndex, &$0)
          }
        } else {
          buffer.emit(Int(move.action), copying: row) { applyMove(move, at: nodeIndex, &$0) }
        }
      }
    }
  }

  @inline(__always)
  mutating func moves(of local: UInt32) -> IndexRange {
    let index = Int(local)
    if index < moveCache.count, moveCache[index].count != IndexRange.unknown.count {
      return moveCache[index]
    }
    return fetchAndCacheMoves(of: local)
  }

  @inline(never)
  private mutating func fetchAndCacheMoves(of local: UInt32) -> IndexRange {
    let moveIDs = isCompound ? specialised.compoundMoves(local) : specialised.moves(local)
    refreshCache()
    moveCache += repeatElement(.unknown, count: cache.localKeys.count - moveCache.count)
    moveCache[Int(local)] = moveIDs
    return moveIDs
  }

  @inline(__always)
  mutating func applyMove(
    _ move: Move, at nodeIndex: Int, _ draft: inout MutableSpan<UInt32>, isInitial: Bool = false
  ) {
    setLocalState(nodeIndex, to: move.local, &draft)
    draft[budgetWord] = (draft[budgetWord] &- move.cost.decrement) | move.overheard
    if move.sendCount > 0 {
      let sent = Int(move.firstSend)..<Int(move.firstSend + move.sendCount)
      for index in sent {
        let sentMessage = cache.sentMessages[index]
        let receiver = Int(sentMessage.receiver)
        let after = addInputToInbox(sentMessage.input, to: draft[receiver])
        setLocalState(receiver, to: after, &draft)
      }
      if isCompound && !isInitial {
        for index in sent { dropObsoleteMessages(Int(cache.sentMessages[index].receiver), &draft) }
      }
    }
    if isCompound && !isInitial { dropObsoleteMessages(nodeIndex, &draft) }
    if move.factBatch == 0 { return }
    let monitorState = monitorStateAfterFacts(move.factBatch, in: draft[monitorWord])
    addToFingerprintSum(
      cache.monitorKeys[Int(monitorState)].low &- cache.monitorKeys[Int(draft[monitorWord])].low,
      &draft)
    draft[monitorWord] = monitorState
  }

  /// Sets a node's local state, and updates the fingerprint sum.
  @inline(__always)
  func setLocalState(_ nodeIndex: Int, to local: UInt32, _ draft: inout MutableSpan<UInt32>) {
    let before = draft[nodeIndex]
    if local == before { return }
    addToFingerprintSum(cache.localKeys[Int(local)].low &- cache.localKeys[Int(before)].low, &draft)
    draft[nodeIndex] = local
  }

  @inline(__always)
  private func addToFingerprintSum(_ difference: UInt64, _ draft: inout MutableSpan<UInt32>) {
    let sum = (UInt64(draft[sumWord + 1]) << 32 | UInt64(draft[sumWord])) &+ difference
    draft[sumWord] = UInt32(truncatingIfNeeded: sum)
    draft[sumWord + 1] = UInt32(truncatingIfNeeded: sum >> 32)
  }

  /// Returns the state with its fingerprint sum computed from scratch.
  func recomputingFingerprintSum(_ row: [UInt32]) -> [UInt32] {
    var sum = cache.monitorKeys[Int(row[monitorWord])].low
    for nodeIndex in 0..<nodeCount { sum &+= cache.localKeys[Int(row[nodeIndex])].low }
    return row[..<sumWord] + [
      UInt32(truncatingIfNeeded: sum), UInt32(truncatingIfNeeded: sum >> 32),
    ]
  }

  @inline(__always)
  private mutating func addInputToInbox(_ input: UInt32, to local: UInt32) -> UInt32 {
    let key = UInt64(local) << 32 | UInt64(input)
    if let after = addInputCache[key] { return after }
    let after = specialised.addInput(input, local)
    addInputCache.insert(key, after)
    refreshCache()
    return after
  }

  private mutating func monitorStateAfterFacts(_ factBatch: UInt32, in state: UInt32) -> UInt32 {
    let key = UInt64(state) << 32 | UInt64(factBatch)
    if let after = monitorCache[key] { return after }
    let after = specialised.observeFacts(factBatch, state)
    monitorCache.insert(key, after)
    refreshCache()
    return after
  }

  mutating func refreshCache() { specialised.refreshCache(&cache) }

  // MARK: States

  /// Refreshes the cache if the state contains an ID that this worker has not seen.
  @inline(__always)
  private mutating func refreshCacheIfStale(_ row: Span<UInt32>) {
    for nodeIndex in 0..<nodeCount where row[nodeIndex] >= cache.localKeys.count {
      return refreshCache()
    }
    if row[monitorWord] >= cache.monitorKeys.count { refreshCache() }
  }

  public mutating func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let monitorState = Int(row[monitorWord])
    if monitorState >= cache.monitorLetters.count { refreshCache() }
    var letter = cache.monitorLetters[monitorState] << firstMonitorBit
    for nodeIndex in 0..<nodeCount {
      let local = Int(row[nodeIndex])
      if local >= cache.localLetters.count { refreshCache() }
      letter |= cache.localLetters[local]
    }
    return letter
  }

  /// Returns the propositions of a quiescent state. If liveness is checked after GST, obligations
  /// that are met after GST no longer count as pending.
  public mutating func truePropositions(whenQuiescent row: Span<UInt32>) -> UInt64 {
    let letter = truePropositions(in: row)
    let open = MonitorFlags.open << firstMonitorBit
    if !stabilises || letter & open == 0 { return letter }
    let parts =
      condensedSteps?.nodeStatesAndInboxes(of: row)
      ?? (0..<nodeCount).map { specialised.splitInbox(row[$0]) }
    let afterGST = Int(core.runAfterGST(parts, row[monitorWord]))
    refreshCache()
    // Keep violations that happen after GST, but ignore obligations that first open after GST.
    let after = cache.monitorLetters[afterGST] << firstMonitorBit
    return letter & (~open | after) | after & ~open
  }

  /// Fingerprints the interned values, so that the result does not depend on their IDs.
  @inline(__always)
  public mutating func fingerprint(of row: Span<UInt32>) -> UInt64 {
    let sum = UInt64(row[sumWord + 1]) << 32 | UInt64(row[sumWord])
    return (sum &+ UInt64(row[budgetWord]).stableHash).stableHash
  }

  public mutating func fingerprint128(of row: Span<UInt32>) -> Fingerprint128 {
    // Safe: `UInt32` has no padding. IDs are deterministic, as a condensed search has one worker.
    if condensedSteps != nil { return unsafe Fingerprint.hash128(row.bytes) }
    refreshCacheIfStale(row)
    var high = UInt64(row[budgetWord]) &* 0xD134_2543_DE82_EF95
    let low = fingerprint(of: row)
    high &+= cache.monitorKeys[Int(row[monitorWord])].high
    for nodeIndex in 0..<nodeCount { high &+= cache.localKeys[Int(row[nodeIndex])].high }
    return Fingerprint128(high: (high ^ 0x9E37_79B9_7F4A_7C15).stableHash, low: low)
  }

  public mutating func fairActions(
    takenBy action: Int, from row: Span<UInt32>, to next: Span<UInt32>
  ) -> UInt64 {
    let bits = fairnessByAction[action]
    if bits == 0 || row.indices.allSatisfy({ row[$0] == next[$0] }) { return 0 }
    return bits
  }

  /// Encodes the interning tables and the vacuity flags.
  public mutating func encodeCheckpointData() -> [UInt8] { core.encodeTables() }

  public mutating func restoreCheckpointData(_ bytes: [UInt8]) -> Bool {
    defer { refreshCache() }
    return core.restoreTables(bytes)
  }

  public var memoryBytes: Int { core.memoryBytes }

  public mutating func mergeCoverage(of other: Self) {
    core.mergeCoverageFlags(other.core.exercised, skipped: other.skippedSteps)
  }

  /// Whether any event of a fact property has occurred in the search so far; nil for other names.
  public func isExercised(_ property: String) -> Bool? {
    factProperties.firstIndex(of: property).map { core.exercised[$0] }
  }

  public var skippedSteps: SkippedSteps { core.skippedSteps }

  public var networkName: String? { network.rawValue }

  /// Always true: a cluster may become idle, so a deadlock is not an error.
  public var mayTerminate: Bool { true }
}
