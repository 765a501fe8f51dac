/// An invariant or a reachability property.
///
/// It is evaluated on each initial state, and on each step together with its target state. This
/// includes steps that leave the state constraint.
public struct StateProperty: Sendable {
  /// Whether the condition must hold everywhere or somewhere.
  package enum Quantifier: Hashable, Sendable {
    /// An invariant of states or steps.
    case always
    /// The condition is reachable; guards against vacuity.
    case sometimes
  }

  public let name: String
  package let quantifier: Quantifier
  package let condition: PropositionalFormula

  package init(_ name: String, _ quantifier: Quantifier, _ condition: PropositionalFormula) {
    self.name = name
    self.quantifier = quantifier
    self.condition = condition
  }

  /// Creates an invariant.
  package static func always(_ name: String, _ condition: PropositionalFormula) -> StateProperty {
    StateProperty(name, .always, condition)
  }

  /// Creates a reachability property.
  package static func sometimes(_ name: String, _ condition: PropositionalFormula) -> StateProperty
  {
    StateProperty(name, .sometimes, condition)
  }
}

extension [StateProperty] {
  /// Whether an invariant has a counterexample, given what was found for each property.
  func hasViolation<Discovery>(_ found: [Discovery?]) -> Bool {
    indices.contains { self[$0].quantifier == .always && found[$0] != nil }
  }
}
