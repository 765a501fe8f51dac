import Classics
import PaperModels
public import Registration

/// The models that `check` explores without a scenario.
public enum Models {
  /// All models, in the order in which `list` shows them.
  public static let all: [ModelEntry] = ModelEntry.classics + ModelEntry.papers
}
