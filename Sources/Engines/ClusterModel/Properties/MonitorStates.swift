import Determinism
import Machine
import TemporalLogic

/// The layout of the monitors' flags. Each property has two bits: violated, then pending.
enum MonitorFlags {
  /// The mask of the bits that mark a pending liveness obligation.
  static let open: UInt64 = 0xAAAA_AAAA_AAAA_AAAA
}

/// Interns the states of the property monitors. Runs that share a monitor state get the same
/// verdicts for every continuation.
struct MonitorStates<Fact: Canonical & Sendable> {
  /// The facts that one node emits in one step.
  struct FactBatch {
    let facts: [(fact: Fact, latch: FactChange)]
    let node: UInt16
    var order = OrderSensitivity.insensitive
  }

  /// The dependence of the properties on when a fact is emitted.
  enum OrderSensitivity: Comparable {
    /// No property depends on the order.
    case insensitive
    /// Emitting the fact earlier preserves every violation.
    case stricterWhenEarlier
    /// Any change of order may change a verdict.
    case sensitive
  }

  private struct State {
    /// Nil if there are no fact properties.
    var monitor: (any FormulaSetMonitoring<Fact>)?
    var letter: UInt64
    /// The ID of the fact batch that first led to this state from `parent`.
    var lastBatch: UInt32 = 0
    var parent: UInt32 = 0
    var depth: UInt64 = 0
  }

  let properties: [FormulaProperty<Fact>]
  /// The order-sensitive properties, each with a monitor that identifies the facts it observes.
  private let orderSensitive:
    [(property: FormulaProperty<Fact>, monitor: any FormulaSetMonitoring<Fact>)]
  /// Whether emitted facts are never retracted.
  private let factsArePermanent: Bool
  /// For each property, whether any of its events has occurred. Used to detect vacuity.
  var exercised: [Bool]
  /// Whether some property depended on facts that its monitor had discarded.
  var hasDiscarded = false
  private var batches = Interner<FactBatch>()
  private var states = Interner<State>()
  private(set) var letters: [UInt64] = []

  init(_ properties: [Property<Fact>], correct: NodeSet, factsArePermanent: Bool) {
    self.factsArePermanent = factsArePermanent
    self.properties = properties.map { property in
      guard case .formula(let formula) = property.implementation else {
        preconditionFailure("\(property.name) has no formula")
      }
      return formula
    }
    exercised = properties.map { _ in false }
    orderSensitive = self.properties.filter { !$0.ignoresOrder }.compactMap { property in
      FormulaProperty.makeMonitor([property]).map { (property, $0) }
    }
    // ID 0 is reserved for the empty batch and for the initial state.
    _ = batches.intern(bytes: []) { FactBatch(facts: [], node: 0) }
    var monitor = FormulaProperty.makeMonitor(self.properties)
    monitor?.disableFingerprintStorage()
    monitor?.runDidStart(correct: correct)
    _ = intern(State(monitor: monitor, letter: 0))
  }

  mutating func markPropertiesExercised(_ properties: [Bool]) {
    for index in exercised.indices where properties[index] { exercised[index] = true }
  }

  var keys: [Fingerprint128] { states.keys }
  var batchCount: Int { batches.count }

  /// Interns the facts of a step. Returns 0 if no property observes any of them.
  mutating func intern(_ facts: [(fact: Fact, latch: FactChange)], at nodeIndex: Int) -> UInt32 {
    guard let monitor = states[0].monitor else { return 0 }
    let facts = facts.filter { monitor.isRelevant($0.fact) }
    if facts.isEmpty { return 0 }
    var writer = CanonicalWriter(capacity: 128)
    writer.put(UInt16(nodeIndex))
    for (fact, latch) in facts {
      writer.encode(fact)
      writer.put(latch.rawValue)
    }
    let order = facts.map { self.orderSensitivity(of: $0.fact) }.max() ?? .insensitive
    return batches.intern(bytes: writer.bytes) {
      FactBatch(facts: facts, node: UInt16(nodeIndex), order: order)
    }
  }

