import NocturneTemporalLogic

/// A weak or strong fairness condition on an action, or on a disjunction of actions.
///
/// As in TLA+, only steps that change the state count as taking or enabling the action.
///
/// - Source: Lamport, *The temporal logic of actions* (TOPLAS 16, 1994), §5.3 and §5.4.
public struct ActionFairness: Hashable, Sendable {
  /// The condition's strength and its name in reports, such as `WF deliver 0->1`.
  package let condition: Fairness
  /// The indices of the actions.
  public let actions: [Int]

  package init(_ condition: Fairness, actions: [Int]) {
    self.condition = condition
    self.actions = actions
  }
}
