extension Simplifier {
  /// Simplifies `U`, `W`, `R` or `M` of simplified operands. The rules are written for `U` and `W`,
  /// and apply to `R` and `M` by duality.
  mutating func simplifyBinaryTemporal(_ op: Operator, _ left: FormulaID, _ right: FormulaID)
    -> FormulaID
  {
    let isDual = op == .release || op == .strongRelease
    let isWeak = op == .weakUntil || op == .strongRelease
    let (or, and): (Operator, Operator) = isDual ? (.and, .or) : (.or, .and)
    let (eventually, always): (Operator, Operator) =
      isDual ? (.always, .eventually) : (.eventually, .always)
    let (yes, no) =
      isDual ? (FormulaStore.false, FormulaStore.true) : (FormulaStore.true, FormulaStore.false)
    if !isWeak, left == yes { return makeFormula(eventually, right) }
    if isWeak, right == no { return makeFormula(always, left) }
    let (first, other) = (syntacticClasses(left), syntacticClasses(right))
    let isUniversal = isDual ? first.isEventual : first.isUniversal
    let isEventual = isDual ? other.isUniversal : other.isEventual
    let isCovered = isDual ? areContradictory(left, right) : areComplementary(left, right)
    if isWeak {
      if isUniversal { return makeFormula(or, left, right) }
      if isEventual { return makeFormula(or, makeFormula(always, left), right) }
      if impliesOrConverseIfDual(left, right, isDual) { return right }
      if isCovered { return yes }
      if topOperator(right) == op, impliesOrConverseIfDual(left, store.leftOperand(right), isDual) {
        return right
      }
    } else {
      if isEventual || impliesOrConverseIfDual(left, right, isDual) { return right }
      if isCovered { return makeFormula(eventually, right) }
      if isUniversal {
        return makeFormula(or, right, makeFormula(and, left, makeFormula(eventually, right)))
      }
      if topOperator(right) == op
        || topOperator(right) == (isDual ? .strongRelease : .weakUntil),
        impliesOrConverseIfDual(left, store.leftOperand(right), isDual)
      {
        return right
      }
    }
    if topOperator(left) == .next, topOperator(right) == .next {
      return makeFormula(.next, makeFormula(op, store.leftOperand(left), store.leftOperand(right)))
    }
    return makeFormula(op, left, right)
  }

  /// Whether `left` implies `right`, or the converse if `isDual`.
  private mutating func impliesOrConverseIfDual(
    _ left: FormulaID, _ right: FormulaID, _ isDual: Bool
  )
    -> Bool
  {
    isDual ? implies(right, left) : implies(left, right)
  }

  // MARK: And, or

  /// Simplifies a conjunction. For a disjunction, swap `always` and `eventually`.
  mutating func simplifyAndOr(
    _ parts: [FormulaID], _ connective: Operator, always: Operator, eventually: Operator
  ) -> FormulaID {
    let flat = store.makeSimplified(connective, parts)
    guard topOperator(flat) == connective else { return flat }
    var operands = removeRedundantOperands(Array(store.operands(flat)), connective)
    if operands.isEmpty { return connective == .and ? FormulaStore.false : FormulaStore.true }
    if connective == .and { operands = factorOutOperator(operands, connective, .next) }
    operands = factorOutOperator(operands, connective, always)
    operands = factorOutOperator(operands, connective, always, within: eventually)
    operands = substitutePrefixIndependent(operands, connective)
    if connective == .or { operands = moveDisjunctsUnderEventually(mergeReleaseAndUntil(operands)) }
    return store.makeSimplified(connective, operands)
  }

  /// Removes redundant operands. Returns an empty array if two operands are complementary.
  private mutating func removeRedundantOperands(
    _ operands: [FormulaID], _ connective: Operator
  ) -> [FormulaID] {
    if operands.count > 40 { return operands }
    var kept: [FormulaID] = []
    for (index, operand) in operands.enumerated() {
      var isImplied = false
      for (other, candidate) in operands.enumerated() where other != index {
        let isSubsumed =
          connective == .and ? implies(candidate, operand) : implies(operand, candidate)
        // Keep the first of two equivalent operands.
        if isSubsumed {
          let isMutual =
            connective == .and ? implies(operand, candidate) : implies(candidate, operand)
          if !isMutual || other < index { isImplied = true }
        }
        if other > index {
          let clash =
            connective == .and
            ? areContradictory(operand, candidate) : areComplementary(operand, candidate)
          if clash { return [] }
        }
      }
      if !isImplied { kept.append(operand) }
    }
    return kept
  }

