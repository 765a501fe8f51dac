import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneOutcomes
import NocturneTemporalLogic

/// A cluster as a transition system for the model checker. It runs the same node code as the
/// simulator.
///
/// A state is a row of words: one local state ID per node, the remaining budgets, the monitor state
/// ID, and an incrementally updated sum of fingerprints. The ID of the environment follows if there
/// is a clock or an adversary. IDs depend on the order of discovery, so ordering and fingerprints
/// use canonical bytes instead. Node steps are cached, so most transitions only change a few words.
package struct ClusterSystem: CompiledModel {
  package let width: Int
  package let actions: [String]
  /// The state predicates, followed by `NAME_violated` for each property over facts.
  package let propositions: [String]
  /// For a property over facts, this is the invariant that no finite run has violated it. If that
  /// does not decide it, ``checkLiveness(_:_:)`` does.
  package let properties: [ModelProperty]

  let factProperties: [String]
  let shared: LockedTables
  let actionTable: ActionTable
  let nodeCount: Int
  /// The index of the state word that holds the remaining fault and request budgets.
  var budgetWord: Int { nodeCount }
  /// The index of the state word that holds the ID of the property monitors' state.
  var monitorWord: Int { nodeCount + 1 }
  /// The index of the two state words that hold the sum of the other fingerprints.
  var sumWord: Int { nodeCount + 2 }
  var environmentWord: Int { nodeCount + 4 }
  let hasEnvironment: Bool
  let hasConnections: Bool
  let routes: TwinsRouting
  let bounds: ClusterBounds
  let lastTick: UInt32
  private let firstMonitorBit: UInt64
  /// Whether the system has what liveness needs: idle moves, and the exact facts of each step.
  let isFair: Bool
  /// Whether a run continues after GST. The row then ends with three words for that.
  let stabilises: Bool
  /// Whether the successors of a state include the idle moves that fairness needs.
  var emitsIdleMoves = false
  /// Whether each step joins a node's invisible moves with its next visible move.
  var isCompound = false
  /// Whether this worker has recorded that the request budget withheld a request.
  var hasWithheldRequest = false

  var cache = WorkerCache()
  /// The cached moves of each local state under the conditions with ID 0.
  var moveCache: [MoveRange] = []
  var conditionalMoveCache = LookupTable<UInt64, LocalMoves>()
  var addInputCache = LookupTable<UInt64, UInt32>()
  var monitorCache = LookupTable<UInt64, UInt32>()
  var environmentCache = LookupTable<UInt64, UInt32>()
  var canonicaliser: SymmetryCanonicaliser
  /// The runs that end in the initial states: the nodes' starts, and the prefix if there is one.
  var initialRuns: [PartialRun] = []
  /// For each of ``initialRuns``, the state in which the prefix begins; empty without a prefix.
  var prefixStarts: [[UInt32]] = []

  /// - Precondition: A search can check each fact property. There are at most 63 propositions,
  ///   counting one for each fact property.
  package init<N: Node>(_ setting: ClusterSetting<N>) {
    let rules = ClusterRules(setting)
    let meter = SearchMeter(shouldStop: setting.shouldStop, pollsAfterStop: setting.pollsAfterStop)
    let steps = StepTable(LocalStates(rules), meter)
    let permutations = Permutations(of: setting.interchangeable, among: rules.nodeIndices.count)
    shared = LockedTables(SearchTables(steps, TypedCode(NodeSteps(setting, steps)), permutations))
    canonicaliser = SymmetryCanonicaliser(permutations)
    actionTable = rules.actionTable
    routes = rules.routes
    lastTick = rules.lastTick
    nodeCount = actionTable.nodeNames.count
    bounds = setting.bounds
    actions = actionTable.names
    hasEnvironment = bounds.clock != nil || bounds.adversary.isActive
    hasConnections = !rules.connectedNodes.isEmpty
    isFair = setting.isFair
    stabilises = rules.stabilises
    width = nodeCount + 4 + (hasEnvironment ? 1 : 0) + (stabilises ? 3 : 0)
    firstMonitorBit = UInt64(setting.propositions.count)
    var invariants = setting.properties.map {
      ModelProperty($0.name, .always, "!\($0.name)_violated", about: $0.meaning, tla: $0.tla)
    }
    var flags = setting.properties.map { "\($0.name)_violated" }
    if let spec = setting.stepMonitor?.initialResult {
      let about = "\(spec.name) allows every step, and not all steps are stutters"
      invariants = [ModelProperty(spec.property, .always, "!mismatch", about: about)]
      flags = ["mismatch"]
    }
    propositions = setting.propositions.map(\.name) + flags
    properties = setting.modelProperties + invariants
    factProperties = invariants.map(\.name)
    initialRuns = startAllNodes()
  }

  @inline(never)
  mutating func refreshCache() { shared { $0.refresh(&cache) } }

  func hasTimeRunOut() -> Bool { shared { $0.meter.mustStop() } }

  func summary(of input: UInt32) -> InputSummary { shared { $0.inputs[input] } }

  /// Refreshes the cache if the state contains an ID that this worker has not seen.
  @inline(__always)
  mutating func refreshCacheIfStale(_ row: Span<UInt32>) {
    for nodeIndex in 0..<nodeCount where row[nodeIndex] >= cache.localKeys.count {
      return refreshCache()
    }
    if row[monitorWord] >= cache.monitorKeys.count
      || environment(of: row) >= cache.environmentKeys.count
    {
      refreshCache()
    }
  }

  @inline(__always)
  func environment(of row: Span<UInt32>) -> Int { hasEnvironment ? Int(row[environmentWord]) : 0 }

  /// The clock's reading in a state, in ticks.
  func tick(of row: Span<UInt32>) -> UInt32 { cache.ticks[environment(of: row)] }

  package mutating func truePropositions(in row: Span<UInt32>) -> UInt64 {
    let monitorState = Int(row[monitorWord])
    if monitorState >= cache.monitorSummaries.count { refreshCache() }
    var letter = cache.monitorSummaries[monitorState].violations << firstMonitorBit
    for nodeIndex in 0..<nodeCount {
      let local = Int(row[nodeIndex])
      if local >= cache.localLetters.count { refreshCache() }
      letter |= cache.localLetters[local]
    }
    return letter
  }

  /// Fingerprints the interned values, so that the result does not depend on their IDs.
  @inline(__always)
  package mutating func fingerprint(of row: Span<UInt32>) -> UInt64 {
    var sum = UInt64(row[sumWord + 1]) << 32 | UInt64(row[sumWord])
    if stabilises { sum &+= ~progressAfterGST(in: row).stableHash }
    return (sum &+ UInt64(row[budgetWord]).stableHash).stableHash
  }

  package mutating func fingerprint128(of row: Span<UInt32>) -> Fingerprint128 {
    refreshCacheIfStale(row)
    var high = UInt64(row[budgetWord]) &* 0xD134_2543_DE82_EF95
    let low = fingerprint(of: row)
    high &+= cache.monitorKeys[Int(row[monitorWord])].high
    high &+= cache.environmentKeys[environment(of: row)].high
    for nodeIndex in 0..<nodeCount { high &+= cache.localKeys[Int(row[nodeIndex])].high }
    if stabilises { high &+= progressAfterGST(in: row).stableHash }
    return Fingerprint128(high: (high ^ 0x9E37_79B9_7F4A_7C15).stableHash, low: low)
  }

  /// Encodes the interning tables, the vacuity flags and the limits that were reached.
  package mutating func encodeCheckpointData() -> [UInt8]? {
    record.isStopped ? nil : shared { $0.encode() }
  }

  package mutating func restoreCheckpointData(_ bytes: [UInt8]) -> Bool {
    defer { refreshCache() }
    return shared { $0.restore(bytes) }
  }

  package var memoryBytes: Int { shared { $0.memoryBytes } }

  /// Whether any event of a fact property has occurred in the search so far; nil for other names.
  package func isExercised(_ property: String) -> Bool? {
    factProperties.firstIndex(of: property).map { index in shared { $0.exercised[index] } }
  }

  /// Says which fact the monitor of a property has lost in some state; nil if none.
  package func doubt(about property: String) -> String? {
    factProperties.firstIndex(of: property).flatMap { index in
      shared { $0.typed.monitors.doubts.dropFirst(index).first ?? nil }
    }
  }

  /// The limits that the search has reached so far, and other things that weaken its verdicts.
  package var record: SearchRecord {
    shared {
      var record = $0.meter.record
      record.hasDiscardedFacts = $0.typed.monitors.hasDiscarded
      record.needsSingleSteps = $0.typed.monitors.hasLastingPulse
      return record
    }
  }

  /// Whether the adversary could send a message in any state so far.
  package var hasAdversaryMessages: Bool {
    shared { $0.environments.conditions.values.contains { !$0.forgeries.isEmpty } }
  }

  /// The coverage of the step monitor in the search so far; nil if there is no step monitor.
  package var specResult: SpecResult? { shared { $0.typed.stepMonitor?.result } }

  package var networkName: String? { bounds.network.rawValue }

  /// Always true: a cluster may become idle, so a deadlock is not an error.
  package var mayTerminate: Bool { true }
}
