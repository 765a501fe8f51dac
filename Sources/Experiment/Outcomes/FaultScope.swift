public import Determinism

/// The fault model of a result, and how the faults that were tried differ from it.
@Canonical
public struct FaultScope: Canonical {
  /// The fault model in words; empty for a model that has no nodes.
  public var assumes: String
  /// The scenario's own faults that the model does not allow.
  public var beyond: [String]
  /// The faults that the model allows, and that a search has no budget for.
  public var untried: [String] = []
  /// For a stall, the fault that it needs, and the assumption that excludes this fault.
  public var causeOfStall: String?

  public init(assumes: String = "", beyond: [String] = []) {
    (self.assumes, self.beyond) = (assumes, beyond)
  }
}
