import NocturneKit

/// A deterministic state machine that PBFT replicates for generic clients.
///
/// This is the shortest way to use PBFT: `SystemEntry(pbft:about:initialState:)` adds signed
/// requests, duplicate detection, replies, properties and the adversary. For more control, write a
/// ``ReplicatedApplication``.
public protocol StateMachine: Canonical {
  /// The names of its cases are the request kinds of a scenario's `clients.mix`.
  associatedtype Operation: Labelled
  associatedtype Result: Canonical & FactValue

  /// Executes one operation. The result may depend only on the state and the operation.
  mutating func apply(_ operation: Operation) -> Result
  /// The operation that a client sends. `request.kind` is the index of its case.
  static func operation(for request: ClientRequest) -> Operation
  /// The wrong result that a Byzantine replica sends in place of the correct result.
  static func falsify(_ result: Result) -> Result
  /// Whether the operation never changes the state; false by default. True makes the check of
  /// `Linearizable` much faster if many such operations overlap.
  static func isReadOnly(_ operation: Operation) -> Bool
}

extension StateMachine {
  public static func isReadOnly(_ operation: Operation) -> Bool { false }
}

/// A state machine as the specification of its own replicated service.
struct ServiceModel<M: StateMachine>: SequentialModel {
  let initialState: M

  static func property(_ initialState: M) -> Property<ServiceFact> {
    .linearizable(model: Self(initialState: initialState)) { fact in
      switch fact {
      case .submitted(let request, let operation):
        (try? M.Operation(canonicalBytes: operation.bytes)).map { .invoke(id: request, $0) }
      case .accepted(let request, let result): .complete(id: request, result)
      default: nil
      }
    }
  }

  func apply(_ operation: M.Operation, to state: M) -> (state: M, result: UInt64) {
    var state = state
    let result = state.apply(operation)
    return (state, result.factValue)
  }

  func isReadOnly(_ operation: M.Operation, returning _: UInt64?) -> Bool {
    M.isReadOnly(operation)
  }
}
