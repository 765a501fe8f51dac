import NocturneDiagnostics

/// The codes for errors of `check --checkpoint` and `check --resume`.
package enum CheckpointDiagnostic: String, DiagnosticCode {
  case unsupportedSearch = "not-checkpointed"
  case noCheckpoint = "no-checkpoint"
  case folderInUse = "taken-checkpoint"
  case damaged = "damaged-checkpoint"
  case fromAnotherSearch = "other-checkpoint"
  case writeFailed = "unwritten-checkpoint"

  package var explanation: Explanation {
    switch self {
    case .unsupportedSearch:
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
    case .folderInUse:
      Explanation(
        "Another process saves to the folder of '--checkpoint'",
        "Each search needs its own folder. The folder is free again once the process has ended or been killed.",
        example: "nocturne check two-phase-commit --checkpoint saved")
    case .damaged:
      Explanation(
        "A checkpoint is damaged",
        "Each of its files has a checksum, and one file was truncated or changed. Start again.",
        example: "nocturne check two-phase-commit --resume saved")
    case .fromAnotherSearch:
      Explanation(
        "A checkpoint belongs to another search",
        """
        The version, the model, its variant and bounds, the scenario, the properties and the \
        reductions must be those that the search began with. Limits and the number of workers may \
        differ.
        """, example: "nocturne check two-phase-commit --bounds managers=4 --resume saved")
    case .writeFailed:
      Explanation(
        "A checkpoint could not be written",
        """
        The search stops, because further work could be lost. The previous checkpoint, if any, is \
        intact: make room, and continue with '--resume'.
        """, example: "nocturne check two-phase-commit --checkpoint /full/saved")
    }
  }
}
