extension FormulaStore {
  /// Evaluates a formula on a trace of length 0. There `p` and `F p` are false, and `G p` is true.
  func holdsOnEmptyWord(_ formula: FormulaID) -> Bool {
    var values = [Bool](repeating: false, count: Int(formula.index) + 1)
    for part in subformulas(of: formula) {
      let operands = operands(part).map { values[Int($0.index)] }
      values[Int(part.index)] =
        switch topOperator(part) {
        case .not: !operands[0]
        case .and: operands.allSatisfy(\.self)
        case .or: operands.contains(true)
        case .xor: operands[0] != operands[1]
        case .iff: operands[0] == operands[1]
        case .implies: !operands[0] || operands[1]
        default: topOperator(part).holdsOnEmptyWord
        }
    }
    return values[Int(formula.index)]
  }
}

extension Operator {
  /// Whether the operator is true on the empty word, as the weak temporal operators are.
  var holdsOnEmptyWord: Bool {
    switch self {
    case .true, .always, .weakUntil, .release, .weakNext, .weakPrevious, .historically, .triggered:
      true
    default: false
    }
  }
}
