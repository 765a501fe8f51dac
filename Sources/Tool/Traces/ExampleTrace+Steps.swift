import NocturneOutcomes

extension ExampleTrace {
  /// The steps, after one that gives the initial values.
  package var stepsFromStart: [Step] { [Step(action: "begins", changes: initial)] + steps }
}

extension ExampleTrace.Step {
  package var actionText: String { action ?? "nothing happens" }
  package var changesText: String {
    changes.map { "\($0.name) = \($0.value)" }.joined(separator: "; ")
  }
}
