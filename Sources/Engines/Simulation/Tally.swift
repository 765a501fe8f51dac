public import Faults
import Machine
public import Outcomes

/// What a run counts besides its trace.
@usableFromInline
struct Tally {
  @usableFromInline
  var duplicated: UInt64 = 0
  /// What departed of each type of message.
  @usableFromInline
  var byType: [MessageRecord.ByType] = []
  /// How many copies of each type a node took: with every delivery, hence in place.
  @usableFromInline
  var delivered = InlineArray<256, UInt64>(repeating: 0)
  @usableFromInline
  var faults = [FaultCount](repeating: FaultCount(), count: FaultKind.allCases.count)
  /// By behaviour, in the order of the plan.
  var lies: [FaultCount] = []
  /// The behaviours that have had a hand in a message together; a mark is a position, from 1.
  var marks: [BehaviourSet] = []
  /// Inputs that reached a node which was down.
  @usableFromInline
  var missed: UInt64 = 0

  @usableFromInline
  init() {}

  /// The counts of a kind of fault.
  @inlinable
  subscript(kind: FaultKind) -> FaultCount {
    get { faults[Int(kind.rawValue)] }
    set { faults[Int(kind.rawValue)] = newValue }
  }

  /// Counts a fault that a draw asked for.
  @inlinable
  mutating func count(_ kind: FaultKind, isEffective: Bool = true) {
    self[kind].requested += 1
    self[kind].injected += 1
    if isEffective { self[kind].effective += 1 }
  }
}
