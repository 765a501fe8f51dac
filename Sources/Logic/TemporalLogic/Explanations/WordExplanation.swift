/// The truth value of each subformula at each position of a word, and the cause of a failure.
///
/// Positions count from 0. The cycle of an infinite word is unrolled as in ``WordEvaluator``.
public struct WordExplanation: Sendable {
  /// The truth values of one subformula.
  public struct TruthTableRow: Sendable {
    /// The subformula's text, truncated if it is long.
    public let text: String
    /// The nesting depth of the subformula's first occurrence.
    public let depth: Int
    /// The truth value at each position.
    public let values: [Bool]
  }

  /// A subformula with the wrong truth value at a position.
  public struct FailureCause: Hashable, Sendable {
    /// The subformula's index in `rows`; nil if its row was omitted.
    public let row: Int?
    public let text: String
    public let position: Int
    /// The truth value that the subformula should have had.
    public let expectedValue: Bool
  }

  /// The reason why a formula fails.
  public struct Failure: Hashable, Sendable {
    /// The chain of causes, from the whole formula to the root cause.
    public let causes: [FailureCause]
    /// A description of the root cause; empty for an atom or a constant.
    public let reason: String
  }

  /// The distinct subformulas in preorder, without constants.
  public let rows: [TruthTableRow]
  /// The number of subformulas beyond ``maxRows``.
  public let omittedRowCount: Int
  /// The length of the unrolled word.
  public let positions: Int
  /// The position that follows the last position; nil for a finite word.
  public let loop: Int?
  /// Nil if the formula holds.
  public let failure: Failure?

  /// The limits on the number of rows, and on the characters of each subformula.
  public static let (maxRows, maxTextLength) = (200, 200)

  /// Whether the formula holds at the first position.
  public var holds: Bool { failure == nil }

  /// - Precondition: The word is not empty.
  /// - Complexity: O(subformulas × positions)
  public init(_ formula: FormulaID, in store: FormulaStore, on word: Word) {
    // Flatten nested `&` and `|`, so that each chain gets one row.
    var store = store
    let formula = store.rebuildBottomUp(formula) { store, op, parts in store.make(op, parts) }
    let evaluator = WordEvaluator(formula, in: store, on: word)
    let order = store.subformulasInPreorder(of: formula)
    rows = order.prefix(Self.maxRows).map { part, depth in
      TruthTableRow(
        text: store.formatFormula(part, maxLength: Self.maxTextLength), depth: depth,
        values: (0..<evaluator.positions).map { evaluator[part, $0] })
    }
    omittedRowCount = max(0, order.count - Self.maxRows)
    (positions, loop) = (evaluator.positions, evaluator.loop)
    if evaluator.holds {
      failure = nil
      return
    }
    let (found, reason) = RootCauseSearch(store: store, evaluator: evaluator).findCauses(formula)
    let causes = found.map { cause in
      FailureCause(
        row: order.prefix(Self.maxRows).firstIndex { $0.part == cause.part },
        text: store.formatFormula(cause.part, maxLength: Self.maxTextLength),
        position: cause.position, expectedValue: cause.expectedValue)
    }
    failure = Failure(causes: causes, reason: reason)
  }
}

extension FormulaStore {
  /// The distinct subformulas in preorder, with their depths. Skips constant operands.
  fileprivate func subformulasInPreorder(of root: FormulaID) -> [(part: FormulaID, depth: Int)] {
    var isKnown = [Bool](repeating: false, count: Int(root.index) + 1)
    var order: [(FormulaID, Int)] = []
    var pending = [(root, 0)]
    while let (part, depth) = pending.popLast() {
      let isConstant = part == Self.true || part == Self.false
      if isKnown[Int(part.index)] || isConstant && part != root { continue }
      isKnown[Int(part.index)] = true
      order.append((part, depth))
      pending += operands(part).reversed().map { ($0, depth + 1) }
    }
    return order
  }
}
