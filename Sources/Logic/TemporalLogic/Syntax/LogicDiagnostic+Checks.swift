import Diagnostics

/// Explanations of the warnings about suspicious formulas.
extension LogicDiagnostic {
  static let aboutEventualImplication = Explanation(
    "F (p -> q) holds once p fails",
    """
    An implication holds where its premise is false. So F (p -> q) is F (!p | q): one position without p satisfies \
    it. You probably mean that a q follows every p, or that p and q eventually hold together. To keep the meaning \
    without this warning, write F (!p | q).
    """,
    example: "F (request -> reply)\n\n# perhaps\nG (request -> F reply)\nF (request & reply)")

  static let aboutRecurringImplication = Explanation(
    "G F (p -> q) holds if p fails infinitely often",
    """
    An implication holds where its premise is false. So G F (p -> q) is G F (!p | q). If p is a brief event, the \
    formula holds even if q never happens. You probably mean that a q follows every p, or that q holds infinitely \
    often if p does. To keep the meaning without this warning, write G F (!p | q).
    """,
    example:
      "G F (submitted -> final)\n\n# perhaps\nG (submitted -> F final)\nG F submitted -> G F final"
  )

  static let aboutValidFormula = Explanation(
    "The formula holds on every word",
    """
    No run can violate it, so checking it shows nothing about a system. Often a premise never holds, a conclusion \
    always does, or an operator is missing. For example, p -> F p is valid because F includes the present.
    """, example: "G (sent -> F sent)\n\n# perhaps\nG (sent -> X F sent)")

  static let aboutUnsatisfiableFormula = Explanation(
    "The formula holds on no word",
    """
    No run can satisfy it: its parts contradict each other. As a premise it makes every conclusion true.
    """, example: "G (idle -> X busy) & G !busy & F idle")

  static let aboutStutterSensitive = Explanation(
    "The formula is not stutter-invariant",
    """
    A formula with X may hold on a run and fail on the same run with one letter repeated. The warning shows two such \
    words. Steps of other nodes, refinement and reductions all change how often a letter repeats. Formulas without X \
    are stutter-invariant. Use U to state what comes next: 'p holds until q does' is p U q.
    """, example: "G (request -> X grant)\n\n# perhaps\nG (request -> (request U grant))")
}
