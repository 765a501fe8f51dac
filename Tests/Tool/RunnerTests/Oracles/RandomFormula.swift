/// A formula over the facts of ``TableSystem``. It shares no code with `TemporalLogic`.
indirect enum PlainFormula {
  /// `test` gets a letter and the value of x. `kind` is set if the atom is a fact that names x.
  case atom(String, kind: Int?, test: (_ letter: Int, _ x: Int) -> Bool)
  case unary(String, PlainFormula)
  case binary(PlainFormula, String, PlainFormula)

  var text: String {
    switch self {
    case .atom(let text, _, _): text
    case .unary(let name, let operand): "(\(name) \(operand.text))"
    case .binary(let left, let name, let right): "(\(left.text) \(name) \(right.text))"
    }
  }

  /// The formula and all its parts, each after its operands.
  var parts: [PlainFormula] {
    switch self {
    case .atom: [self]
    case .unary(_, let operand): operand.parts + [self]
    case .binary(let left, _, let right): left.parts + right.parts + [self]
    }
  }

  var name: String {
    switch self {
    case .atom: ""
    case .unary(let name, _), .binary(_, let name, _): name
    }
  }

  var isPast: Bool { ["O", "H", "S", "T"].contains(name) }
  var isFuture: Bool { ["F", "G", "U", "W", "R", "M"].contains(name) }

  static func boolean(_ a: Bool, _ name: String, _ b: Bool) -> Bool {
    switch name {
    case "!": !b
    case "&": a && b
    case "|": a || b
    case "->": !a || b
    case "<->": a == b
    default: a != b
    }
  }

  /// Evaluates the formula on the word that repeats `loop` after `stem`, by the definitions.
  func holds(stem: [Int], loop: [Int], x: Int) -> Bool {
    // Each past operator needs one more round before its values repeat.
    let word = stem + (0...parts.count(where: \.isPast) + 1).flatMap { _ in loop }
    return values(word, loopStart: word.count - loop.count, x: x)[0]
  }

  private func values(_ word: [Int], loopStart: Int, x: Int) -> [Bool] {
    let (a, b): ([Bool], [Bool])
    switch self {
    case .atom(_, _, let test): return word.map { test($0, x) }
    case .unary(_, let operand):
      b = operand.values(word, loopStart: loopStart, x: x)
      a = b
    case .binary(let left, _, let right):
      a = left.values(word, loopStart: loopStart, x: x)
      b = right.values(word, loopStart: loopStart, x: x)
    }
    return word.indices.map { now in
      guard isPast || isFuture else { return Self.boolean(a[now], name, b[now]) }
      let times =
        isPast ? Array((0...now).reversed()) : Array(now..<word.count) + (loopStart..<word.count)
      return switch name {
      case "F", "O": times.contains { b[$0] }
      case "G", "H": times.allSatisfy { b[$0] }
      case "U", "S", "W": times.first { b[$0] || !a[$0] }.map { b[$0] } ?? (name == "W")
      default: times.first { a[$0] || !b[$0] }.map { b[$0] } ?? (name != "M")
      }
    }
  }
}

/// A random formula, perhaps with a quantifier over x.
struct RandomFormula {
  enum Quantifier: String {
    case none = ""
    case occurring = "forall x: "
    case range = "forall x in 0..1: "
    /// No fact has the value 2.
    case widerRange = "forall x in 1..2: "
  }

  private typealias Fact = TableSystem.Fact

  let quantifier: Quantifier
  private(set) var body = PlainFormula.atom("true", kind: nil) { _, _ in true }
  private let kinds: [Int]
  private let hasCrashes: Bool

  var text: String { quantifier.rawValue + body.text }

