public import Determinism

/// A scenario field with the value that it had in a run.
@Canonical
public struct ScenarioFieldValue: Canonical {
  public var path: String
  /// The value in the syntax of scenario files.
  public var value: String

  public init(path: String, value: String) {
    self.path = path
    self.value = value
  }
}
