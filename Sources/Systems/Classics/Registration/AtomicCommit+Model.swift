import NocturneModelChecking
import NocturneKit

extension AtomicCommit {
  /// Returns the cluster as a transition system with fairness, for the model checker.
  ///
  /// `preparedNeeded` is the number of PREPARED votes required to commit; nil requires all.
  static func makeTransitionSystem(
    managers: Int, _ bounds: ClusterBounds, preparedNeeded: Int?
  ) -> ClusterSystem {
    var setting = ClusterSetting(
      makeCluster(managers: managers, preparedNeeded: preparedNeeded),
      CryptoProvider(mode: .ideal, seed: 0), bounds, describeNode: describe)
    setting.isFair = true
    setting.interchangeable = [NodeSet(0..<managers)]
    let states: [AtomicCommitNode.Manager.State] = [.working, .committed, .aborted, .prepared]
    setting.propositions = states.map { state in
      .init("\(state)") {
        if case .manager(let manager) = $1 { manager.state == state } else { false }
      }
    }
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

  private static func describe(_ node: AtomicCommitNode) -> String {
    switch node {
    case .manager(let manager): return "\(manager.state)"
    case .coordinator(let coordinator):
      let prepared = coordinator.prepared.map { "\($0.index)" }.joined(separator: ", ")
      return "\(coordinator.state), knows of {\(prepared)}"
    }
  }
}
