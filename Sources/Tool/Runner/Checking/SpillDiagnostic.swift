import NocturneDiagnostics

/// The codes for errors of `check --spill`.
package enum SpillDiagnostic: String, DiagnosticCode {
  case unsupportedSearch = "not-spilled"
  case folderInUse = "taken-spill-folder"
  case writeFailed = "unwritten-spill"
  case damaged = "damaged-spill"

  package var explanation: Explanation {
    switch self {
    case .unsupportedSearch:
      Explanation(
        "This kind of search cannot spill to disk",
        """
        '--spill' works for breadth-first searches, also with '--reduce symmetry'. Random walks, \
        '--reduce por' and the graph for temporal formulas must fit in memory.
        """, example: "nocturne check philosophers --search random --spill /tmp/spill")
    case .folderInUse:
      Explanation(
        "Another process uses the folder of '--spill'",
        "Each check needs its own folder. If a check is killed, the next one in that folder removes its files.",
        example: "nocturne check two-phase-commit --spill /tmp/spill")
    case .writeFailed:
      Explanation(
        "The search could not spill to disk",
        """
        The disk may be full, or the folder gone. The search stops and removes its files. Each \
        state takes 16 bytes on disk, plus its full size until it is expanded.
        """,
        example:
          "nocturne check two-phase-commit --bounds managers=9 --memory '64 MiB' --spill /full/spill"
      )
    case .damaged:
      Explanation(
        "A spilled file is damaged",
        "A file does not match its checksum. Another program has changed the file, or the disk is faulty.",
        example: "nocturne check two-phase-commit --spill /tmp/spill")
    }
  }
}
