/// A concrete syntax for LTL: operator spellings and precedence.
package enum Dialect: String, CaseIterable, Sendable {
  /// Spot's precedence, with SPIN's, Spot's and Unicode spellings, plus past operators. Parentheses
  /// are required where Spot and SPIN would disagree.
  case nocturne
  /// Spot 2's syntax. From tightest to loosest: `U` `R` `W` `M`; `&`; `|`; `xor`; `->` `<->`. The
  /// first and last levels are right-associative. Spot's trivial identities are applied.
  ///
  /// - Source: Duret-Lutz, *Spot's Temporal Logic Formulas* (tl.pdf, version 2.12), §2.6 and §5.
  case spot
  /// SPIN 6's syntax. `U` and `V` bind tighter than the other binary operators, which share one
  /// level. All are left-associative.
  ///
  /// - Source: `spin -f` of SPIN 6.5.2; its grammar is in tl_parse.c.
  case spin
}
