extension Automaton {
  /// Renders the automaton for Graphviz, with a trailing newline. Acceptance marks are in braces.
  public func graphvizText(_ caption: Metadata = Metadata()) -> String {
    var automaton = self
    let note = (caption.name.isEmpty ? "" : caption.name + "\n") + "accepting: \(acceptance)"
    var lines = [
      "digraph automaton {", "  rankdir=LR", "  node [shape=circle]",
      "  label=\(Self.quotedForGraphviz(note))", "  start [shape=point]", "  start -> \(initial)",
    ]
    for state in edges.indices {
      lines.append("  \(state)")
      for edge in edges[state] {
        var label = automaton.sumOfProductsText(of: edge.label, signs: ("!", " & ", " | ", "1")) {
          Self.parenthesisedAtom(atoms[$0])
        }
        let marks = acceptanceSetIndices(edge.marks).map(String.init).joined(separator: ",")
        if !marks.isEmpty { label += "\n{\(marks)}" }
        lines.append("  \(state) -> \(edge.target) [label=\(Self.quotedForGraphviz(label))]")
      }
    }
    return (lines + ["}"]).joined(separator: "\n") + "\n"
  }

  /// Quotes a string for Graphviz, and escapes its line breaks.
  private static func quotedForGraphviz(_ text: String) -> String {
    quoted(text).split(separator: "\n", omittingEmptySubsequences: false).joined(separator: "\\n")
  }
}
