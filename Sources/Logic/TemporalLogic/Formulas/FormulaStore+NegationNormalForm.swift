extension FormulaStore {
  /// The negation normal forms of a formula and of its negation, over infinite words.
  ///
  /// The results use only literals, `&`, `|`, `X`, `F`, `G`, `U`, `R`, `W` and `M`.
  ///
  /// - Precondition: The formula has no past operators.
  package mutating func negationNormalForm(_ root: FormulaID) -> (
    formula: FormulaID, negation: FormulaID
  ) {
    let original = self
    return original.fold(root) { negationNormalForm(original.topOperator($0), $0, $1) }
  }

  private mutating func negationNormalForm(
    _ op: Operator, _ part: FormulaID, _ operands: [(FormulaID, FormulaID)]
  ) -> (FormulaID, FormulaID) {
    let yes = operands.map(\.0)
    let no = operands.map(\.1)
    switch op {
    case .true, .false: return (part, makeSimplified(.not, [part]))
    case .atom: return (part, make(.not, part))
    case .not: return (no[0], yes[0])
    case .and, .or: return (makeSimplified(op, yes), makeSimplified(op == .and ? .or : .and, no))
    case .implies:
      return (makeSimplified(.or, [no[0], yes[1]]), makeSimplified(.and, [yes[0], no[1]]))
    case .iff, .xor:
      func makeSumOfProducts(_ products: [[FormulaID]]) -> FormulaID {
        let terms = products.map { makeSimplified(.and, $0) }
        return makeSimplified(.or, terms)
      }
      let same = [yes, no]
      let different = [[yes[0], no[1]], [no[0], yes[1]]]
      let (holds, fails) = op == .iff ? (same, different) : (different, same)
      return (makeSumOfProducts(holds), makeSumOfProducts(fails))
    case .next, .strongNext, .weakNext:
      return (makeSimplified(.next, yes), makeSimplified(.next, no))
    case .eventually, .always, .until, .release, .weakUntil, .strongRelease:
      return (makeSimplified(op, yes), makeSimplified(Self.dualOperator(op), no))
    case .previous, .weakPrevious, .once, .historically, .since, .triggered:
      preconditionFailure("past operators are replaced first")
    }
  }

  /// The dual of a future operator under negation, as in `!F p = G !p`.
  static func dualOperator(_ op: Operator) -> Operator {
    switch op {
    case .eventually: .always
    case .always: .eventually
    case .until: .release
    case .release: .until
    case .weakUntil: .strongRelease
    case .strongRelease: .weakUntil
    default: op
    }
  }
}
