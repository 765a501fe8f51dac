import NocturneRunner
import NocturneDeterminism
import NocturneOutcomes
import NocturneReporting

/// One row of `results list`: a result, a damaged result, or unfinished work.
package struct ResultRow {
  /// The path below the folder of results.
  package let path: String
  package let exit: ExitCode
  /// The word for a result that cannot be read.
  private(set) var obstacle: String?
  package private(set) var seeds: UInt64?
  /// The names of the violated properties, joined by spaces.
  package private(set) var violated: String?

  /// The fields of `result.json` that a row shows, for `run`, `check` and `spec check`.
  private struct Document: Decodable {
    struct Seeds: Decodable { let count: UInt64 }
    struct Property: Decodable { let name: String, verdict: String }
    struct Case: Decodable { let properties: [Property]? }

    let seeds: Seeds?
    let cases: [Case]?
    let properties: [Property]?
    let violated: String?
  }

  /// The rows of a folder, sorted by path.
  package static func all(below root: String, _ note: (String) -> Void) -> [ResultRow] {
    func relative(_ path: String) -> String { String(path.trimmingPrefix(root).drop { $0 == "/" }) }
    let tree = ResultTree(root, note)
    var rows: [String: ResultRow] = [:]
    for entry in tree.entries.withoutMergedShards {
      if entry.isPlan { continue }
      if entry.isUnreadable { note("warning: " + entry.problem) }
      rows[entry.path] = row(of: entry, path: relative(entry.path))
    }
    for gap in tree.gaps {
      rows[gap.path] = ResultRow(
        path: relative(gap.path), exit: ExitCode(gap.report), seeds: UInt64(gap.report.seeds.count))
    }
    return rows.values.sorted { $0.path.utf8.lexicographicallyPrecedes($1.path.utf8) }
  }

  private static func row(of entry: StoredResult, path: String) -> ResultRow {
    if entry.isUnreadable {
      let word = entry.version == nil ? "DAMAGED" : "UNREADABLE"
      return ResultRow(path: path, exit: .badInput, obstacle: word)
    }
    let document = entry.decodeResult(as: Document.self)
    let properties = document?.cases?.first?.properties ?? document?.properties ?? []
    let violated =
      entry.hunt?.record.state.report.violations.map(\.property).withoutDuplicates
      ?? document?.violated.map { [$0] }
      ?? properties.filter { $0.verdict == "violated" }.map(\.name)
    return ResultRow(
      path: path, exit: entry.exit, seeds: document?.seeds?.count,
      violated: violated.isEmpty ? nil : violated.joined(separator: " "))
  }

  private var met: String {
    switch exit {
    case .met: "yes"
    case .inconclusive: "undecided"
    default: obstacle ?? "NO"
    }
  }

  package static func text(of rows: [ResultRow]) -> String {
    if rows.isEmpty { return "path  met  seeds  violated\n" }
    let columns: [Table.Column<ResultRow>] = [
      .left("path") { $0.path },
      .left("met") { $0.exit == .inconclusive ? "inconclusive" : $0.met },
      .left("seeds") { $0.seeds?.description },
      .left("violated") { $0.violated },
    ]
    return [Block.lines(Table(rows, columns).renderLines(indent: 0))].text
  }

  package var json: JSONObject { ["path": path, "met": met, "seeds": seeds, "violated": violated] }
}
