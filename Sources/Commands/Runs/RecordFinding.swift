public import Diagnostics

/// What can be wrong with a folder of results that is replayed.
public enum RecordFinding: String, FindingCode {
  /// A folder of results does not tell its command.
  case unreadableRecord = "unreadable-record"
  /// A replay is another run than the one in the folder of results.
  case otherResult = "other-result"
  /// The index cannot answer a question.
  case badQuery = "bad-query"

  /// What `nocturne explain` says about it.
  public var explanation: Explanation {
    switch self {
    case .unreadableRecord:
      Explanation(
        "The folder of results cannot be used",
        "The first line of run.txt is the command that made the results; 'replay' repeats it. "
          + "'report' and 'merge' need the folder as 'run' wrote it, and 'merge' needs every shard.",
        example: "nocturne replay results/noc-happy-160/repaired/default/1 --trace text")
    case .badQuery:
      Explanation(
        "The index of results cannot answer that",
        "'nocturne help results' lists the tables. A query can only read.",
        example: "nocturne results query 'SELECT path FROM verdicts WHERE NOT met'")
    case .otherResult:
      Explanation(
        "The replay differs from the recorded run",
        """
        result.json holds the digests of the scenario and of its runs. A scenario that was edited \
        has another digest; the same scenario runs differently only in another build.
        """, example: "nocturne replay results/noc-happy-160/repaired/default/1")
    }
  }
}
