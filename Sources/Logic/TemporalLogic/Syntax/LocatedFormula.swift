public import Diagnostics

/// A parsed formula with the source range of each occurrence of a subformula.
public struct LocatedFormula: Sendable {
  /// One occurrence of a subformula in the source text.
  public struct SubformulaOccurrence: Sendable {
    public let formula: FormulaID
    /// The byte range, without enclosing parentheses.
    public let range: Range<Int>
    /// The indices of the operands in ``LocatedFormula/occurrences``.
    public let operands: [Int]
  }

  public let text: SourceText
  public let store: FormulaStore
  /// The occurrences, each after its operands, the whole formula last.
  public let occurrences: [SubformulaOccurrence]

  public var formula: FormulaID { occurrences[occurrences.count - 1].formula }

  /// Builds the formula with occurrence `number` replaced by `other`.
  public func replacingSubformula(
    _ number: Int, by other: FormulaID, in store: inout FormulaStore
  ) -> FormulaID {
    var result: [FormulaID] = []
    for (index, occurrence) in occurrences.enumerated() {
      let operands = occurrence.operands.map { result[$0] }
      result.append(
        index == number
          ? other
          : operands.isEmpty
            ? occurrence.formula : store.make(store.topOperator(occurrence.formula), operands))
    }
    return result[result.count - 1]
  }
}
