import NocturneDeterminism

/// Evaluates every subformula at every position of a word, without automata.
///
/// The cycle is unrolled d + 1 times, where d is the nesting depth of past operators. After that
/// all values are periodic, so the last copy of the cycle can loop to itself.
///
/// - Complexity: O(subformulas × positions)
/// - Source: Markey and Schnoebelen, *Model checking a path* (CONCUR 2003), §4.
package struct WordEvaluator: Sendable {
  /// The semantics of `X p` at the last position of a finite word.
  package enum NextOperatorSemantics: Sendable {
    /// `X p` is false at the last position.
    case strong
    /// `X p` is true at the last position.
    case weak
  }

  /// Whether the whole formula holds at the first position.
  package private(set) var holds = false
  /// The length of the unrolled word.
  private let positions: Int
  /// The position that follows the last position; nil for a finite word.
  private let loop: Int?
  private let reading: NextOperatorSemantics

  /// - Precondition: The word is not empty.
  package init(
    _ formula: FormulaID, in store: FormulaStore, on word: Word,
    next reading: NextOperatorSemantics = .strong
  ) {
    precondition(word.count > 0, "an empty word has no positions")
    self.reading = reading
    let copies = Self.pastOperatorNestingDepth(formula, store) + 1
    let letters = word.prefix + repeatElement(word.cycle, count: copies).joined()
    positions = letters.count
    loop = word.cycle.isEmpty ? nil : letters.count - word.cycle.count
    let atomValues = Self.atomTruthTable(of: formula, store, letters)
    let values = store.fold(formula) { (part, operands: [[Bool]]) in
      if let atom = store.atomIndex(part) { return atomValues[atom] }
      return truthValues(of: store.topOperator(part), operands)
    }
    holds = values[0]
  }

  /// The truth values by atom and position. Atoms outside the formula get an empty row.
  private static func atomTruthTable(
    of formula: FormulaID, _ store: FormulaStore, _ letters: [[String]]
  ) -> [[Bool]] {
    var atomValues = [[Bool]](repeating: [], count: store.atoms.count)
    var numbers = OrderedMap<String, Int>()
    for number in store.subformulas(of: formula).compactMap(store.atomIndex) {
      numbers[store.atoms[number]] = number
      atomValues[number] = Array(repeating: false, count: letters.count)
    }
    for (position, letter) in letters.enumerated() {
      for name in letter {
        if let number = numbers[name] { atomValues[number][position] = true }
      }
    }
    return atomValues
  }

  /// The number of truth values that an evaluation computes: subformulas × positions.
  package static func truthTableSize(of formula: FormulaID, in store: FormulaStore, on word: Word)
    -> Int
  {
    store.subformulas(of: formula).count
      * (word.prefix.count + word.cycle.count * (pastOperatorNestingDepth(formula, store) + 1))
  }

  private static func pastOperatorNestingDepth(_ formula: FormulaID, _ store: FormulaStore) -> Int {
    store.fold(formula) { ($1.max() ?? 0) + (store.topOperator($0).isPast ? 1 : 0) }
  }

  /// An operator's value at each position, given those of its operands.
  private func truthValues(of op: Operator, _ operands: [[Bool]]) -> [Bool] {
    let left = operands.first ?? []
    let right = operands.last ?? []
    let all = 0..<positions
    switch op {
    case .atom: preconditionFailure("an atom has no operands")
    case .true, .false: return all.map { _ in op == .true }
    case .not: return left.map { !$0 }
    case .and: return all.map { position in operands.allSatisfy { $0[position] } }
    case .or: return all.map { position in operands.contains { $0[position] } }
    case .xor: return all.map { left[$0] != right[$0] }
    case .iff: return all.map { left[$0] == right[$0] }
    case .implies: return all.map { !left[$0] || right[$0] }
    case .next, .strongNext, .weakNext:
      let isWeak = op == .weakNext || op == .next && reading == .weak
      return all.map { nextPosition($0).map { left[$0] } ?? isWeak }
    case .previous, .weakPrevious: return [op == .weakPrevious] + left.dropLast()
    case .eventually, .always, .until, .weakUntil, .release, .strongRelease:
      return evaluateFutureOperator(op, left, right)
    case .once, .historically, .since, .triggered: return evaluatePastOperator(op, left, right)
    }
  }

  private func nextPosition(_ position: Int) -> Int? {
    position + 1 < positions ? position + 1 : loop
  }

  /// Computes an operator's value at one position, as in `p U q = q | p & X (p U q)`. `beyond` is
  /// its value at the next position, or at the previous one for a past operator.
  private static func evaluateTemporalStep(
    _ op: Operator, _ left: Bool, _ right: Bool, _ beyond: Bool
  ) -> Bool {
    switch op {
    case .eventually, .once: right || beyond
    case .always, .historically: right && beyond
    case .until, .weakUntil, .since: right || left && beyond
    default: right && (left || beyond)
    }
  }

  /// Evaluates a future operator from right to left. On a cycle, two passes reach the fixpoint.
  private func evaluateFutureOperator(_ op: Operator, _ left: [Bool], _ right: [Bool]) -> [Bool] {
    var row = [Bool](repeating: op.holdsOnEmptyWord, count: positions)
    for _ in 0..<(loop == nil ? 1 : 2) {
      for position in stride(from: positions - 1, through: 0, by: -1) {
        let beyond = nextPosition(position).map { row[$0] } ?? op.holdsOnEmptyWord
        row[position] = Self.evaluateTemporalStep(op, left[position], right[position], beyond)
      }
    }
    return row
  }

  private func evaluatePastOperator(_ op: Operator, _ left: [Bool], _ right: [Bool]) -> [Bool] {
    var before = op.holdsOnEmptyWord
    return (0..<positions).map { position in
      before = Self.evaluateTemporalStep(op, left[position], right[position], before)
      return before
    }
  }
}
