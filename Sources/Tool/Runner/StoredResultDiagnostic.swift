import NocturneDiagnostics

/// The diagnostic codes for stored results.
package enum StoredResultDiagnostic: String, DiagnosticCode {
  case unreadableRecord = "unreadable-record"
  case otherVersion = "other-version"
  case otherResult = "other-result"
  case noSavedBug = "no-saved-bug"

  package var explanation: Explanation {
    switch self {
    case .unreadableRecord:
      Explanation(
        "The folder of results cannot be used",
        "'replay', 'report', 'results' and 'merge' need the folder as 'run' wrote it, and 'merge' needs every shard. "
          + "The first line of run.txt is the command that makes it again.",
        example: "nocturne replay results/noc-happy-160/repaired/default/1 --trace text")
    case .otherVersion:
      Explanation(
        "Another version of Nocturne began this work",
        """
        Every later version can report a result. Resuming and merging need the very same runs, so \
        only the version that began the work can continue it. Nothing was changed.
        """, example: "nocturne merge shards")
    case .noSavedBug:
      Explanation(
        "A file in the folder of bugs cannot be used",
        "The folder of 'run' or 'hunt --bugs' holds the unshrunk failures that hunts of one system have saved.",
        example: "cp results/vote/hunt/*.original.yaml bugs/")
    case .otherResult:
      Explanation(
        "The replay differs from the recorded run",
        """
        The folder holds the scenario and the digests of its runs. The same scenario and seed run \
        differently only in another build, or if a node is not deterministic.
        """, example: "nocturne replay results/noc-happy-160/repaired/default/1")
    }
  }
}
