import Determinism
import Machine
import TemporalLogic

/// The layout of the monitors' flags. Each property has two bits: violated, then pending.
enum FactLetter {
  /// The mask of the bits that mark a pending liveness obligation.
  static let open: UInt64 = 0xAAAA_AAAA_AAAA_AAAA
}

/// Interns the states of the property monitors. Runs that share a monitor state get the same
/// verdicts for every continuation.
struct FactStates<Fact: Canonical & Sendable> {
  /// The facts that one node emits in one step.
  struct Told {
    let facts: [(fact: Fact, latch: FactChange)]
    let node: UInt16
    var order = Order.indifferent
  }

  /// The dependence of the properties on when a fact is emitted.
  enum Order: Comparable {
    /// No property depends on the order.
    case indifferent
    /// Emitting the fact earlier can only make the properties harder to satisfy.
    case hardestFirst
    /// Any change of order may change a verdict.
    case any
  }

  private struct State {
    /// Nil if there are no fact properties.
    var judge: (any FormulaJudge<Fact>)?
    var letter: UInt64
    /// The ID of the fact batch that first led to this state from `parent`.
    var last: UInt32 = 0
    var before: UInt32 = 0
    var length: UInt64 = 0
  }

  let properties: [FormulaProperty<Fact>]
  /// The order-sensitive properties, each with a monitor that identifies the facts it observes.
  private let ordered: [(property: FormulaProperty<Fact>, judge: any FormulaJudge<Fact>)]
  /// Whether emitted facts are never retracted.
  private let isLasting: Bool
  /// For each property, whether any of its events has occurred. Used to detect vacuity.
  var exercised: [Bool]
  /// Whether some property depended on facts that its monitor had discarded.
  var hasDiscarded = false
  private var told = Interner<Told>()
  private var states = Interner<State>()
  private(set) var letters: [UInt64] = []

  init(_ properties: [Property<Fact>], correct: NodeSet, isLasting: Bool) {
    self.isLasting = isLasting
    self.properties = properties.map { property in
      guard case .formula(let formula) = property.judge else {
        preconditionFailure("\(property.name) has no formula")
      }
      return formula
    }
    exercised = properties.map { _ in false }
    ordered = self.properties.filter { !$0.ignoresOrder }.compactMap { property in
      FormulaProperty.judge([property]).map { (property, $0) }
    }
    // ID 0 is reserved for the empty batch and for the initial state.
    _ = told.number(of: []) { Told(facts: [], node: 0) }
    var judge = FormulaProperty.judge(self.properties)
    judge?.keepRows()
    judge?.began(correct: correct)
    _ = number(State(judge: judge, letter: 0))
  }

  mutating func exercise(_ properties: [Bool]) {
    for index in exercised.indices where properties[index] { exercised[index] = true }
  }

  var keys: [Fingerprint128] { states.keys }
  var toldCount: Int { told.count }

  /// Interns the facts of a step. Returns 0 if no property observes any of them.
  mutating func number(_ facts: [(fact: Fact, latch: FactChange)], at place: Int) -> UInt32 {
    guard let judge = states[0].judge else { return 0 }
    let facts = facts.filter { judge.hears($0.fact) }
    if facts.isEmpty { return 0 }
    var writer = CanonicalWriter(capacity: 128)
    writer.put(UInt16(place))
    for (fact, latch) in facts {
      writer.encode(fact)
      writer.put(latch.rawValue)
    }
    let order = facts.map { self.order(of: $0.fact) }.max() ?? .indifferent
    return told.number(of: writer.bytes) {
      Told(facts: facts, node: UInt16(place), order: order)
    }
  }

  private func order(of fact: Fact) -> Order {
    ordered.map { property, judge -> Order in
      guard judge.hears(fact) else { return .indifferent }
      guard isLasting, let pulse = judge.pulse(of: fact) else { return .any }
      let isHardest = !judge.speaks(of: pulse) || property.isStrictest(withPulseFirst: pulse)
      return isHardest ? .hardestFirst : .any
    }.max() ?? .indifferent
  }

  /// Whether a liveness obligation is pending in a monitor state.
  func hasOpen(_ state: UInt32) -> Bool { letters[Int(state)] & FactLetter.open != 0 }

  func order(of number: UInt32) -> Order { told[number].order }

  /// Returns the monitor state after observing a batch of facts.
  mutating func tell(_ number: UInt32, to state: UInt32) -> UInt32 {
    let before = states[state]
    guard number != 0, var judge = before.judge else { return state }
    let (told, length) = (told[number], before.length + 1)
    // Add an empty step after each batch, so that momentary facts (pulses) become false again.
    var moment = Moment(step: 2 * length, microseconds: 0, node: told.node)
    for (fact, change) in told.facts {
      judge.observe(fact, change, at: moment)
    }
    judge.settle()
    moment.step += 1
    judge.advance(to: moment)
    judge.settle()
    return self.number(
      State(judge: judge, letter: 0, last: number, before: state, length: length))
  }

  private mutating func number(_ state: State) -> UInt32 {
    var state = state
    var writer = CanonicalWriter(capacity: 256)
    if let judge = state.judge {
      for index in properties.indices {
        let standing = judge.standing(index)
        if standing.isViolated { state.letter |= 1 << UInt64(2 * index) }
        if standing.isOpen { state.letter |= 2 << UInt64(2 * index) }
        if standing.isUnsure { hasDiscarded = true }
        if standing.isExercised { exercised[index] = true }
      }
      if !judge.encodeState(into: &writer) {
        writer = CanonicalWriter(capacity: 256)
        var known = state
        while known.length > 0 {
          let key = told.key(known.last)
          writer.put(key.high)
          writer.put(key.low)
          known = states[known.before]
        }
      }
    }
    let number = states.number(of: writer.bytes) { state }
    if Int(number) == letters.count { letters.append(state.letter) }
    return number
  }

  /// Encodes all fact batches, and the transition that first reached each monitor state.
  func encode(into writer: inout CanonicalWriter) {
    writer.put(UInt32(told.count))
    for step in told.things {
      writer.put(step.node)
      writer.put(UInt32(step.facts.count))
      for (fact, latch) in step.facts {
        writer.encode(fact)
        writer.put(latch.rawValue)
      }
    }
    writer.put(UInt32(states.count))
    for state in states.things {
      writer.put(state.last)
      writer.put(state.before)
    }
  }

  /// Rebuilds the monitor states by replaying the saved transitions.
  ///
  /// - Returns: Whether every state received the ID that it had when saved.
  mutating func decode(_ reader: inout CanonicalReader) throws(CanonicalError) -> Bool {
    var steps: [UInt32] = []
    for _ in 0..<(try reader.takeCount()) {
      let node = try reader.take(UInt16.self)
      var facts: [(Fact, FactChange)] = []
      for _ in 0..<(try reader.takeCount()) {
        let fact: Fact = try reader.decode()
        let latch = try reader.take(UInt8.self)
        guard let latch = FactChange(rawValue: latch) else {
          throw .unknownTag(UInt64(latch), at: reader.offset - 1)
        }
        facts.append((fact, latch))
      }
      steps.append(number(facts, at: Int(node)))
    }
    for state in 0..<UInt32(try reader.takeCount()) {
      let (last, before) = (try reader.take(UInt32.self), try reader.take(UInt32.self))
      guard state > 0 else { continue }
      guard before < state, Int(last) < steps.count, tell(steps[Int(last)], to: before) == state
      else { return false }
    }
    return true
  }
}
