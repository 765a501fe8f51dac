import NocturneTemporalLogic

/// A Boolean formula over propositions, without temporal operators.
package struct PropositionalFormula: Sendable {
  /// Evaluates the condition on the bit set of true propositions.
  package let isMet: @Sendable (UInt64) -> Bool
  /// The propositions that the condition depends on, as a bit set.
  package let reads: UInt64

  /// Creates a condition from a closure, which must depend only on the bits in `reads`.
  package init(reads: UInt64, _ isMet: @escaping @Sendable (UInt64) -> Bool) {
    self.reads = reads
    self.isMet = isMet
  }

  /// Requires every proposition in `all` to be true, and every proposition in `none` to be false.
  package init(all: UInt64, none: UInt64 = 0) {
    self.init(reads: all | none) { $0 & all == all && $0 & none == 0 }
  }

  /// Compiles a formula, given the proposition names in bit order. Returns nil if the formula has a
  /// temporal operator or an unknown proposition.
  package init?(_ formula: FormulaID, in store: FormulaStore, propositions: [String]) {
    guard store.isPropositional(formula) else { return nil }
    let parts = store.subformulas(of: formula)
    var steps: [(form: Operator, bit: UInt64, operands: [Int])] = []
    var reads: UInt64 = 0
    for part in parts {
      var bit: UInt64 = 0
      if let atom = store.atomIndex(part) {
        guard let position = propositions.firstIndex(of: store.atoms[atom]) else { return nil }
        bit = 1 << UInt64(position)
        reads |= bit
      }
      let operands = store.operands(part).compactMap { parts.firstIndex(of: $0) }
      steps.append((store.topOperator(part), bit, operands))
    }
    self.init(reads: reads) { [steps] letter in
      var values: [Bool] = []
      for step in steps {
        let operands = step.operands.map { values[$0] }
        values.append(Self.evaluateOperator(step.form, operands, letter & step.bit != 0))
      }
      return values[values.count - 1]
    }
  }

  private static func evaluateOperator(_ form: Operator, _ operands: [Bool], _ atom: Bool) -> Bool {
    switch form {
    case .true: true
    case .false: false
    case .atom: atom
    case .not: !operands[0]
    case .and: operands.allSatisfy { $0 }
    case .or: operands.contains(true)
    case .xor: operands[0] != operands[1]
    case .implies: !operands[0] || operands[1]
    case .iff: operands[0] == operands[1]
    case .next, .strongNext, .weakNext, .eventually, .always, .until, .weakUntil, .release,
      .strongRelease, .previous, .weakPrevious, .once, .historically, .since, .triggered:
      preconditionFailure("a Boolean formula has the operator \(form)")
    }
  }
}
