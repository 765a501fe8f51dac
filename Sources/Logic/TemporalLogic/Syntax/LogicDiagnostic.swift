public import Diagnostics

/// The diagnostic codes for formulas and properties. ``explanation`` describes each code.
public enum LogicDiagnostic: String, DiagnosticCode {
  case badFormula = "bad-formula"
  case ambiguousFormula = "ambiguous-formula"
  case badTable = "bad-table"
  case formulaTooLarge = "formula-too-large"
  case eventualImplication = "eventual-implication"
  case recurringImplication = "recurring-implication"
  case validFormula = "valid-formula"
  case unsatisfiableFormula = "unsatisfiable-formula"
  case stutterSensitive = "stutter-sensitive"

  case badProperty = "bad-property"
  case unknownProposition = "unknown-proposition"
  case unboundFormula = "unbound-formula"

  public var explanation: Explanation {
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
    case .badProperty: Self.aboutBadProperty
    case .unknownProposition: Self.aboutUnknownProposition
    case .unboundFormula: Self.aboutUnboundFormula
    }
  }
}
