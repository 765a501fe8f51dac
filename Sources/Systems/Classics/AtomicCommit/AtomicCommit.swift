public import NocturneKit
import Diagnostics

/// Two-phase commit, written as nodes. Each resource manager prepares or aborts. The coordinator
/// may commit once all have prepared.
///
/// Each decision is triggered by a timer, so the model checker tries it in every state.
///
/// - Source: Gray and Lamport, *Consensus on transaction commit* (TODS 31, 2006), §3.
public enum AtomicCommit: System {
  public typealias Message = CommitMessage
  public typealias Timer = CommitTimer
  public typealias Record = NoTimerOrRecord
  public typealias Fact = CommitFact

  /// Creates the resource managers, followed by the coordinator.
  ///
  /// `preparedNeeded` is the number of PREPARED votes required to commit; nil requires all.
  public static func makeCluster(
    managers: Int, preparedNeeded: Int? = nil
  ) -> Cluster<AtomicCommitNode> {
    let all = NodeSet(0..<managers)
    let coordinator = AtomicCommitNode.coordinator(
      AtomicCommitNode.Coordinator(
        managers: all, needed: UInt16(preparedNeeded ?? managers)))
    return Cluster(
      (0..<managers).map { index in
        .init(
          group: "manager", index: index,
          node: .manager(AtomicCommitNode.Manager(coordinator: NodeID(managers))))
      } + [.init(group: "coordinator", index: 0, node: coordinator)])
  }

  public static let properties = PropertyFile<CommitFactProjection>(
    SourceText(
      name: "AtomicCommit.properties",
      text: """
        /// No manager commits if another one aborts.
        property Consistent = G !((exists m: committed(m)) & (exists m: aborted(m)))
        /// Every manager that starts eventually commits or aborts.
        property Settled = forall m: G (began(m) -> F (committed(m) | aborted(m)))
        """)
  ).all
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

  var manager: UInt16 {
    switch self {
    case .began(let manager), .committed(let manager), .aborted(let manager): manager
    }
  }
}

/// Maps each ``CommitFact`` to the proposition of the same name.
public struct CommitFactProjection: FactProjection {
  /// The propositions, in the order of the cases of ``CommitFact``.
  public static let schema = FactSchema([
    Proposition("began", [.init("manager", .number)], "A manager works on the transaction."),
    Proposition("committed", [.init("manager", .number)], "A manager has committed."),
    Proposition("aborted", [.init("manager", .number)], "A manager has aborted."),
  ])

  public init() {}

  public mutating func project(
    _ fact: CommitFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    base.insert(Int(fact.label), FactValues(UInt64(fact.manager)))
  }

  public func encodeState(into writer: inout CanonicalWriter) -> Bool { true }
}
