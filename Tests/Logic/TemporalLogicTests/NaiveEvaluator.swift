import NocturneDeterminism

/// The facts that hold at one position of a run.
struct Snapshot {
  var facts: [(name: String, values: [UInt64])] = []
  var time: UInt64

  /// The matching facts. Nil matches any value.
  func matches(_ name: String, _ pattern: [UInt64?]) -> [[UInt64]] {
    facts.filter { $0.name == name && zip($0.values, pattern).allSatisfy { $1 ?? $0 == $0 } }
      .map(\.values)
  }
}

/// A formula over the toy facts and the variable x. It is evaluated by the definitions, position by
/// position, and shares no code with the monitors.
indirect enum NaiveFormula {
  /// A fact whose first value is `x`, `_` or a number.
  case fact(String, String)
  /// At least two different facts `v(x, _)` hold.
  case twice
  case not(NaiveFormula)
  /// `F`, `G`, `O` or `H`.
  case unary(String, NaiveFormula)
  /// `&`, `|`, `->`, `U`, `W`, `R` or `S`.
  case binary(String, NaiveFormula, NaiveFormula)
  /// `F` or `G` with a bound in microseconds.
  case bounded(String, UInt64, NaiveFormula)

  var text: String {
    switch self {
    case .fact("go", _): "go"
    case .fact(let name, let value): "\(name)(x: \(value))"
    case .twice: "(count y: v(x: x, y: y) >= 2)"
    case .not(let inner): "!\(inner.text)"
    case .unary(let name, let inner): "(\(name) \(inner.text))"
    case .binary(let name, let left, let right): "(\(left.text) \(name) \(right.text))"
    case .bounded(let name, let bound, let inner): "(\(name)[<=\(bound)us] \(inner.text))"
    }
  }

  /// The facts that name x. A value occurs if one of them has it.
  var binders: [String] {
    switch self {
    case .fact(let name, let value): value == "x" && name != "go" ? [name] : []
    case .twice: ["v"]
    case .not(let inner), .unary(_, let inner), .bounded(_, _, let inner): inner.binders
    case .binary(_, let left, let right): left.binders + right.binders
    }
  }

  /// The value at position `i` of a run that stays in its last state until the time `end`.
  ///
  /// With `isLenient`, a bounded `F` holds while its deadline has not passed.
  func holds(_ run: [Snapshot], _ i: Int, x: UInt64, end: UInt64, isLenient: Bool) -> Bool {
    func at(_ formula: NaiveFormula) -> (Int) -> Bool {
      { formula.holds(run, $0, x: x, end: end, isLenient: isLenient) }
    }
    let future = i..<run.count
    let past = 0...i
    switch self {
    case .fact(let name, let value):
      return !run[i].matches(name, [value == "x" ? x : UInt64(value)]).isEmpty
    case .twice: return Set(run[i].matches("v", [x])).count >= 2
    case .not(let p): return !at(p)(i)
    case .unary("F", let p): return future.contains(where: at(p))
    case .unary("G", let p): return future.allSatisfy(at(p))
    case .unary("O", let p): return past.contains(where: at(p))
    case .unary(_, let p): return past.allSatisfy(at(p))
    case .binary("&", let p, let q): return at(p)(i) && at(q)(i)
    case .binary("|", let p, let q): return at(p)(i) || at(q)(i)
    case .binary("->", let p, let q): return !at(p)(i) || at(q)(i)
    case .binary("U", let p, let q):
      return future.contains { at(q)($0) && (i..<$0).allSatisfy(at(p)) }
    case .binary("W", let p, let q):
      return future.allSatisfy { at(p)($0) || (i...$0).contains(where: at(q)) }
    case .binary("R", let p, let q):
      return future.allSatisfy { at(q)($0) || (i..<$0).contains(where: at(p)) }
    case .binary(_, let p, let q):
      return past.contains { at(q)($0) && ($0 + 1..<i + 1).allSatisfy(at(p)) }
    case .bounded("F", let bound, let p):
      return future.contains { at(p)($0) && run[$0].time <= run[i].time + bound }
        || isLenient && end <= run[i].time + bound
    case .bounded(_, let bound, let p):
      // A position lasts until the next one begins, and the bound counts from then.
      let start = i + 1 < run.count ? run[i + 1].time : end
      return future.allSatisfy { at(p)($0) || run[$0].time > start + bound }
    }
  }
}

/// Draws formulas and runs.
struct NaiveGenerator {
  var random: RandomStream

  mutating func below(_ count: Int) -> Int { Int(random.randomBelow(UInt64(count))) }
  mutating func pick<Value>(_ values: [Value]) -> Value { values[below(values.count)] }

  /// A formula with only these operators. `hasVariable` says whether it may name x.
  mutating func formula(depth: Int, _ operators: [String], hasVariable: Bool) -> NaiveFormula {
    if depth == 0 || below(5) == 0 {
      if hasVariable, below(10) == 0 { return .twice }
      let value = pick(hasVariable ? ["x", "x", "x", "_", "0"] : ["_", "0", "1"])
      return .fact(pick(["q", "u", "u", "v", "go"]), value)
    }
    let name = pick(operators)
    // A monitor refuses a future operator inside a past one.
    let inner = Self.past.contains(name) ? Self.boolean + Self.past : operators
    let left = formula(depth: depth - 1, inner, hasVariable: hasVariable)
    if name == "!" { return .not(left) }
    if "FGOH".contains(name) { return .unary(name, left) }
    return .binary(name, left, formula(depth: depth - 1, inner, hasVariable: hasVariable))
  }

  static let boolean = ["!", "&", "|", "->"]
  static let past = ["O", "H", "S"]
  static let future = ["F", "G", "U", "W", "R"]

  /// The steps of a run, each with its time. Some have no facts, and some take no time.
  mutating func steps() -> [(facts: [ToyFact], time: UInt64)] {
    var time: UInt64 = 0
    return (0..<1 + below(9)).map { _ in
      time += pick([0, 1, 1, 2, 5])
      let facts = (0..<pick([0, 1, 1, 1, 2, 3])).map { _ -> ToyFact in
        let x = UInt64(below(3))
        let y = UInt64(below(2))
        return pick([
          ToyFact("q", x), ToyFact("u", x), ToyFact("u", x), ToyFact("v", x, y), ToyFact("v", x, y),
          ToyFact("v", x, y, isRevoked: true), ToyFact("v", x, y, isRevoked: true), ToyFact("go"),
        ])
      }
      // A fact that its own step takes back has never held.
      return (
        facts.filter { fact in
          !facts.contains { $0.isRevoked && !fact.isRevoked && $0.values == fact.values }
        }, time
      )
    }
  }
}