  private func orderSensitivity(of fact: Fact) -> OrderSensitivity {
    orderSensitive.map { property, monitor -> OrderSensitivity in
      guard monitor.isRelevant(fact) else { return .insensitive }
      guard factsArePermanent, let pulse = monitor.transientPropositionIndex(of: fact) else {
        return .sensitive
      }
      let isHardest =
        !monitor.usesProposition(pulse) || property.preservesViolations(whenEmittedEarlier: pulse)
      return isHardest ? .stricterWhenEarlier : .sensitive
    }.max() ?? .insensitive
  }

  func hasPendingObligation(_ state: UInt32) -> Bool {
    letters[Int(state)] & MonitorFlags.open != 0
  }

  func orderSensitivity(of id: UInt32) -> OrderSensitivity { batches[id].order }

  /// Returns the monitor state after observing a batch of facts.
  mutating func stateAfterFactBatch(_ id: UInt32, in state: UInt32) -> UInt32 {
    let before = states[state]
    guard id != 0, var monitor = before.monitor else { return state }
    let (factBatch, length) = (batches[id], before.depth + 1)
    // Add an empty step after each batch, so that momentary facts (pulses) become false again.
    var moment = RunPosition(step: 2 * length, microseconds: 0, node: factBatch.node)
    for (fact, change) in factBatch.facts {
      monitor.observe(fact, change, at: moment)
    }
    monitor.evaluateStep()
    moment.step += 1
    monitor.advance(to: moment)
    monitor.evaluateStep()
    return self.intern(
      State(monitor: monitor, letter: 0, lastBatch: id, parent: state, depth: length))
  }

  private mutating func intern(_ state: State) -> UInt32 {
    var state = state
    var writer = CanonicalWriter(capacity: 256)
    if let monitor = state.monitor {
      for index in properties.indices {
        let standing = monitor.status(index)
        if standing.isViolated { state.letter |= 1 << UInt64(2 * index) }
        if standing.isPending { state.letter |= 2 << UInt64(2 * index) }
        if standing.dependsOnCollectedFacts { hasDiscarded = true }
        if standing.isExercised { exercised[index] = true }
      }
      if !monitor.encodeState(into: &writer) {
        writer = CanonicalWriter(capacity: 256)
        var known = state
        while known.depth > 0 {
          let key = batches.fingerprintOfValue(known.lastBatch)
          writer.put(key.high)
          writer.put(key.low)
          known = states[known.parent]
        }
      }
    }
    let id = states.intern(bytes: writer.bytes) { state }
    if Int(id) == letters.count { letters.append(state.letter) }
    return id
  }

  /// Encodes all fact batches, and the transition that first reached each monitor state.
  func encode(into writer: inout CanonicalWriter) {
    writer.put(UInt32(batches.count))
    for step in batches.values {
      writer.put(step.node)
      writer.put(UInt32(step.facts.count))
      for (fact, latch) in step.facts {
        writer.encode(fact)
        writer.put(latch.rawValue)
      }
    }
    writer.put(UInt32(states.count))
    for state in states.values {
      writer.put(state.lastBatch)
      writer.put(state.parent)
    }
  }

  /// Rebuilds the monitor states by replaying the saved transitions.
  ///
  /// - Returns: Whether every state received the ID that it had when saved.
  mutating func decode(_ reader: inout CanonicalReader) throws(CanonicalError) -> Bool {
    var steps: [UInt32] = []
    for _ in 0..<(try reader.readElementCount()) {
      let node = try reader.take(UInt16.self)
      var facts: [(Fact, FactChange)] = []
      for _ in 0..<(try reader.readElementCount()) {
        let fact: Fact = try reader.decode()
        let latch = try reader.take(UInt8.self)
        guard let latch = FactChange(rawValue: latch) else {
          throw .unknownTag(UInt64(latch), at: reader.offset - 1)
        }
        facts.append((fact, latch))
      }
      steps.append(intern(facts, at: Int(node)))
    }
    for state in 0..<UInt32(try reader.readElementCount()) {
      let (last, before) = (try reader.take(UInt32.self), try reader.take(UInt32.self))
      guard state > 0 else { continue }
      guard before < state, Int(last) < steps.count,
        stateAfterFactBatch(steps[Int(last)], in: before) == state
      else { return false }
    }
    return true
  }
}
