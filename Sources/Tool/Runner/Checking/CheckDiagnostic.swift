import NocturneDiagnostics

/// The diagnostic codes for an invalid model, scenario or option of `check`.
package enum CheckDiagnostic: String, DiagnosticCode {
  case unknownSubject = "no-such-model"
  case unsupportedField = "not-explored"
  case cannotSave = "not-saved"
  case unknownVariant = "no-such-variant"
  case badBound = "bad-bound"
  case unsupportedReduction = "no-such-reduction"
  case engineFailure = "not-explorable"

  package var explanation: Explanation {
    switch self {
    case .unknownSubject:
      Explanation(
        "There is no such model, and no such scenario",
        "'nocturne list --models' names the models; a scenario is a file, or a name under 'scenarios/'.",
        example: "nocturne check philosophers")
    case .unsupportedField:
      Explanation(
        "Something in the scenario is not explored",
        "A search covers faults within budgets, Byzantine nodes, and formulas without time bounds.",
        example: "formulas:\n  Soon: \"F[<= 1 s] decided\"")
    case .cannotSave:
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
        "Bounds set the size of a model. They are joined by commas, and each has a range of whole numbers.",
        example: "nocturne check two-phase-commit --bounds managers=4")
    case .unsupportedReduction:
      Explanation(
        "The model does not allow the reduction",
        """
        'sets' needs a scenario, \
        'por' a model that is made of nodes, and 'symmetry' one that declares which parts \
        are interchangeable. Any other model is explored in full.
        """, example: "nocturne check atomic-commit --reduce por")
    case .engineFailure:
      Explanation(
        "The model cannot be explored",
        "The model is too large for its formulas, does not support an option, or has a bug that makes it inconsistent.",
        example: "nocturne check two-phase-commit")
    }
  }
}
