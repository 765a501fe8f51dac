/// The dependencies between a system's actions, for partial-order reduction.
///
/// Listing too many dependencies is safe; omitting one is unsound. ``SystemAudit`` finds omissions
/// on a small instance.
///
/// - Source: Valmari, *Stubborn sets for reduced state space generation* (1991); Peled, *All from
///   one, one for all* (CAV 1993).
public struct Independence: Sendable {
  /// For each action, the sorted actions that depend on it, including itself. Two actions are
  /// dependent if one can disable the other or change its effect.
  public let dependent: [[Int]]
  /// For each action, the sorted actions that may enable it.
  public let enablers: [[Int]]
  /// For each action, the propositions that its steps may affect, as a bit set.
  public let changes: [UInt64]

  /// - Precondition: Each array has one entry per action.
  public init(dependent: [[Int]], enablers: [[Int]], changes: [UInt64]) {
    precondition(
      dependent.count == enablers.count && enablers.count == changes.count,
      "not the same number of actions")
    self.dependent = dependent
    self.enablers = enablers
    self.changes = changes
  }
}
