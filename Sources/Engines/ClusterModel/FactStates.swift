import Determinism
import Machine
import TemporalLogic

/// How properties stand: two bits for each, the first where it is violated, the second where something is open.
enum FactLetter {
  /// The bits that say that something is open.
  static let open: UInt64 = 0xAAAA_AAAA_AAAA_AAAA
}

/// What properties know of runs: one state for all runs that they will check alike from now on.
struct FactStates<Fact: Canonical & Sendable> {
  /// What a step tells.
  struct Told {
    let facts: [(fact: Fact, latch: FactChange)]
    let node: UInt16
    var order = Order.indifferent
  }

  /// Whether a property hears of something that could tell in which order it came.
  enum Order: Comparable {
    /// None does.
    case indifferent
    /// One does that can only be the harder to keep the sooner it is told.
    case hardestFirst
    /// One does.
    case any
  }

  private struct State {
    /// Nil where no property speaks of facts.
    var judge: (any FormulaJudge<Fact>)?
    var letter: UInt64
    /// What was told last, to which state, where it was first met; and how often something was told until then.
    var last: UInt32 = 0
    var before: UInt32 = 0
    var length: UInt64 = 0
  }

  let properties: [FormulaProperty<Fact>]
  /// Those to whom the order matters, each with what hears what it speaks of.
  private let ordered: [(property: FormulaProperty<Fact>, judge: any FormulaJudge<Fact>)]
  /// Whether nothing that was told is ever taken back.
  private let isLasting: Bool
  /// Of each property, whether something happened that it speaks of.
  var exercised: [Bool]
  /// Whether some property depended on facts that its monitor had discarded.
  var hasDiscarded = false
  private var told = Interner<Told>()
  private var states = Interner<State>()
  private(set) var letters: [UInt64] = []

  /// - Parameters:
  ///   - correct: Whose facts are emitted.
  ///   - isLasting: Whether nothing that was told is ever taken back.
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
    // Number 0: nothing is told, or was.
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
  /// How many things steps have told.
  var toldCount: Int { told.count }

  /// The number of what a step tells; 0 for nothing, or nothing that somebody asks for.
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

  /// Whether something is open in a state.
  func hasOpen(_ state: UInt32) -> Bool { letters[Int(state)] & FactLetter.open != 0 }

  /// Whether it may matter to a property when something is told.
  func order(of number: UInt32) -> Order { told[number].order }

  /// The state after something was told.
  mutating func tell(_ number: UInt32, to state: UInt32) -> UInt32 {
    let before = states[state]
    guard number != 0, var judge = before.judge else { return state }
    let (told, length) = (told[number], before.length + 1)
    // Every step is followed by one that tells nothing, in which pulses have ended.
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

  /// Everything that was told, and to which state, in the order in which states were met.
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

  /// Tells it again.
  ///
  /// - Returns: Whether all states have the numbers that they had.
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