  /// Factors out a shared operator: `G p & G q` becomes `G (p & q)`. With `within`, `F G p & F G q`
  /// becomes `F G (p & q)`.
  private mutating func factorOutOperator(
    _ operands: [FormulaID], _ connective: Operator, _ outer: Operator, within: Operator? = nil
  ) -> [FormulaID] {
    var (inner, rest): ([FormulaID], [FormulaID]) = ([], [])
    for operand in operands {
      if let within, topOperator(operand) == within,
        topOperator(store.leftOperand(operand)) == outer
      {
        inner.append(store.leftOperand(store.leftOperand(operand)))
      } else if within == nil, topOperator(operand) == outer,
        !syntacticClasses(operand).isPrefixIndependent
      {
        inner.append(store.leftOperand(operand))
      } else {
        rest.append(operand)
      }
    }
    if inner.count < 2 { return operands }
    var result = makeFormula(outer, store.makeSimplified(connective, inner))
    if let within { result = makeFormula(within, result) }
    return rest + [result]
  }

  /// Rewrites `F p | q` to `F (p | q)` if q has the same value at every position, like `G F r`.
  private mutating func moveDisjunctsUnderEventually(_ operands: [FormulaID]) -> [FormulaID] {
    guard let index = operands.firstIndex(where: { topOperator($0) == .eventually })
    else { return operands }
    var (inner, rest): ([FormulaID], [FormulaID]) = ([store.leftOperand(operands[index])], [])
    for (other, operand) in operands.enumerated() where other != index {
      if syntacticClasses(operand).isPrefixIndependent {
        inner.append(operand)
      } else {
        rest.append(operand)
      }
    }
    if inner.count == 1 { return operands }
    return rest + [makeFormula(.eventually, store.makeSimplified(.or, inner))]
  }

  /// Replaces q inside p: by true in `q & p`, and by false in `q | p`. Applies only if q has the
  /// same value at every position, like `G F r`.
  private mutating func substitutePrefixIndependent(
    _ operands: [FormulaID], _ connective: Operator
  ) -> [FormulaID] {
    var operands = operands
    let value = connective == .and ? FormulaStore.true : FormulaStore.false
    for index in operands.indices where syntacticClasses(operands[index]).isPrefixIndependent {
      let known = operands[index]
      for other in operands.indices where other != index && operands[other] > known {
        operands[other] = store.replacingSubformula(known, in: operands[other], by: value)
      }
    }
    return operands
  }

  /// Rewrites `(p R !q) | (!p U (q & e))` to `(!p & !q) W (q & e | p & !q)` if e is a pure
  /// eventuality. Only the first position with q matters.
  private mutating func mergeReleaseAndUntil(_ operands: [FormulaID]) -> [FormulaID] {
    for (index, operand) in operands.enumerated() {
      let (depth, core) = stripNextOperators(operand)
      guard topOperator(core) == .release || topOperator(core) == .always else { continue }
      let isAlways = topOperator(core) == .always
      let bound = isAlways ? FormulaStore.false : store.leftOperand(core)
      let absent = isAlways ? store.leftOperand(core) : store.rightOperand(core)
      guard store.isPropositional(bound), store.isPropositional(absent) else { continue }
      for (other, candidate) in operands.enumerated() where other != index {
        let (otherDepth, goal) = stripNextOperators(candidate)
        guard depth == otherDepth, topOperator(goal) == .until || topOperator(goal) == .eventually
        else {
          continue
        }
        let free = topOperator(goal) == .until ? store.leftOperand(goal) : FormulaStore.true
        let target =
          topOperator(goal) == .until ? store.rightOperand(goal) : store.leftOperand(goal)
        let parts = topOperator(target) == .and ? Array(store.operands(target)) : [target]
        let now = store.makeSimplified(.and, parts.filter { store.isPropositional($0) })
        guard parts.allSatisfy({ store.isPropositional($0) || syntacticClasses($0).isEventual }),
          free == simplifiedNegation(bound), now == simplifiedNegation(absent)
        else { continue }
        let end = makeFormula(.or, target, makeFormula(.and, bound, absent))
        var merged = makeFormula(.weakUntil, makeFormula(.and, absent, free), end)
        for _ in 0..<depth { merged = makeFormula(.next, merged) }
        return operands.enumerated().filter { $0.offset != index && $0.offset != other }.map(
          \.element)
          + [merged]
      }
    }
    return operands
  }

  private func stripNextOperators(_ formula: FormulaID) -> (depth: Int, core: FormulaID) {
    var (depth, core) = (0, formula)
    while topOperator(core) == .next { (depth, core) = (depth + 1, store.leftOperand(core)) }
    return (depth, core)
  }

