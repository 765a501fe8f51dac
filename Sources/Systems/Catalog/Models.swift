import NocturneClassics
import NocturneKit

/// The models that `check` explores without a scenario.
package enum Models {
  /// All models, in the order in which `list` shows them.
  package static let all = Registry(ModelEntry.classics)
}
