public import Diagnostics

/// The diagnostic codes for an invalid model, scenario or option of `check`, and for its files.
public enum CheckDiagnostic: String, DiagnosticCode {
  case unknownSubject = "no-such-model"
  case unsupportedField = "not-explored"
  case cannotSave = "not-saved"
  case unknownVariant = "no-such-variant"
  case badBound = "bad-bound"
  case unsupportedReduction = "no-such-reduction"
  case engineFailure = "not-explorable"
  case cannotCheckpoint = "not-checkpointed"
  case noCheckpoint = "no-checkpoint"
  case checkpointInUse = "taken-checkpoint"
  case damagedCheckpoint = "damaged-checkpoint"
  case otherCheckpoint = "other-checkpoint"
  case unwrittenCheckpoint = "unwritten-checkpoint"
  case cannotSpill = "not-spilled"
  case spillFolderInUse = "taken-spill-folder"
  case unwrittenSpill = "unwritten-spill"
  case damagedSpill = "damaged-spill"

  public var explanation: Explanation {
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
        'por' needs a model that is made of nodes, and 'symmetry' one that declares which parts \
        are interchangeable. Any other model is explored in full.
        """, example: "nocturne check atomic-commit --reduce por")
    case .engineFailure:
      Explanation(
        "The model cannot be explored",
        "It is too large for its formulas, does not support an option, or is inconsistent, which is a bug.",
        example: "nocturne check two-phase-commit")
    case .cannotCheckpoint:
      Explanation(
        "This kind of search cannot be saved",
        """
        Only breadth-first searches are saved, not random walks. The graph for temporal formulas \
        is rebuilt after the search of states.
        """, example: "nocturne check philosophers --search random --checkpoint saved")
    case .noCheckpoint:
      Explanation(
        "There is no checkpoint in the folder",
        """
        '--checkpoint DIR' begins a search and saves it there, the first time after '--checkpoint-every'; \
        '--resume DIR' continues it.
        """, example: "nocturne check two-phase-commit --resume saved")
    case .checkpointInUse:
      Explanation(
        "Another process saves to the folder of '--checkpoint'",
        "Each search needs a folder of its own. A process that was killed does not keep it.",
        example: "nocturne check two-phase-commit --checkpoint saved")
    case .damagedCheckpoint:
      Explanation(
        "A checkpoint is damaged",
        "Each of its files has a checksum, and one was truncated or changed. Start again.",
        example: "nocturne check two-phase-commit --resume saved")
    case .otherCheckpoint:
      Explanation(
        "A checkpoint belongs to another search",
        """
        The version, the model, its variant and bounds, the scenario, the properties and the \
        reductions must be those that the search began with. Limits and the number of workers may \
        differ.
        """, example: "nocturne check two-phase-commit --bounds managers=4 --resume saved")
    case .unwrittenCheckpoint:
      Explanation(
        "A checkpoint could not be written",
        """
        The search stops, because further work could be lost. The previous checkpoint, if any, is \
        intact: make room, and continue with '--resume'.
        """, example: "nocturne check two-phase-commit --checkpoint /full/saved")
    case .cannotSpill:
      Explanation(
        "This kind of search cannot spill to disk",
        """
        '--spill' works for breadth-first searches, also with '--reduce symmetry'. Random walks, \
        '--reduce por' and the graph for temporal formulas must fit in memory.
        """, example: "nocturne check philosophers --search random --spill /tmp/spill")
    case .spillFolderInUse:
      Explanation(
        "Another process uses the folder of '--spill'",
        "Each check needs its own folder. If a check is killed, the next one in that folder removes its files.",
        example: "nocturne check two-phase-commit --spill /tmp/spill")
    case .unwrittenSpill:
      Explanation(
        "The search could not spill to disk",
        """
        The disk may be full, or the folder gone. The search stops and removes its files. Each \
        state takes 16 bytes on disk, plus its full size until it is expanded.
        """,
        example:
          "nocturne check two-phase-commit --bounds managers=9 --memory '64 MiB' --spill /full/spill"
      )
    case .damagedSpill:
      Explanation(
        "A spilled file is damaged",
        "Each file has a checksum in memory. Somebody else has changed one, or the disk is not sound.",
        example: "nocturne check two-phase-commit --spill /tmp/spill")
    }
  }
}