  /// The formulas that must all hold, each with its value of x.
  var instances: [(formula: PlainFormula, x: Int)] {
    switch quantifier {
    case .none: return [(body, 0)]
    case .range: return [(body, 0), (body, 1)]
    case .widerRange: return [(body, 1), (body, 2)]
    case .occurring:
      let named = namedKinds
      let occurs = PlainFormula.atom("occurs", kind: nil) { letter, x in
        named.contains { letter & Fact.bit($0, value: x) != 0 }
      }
      return [0, 1].map { (.binary(.unary("F", occurs), "->", body), $0) }
    }
  }

  private var namedKinds: [Int] {
    body.parts.compactMap { if case .atom(_, let kind, _) = $0 { kind } else { nil } }
  }

  init(_ table: Table, _ dice: inout Dice) {
    kinds = table.kinds
    hasCrashes = table.crashes > 0
    quantifier =
      kinds.contains(where: Fact.hasField) && dice.chance(45)
      ? dice.pick([.range, .widerRange] + Array(repeating: .occurring, count: 5)) : .none
    repeat {
      // The first letter is empty, so it alone would decide most formulas without these shapes.
      body =
        switch dice.below(8) {
        case 0: .unary("G", draw(3, &dice))
        case 1: .unary("F", draw(3, &dice))
        case 2: .unary("G", .unary("F", draw(2, &dice)))
        case 3: .unary("F", .unary("G", draw(2, &dice)))
        case 4: .unary("G", .binary(draw(1, &dice), "->", draw(2, &dice)))
        case 5: .unary("G", .binary(draw(1, &dice), "->", .unary("F", draw(1, &dice))))
        case 6: .binary(.unary("G", .unary("F", draw(1, &dice))), "->", .unary("F", draw(2, &dice)))
        default: draw(3, &dice)
        }
    } while body.parts.count(where: { $0.isPast || $0.isFuture }) > 5
      || quantifier != .none && namedKinds.isEmpty
  }

  private func draw(_ depth: Int, _ dice: inout Dice) -> PlainFormula {
    if depth == 0 || dice.chance(25) {
      return dice.chance(25) ? .unary("!", atom(&dice)) : atom(&dice)
    }
    if dice.chance(40) {
      return .unary(dice.pick(["!", "G", "G", "F", "F", "O", "H"]), draw(depth - 1, &dice))
    }
    let name = dice.pick([
      "&", "&", "|", "|", "->", "<->", "xor", "U", "U", "W", "R", "M", "S", "T",
    ])
    return .binary(draw(depth - 1, &dice), name, draw(depth - 1, &dice))
  }

  private func atom(_ dice: inout Dice) -> PlainFormula {
    if hasCrashes, dice.chance(25) {
      let node = dice.below(2)
      return .atom("crashed(node: \(node))", kind: nil) { letter, _ in
        letter & Fact.bit(Fact.crashed, value: node) != 0
      }
    }
    let kind = dice.pick(kinds + kinds.dropFirst())
    let name = Fact.labels[kind]
    func values(_ kind: Int, in letter: Int) -> [Int] {
      [0, 1].filter { letter & Fact.bit(kind, value: $0) != 0 }
    }
    func closed(_ text: String, _ test: @escaping (Int) -> Bool) -> PlainFormula {
      .atom(text, kind: nil) { letter, _ in test(letter) }
    }
    guard Fact.hasField(kind) else { return closed(name) { !values(kind, in: $0).isEmpty } }
    if quantifier != .none, dice.chance(75) {
      return .atom("\(name)(v: x)", kind: kind) { values(kind, in: $0).contains($1) }
    }
    let number = dice.below(2)
    let other = dice.pick(kinds.filter(Fact.hasField))
    return switch dice.below(6) {
    case 0: closed("\(name)(v: _)") { !values(kind, in: $0).isEmpty }
    case 1: closed("(count y: \(name)(v: y) <= \(number))") { values(kind, in: $0).count <= number }
    case 2:
      closed("(exists y: (\(name)(v: y) & \(Fact.labels[other])(v: y)))") {
        values(kind, in: $0).contains(where: values(other, in: $0).contains)
      }
    default: closed("\(name)(v: \(number))") { values(kind, in: $0).contains(number) }
    }
  }
}
