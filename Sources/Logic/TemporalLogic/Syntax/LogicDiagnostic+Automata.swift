import Diagnostics

/// Explanations of the errors in HOA files.
extension LogicDiagnostic {
  static let aboutBadAutomaton = Explanation(
    "This is not an automaton in the HOA format",
    """
    The text is not in version 1 of the Hanoi Omega-Automata format, or it contradicts itself. For example, a state, \
    proposition or acceptance set is undefined or defined twice, or 'properties:' or 'acc-name:' is false.
    """,
    example:
      "HOA: v1\nStates: 1\nStart: 0\nAP: 1 \"p\"\nAcceptance: 1 Inf(0)\n--BODY--\nState: 0\n[3] 0 {0}\n--END--"
  )

  static let aboutUnsupportedAutomaton = Explanation(
    "This kind of automaton is not supported",
    """
    Nocturne reads generalised Büchi automata: 'Acceptance:' is 't' or a conjunction of 'Inf'. It does not read Fin, \
    disjunctions, alternation, unknown headers with a capital letter, or several automata in one file. Spot's \
    'autfilt --tgba' converts many such automata.
    """, example: "Acceptance: 2 Fin(0)&Inf(1)\n\n# understood\nAcceptance: 2 Inf(0)&Inf(1)")

  static let aboutAutomatonTooLarge = Explanation(
    "The automaton is too large to be read",
    """
    A text of 64 MiB is read, with 1,048,576 states, 4,194,304 edges and parentheses 256 deep; labels that become very \
    large when they are read are given up.
    """, example: "States: 4000000000")
}
