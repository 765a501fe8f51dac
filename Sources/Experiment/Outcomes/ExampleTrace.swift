import NocturneTemporalLogic

/// A run in printable form: a counterexample, a witness, or the causal history of a violation.
///
/// A search gives ``steps``, and a simulation gives ``events``. A search of a cluster gives both.
package struct ExampleTrace: Equatable, Sendable {
  /// A state variable with its printed value.
  package struct Variable: Hashable, Sendable {
    package var name: String
    package var value: String

    package init(_ name: String, _ value: String) {
      self.name = name
      self.value = value
    }
  }

  /// One transition of a model.
  package struct Step: Hashable, Sendable {
    /// The name of the action; nil for a stuttering step.
    package var action: String?
    /// The changed variables, with their new values.
    package var changes: [Variable]
    /// All variables after the step; empty unless the model is a TLA+ module.
    package var state: [Variable]

    package init(action: String?, changes: [Variable], state: [Variable] = []) {
      self.action = action
      self.changes = changes
      self.state = state
    }
  }

  package var initial: [Variable] = []
  package var steps: [Step] = []
  /// The number of leading ``steps`` that belong to the scripted prefix.
  package var prefixLength = 0
  /// The number of steps before the loop of a lasso; nil for a finite path.
  package var stem: Int?
  /// One entry for each fairness condition that the loop satisfies.
  package var fairness: [FairnessEvidence] = []
  /// The events at nodes. In a search, each node's start is step 0, and stuttering has no event.
  package var events: [TraceEntry]
  /// The event that violates the property, and the earlier events that it contradicts.
  package var violatingSteps: [UInt64]
  /// The violation or the unmet obligation, as the property's monitor describes it.
  package var explanation: String?
  /// Lines that a summary shows in place of the steps, such as a ledger's events.
  package var drawing: [String] = []
  /// The step that the specification does not allow, in a search that checks steps.
  package var mismatch: SpecMismatch?

  package init(events: [TraceEntry] = [], violatingSteps: [UInt64] = []) {
    self.events = events
    self.violatingSteps = violatingSteps
  }
}
