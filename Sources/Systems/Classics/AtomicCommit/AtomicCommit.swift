import NocturneKit

/// Two-phase commit, written as nodes. Each resource manager prepares or aborts. The coordinator
/// may commit once all have prepared.
///
/// Each decision is triggered by a timer, so the model checker tries it in every state.
///
/// - Source: Gray and Lamport, *Consensus on transaction commit* (TODS 31, 2006), §3.
package enum AtomicCommit: System {
  package typealias Message = CommitMessage
  package typealias Timer = CommitTimer
  package typealias Fact = CommitFact

  /// Creates the resource managers, followed by the coordinator.
  ///
  /// `preparedNeeded` is the number of PREPARED votes required to commit; nil requires all.
  package static func makeCluster(
    managers: Int, preparedNeeded: Int? = nil
  ) -> Cluster<AtomicCommitNode> {
    let manager = AtomicCommitNode.Manager(coordinator: NodeID(managers))
    let coordinator = AtomicCommitNode.Coordinator(
      managers: NodeSet(0..<managers), needed: UInt16(preparedNeeded ?? managers))
    return Cluster(
      (0..<managers).map { .init(group: "manager", index: $0, node: .manager(manager)) }
        + [.init(group: "coordinator", index: 0, node: .coordinator(coordinator))])
  }
}

/// The messages of two-phase commit.
@Labelled("PREPARED", "COMMIT", "ABORT")
@frozen
public enum CommitMessage: UInt8, Labelled, CaseIterable {
  case prepared
  case commit, abort
}

/// The timer that makes a manager or the coordinator decide.
@Labelled
@frozen
public enum CommitTimer: UInt8, Labelled, CaseIterable {
  case decide
}

/// The events that the properties of two-phase commit observe. Each holds a manager's index.
@Canonical
@Labelled
@frozen
public enum CommitFact: Labelled {
  case began(UInt16)
  case committed(UInt16)
  case aborted(UInt16)
}
