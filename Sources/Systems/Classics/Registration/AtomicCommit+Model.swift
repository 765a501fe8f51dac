public import NocturneKit
import ModelChecking

extension AtomicCommit {
  /// Returns the cluster as a transition system for the model checker.
  ///
  /// `preparedNeeded` is the number of PREPARED votes required to commit; nil requires all.
  public static func makeTransitionSystem(
    managers: Int, _ bounds: ClusterBounds, preparedNeeded: Int? = nil, isFair: Bool = false
  ) -> ClusterSystem {
    var setting = ClusterSetting(
      makeCluster(managers: managers, preparedNeeded: preparedNeeded),
      CryptoProvider(mode: .ideal, seed: 0), bounds, describeNode: describe)
    setting.isFair = isFair
    setting.interchangeable = [NodeSet(0..<managers)]
    setting.propositions = [
      .init("working") { isManagerInState(.working, $1) },
      .init("committed") { isManagerInState(.committed, $1) },
      .init("aborted") { isManagerInState(.aborted, $1) },
      .init("prepared") { isManagerInState(.prepared, $1) },
    ]
    setting.modelProperties = [
      ModelProperty(
        "Consistent", .always, "!(committed & aborted)",
        about: "no manager commits if another one aborts"),
      ModelProperty(
        "Commits", .sometimes, "committed & !working & !prepared & !aborted",
        about: "all can commit"),
      ModelProperty(
        "Settled", .temporal, "F !(working | prepared)",
        about: "every manager eventually commits or aborts"),
    ]
    return ClusterSystem(setting)
  }

  private static func isManagerInState(
    _ state: AtomicCommitNode.Manager.State, _ node: AtomicCommitNode
  )
    -> Bool
  {
    if case .manager(let manager) = node { manager.state == state } else { false }
  }

  private static func describe(_ node: AtomicCommitNode) -> String {
    switch node {
    case .manager(let manager): return "\(manager.state)"
    case .coordinator(let coordinator):
      let prepared = coordinator.prepared.map { "\($0.index)" }.joined(separator: ", ")
      return "\(coordinator.state), knows of {\(prepared)}"
    }
  }
}
