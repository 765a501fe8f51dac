public import Diagnostics

/// What can be wrong with a checkpoint of a check.
public enum CheckpointDiagnostic: String, DiagnosticCode {
  /// The search is of a kind that is not saved.
  case notCheckpointed = "not-checkpointed"
  /// There is no checkpoint in the folder.
  case noCheckpoint = "no-checkpoint"
  /// Another process saves to the folder.
  case takenCheckpoint = "taken-checkpoint"
  /// A checkpoint is not as it was written.
  case damagedCheckpoint = "damaged-checkpoint"
  /// A checkpoint is of another search.
  case otherCheckpoint = "other-checkpoint"
  /// A checkpoint could not be written.
  case unwrittenCheckpoint = "unwritten-checkpoint"

  /// What `nocturne explain` says about it.
  public var explanation: Explanation {
    switch self {
    case .notCheckpointed:
      Explanation(
        "This kind of search cannot be saved",
        """
        Only breadth-first searches are saved, not random walks or depth-first searches. The graph \
        for temporal formulas is rebuilt after the search of states.
        """, example: "nocturne check philosophers --search dfs --checkpoint saved")
    case .noCheckpoint:
      Explanation(
        "There is no checkpoint in the folder",
        """
        '--checkpoint DIR' begins a search and saves it there, the first time after '--checkpoint-every'; \
        '--resume DIR' goes on with it.
        """, example: "nocturne check two-phase-commit --resume saved")
    case .takenCheckpoint:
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
    }
  }
}
