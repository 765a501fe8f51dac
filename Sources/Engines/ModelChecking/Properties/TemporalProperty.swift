import NocturneTemporalLogic

/// An LTL formula that every fair run must satisfy.
///
/// The first position of a run has the propositions of the initial state. Each later position has
/// those of a step and its target state.
public struct TemporalProperty: Sendable {
  public let name: String
  /// The formula, evaluated at the first position. It may use past operators.
  public let formula: FormulaID
  /// The store that owns `formula`.
  package let store: FormulaStore
  /// Those of `FormulaProperty.standingLetters`; empty if the atoms have no lifetimes.
  public let standingLetters: [Bool]

  package init(
    _ name: String, _ formula: FormulaID, in store: FormulaStore, standingLetters: [Bool] = []
  ) {
    self.name = name
    self.formula = formula
    self.store = store
    self.standingLetters = standingLetters
  }
}
