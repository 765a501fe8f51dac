import CSQLite
import Reporting

/// An SQLite database over a folder of results.
///
/// The folders are the truth. Runs never touch the index: whoever opens it brings it up to date, in one transaction.
/// So no number of writers and no kill can lose a result. Safe although it holds a pointer: nobody else sees the handle.
@safe final class ResultIndex {
  /// What SQLite says is wrong.
  struct Failure: Error {
    let code: Int32
    let message: String
  }

  // Closed by `deinit`.
  private var handle: OpaquePointer?

  private static let schema = [
    "CREATE TABLE IF NOT EXISTS folders (path TEXT PRIMARY KEY, seal TEXT, command TEXT, json TEXT)",
    """
    CREATE VIEW IF NOT EXISTS results AS SELECT path, json->>'command' AS kind,
      coalesce(json->>'scenario', json->>'model') AS scenario, json->>'variant' AS variant,
      json->>'$.cases[0].case' AS name, json->>'$.seeds.count' AS seeds, json->>'exit' AS exit,
      json->>'$.cases[0].load.completed' AS completed, json->>'$.cases[0].digest' AS digest, command FROM folders
    """,
    """
    CREATE VIEW IF NOT EXISTS verdicts AS SELECT f.path, value->>'name' AS property, value->>'verdict' AS verdict,
      value->>'met' AS met, value->>'replay' AS replay
      FROM folders f, json_each(coalesce(f.json->'$.cases[0].properties', f.json->'properties'))
    """,
    """
    CREATE VIEW IF NOT EXISTS latencies AS SELECT f.path, key AS stage, value->>'count' AS count, value->>'mean' AS mean,
      value->>'p50' AS p50, value->>'p99' AS p99, value->>'max' AS max
      FROM folders f, json_each(f.json, '$.cases[0].latencyUs')
    """,
  ]

  /// Opens the index of a folder. A damaged one is made anew; where none can be written, one in memory serves.
  static func open(_ root: String) throws(Failure) -> ResultIndex {
    let path = Path.join(root, "index.sqlite")
    do throws(Failure) {
      return try ResultIndex(root, at: path)
    } catch {
      if error.code == SQLITE_CORRUPT || error.code == SQLITE_NOTADB {
        try? FileSystem.remove(path)
      }
      return try ResultIndex(root, at: ":memory:")
    }
  }

  private init(_ root: String, at path: String) throws(Failure) {
    // SQLite gives a handle even where it cannot open the file; the first statement fails then.
    unsafe sqlite3_open(path, &handle)
    unsafe sqlite3_busy_timeout(handle, 30_000)
    for statement in ["BEGIN IMMEDIATE"] + Self.schema { try run(statement) }
    var known: [String: String] = [:]
    for row in try run("SELECT path, seal FROM folders").rows { known[row[0] ?? ""] = row[1] }
    for folder in StandingResult.all(below: root) {
      func text(_ name: String) -> String? {
        (try? FileSystem.content(of: Path.join(folder, name))).map {
          String(decoding: $0, as: UTF8.self)
        }
      }
      let path = String(folder.dropFirst(root.count).drop { $0 == "/" })
      let lines = (text(ResultFolder.commandFile) ?? "").utf8.split(separator: 10).map {
        String(Substring($0))
      }
      guard let seal = lines.last, known.removeValue(forKey: path) != seal,
        let json = text(RecordedRun.resultFile)
      else { continue }
      try run(
        "REPLACE INTO folders SELECT ?1, ?2, ?3, json(?4) WHERE json_valid(?4)",
        [path, seal, lines[0], json])
    }
    for path in known.keys { try run("DELETE FROM folders WHERE path = ?1", [path]) }
    try run("COMMIT")
    try run("PRAGMA query_only = 1")
  }

  deinit { unsafe sqlite3_close(handle) }  // Every statement is finalised.

  /// Runs one statement.
  @discardableResult
  func run(_ sql: String, _ values: [String] = []) throws(Failure) -> QueryResult {
    // The statement lives within this call, and every text is copied at once.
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
      throw Failure(code: SQLITE_ERROR, message: "there is no statement")
    }
    while code == SQLITE_OK || code == SQLITE_ROW {
      code = unsafe sqlite3_step(statement)
      guard code == SQLITE_ROW else { break }
      result.rows.append(
        columns.map { unsafe sqlite3_column_text(statement, $0).map { unsafe String(cString: $0) } }
      )
      if result.rows.count > 1_000_000 {
        throw Failure(code: SQLITE_TOOBIG, message: "more than a million rows")
      }
    }
    guard code == SQLITE_DONE else {
      throw Failure(code: code, message: unsafe String(cString: sqlite3_errmsg(handle)))
    }
    return result
  }
}
