import NocturneDeterminism

/// How an operator symbol is parsed.
///
/// An operator binds tighter than another if its whole precedence range is higher. If the ranges
/// overlap, the expression needs parentheses.
///
/// - Source: Lamport, *Specifying Systems* (2002), table 6. `SUBSET`, `UNION` and `DOMAIN` have the
///   range that SANY gives them.
struct OperatorSymbol: Sendable {
  enum Form: Sendable {
    case prefix, infix, leftAssociative, postfix
  }

  let text: String
  let form: Form
  let precedence: ClosedRange<Int>

  var isInfix: Bool { form == .infix || form == .leftAssociative }

  static let all: OrderedMap<String, OperatorSymbol> = {
    var table = OrderedMap<String, OperatorSymbol>()
    for (form, precedence, symbols) in rows {
      for text in symbols.spaceSeparated {
        table[text] = OperatorSymbol(text: text, form: form, precedence: precedence)
      }
    }
    return table
  }()

  private static let rows: [(Form, ClosedRange<Int>, String)] = [
    (.prefix, 4...4, "~"), (.prefix, 4...15, "[] <> ENABLED UNCHANGED"),
    (.prefix, 10...13, "SUBSET UNION DOMAIN"), (.prefix, 12...12, "-."),
    (.postfix, 15...15, "' ^+ ^* ^#"),
    (.infix, 1...1, "=>"), (.infix, 2...2, "<=> ~> -+->"), (.leftAssociative, 3...3, #"/\ \/"#),
    (
      .infix, 5...5,
      #"""
      = # < > <= >= \in \notin \subseteq \subset \supset \supseteq |- |= -| =| := ::= \prec \succ
      \preceq \succeq \sim \simeq \ll \gg \asymp \approx \cong \doteq \propto \sqsubset \sqsubseteq
      \sqsupset \sqsupseteq
      """#
    ),
    (.leftAssociative, 5...14, #"\cdot"#), (.leftAssociative, 6...6, "@@"),
    (.infix, 7...7, ":> <:"), (.infix, 8...8, #"\"#), (.leftAssociative, 8...8, #"\cup \cap"#),
    (.infix, 9...9, ".. ..."), (.infix, 9...13, "!!"), (.infix, 9...14, #"\wr"#),
    (.leftAssociative, 9...13, #"$ $$ ?? ## \uplus \sqcap \sqcup"#),
    (.leftAssociative, 10...10, "+ ++ (+)"), (.leftAssociative, 10...11, "| || %%"),
    (.infix, 10...11, "%"), (.leftAssociative, 10...13, #"\X"#),
    (.leftAssociative, 11...11, "- -- (-)"), (.infix, 13...13, #"/ // (/) \div"#),
    (.leftAssociative, 13...13, #"* ** & && (.) (\X) \o \star \bigcirc \bullet"#),
    (.infix, 14...14, "^ ^^"),
  ]
}
