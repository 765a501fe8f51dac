/// A class of the Manna–Pnueli hierarchy of temporal properties.
///
/// - Source: Manna and Pnueli, *A hierarchy of temporal properties* (PODC 1990); as sets of words
///   they are those of Landweber, *Decision problems for ω-automata* (Math. Systems Theory 3,
///   1969).
package enum PropertyClass: String, CaseIterable, Sendable {
  /// Every violation has a finite bad prefix, as for `G p`. A property that is both safety and
  /// guarantee is classified as safety.
  case safety
  /// Every satisfying word has a finite good prefix, as for `F p`. Also called co-safety.
  case guarantee
  /// A Boolean combination of safety and guarantee properties.
  case obligation
  /// Recognised by a deterministic Büchi automaton, like `G F p`.
  case recurrence
  /// Recognised by a deterministic co-Büchi automaton, like `F G p`.
  case persistence
  /// A Boolean combination of recurrence and persistence properties. Includes all of LTL.
  case reactivity
}
