import CSQLite
import Reporting

/// An in-memory SQLite index of a results folder.
///
/// Safe, because its pointer is private.
@safe final class ResultIndex {
  /// An error message from SQLite.
  struct Failure: Error {
    let message: String
  }

  // Safe: the handle is valid until `deinit` closes it.
  private var handle: OpaquePointer?

  private static let schema = [
    "CREATE TABLE folders (path TEXT PRIMARY KEY, exit INTEGER, command TEXT, json TEXT)",
    """
    CREATE VIEW results AS SELECT path, json->>'command' AS kind,
      coalesce(json->>'scenario', json->>'model') AS scenario, json->>'variant' AS variant,
      json->>'$.cases[0].case' AS name, json->>'$.seeds.count' AS seeds, exit,
      json->>'$.cases[0].load.completed' AS completed, json->>'$.cases[0].digest' AS digest, command FROM folders
    """,
    """
    CREATE VIEW verdicts AS SELECT f.path, value->>'name' AS property, value->>'verdict' AS verdict,
      value->>'met' AS met, value->>'replay' AS replay
      FROM folders f, json_each(coalesce(f.json->'$.cases[0].properties', f.json->'properties'))
    """,
    """
    CREATE VIEW latencies AS SELECT f.path, key AS stage, value->>'count' AS count, value->>'mean' AS mean,
      value->>'p50' AS p50, value->>'p99' AS p99, value->>'max' AS max
      FROM folders f, json_each(f.json, '$.cases[0].latencyUs')
    """,
  ]

  /// Builds the index. Damaged results get the exit code 65, and unfinished runs get 2.
  init(_ root: String, _ console: any Console) throws(Failure) {
    // Safe: SQLite returns a handle even if opening fails; the first statement reports the error.
    unsafe sqlite3_open(":memory:", &handle)
    for statement in Self.schema { try run(statement) }
    func insertResultRow(_ path: String, _ exit: ExitCode?, _ command: String, _ json: String)
      throws(Failure)
    {
      try run(
        """
        REPLACE INTO folders SELECT ?1, iif(json_valid(?4), coalesce(nullif(?2, ''), ?4->>'exit', 65), 65), ?3,
          iif(json_valid(?4), json(?4), '{}')
        """,
        [
          String(path.trimmingPrefix(root).drop { $0 == "/" }), exit.map { "\($0.rawValue)" } ?? "",
          command, json,
        ])
    }
    let tree = ResultTree(root, console)
    for entry in tree.entries where entry.record == nil || entry.report != nil {
      if entry.isDamaged {
        console.writeErrorLine("warning: '\(entry.path)' is damaged, or of another version")
      }
      let command = String(entry.readTextFile(ResultFolder.commandFile).prefix { $0 != "\n" })
      try insertResultRow(
        entry.path, entry.report.map { ExitCode($0) }, command,
        entry.isDamaged ? "" : entry.readTextFile("result.json"))
    }
    for gap in tree.gaps {
      let exit = ExitCode(gap.report)
      let json = RunJSONDocument([gap.report], exit: Int(exit.rawValue)).json(command: "plan")
      try insertResultRow(gap.path, exit, ShellQuoting.commandLine(gap.plan.command), json)
    }
    try run("PRAGMA query_only = 1")
  }

  deinit { unsafe sqlite3_close(handle) }  // Safe: every statement is finalised.

  /// Runs one statement.
  @discardableResult
  func run(_ sql: String, _ values: [String] = []) throws(Failure) -> QueryResult {
    // Safe: the statement lives only within this call, and every string is copied at once.
    var statement: OpaquePointer?
    defer { unsafe sqlite3_finalize(statement) }
    var code = unsafe sqlite3_prepare_v2(handle, sql, -1, &statement, nil)
    let columns = unsafe 0..<sqlite3_column_count(statement)
    var result = QueryResult(
      columns: columns.map { unsafe String(cString: sqlite3_column_name(statement, $0)) })
    for (place, value) in values.enumerated() where code == SQLITE_OK {
      unsafe nocturne_bind_text(statement, Int32(place + 1), value)
    }
    if unsafe code == SQLITE_OK && statement == nil {
      throw Failure(message: "there is no statement")
    }
    while code == SQLITE_OK || code == SQLITE_ROW {
      code = unsafe sqlite3_step(statement)
      guard code == SQLITE_ROW else { break }
      result.rows.append(
        columns.map { unsafe sqlite3_column_text(statement, $0).map { unsafe String(cString: $0) } }
      )
      if result.rows.count > 1_000_000 {
        throw Failure(message: "more than a million rows")
      }
    }
    guard code == SQLITE_DONE else {
      throw Failure(message: unsafe String(cString: sqlite3_errmsg(handle)))
    }
    return result
  }
}
