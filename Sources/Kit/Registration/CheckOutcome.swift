import NocturneScenarios
import NocturneTemporalLogic
import NocturneFaults
import NocturneModelChecking
import NocturneOutcomes

/// An error that prevents the model checking of a scenario.
package enum ModelCheckError: Error, Sendable {
  /// A scenario field that the model checker does not support, by its path, such as `check.clock`.
  case unsupported(_ field: String, _ reason: String, hint: String? = nil)
  case engine(ExplorationError)
  /// The child process that hosts the nodes has failed.
  case child(ChildFailure)
}

/// The result of model checking a scenario.
package struct CheckOutcome: Sendable {
  /// The seed that generates the signing keys. A replay must use it too, because forged messages
  /// may contain other nodes' signatures.
  package static let seed: UInt64 = 0

  package let record: ModelCheckResult
  /// The counterexamples that a simulation can replay.
  package let scripts: [ScriptedCounterexample]

  package init(record: ModelCheckResult, scripts: [ScriptedCounterexample]) {
    self.record = record
    self.scripts = scripts
  }

  /// Adds the results of a second search of the same scenario. If both have checked a property, a
  /// violation counts first, and a proof last.
  func merged(with other: Self, inOrder names: [String]) -> Self {
    var joined = record
    joined.isComplete = record.isComplete && other.record.isComplete
    // The answer describes the search that did not end.
    if record.limit == nil, other.record.limit != nil, (scripts + other.scripts).isEmpty {
      joined.counts = other.record.counts
      joined.reductions = other.record.reductions
    }
    joined.limit = record.limit ?? other.record.limit
    joined.growth = record.growth ?? other.record.growth
    joined.coversAnyDelivery = record.coversAnyDelivery && other.record.coversAnyDelivery
    joined.hasAnswer = record.hasAnswer || other.record.hasAnswer
    joined.specs += other.record.specs
    let known = other.record.properties + record.properties
    joined.properties = names.compactMap { name in
      let results = known.filter { $0.name == name }
      return results.first { $0.verdict == .violated } ?? results.first(where: \.isUndecided)
        ?? results.first
    }
    joined.addLimits(other.record.withheld)
    return Self(record: joined, scripts: scripts + other.scripts)
  }
}

/// A counterexample as a schedule for the simulator.
package struct ScriptedCounterexample: Sendable {
  package let property: String
  package let steps: [Schedule.Step]
  /// True for a liveness counterexample: the run ends with an obligation unmet. False if the last
  /// step violates the property.
  package let isLiveness: Bool
  /// The index of the first step of the loop that repeats for ever; nil if the run ends.
  package var loopStart: Int?
  /// The events of an application, in place of steps. Their times give their order.
  package var events: [ClientEvent] = []
}

extension ScriptedCounterexample {
  package init(property: String, events: [ClientEvent], isLiveness: Bool) {
    self.init(property: property, steps: [], isLiveness: isLiveness, events: events)
  }
}
