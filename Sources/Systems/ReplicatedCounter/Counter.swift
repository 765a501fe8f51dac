import NocturneKit
import NocturnePBFT

/// A counter that stays correct while up to f of its 3f + 1 replicas are Byzantine.
///
/// The PBFT library orders the operations, and the generic client sends them.
@Canonical
struct Counter: StateMachine {
  @Canonical @Labelled
  enum Operation: Labelled, CaseIterable {
    case increment
    case read
  }

  var value: UInt64 = 0

  /// Returns the value after the operation.
  mutating func apply(_ operation: Operation) -> UInt64 {
    if operation == .increment { value += 1 }
    return value
  }

  static func operation(for request: ClientRequest) -> Operation {
    Operation.allCases[request.kind]
  }

  static func falsify(_ result: UInt64) -> UInt64 { result + 1 }
  static func isReadOnly(_ operation: Operation) -> Bool { operation == .read }
}

extension SystemEntry {
  package static let replicatedCounter = SystemEntry(
    pbft: "replicated-counter", about: "A counter on the PBFT library, with generic clients",
    initialState: Counter())
}
