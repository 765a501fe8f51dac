import NocturneDeterminism

/// A scenario field with the value that it had in a run.
@Canonical
package struct ScenarioFieldValue: Canonical {
  package var path: String
  /// The value in the syntax of scenario files.
  package var value: String

  package init(path: String, value: String) {
    self.path = path
    self.value = value
  }
}
