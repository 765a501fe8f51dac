import NocturneClassics
import NocturneDeterminism
import NocturneDiagnostics
import NocturneMachine
import NocturneTemporalLogic

extension AtomicCommit {
  static let properties = PropertyFile<CommitFactProjection>(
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

extension CommitFact {
  fileprivate var manager: UInt16 {
    switch self {
    case .began(let manager), .committed(let manager), .aborted(let manager): manager
    }
  }
}

/// Maps each ``CommitFact`` to the proposition of the same name.
struct CommitFactProjection: FactProjection {
  /// The propositions, in the order of the cases of ``CommitFact``.
  static let schema = FactSchema([
    Proposition("began", [.init("manager", .number)], "A manager works on the transaction."),
    Proposition("committed", [.init("manager", .number)], "A manager has committed."),
    Proposition("aborted", [.init("manager", .number)], "A manager has aborted."),
  ])

  mutating func project(
    _ fact: CommitFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    base.insert(Int(fact.label), FactValues(UInt64(fact.manager)))
  }

  func encodeState(into writer: inout CanonicalWriter) -> Bool { true }
}
