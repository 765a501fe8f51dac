public import Determinism
import Machine

/// A field of the scenario whose value the seed has drawn, or the system has worked out.
@Canonical
public struct DrawnValue: Canonical {
  /// The field's path.
  public var path: String
  /// The value, as it would be written.
  public var value: String

  /// A drawn value.
  public init(path: String, value: String) {
    self.path = path
    self.value = value
  }
}
