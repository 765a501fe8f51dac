import Determinism
import Machine

/// The primary of the last view that an exploration allows. Nobody leaves that view, so that what has to come in the end can be
/// asked for only where this one is correct: a run that waits for another is cut by the bound, and no violation.
public struct LastPrimary: Hashable, Sendable {
  /// The member's name.
  public let name: String
  /// Whether it is honest, and restarts whenever it has crashed.
  public let isCorrect: Bool

  /// - Returns: Nil where views have no end, or nobody leads them.
  init?<N: Node>(_ setting: ClusterSetting<N>) {
    guard let views = setting.bounds.views, let primary = setting.insight?.primary?(views - 1)
    else { return nil }
    name = setting.memberNames[Int(primary.index)]
    let mayStayDown =
      setting.bounds.crashes > setting.bounds.restarts
      && setting.bounds.crashing?.contains(primary) ?? true
    isCorrect = !mayStayDown && !setting.lyingPlaces.contains(primary)
  }
}
