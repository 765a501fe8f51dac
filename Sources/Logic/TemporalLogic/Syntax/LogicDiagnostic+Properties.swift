import Diagnostics

// Explanations of the errors in property declarations.
extension LogicDiagnostic {
  static let aboutBadProperty = Explanation(
    "The property declaration is invalid",
    """
    A property is `property Name = forall x, y: formula`. Its propositions are the system's, \
    `ordered(slot: k, batch: d)`, where `_` and omitted fields match anything; comparisons such as \
    `2 * Q - n >= f + 1`; `count d: ordered(slot: k, batch: d) <= 1`; \
    `exists r: (durable(r, e) & up(r))`; and `increasing q -> t: bound(session: s, sequence: q, time: t)`. \
    `G (p -> F[<=500ms] q)` sets a deadline in virtual time, and `G (p -> G[<=500ms] q)` a minimum duration. \
    `forall r in 0..3` gives the values of a variable.
    """, example: "property Agreement = forall k: G (count d: ordered(slot: k, batch: q) <= 1)")

  static let aboutUnknownProposition = Explanation(
    "The system has no such proposition",
    "Formulas refer to the facts that nodes emit. 'nocturne list --propositions SYSTEM' lists them with their fields.",
    example: "property Done = forall m: G (submited(command: m) -> F final(command: m))")

  static let aboutUnboundFormula = Explanation(
    "The formula constrains values that were never emitted",
    """
    A quantified variable ranges over the values that a run emits. So one proposition must name all the variables, \
    and the formula must stay undecided until that proposition is emitted. If only one proposition needs a variable, \
    bind it with `count` or `exists`.
    """, example: "property One = forall r, m: G (up(r) -> F final(command: m))")
}
