public import TemporalLogic

/// A run in printable form: a counterexample, a witness, or the causal history of a violation.
///
/// A search gives ``steps``, and a simulation gives ``events``. A search of a cluster gives both.
public struct ExampleTrace: Equatable, Sendable {
  /// A state variable with its printed value.
  public struct Variable: Hashable, Sendable {
    public var name: String
    public var value: String

    public init(_ name: String, _ value: String) { (self.name, self.value) = (name, value) }
  }

  /// One transition of a model.
  public struct Step: Hashable, Sendable {
    /// The name of the action; nil for a stuttering step.
    public var action: String?
    /// The changed variables, with their new values.
    public var changes: [Variable]
    /// All variables after the step; empty unless the model is a TLA+ module.
    public var state: [Variable]

    public init(action: String?, changes: [Variable], state: [Variable] = []) {
      (self.action, self.changes, self.state) = (action, changes, state)
    }
  }

  public var initial: [Variable] = []
  public var steps: [Step] = []
  /// The number of leading ``steps`` that belong to the scripted prefix.
  public var prefixLength = 0
  /// The number of steps before the loop of a lasso; nil for a finite path.
  public var stem: Int?
  /// One entry for each fairness condition that the loop satisfies.
  public var fairness: [FairnessEvidence] = []
  /// The events at nodes. In a search, each node's start is step 0, and stuttering has no event.
  public var events: [TraceEntry]
  /// The event that violates the property, and the earlier events that it contradicts.
  public var violatingSteps: [UInt64]
  /// The violation or the unmet obligation, as the property's monitor describes it.
  public var explanation: String?
  /// Lines that a summary shows in place of the steps, such as a ledger's events.
  public var drawing: [String] = []
  /// The step that the specification does not allow, in a search that checks steps.
  public var mismatch: SpecMismatch?

  public init(events: [TraceEntry] = [], violatingSteps: [UInt64] = []) {
    (self.events, self.violatingSteps) = (events, violatingSteps)
  }
}
