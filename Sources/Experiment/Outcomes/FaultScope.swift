import NocturneDeterminism

/// The fault model of a result, and how the faults that were tried differ from it.
@Canonical
package struct FaultScope: Canonical {
  /// The fault model in words; empty for a model that has no nodes.
  package var assumes: String
  /// The scenario's own faults that the model does not allow.
  package var beyond: [String]
  /// The faults that the model allows, and that a search has no budget for.
  package var untried: [String] = []
  /// For a stall, the fault that it needs, and the assumption that excludes this fault.
  package var causeOfStall: String?
  /// The failures of a program that violate no property by themselves, as noun phrases.
  package var unseen: [String] = []

  package init(assumes: String = "", beyond: [String] = [], unseen: [String] = []) {
    self.assumes = assumes
    self.beyond = beyond
    self.unseen = unseen
  }
}
