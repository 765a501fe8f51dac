extension FormulaStore {
  /// Evaluates a formula on a trace of length 0. There `p` and `F p` are false, and `G p` is true.
  func holdsOnEmptyWord(_ formula: FormulaID) -> Bool {
    fold(formula) { (part, operands: [Bool]) in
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
