import NocturneDeterminism
import NocturneFaults
import NocturneMachine

/// The part of a state that belongs to no node: the time, and the adversary's knowledge.
@Canonical
struct Environment: Canonical {
  var time = GridTime()
  /// The IDs of the messages that Byzantine nodes have received, in canonical order.
  var knowledge: [UInt32] = []
}

/// The interned environments, and what they let the nodes do.
final class Environments: StepTableUser {
  /// The time and the available forgeries. Environments with equal conditions allow the same moves.
  struct Conditions {
    let time: GridTime
    /// The IDs of the forged messages, in canonical order.
    let forgeries: [UInt32]
  }

  /// ID 0 is the initial environment.
  private(set) var states = Interner<Environment>()
  /// The ID of each environment's conditions.
  private(set) var conditionIDs: [UInt32] = []
  /// Each environment's ``ForgeryList/knownPartCount``.
  private var knownPartCounts: [Int?] = []
  /// ID 0 is time 0 without forgeries.
  private(set) var conditions = Interner<Conditions>()
  let steps: StepTable
  private let values: any AnyNodeValues

  init(_ steps: StepTable, _ values: any AnyNodeValues) {
    self.steps = steps
    self.values = values
  }

  func conditions(of environment: UInt32) -> Conditions {
    conditions[conditionIDs[Int(environment)]]
  }

  /// Interns an environment, and lists its forgeries if it is new. Only `SymmetryCheck` calls it.
  func intern(_ unsorted: Environment) -> (id: UInt32, isNew: Bool) {
    var environment = unsorted
    environment.knowledge.sort(by: inputs.precedes)
    // The tag differs from those of inboxes, because a state's fingerprint is a sum.
    let bytes = inputs.encoding(of: environment.knowledge, tag: ~environment.time.word)
    let id = states.intern(bytes: bytes) { environment }
    guard Int(id) == conditionIDs.count else { return (id, false) }
    if id == 0 { _ = internConditions([], at: GridTime()) }
    if rules.bounds.clock != nil, environment.time.tick == rules.lastTick {
      meter.reach(.init(.clock))
    }
    let (forgeries, knownPartCount) = values.forgeries(in: environment)
    conditionIDs.append(internConditions(forgeries, at: environment.time))
    knownPartCounts.append(knownPartCount)
    return (id, true)
  }

  func internConditions(_ forgeries: [UInt32], at time: GridTime) -> UInt32 {
    conditions.intern(bytes: (forgeries + [time.word]).canonicalBytes) {
      .init(time: time, forgeries: forgeries)
    }
  }

  /// Returns the state of an adversary that has learnt more: `next`, or `id` if that is the same.
  func learn(_ next: UInt32, after id: UInt32) -> UInt32 {
    if let count = knownPartCounts[Int(id)],
      count == knownPartCounts[Int(next)],
      conditionIDs[Int(id)] == conditionIDs[Int(next)]
    {
      return id
    }
    // The adversary learns at once. That is its best strategy only if learning loses nothing.
    var later = conditions(of: next).forgeries[...]
    for input in conditions(of: id).forgeries where !meter.isStopped {
      later = later.drop { $0 != input }
      guard later.isEmpty else { continue }
      let type = rules.messageLabels[Int(inputs[input].label)]
      meter.reach(
        ReachedLimit(.forge, "a forged \(type) is no longer listed once more messages are seen"))
      break
    }
    return next
  }
}
