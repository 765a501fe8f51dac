import Determinism

/// Evaluates every subformula at every position of a word, without automata.
///
/// The cycle is unrolled d + 1 times, where d is the nesting depth of past operators. After that
/// all values are periodic, so the last copy of the cycle can loop to itself.
///
/// - Complexity: O(subformulas × positions)
/// - Source: Markey and Schnoebelen, *Model checking a path* (CONCUR 2003), §4.
public struct WordEvaluator: Sendable {
  /// The semantics of `X p` at the last position of a finite word.
  public enum NextOperatorSemantics: Sendable {
    /// `X p` is false at the last position.
    case strong
    /// `X p` is true at the last position.
    case weak
  }

  /// The subformulas, each after its operands.
  private let parts: [FormulaID]
  /// The length of the unrolled word.
  private let positions: Int
  /// The position that follows the last position; nil for a finite word.
  private let loop: Int?
  private let reading: NextOperatorSemantics
  /// The offset of each subformula's row in `values`, indexed by formula ID.
  private var rows: [Int32]
  private var values: [Bool]

  /// - Precondition: The word is not empty.
  public init(
    _ formula: FormulaID, in store: FormulaStore, on word: Word,
    next reading: NextOperatorSemantics = .strong
  ) {
    precondition(word.count > 0, "an empty word has no positions")
    self.reading = reading
    parts = store.subformulas(of: formula)
    rows = Array(repeating: -1, count: Int(formula.index) + 1)
    var letters = word.prefix
    if word.cycle.isEmpty {
      loop = nil
    } else {
      for _ in 0...Self.pastOperatorNestingDepth(parts, store) { letters += word.cycle }
      loop = letters.count - word.cycle.count
    }
    positions = letters.count
    values = []
    values.reserveCapacity(parts.count * positions)
    let atomValues = Self.atomTruthTable(of: parts, store, letters)
    for part in parts {
      rows[Int(part.index)] = Int32(values.count)
      values += truthValues(of: part, store, atomValues)
    }
  }

  /// The truth values by atom and position. Atoms outside the formula get an empty row.
  private static func atomTruthTable(
    of parts: [FormulaID], _ store: FormulaStore, _ letters: [[String]]
  ) -> [[Bool]] {
    var atomValues = [[Bool]](repeating: [], count: store.atoms.count)
    var numbers = OrderedMap<String, Int>()
    for part in parts {
      guard let number = store.atomIndex(part) else { continue }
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
  public static func truthTableSize(of formula: FormulaID, in store: FormulaStore, on word: Word)
    -> Int
  {
    let parts = store.subformulas(of: formula)
    return parts.count
      * (word.prefix.count + word.cycle.count * (pastOperatorNestingDepth(parts, store) + 1))
  }

  /// Whether the whole formula holds at the first position.
  public var holds: Bool { values[truthTableOffset(parts[parts.count - 1])] }

  private static func pastOperatorNestingDepth(_ parts: [FormulaID], _ store: FormulaStore) -> Int {
    var depths = [Int](repeating: 0, count: Int(parts[parts.count - 1].index) + 1)
    for part in parts {
      let deepest = store.operands(part).map { depths[Int($0.index)] }.max() ?? 0
      depths[Int(part.index)] = deepest + (store.topOperator(part).isPast ? 1 : 0)
    }
    return depths[depths.count - 1]
  }

  private func truthValues(
    of part: FormulaID, _ store: FormulaStore, _ atomValues: [[Bool]]
  ) -> [Bool] {
    let op = store.topOperator(part)
    switch op {
    case .true, .false: return valuesAtAllPositions { _ in op == .true }
    case .atom:
      return atomValues[store.atomIndex(part) ?? 0]
    case .not:
      let operand = truthTableOffset(store.leftOperand(part))
      return valuesAtAllPositions { !values[operand + $0] }
    case .and, .or:
      let operands = store.operands(part).map(truthTableOffset)
      return valuesAtAllPositions { position in
        op == .and
          ? operands.allSatisfy { values[$0 + position] }
          : operands.contains { values[$0 + position] }
      }
    case .xor, .implies, .iff:
      let (left, right) = (
        truthTableOffset(store.leftOperand(part)), truthTableOffset(store.rightOperand(part))
      )
      return valuesAtAllPositions { position in
        let (lhs, rhs) = (values[left + position], values[right + position])
        return op == .implies ? !lhs || rhs : (lhs == rhs) == (op == .iff)
      }
    case .next, .strongNext, .weakNext:
      let operand = truthTableOffset(store.leftOperand(part))
      return valuesAtAllPositions {
        nextPosition($0).map { values[operand + $0] } ?? isWeakNextOperator(op)
      }
    case .previous, .weakPrevious:
      let operand = truthTableOffset(store.leftOperand(part))
      return valuesAtAllPositions { $0 == 0 ? op == .weakPrevious : values[operand + $0 - 1] }
    case .eventually, .always, .until, .weakUntil, .release, .strongRelease, .once, .historically,
      .since, .triggered:
      let right =
        store.operands(part).count == 2 ? store.rightOperand(part) : store.leftOperand(part)
      let left = truthTableOffset(store.leftOperand(part))
      return op.isPast
        ? evaluatePastOperator(op, left, truthTableOffset(right))
        : evaluateFutureOperator(op, left, truthTableOffset(right))
    }
  }

  private func truthTableOffset(_ part: FormulaID) -> Int { Int(rows[Int(part.index)]) }

  private func nextPosition(_ position: Int) -> Int? {
    position + 1 < positions ? position + 1 : loop
  }

  private func isWeakNextOperator(_ op: Operator) -> Bool {
    op == .weakNext || op == .next && reading == .weak
  }

  private func valuesAtAllPositions(_ value: (Int) -> Bool) -> [Bool] { (0..<positions).map(value) }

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
  private func evaluateFutureOperator(_ op: Operator, _ left: Int, _ right: Int) -> [Bool] {
    var row = [Bool](repeating: op.holdsOnEmptyWord, count: positions)
    for _ in 0..<(loop == nil ? 1 : 2) {
      for position in stride(from: positions - 1, through: 0, by: -1) {
        let beyond = nextPosition(position).map { row[$0] } ?? op.holdsOnEmptyWord
        row[position] = Self.evaluateTemporalStep(
          op, values[left + position], values[right + position], beyond)
      }
    }
    return row
  }

  private func evaluatePastOperator(_ op: Operator, _ left: Int, _ right: Int) -> [Bool] {
    var before = op.holdsOnEmptyWord
    var row: [Bool] = []
    row.reserveCapacity(positions)
    for position in 0..<positions {
      before = Self.evaluateTemporalStep(
        op, values[left + position], values[right + position], before)
      row.append(before)
    }
    return row
  }
}
