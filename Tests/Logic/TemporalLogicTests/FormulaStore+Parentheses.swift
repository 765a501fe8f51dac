@testable import NocturneTemporalLogic

extension FormulaStore {
  /// Prints a formula with parentheses around every operand, like Spot's option `-p`.
  func fullText(_ formula: FormulaID) -> String {
    text(formula, space: "") { "(\(fullText($0)))" }
  }

  /// Prints a formula as SPIN does, with parentheses around every operand except literals.
  func spinText(_ formula: FormulaID) -> String {
    text(formula, space: topOperator(formula) == .not ? "" : " ") { part in
      let inner = topOperator(part) == .not ? leftOperand(part) : part
      return topOperator(inner).arity == 0 ? spinText(part) : "(\(spinText(part)))"
    }
  }

  private func text(_ formula: FormulaID, space: String, operand: (FormulaID) -> String) -> String {
    let sign = Self.operatorSymbol(topOperator(formula))
    let parts = operands(formula).map(operand)
    if parts.isEmpty { return formatFormula(formula) }
    return parts.count == 1 ? sign + space + parts[0] : parts.joined(separator: " \(sign) ")
  }
}
