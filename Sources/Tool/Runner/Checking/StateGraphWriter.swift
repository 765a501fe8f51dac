import NocturneModelChecking
import NocturneKit

/// Writes a model's state graph in Graphviz's DOT language, breadth first.
package struct StateGraphWriter {
  private static let header = "// States that 'nocturne check' has drawn."

  private let walk: any SteppableModel
  private let limit: Int
  private var rows: [[UInt32]] = []
  private var ids = LookupTable<Fingerprint128, Int>()
  /// False if the limit excluded some states.
  package private(set) var isComplete = true

  package var stateCount: Int { rows.count }

  package init(_ walk: any SteppableModel, limit: Int) {
    self.walk = walk
    self.limit = limit
  }

  package mutating func renderDOT(name: String) -> String {
    var lines = [Self.header, "digraph \(Self.quoted(name)) {", "  node [shape=box, fontsize=10];"]
    for row in walk.initial { _ = findOrAddState(row) }
    let initialCount = rows.count
    var next = 0
    while next < rows.count {
      let row = rows[next]
      let steps = walk.enabledSteps(inState: row)
      var style = next < initialCount ? ", peripheries=2" : ""
      if steps.isEmpty { style += ", style=filled, fillcolor=lightgrey" }
      let label = walk.variableValues(inState: row).map { "\($0.name) = \($0.value)" }
      let holds = walk.truePropositions(inState: row)
      let tip = holds.isEmpty ? "" : ", tooltip=\(Self.quoted(holds.joined(separator: ", ")))"
      lines.append(
        "  s\(next) [label=\(Self.quoted(label.joined(separator: "\n")))\(tip)\(style)];")
      for step in steps {
        guard let target = findOrAddState(step.row) else { continue }
        lines.append("  s\(next) -> s\(target) [label=\(Self.quoted(step.text))];")
      }
      next += 1
    }
    return (lines + ["}"]).joined(separator: "\n") + "\n"
  }

  /// Returns the ID of a state; nil for a new state beyond the limit.
  private mutating func findOrAddState(_ row: [UInt32]) -> Int? {
    // Safe: an array of `UInt32` has no padding bytes.
    let key = unsafe Fingerprint.hash128(row.span.bytes)
    if let known = ids[key] { return known }
    guard rows.count < limit else {
      isComplete = false
      return nil
    }
    ids.insert(key, rows.count)
    rows.append(row)
    return rows.count - 1
  }

  private static func quoted(_ text: String) -> String {
    let escaped = text.replacing("\\", with: "\\\\").replacing("\"", with: "\\\"")
    return "\"" + escaped.replacing("\n", with: "\\l") + (text.contains("\n") ? "\\l\"" : "\"")
  }
}
