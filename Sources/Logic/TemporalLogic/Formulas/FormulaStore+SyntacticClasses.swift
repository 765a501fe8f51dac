extension FormulaStore {
  /// The classes to which a formula in negation normal form belongs by its syntax alone.
  struct SyntacticClasses: Sendable {
    /// Whether the formula f is a pure eventuality: f is equivalent to `F f`.
    var isEventual: Bool
    /// Whether the formula f is purely universal: f is equivalent to `G f`.
    var isUniversal: Bool
    /// Membership in the classes of the Manna–Pnueli hierarchy; see ``PropertyClass``.
    var isSafety: Bool, isGuarantee: Bool
    var isRecurrence: Bool, isPersistence: Bool

    /// Whether the formula has the same value at every position, like `G F p`.
    var isPrefixIndependent: Bool { isEventual && isUniversal }
  }

  /// Computes the syntactic classes of a formula from those of its operands.
  ///
  /// - Source: Etessami and Holzmann, *Optimizing Büchi automata* (CONCUR 2000), §3; Manna and
  ///   Pnueli, *A hierarchy of temporal properties* (PODC 1990).
  func syntacticClasses(of root: FormulaID) -> SyntacticClasses {
    fold(root) { (part, operands: [SyntacticClasses]) in
      var classes = SyntacticClasses(
        isEventual: operands.allSatisfy(\.isEventual),
        isUniversal: operands.allSatisfy(\.isUniversal),
        isSafety: operands.allSatisfy(\.isSafety), isGuarantee: operands.allSatisfy(\.isGuarantee),
        isRecurrence: operands.allSatisfy(\.isRecurrence),
        isPersistence: operands.allSatisfy(\.isPersistence))
      switch topOperator(part) {
      // A `!` stands only before an atom, and has its classes.
      case .atom:
        classes.isEventual = false
        classes.isUniversal = false
      case .eventually, .until, .strongRelease:
        if topOperator(part) == .eventually { classes.isEventual = true }
        classes.isSafety = false
        classes.isRecurrence = classes.isGuarantee
      case .always, .weakUntil, .release:
        if topOperator(part) == .always { classes.isUniversal = true }
        classes.isGuarantee = false
        classes.isPersistence = classes.isSafety
      default: break
      }
      return classes
    }
  }
}
