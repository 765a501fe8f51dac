import NocturneDeterminism
import NocturneMachine
import NocturneTemporalLogic

/// The attributes of a monitor state that a search reads.
struct MonitorSummary: Sendable {
  /// The violated properties, as a bit set.
  var violations: UInt64 = 0
  /// Whether a liveness obligation is open.
  var isPending = false
  /// Whether a pulse of the last step still holds, so that even a step without facts changes the
  /// monitor state.
  var hasPulse = false
}

extension FactChange: Canonical {}

@Canonical
struct EmittedFact<Fact: Canonical & Sendable>: Canonical {
  let fact: Fact
  let change: FactChange
}

/// Interns the states of the property monitors. Runs that share a monitor state get the same
/// verdicts for every continuation.
final class MonitorStates<Fact: Canonical & Sendable>: AnyMonitorStates {
  /// The facts that one node emits in one step.
  @Canonical
  struct FactBatch: Canonical {
    let facts: [EmittedFact<Fact>]
    let node: UInt16
    var change: NodeChange?
  }

  struct State {
    /// Nil if there are no formulas.
    var formulas: (any FormulaSetMonitoring<Fact>)?
    var others: [any SearchMonitor<Fact>] = []
    /// The ID of the fact batch that first led to this state from `parent`.
    var lastBatch: UInt32 = 0
    var parent: UInt32 = 0
    var depth: UInt64 = 0
  }

  /// The index of each formula among all properties, followed by that of each other monitor.
  private let positions: [Int]
  /// Whether each state has the exact facts of the last step, as temporal formulas need them.
  private let keepsLetters: Bool
  /// For each property, whether any of its events has occurred. Used to detect vacuity.
  private(set) var exercised: [Bool]
  /// Whether some property depended on facts that its monitor had discarded.
  private(set) var hasDiscarded = false
  /// For each property, the first `PropertyStatus.doubt` of any state.
  private(set) var doubts: [String?]
  private(set) var hasLastingPulse = false
  private var batches = Interner<FactBatch>()
  private(set) var states = Interner<State>()
  /// The first steps of the search, for a ``ProjectionMergeTest``.
  private(set) var steps: [ProjectionMergeTest<Fact>.Step] = []
  /// The facts that ``LatchedFacts`` uses, by what they add to the first state.
  private var distinctFacts = Interner<EmittedFact<Fact>>()
  private let properties: [Property<Fact>]
  private(set) var summaries: [MonitorSummary] = []

  /// - Precondition: There are at most 64 properties, and a search can check each.
  init(_ properties: [Property<Fact>], rules: ClusterRules, keepsLetters: Bool, hasCrashes: Bool) {
    self.keepsLetters = keepsLetters
    self.properties = properties
    exercised = properties.map { _ in false }
    doubts = properties.map { _ in nil }
    positions =
      properties.indices.filter { properties[$0].formula != nil }
      + properties.indices.filter { properties[$0].formula == nil }
    var first = State(formulas: FormulaProperty.makeMonitor(properties.compactMap(\.formula)))
    first.others = properties.filter { $0.formula == nil }.compactMap { $0.makeSearchMonitor?() }
    first.formulas?.prepareForSearch(keepsAllFacts: keepsLetters, hasCrashes: hasCrashes)
    first.formulas?.startRun(under: rules)
    // ID 0 is reserved for the empty batch and for the initial state.
    _ = batches.intern(bytes: []) { FactBatch(facts: [], node: 0) }
    _ = intern(first)
  }

  var keys: [Fingerprint128] { states.keys }
  var canonicalBytes: Int { states.canonicalBytes }
  var batchCount: Int { batches.count }

  var isStateless: Bool { properties.allSatisfy { $0.formula?.isStateless != false } }

  var orderedProperties: [String] {
    properties.filter { $0.formula?.isLatchedInvariant != true }.map(\.name)
  }

  func factIDs(in batch: UInt32) -> [UInt32] {
    batches[batch].facts.map { each in
      var formulas = states[0].formulas
      formulas?.observe(each.fact, each.change, at: RunPosition(step: 0, microseconds: 0, node: 0))
      var writer = CanonicalWriter(capacity: 256)
      if formulas?.encodeState(into: &writer) != true { writer.encode(each) }
      return distinctFacts.intern(bytes: writer.bytes) { each }
    }
  }

  func batch(ofFacts ids: [UInt32]) -> UInt32 {
    intern(ids.map { distinctFacts[$0] }, at: 0, change: nil)
  }

  /// Interns the facts of a step. Returns 0 if no property observes any of them.
  func intern(_ facts: [EmittedFact<Fact>], at nodeIndex: Int, change: NodeChange?) -> UInt32 {
    if facts.isEmpty, change == nil { return 0 }
    let first = states[0]
    let change = change.flatMap { first.formulas?.isAffected(by: $0) == true ? $0 : nil }
    let facts = facts.filter { each in
      first.formulas?.isRelevant(each.fact) == true
        || first.others.contains { $0.isRelevant(each.fact) }
    }
    if facts.isEmpty, change == nil { return 0 }
    var writer = CanonicalWriter(capacity: 128)
    // No node has such an index, so the bytes are unique.
    if let change { writer.put(UInt16.max - UInt16(change.rawValue)) }
    writer.put(UInt16(nodeIndex))
    for fact in facts { writer.encode(fact) }
    return batches.intern(bytes: writer.bytes) {
      FactBatch(facts: facts, node: UInt16(nodeIndex), change: change)
    }
  }

