public import NocturneKit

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
}
