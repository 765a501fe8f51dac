import NocturneFaults
import NocturneMachine
import NocturneOutcomes

/// The message and fault counters of a run.
struct RunCounters {
  /// The store faults that have hit a write or a crash.
  var storeFaults: [StoreFault] = []
  /// The sent messages and bytes, by message type.
  var byType: [MessageStatistics.MessageTypeCounts] = []
  /// The number of deliveries by message type. Stored inline, because every delivery updates it.
  var delivered = InlineArray<256, UInt64>(repeating: 0)
  /// The number of facts that correct nodes have emitted, by type.
  var emitted = InlineArray<256, UInt64>(repeating: 0)
  var faults = [FaultCount](repeating: FaultCount(), count: FaultKind.allCases.count)
  /// The fault counts of each Byzantine behaviour, in the order of the plan.
  var byBehaviour: [FaultCount] = []
  /// Each forged message names the attacks that made it by an index into this list, plus one.
  var behaviourSets: [BehaviourSet] = []
  /// The number of inputs dropped because their node was down.
  var droppedInputs: UInt64 = 0

  subscript(kind: FaultKind) -> FaultCount {
    get { faults[Int(kind.rawValue)] }
    set { faults[Int(kind.rawValue)] = newValue }
  }

  /// Counts a randomly drawn fault, such as a lost message.
  mutating func countInjectedFault(_ kind: FaultKind, isEffective: Bool = true) {
    self[kind].requested += 1
    self[kind].injected += 1
    if isEffective { self[kind].effective += 1 }
  }
}
