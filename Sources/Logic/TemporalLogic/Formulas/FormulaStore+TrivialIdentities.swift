extension FormulaStore {
  /// Builds a formula and applies Spot's trivial identities: constants, double negation and equal
  /// operands. Operands of `and` and `or` are flattened, sorted and deduplicated.
  ///
  /// - Source: Duret-Lutz, *Spot's Temporal Logic Formulas* (tl.pdf, version 2.12), §2.2.2 and
  ///   §2.3.3.
  package mutating func makeSimplified(_ op: Operator, _ parts: [FormulaID]) -> FormulaID {
    switch op {
    case .true: return Self.true
    case .false: return Self.false
    case .and, .or: return makeFlattenedAndOr(op, parts)
    case .not: return makeNegation(parts[0])
    case .xor, .implies, .iff: return makeBinaryBoolean(op, parts[0], parts[1])
    case .until, .weakUntil, .release, .strongRelease, .since, .triggered:
      return makeBinaryTemporal(op, parts[0], parts[1])
    case .next, .strongNext, .weakNext, .eventually, .always, .previous, .weakPrevious, .once,
      .historically, .atom:
      return makeUnaryTemporal(op, parts[0])
    }
  }

  private mutating func makeNegation(_ part: FormulaID) -> FormulaID {
    switch topOperator(part) {
    case .true: Self.false
    case .false: Self.true
    case .not: leftOperand(part)
    default: make(.not, part)
    }
  }

  /// Builds a unary temporal formula. `X[!] true`, `Y true` and their duals are not folded, because
  /// their value differs at the ends of a word.
  private mutating func makeUnaryTemporal(_ op: Operator, _ part: FormulaID) -> FormulaID {
    switch op {
    case .next where part == Self.true || part == Self.false: return part
    case .strongNext, .previous: return part == Self.false ? part : make(op, part)
    case .weakNext, .weakPrevious: return part == Self.true ? part : make(op, part)
    case .eventually, .always, .once, .historically:
      if part == Self.true || part == Self.false || topOperator(part) == op { return part }
    default: break
    }
    return make(op, part)
  }

  private mutating func makeBinaryBoolean(
    _ op: Operator, _ left: FormulaID, _ right: FormulaID
  ) -> FormulaID {
    if left == right { return op == .xor ? Self.false : Self.true }
    switch (op, left, right) {
    case (.implies, Self.true, _): return right
    case (.implies, Self.false, _), (.implies, _, Self.true): return Self.true
    case (.implies, _, Self.false): return makeNegation(left)
    case (.iff, Self.true, _), (.xor, Self.false, _): return right
    case (.iff, _, Self.true), (.xor, _, Self.false): return left
    case (.iff, Self.false, _), (.xor, Self.true, _): return makeNegation(right)
    case (.iff, _, Self.false), (.xor, _, Self.true): return makeNegation(left)
    default: break
    }
    if op == .implies { return make(op, left, right) }
    return sortsBefore(right, left) ? make(op, right, left) : make(op, left, right)
  }

  private mutating func makeBinaryTemporal(
    _ op: Operator, _ left: FormulaID, _ right: FormulaID
  ) -> FormulaID {
    if left == right || right == Self.false && op != .weakUntil
      || right == Self.true && op != .strongRelease
    {
      // `p W false` and `p M true` do not reach this line: they equal `G p` and `F p`.
      return right
    }
    switch op {
    case .until, .weakUntil, .since:
      if left == Self.false { return right }
      if op == .weakUntil, left == Self.true { return Self.true }
    case .release, .strongRelease, .triggered:
      if left == Self.true { return right }
      if op == .strongRelease, left == Self.false { return Self.false }
    default: break
    }
    return make(op, left, right)
  }

  private mutating func makeFlattenedAndOr(_ op: Operator, _ parts: [FormulaID]) -> FormulaID {
    let (unit, zero) = op == .and ? (Self.true, Self.false) : (Self.false, Self.true)
    var flat: [FormulaID] = []
    for part in parts {
      if part == zero { return zero }
      if part == unit { continue }
      if topOperator(part) == op { flat += operands(part) } else { flat.append(part) }
    }
    flat.sort { sortsBefore($0, $1) }
    var unique: [FormulaID] = []
    for part in flat where unique.last != part { unique.append(part) }
    switch unique.count {
    case 0: return unit
    case 1: return unique[0]
    default: return make(op, unique)
    }
  }

  /// The canonical operand order: constants, literals by name, other Boolean formulas, temporal
  /// formulas. Creation order breaks ties.
  private func sortsBefore(_ left: FormulaID, _ right: FormulaID) -> Bool {
    if left == right { return false }
    let ranks = (sortRank(left), sortRank(right))
    if ranks.0 != ranks.1 { return ranks.0 < ranks.1 }
    if let first = atomIndexOfLiteral(left), let other = atomIndexOfLiteral(right), first != other {
      return atoms[first] < atoms[other]
    }
    return left < right
  }

  /// The atom index of a literal; nil for any other formula.
  private func atomIndexOfLiteral(_ id: FormulaID) -> Int? {
    atomIndex(topOperator(id) == .not ? leftOperand(id) : id)
  }

  private func sortRank(_ id: FormulaID) -> Int {
    if !isPropositional(id) { return 3 }
    if id == Self.true || id == Self.false { return 0 }
    return atomIndexOfLiteral(id) != nil ? 1 : 2
  }
}