  /// Returns the monitor state after a step with a batch of facts.
  func stateAfterFactBatch(_ id: UInt32, in state: UInt32) -> UInt32 {
    guard id != 0 || summaries[Int(state)].hasPulse else { return state }
    var next = states[state]
    next.lastBatch = id
    next.parent = state
    if !advance(&next, by: id) { hasLastingPulse = true }
    let target = intern(next)
    if steps.count < StepLog.maxSteps {
      steps.append(.init(source: state, batch: id, target: target))
    }
    return target
  }

  /// Takes a step with a batch of facts. Returns false if a pulse must last until the next step.
  func advance(_ next: inout State, by id: UInt32) -> Bool {
    next.depth += 1
    let moment = RunPosition(step: next.depth, microseconds: 0, node: batches[id].node)
    next.formulas?.advance(to: moment)
    if batches[id].change == .restart { next.formulas?.observe(.restart, at: moment) }
    for each in batches[id].facts {
      next.formulas?.observe(each.fact, each.change, at: moment)
      for index in next.others.indices { next.others[index].observe(each.fact, each.change) }
    }
    if batches[id].change == .crash { next.formulas?.observe(.crash, at: moment) }
    next.formulas?.evaluateStep()
    // For most formulas it does not matter when a pulse ends, and ending it now saves states.
    return keepsLetters || next.formulas?.endPulsesIfIrrelevant() != false
  }

  func testMergedStates(shouldStop: () -> Bool) -> MergeVerdict? {
    var test = ProjectionMergeTest(self)
    return test.run(shouldStop: shouldStop)
  }

  private func intern(_ state: State) -> UInt32 {
    var summary = MonitorSummary(hasPulse: state.formulas?.hasPulses ?? false)
    let formulaCount = positions.count - state.others.count
    let statuses = (0..<formulaCount).compactMap { state.formulas?.status($0) }
    for (position, status) in zip(positions, statuses + state.others.map(\.status)) {
      if status.isViolated { summary.violations |= 1 << UInt64(position) }
      if status.isPending { summary.isPending = true }
      if status.dependsOnCollectedFacts { hasDiscarded = true }
      doubts[position] = doubts[position] ?? status.doubt
      if status.isExercised { exercised[position] = true }
    }
    var writer = CanonicalWriter(capacity: 256)
    if state.formulas?.encodeState(into: &writer) == false {
      writer = CanonicalWriter(capacity: 256)
      var known = state
      while known.depth > 0 {
        let key = batches.fingerprintOfValue(known.lastBatch)
        writer.put(key.high)
        writer.put(key.low)
        known = states[known.parent]
      }
    }
    for monitor in state.others { monitor.encodeState(into: &writer) }
    let id = states.intern(bytes: writer.bytes) { state }
    if Int(id) == summaries.count { summaries.append(summary) }
    return id
  }

  /// Returns the instances of a formula: for each binding that occurs, its letter in each state.
  func instances(of property: Int) -> [[UInt64]] {
    guard let formula = positions.firstIndex(of: property) else { return [] }
    let monitors = states.values.compactMap(\.formulas)
    // The order of the states is deterministic, because a search for liveness has one worker.
    var bindings: [FactValues] = []
    for binding in monitors.flatMap({ $0.bindings(of: formula) }) where !bindings.contains(binding)
    {
      bindings.append(binding)
    }
    return bindings.map { binding in monitors.map { $0.letter(of: formula, for: binding) } }
  }

  /// Encodes all fact batches, and the transition that first reached each monitor state.
  func encode(into writer: inout CanonicalWriter) {
    writer.encode(exercised)
    writer.encode(batches.values)
    writer.encode(states.values.map(\.lastBatch))
    writer.encode(states.values.map(\.parent))
  }

  /// Rebuilds the monitor states by replaying the saved transitions.
  ///
  /// - Returns: Whether every state received the ID that it had when saved.
  func decode(_ reader: inout CanonicalReader) throws(CanonicalError) -> Bool {
    let saved: [Bool] = try reader.decode()
    let ids = (try reader.decode() as [FactBatch]).map {
      intern($0.facts, at: Int($0.node), change: $0.change)
    }
    let lastBatches: [UInt32] = try reader.decode()
    let parents: [UInt32] = try reader.decode()
    for (state, (last, parent)) in zip(lastBatches, parents).enumerated().dropFirst() {
      guard parent < state, last < ids.count,
        stateAfterFactBatch(ids[Int(last)], in: parent) == state
      else { return false }
    }
    guard saved.count == exercised.count else { return false }
    exercised = saved
    return true
  }
}

extension FormulaSetMonitoring {
  /// Formulas do not know the second copy of a Twins node.
  mutating func startRun(under rules: ClusterRules) {
    let originals = NodeSet(0..<rules.routes.originalCount)
    runWillStart(byzantine: rules.byzantineNodes.intersection(originals))
    runDidStart(correct: rules.correctNodes)
  }
}