  private mutating func simplifiedNegation(_ formula: FormulaID) -> FormulaID {
    simplify(store.negationNormalForm(formula).negation)
  }

  // MARK: Implication

  /// Whether one formula is syntactically the negation of the other.
  func areComplementary(_ left: FormulaID, _ right: FormulaID) -> Bool {
    topOperator(left) == .not && store.leftOperand(left) == right
      || topOperator(right) == .not && store.leftOperand(right) == left
  }

  /// Whether the formulas syntactically contradict each other.
  func areContradictory(_ left: FormulaID, _ right: FormulaID) -> Bool {
    areComplementary(left, right)
      || topOperator(left) == .and && store.operands(left).contains { areComplementary($0, right) }
      || topOperator(right) == .and && store.operands(right).contains { areComplementary($0, left) }
  }

  /// Syntactic implication: sound, but not complete.
  ///
  /// - Source: Somenzi and Bloem (CAV 2000), table 1.
  mutating func implies(_ left: FormulaID, _ right: FormulaID, depth: Int = 8) -> Bool {
    if left == right || left == FormulaStore.false || right == FormulaStore.true { return true }
    if depth == 0 { return false }
    let (first, other) = (topOperator(left), topOperator(right))
    let deeper = depth - 1
    if other == .and {
      return Array(store.operands(right)).allSatisfy { implies(left, $0, depth: deeper) }
    }
    if first == .or {
      return Array(store.operands(left)).allSatisfy { implies($0, right, depth: deeper) }
    }
    if first == .and,
      Array(store.operands(left)).contains(where: { implies($0, right, depth: deeper) })
    {
      return true
    }
    if other == .or,
      Array(store.operands(right)).contains(where: { implies(left, $0, depth: deeper) })
    {
      return true
    }
    return impliesByLeftOperator(left, right, deeper) || impliesByRightOperator(left, right, deeper)
  }

  private mutating func impliesByLeftOperator(_ left: FormulaID, _ right: FormulaID, _ depth: Int)
    -> Bool
  {
    switch topOperator(left) {
    case .always: return implies(store.leftOperand(left), right, depth: depth)
    case .next:
      return topOperator(right) == .next
        && implies(store.leftOperand(left), store.leftOperand(right), depth: depth)
    case .eventually:
      return topOperator(right) == .eventually
        && implies(store.leftOperand(left), right, depth: depth)
        || syntacticClasses(right).isEventual
          && implies(store.leftOperand(left), right, depth: depth)
    case .until, .weakUntil:
      return implies(store.leftOperand(left), right, depth: depth)
        && implies(store.rightOperand(left), right, depth: depth)
        || topOperator(left) == .until && syntacticClasses(right).isEventual
          && implies(store.rightOperand(left), right, depth: depth)
        || impliesByMonotonicity(left, right, depth)
    case .release:
      return implies(store.rightOperand(left), right, depth: depth)
        || impliesByMonotonicity(left, right, depth)
    case .strongRelease:
      return implies(store.rightOperand(left), right, depth: depth)
        || syntacticClasses(right).isEventual
          && implies(store.leftOperand(left), right, depth: depth)
        || impliesByMonotonicity(left, right, depth)
    default: return false
    }
  }

  /// Implication by monotonicity: `p U q` implies `r U s` and `r W s` if p implies r and q implies
  /// s. The same holds for `M` and `R`.
  private mutating func impliesByMonotonicity(_ left: FormulaID, _ right: FormulaID, _ depth: Int)
    -> Bool
  {
    let (first, other) = (topOperator(left), topOperator(right))
    let isStronger =
      first == other || first == .until && other == .weakUntil
      || first == .strongRelease && other == .release
    return isStronger && implies(store.leftOperand(left), store.leftOperand(right), depth: depth)
      && implies(store.rightOperand(left), store.rightOperand(right), depth: depth)
  }

  private mutating func impliesByRightOperator(_ left: FormulaID, _ right: FormulaID, _ depth: Int)
    -> Bool
  {
    switch topOperator(right) {
    case .eventually: return implies(left, store.leftOperand(right), depth: depth)
    case .always:
      return syntacticClasses(left).isUniversal
        && implies(left, store.leftOperand(right), depth: depth)
    case .until, .weakUntil: return implies(left, store.rightOperand(right), depth: depth)
    case .release, .strongRelease:
      return implies(left, store.leftOperand(right), depth: depth)
        && implies(left, store.rightOperand(right), depth: depth)
    default: return false
    }
  }
}
