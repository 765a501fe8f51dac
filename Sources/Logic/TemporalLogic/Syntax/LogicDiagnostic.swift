import NocturneDiagnostics

/// The diagnostic codes for formulas and properties. ``explanation`` describes each code.
package enum LogicDiagnostic: String, DiagnosticCode {
  case badFormula = "bad-formula"
  case ambiguousFormula = "ambiguous-formula"
  case badTable = "bad-table"
  case formulaTooLarge = "formula-too-large"
  case eventualImplication = "eventual-implication"
  case recurringImplication = "recurring-implication"
  case validFormula = "valid-formula"
  case unsatisfiableFormula = "unsatisfiable-formula"
  case stutterSensitive = "stutter-sensitive"
  case awaitedPulse = "awaited-pulse"

  case badProperty = "bad-property"
  case unknownProposition = "unknown-proposition"
  case unboundFormula = "unbound-formula"

  package var explanation: Explanation {
    switch self {
    case .badFormula:
      Explanation(
        "This is not a temporal formula",
        """
        A formula is a proposition, or an operator with its operands. Boolean: `!` `&` `|` `->` `<->` `xor`. Future: `X` \
        `F` `G` `U` `R` `W` `M`, and bounded in steps `X[2]` `F[1..3]` `G[1..3]`. Past: `Y` `Z` `O` `H` `S` `T`. The \
        other common spellings work too: `[]` `<>` `&&` `||` `~` `=>`, and □ ◇ ○ ¬ ∧ ∨ → ↔. The dialect `spin` knows only \
        what SPIN does.
        """, example: "G (sent -> F)")
    case .ambiguousFormula:
      Explanation(
        "The formula can be read in two ways",
        """
        In Spot, `&` binds tighter than `|`, both bind tighter than `->`, and chains of `->` and `U` group to the right. \
        In SPIN they all bind alike and group to the left, except that `U` and `V` bind tighter. Add parentheses, or \
        choose a reading with --dialect. Also, F, G and X at the start of a word are operators: `Final` is `F inal`. Put \
        such a name in double quotes.
        """, example: "a || b && c\n# Spot: a || (b && c)    SPIN: (a || b) && c")
    case .badTable:
      Explanation(
        "The table does not fit the task",
        """
        The first line of the table names its columns; each task of 'ltl batch' reads some of them: 'eval' formula, \
        prefix and cycle, 'finite' formula and trace, 'equivalent' formula and other, 'check' formula. A field with a \
        comma in it stands between quotes, and no row has more fields than the first one. Words are letters joined by \
        dots, letters propositions joined by plus signs, \
        '-' is the empty letter.
        """, example: "formula,prefix,cycle\nG F p,q.-,p+q.p")
    case .formulaTooLarge:
      Explanation(
        "The formula is too large to be read",
        """
        A formula may be 1 MiB of text, with parentheses 256 deep and 1,000 operators within each other. One that monitors \
        runs may have 256 propositions, 64 parts within a query, and 4,096 expansions of definitions.
        """,
        example: "((((((((…))))))))")
    case .eventualImplication: Self.aboutEventualImplication
    case .recurringImplication: Self.aboutRecurringImplication
    case .validFormula: Self.aboutValidFormula
    case .unsatisfiableFormula: Self.aboutUnsatisfiableFormula
    case .stutterSensitive: Self.aboutStutterSensitive
    case .awaitedPulse: Self.aboutAwaitedPulse
    case .badProperty: Self.aboutBadProperty
    case .unknownProposition: Self.aboutUnknownProposition
    case .unboundFormula: Self.aboutUnboundFormula
    }
  }

  private static let aboutEventualImplication = Explanation(
    "F (p -> q) holds once p fails",
    """
    An implication holds where its premise is false. So F (p -> q) is F (!p | q): one position without p satisfies \
    it. You probably mean that a q follows every p, or that p and q eventually hold together. To keep the meaning \
    without this warning, write F (!p | q).
    """,
    example: "F (request -> reply)\n\n# perhaps\nG (request -> F reply)\nF (request & reply)")

  private static let aboutAwaitedPulse = Explanation(
    "A fact that stays true awaits a fact that lasts one step",
    """
    G (p -> F q) demands a q from every step at which p holds. If p stays true, one pulse of q is \
    not enough: the next step demands another. O q is true from the first q on. If you do mean \
    that q repeats for ever, write G (p -> G F q).
    """,
    example: "G (submitted -> F shownFinal)\n\n# perhaps\nG (submitted -> F O shownFinal)")

  private static let aboutRecurringImplication = Explanation(
    "G F (p -> q) holds if p fails infinitely often",
    """
    An implication holds where its premise is false. So G F (p -> q) is G F (!p | q). If p is a brief event, the \
    formula holds even if q never happens. You probably mean that a q follows every p, or that q holds infinitely \
    often if p does. To keep the meaning without this warning, write G F (!p | q).
    """,
    example:
      "G F (submitted -> final)\n\n# perhaps\nG (submitted -> F final)\nG F submitted -> G F final"
  )

  private static let aboutValidFormula = Explanation(
    "The formula holds on every word",
    """
    No run can violate it, so checking it shows nothing about a system. Often a premise never holds, a conclusion \
    always does, or an operator is missing. For example, p -> F p is valid because F includes the present.
    """, example: "G (sent -> F sent)\n\n# perhaps\nG (sent -> X F sent)")

  private static let aboutUnsatisfiableFormula = Explanation(
    "The formula holds on no word",
    """
    No run can satisfy it: its parts contradict each other. As a premise it makes every conclusion true.
    """, example: "G (idle -> X busy) & G !busy & F idle")

  private static let aboutStutterSensitive = Explanation(
    "The formula is not stutter-invariant",
    """
    A formula with X may hold on a run and fail on the same run with one letter repeated. The warning shows two such \
    words. Steps of other nodes, refinement and reductions all change how often a letter repeats. Formulas without X \
    are stutter-invariant. Use U to state what comes next: 'p holds until q does' is p U q.
    """, example: "G (request -> X grant)\n\n# perhaps\nG (request -> (request U grant))")

  private static let aboutBadProperty = Explanation(
    "The property declaration is invalid",
    """
    A property is `property Name = forall x, y: formula`. Its propositions are the system's, \
    `ordered(slot: k, batch: d)`, where `_` and omitted fields match anything; comparisons such as \
    `2 * Q - n >= f + 1`; `count d: ordered(slot: k, batch: d) <= 1`; \
    `exists r: (durable(r, e) & up(r))`; and `increasing q -> t: bound(session: s, sequence: q, time: t)`. \
    `G (p -> F[<=500ms] q)` sets a deadline in virtual time, and `G (p -> G[<=500ms] q)` a minimum duration. \
    `forall r in 0..3` gives the values of a variable.
    """, example: "property Agreement = forall k: G (count d: ordered(slot: k, batch: q) <= 1)")

  private static let aboutUnknownProposition = Explanation(
    "The system has no such proposition",
    "Formulas refer to the facts that nodes emit. 'nocturne list --propositions SYSTEM' lists them with their fields.",
    example: "property Done = forall m: G (submited(command: m) -> F final(command: m))")

  private static let aboutUnboundFormula = Explanation(
    "The formula constrains values that were never emitted",
    """
    A quantified variable ranges over the values that a run emits. So one proposition must name all the variables, \
    and the formula must stay undecided until that proposition is emitted. If only one proposition needs a variable, \
    bind it with `count` or `exists`.
    """, example: "property One = forall r, m: G (up(r) -> F final(command: m))")
}

/// The error that ends the parsing or the planning of a formula.
struct ParseError: Error { var diagnostic: Diagnostic }
