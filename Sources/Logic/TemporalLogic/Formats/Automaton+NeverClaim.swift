extension Automaton {
  /// Renders the automaton as a SPIN never claim, with a trailing newline.
  ///
  /// SPIN reports accepted runs as errors, so translate the negation of the property. Atom names
  /// are copied verbatim, and must be Promela expressions or macros.
  ///
  /// - Precondition: The automaton is a state-based Büchi automaton, or has no marks.
  /// - Source: Holzmann, *The SPIN Model Checker* (2003), chapter 6; `spin -f` of SPIN 6.5.2.
  public func spinNeverClaimText(_ caption: Metadata = Metadata()) -> String {
    precondition(
      markCount <= 1
        && edges.allSatisfy { outgoing in outgoing.allSatisfy { $0.marks == outgoing[0].marks } },
      "acceptance is not state-based")
    var automaton = self
    var lines = ["never { /* \(Self.escapedForComment(caption.name)) */"]
    // A claim starts at its first state and matches at its end, so the accepting sink goes last.
    let last = edges.indices.last { isAcceptingSink($0) && ($0 != initial || stateCount == 1) }
    let order = [initial] + edges.indices.filter { $0 != initial }
    for state in order.filter({ $0 != last }) + [last].compactMap(\.self) {
      lines.append("\(promelaLabel(state, last)):")
      if state == last {
        lines.append("  skip")
      } else if edges[state].isEmpty {
        lines.append("  false;")
      } else {
        lines.append("  do")
        for edge in edges[state] {
          let label = automaton.sumOfProductsText(of: edge.label, signs: ("!", " && ", " || ", "1"))
          {
            Self.parenthesisedAtom(atoms[$0])
          }
          lines.append("  :: (\(label)) -> goto \(promelaLabel(edge.target, last))")
        }
        lines.append("  od;")
      }
    }
    return (lines + ["}"]).joined(separator: "\n") + "\n"
  }

  private func isAccepting(_ state: Int) -> Bool {
    markCount == 0 || edges[state].first?.marks == 1
  }

  /// Whether the state is accepting and only loops to itself, on every letter.
  private func isAcceptingSink(_ state: Int) -> Bool {
    isAccepting(state) && edges[state].count == 1 && edges[state][0].label == .always
      && edges[state][0].target == state
  }

  /// The Promela label of a state. SPIN recognises accepting states by the prefix `accept`.
  private func promelaLabel(_ state: Int, _ last: Int?) -> String {
    let isMarked = isAccepting(state) && !edges[state].isEmpty
    if state == initial { return isMarked ? "accept_init" : "T0_init" }
    if state == last { return "accept_all" }
    return (isMarked ? "accept_S" : "T0_S") + String(state)
  }

  /// Wraps an atom in parentheses unless it is an identifier.
  static func parenthesisedAtom(_ name: String) -> String {
    let isValidName = name.utf8.allSatisfy { Lexer.isLetter($0) || Lexer.isDigit($0) }
    return isValidName ? name : "(\(name))"
  }

  /// Escapes text for use in a Promela comment.
  private static func escapedForComment(_ text: String) -> String {
    text.split(separator: "*/", omittingEmptySubsequences: false).joined(separator: "* /")
  }
}
