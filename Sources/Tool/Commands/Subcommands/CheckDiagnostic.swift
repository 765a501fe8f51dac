public import Diagnostics

/// What can be wrong with the check that a command line asks for.
public enum CheckDiagnostic: String, DiagnosticCode {
  /// There is no such model, nor such a scenario.
  case unknownSubject = "no-such-model"
  /// Something in the scenario is not explored.
  case notExplored = "not-explored"
  /// What was checked has no schedule.
  case notAround = "no-schedule"
  /// What was checked is no scenario, and its runs are none.
  case notSaved = "not-saved"
  /// The model has no such variant.
  case unknownVariant = "no-such-variant"
  /// The model has no such bound, or not with this value.
  case badBound = "bad-bound"
  /// The model does not say what the reduction needs.
  case noReduction = "no-such-reduction"
  /// The engine cannot explore the model.
  case engine = "not-explorable"

  /// What `nocturne explain` says about it.
  public var explanation: Explanation {
    switch self {
    case .unknownSubject:
      Explanation(
        "There is no such model, and no such scenario",
        "'nocturne list --models' names the models; a scenario is a file, or a name under 'scenarios/'.",
        example: "nocturne check philosophers")
    case .notExplored:
      Explanation(
        "Something in the scenario is not explored",
        "Exploration has no clock. Its adversary is limited to faults within budgets and to Byzantine nodes.",
        example: "check:\n  time: {ticks: 12}")
    case .notAround:
      Explanation(
        "There is no schedule to look around",
        "'--around' reorders and skips the steps of a 'schedule:'. 'check --save' writes a scenario that has one.",
        example: "nocturne check philosophers --around")
    case .notSaved:
      Explanation(
        "A model's run cannot be saved as a scenario",
        "'--save' works only when you check a scenario.",
        example: "nocturne check philosophers --save run.yaml")
    case .unknownVariant:
      Explanation(
        "The model has no such variant",
        "'nocturne list --models' shows the variants of each model.",
        example: "nocturne check two-phase-commit --variant hasty")
    case .badBound:
      Explanation(
        "The model has no such bound",
        "Bounds say how large a model is. They are joined by commas, and each has a range of whole numbers.",
        example: "nocturne check two-phase-commit --bounds managers=4")
    case .noReduction:
      Explanation(
        "The model does not allow the reduction",
        """
        'por' needs to know which actions are independent, and 'symmetry' which parts are \
        interchangeable. A model that declares neither is explored in full.
        """, example: "nocturne check two-phase-commit-bag --reduce por")
    case .engine:
      Explanation(
        "The model cannot be explored",
        "It is too large for its formulas, or it is inconsistent, which is a bug in the model.",
        example: "nocturne check two-phase-commit")
    }
  }
}
