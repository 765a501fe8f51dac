extension FormulaStore {
  /// The classes to which a formula in negation normal form belongs by its syntax alone.
  struct SyntacticClasses: Sendable {
    /// Whether the formula f is a pure eventuality: f is equivalent to `F f`.
    let isEventual: Bool
    /// Whether the formula f is purely universal: f is equivalent to `G f`.
    let isUniversal: Bool
    /// Membership in the classes of the Manna–Pnueli hierarchy; see ``PropertyClass``.
    let isSafety: Bool, isGuarantee: Bool, isObligation: Bool
    let isRecurrence: Bool, isPersistence: Bool

    /// Whether the formula has the same value at every position, like `G F p`.
    var isPrefixIndependent: Bool { isEventual && isUniversal }
  }

  func syntacticClasses(of root: FormulaID) -> SyntacticClasses {
    var known = Array(repeating: syntacticClasses(.true, []), count: Int(root.index) + 1)
    for part in subformulas(of: root) {
      let parts = operands(part).map { known[Int($0.index)] }
      known[Int(part.index)] = syntacticClasses(topOperator(part), parts)
    }
    return known[Int(root.index)]
  }

  /// Computes the syntactic classes of a formula from those of its operands.
  ///
  /// - Source: Etessami and Holzmann, *Optimizing Büchi automata* (CONCUR 2000), §3; Manna and
  ///   Pnueli, *A hierarchy of temporal properties* (PODC 1990).
  private func syntacticClasses(_ op: Operator, _ parts: [SyntacticClasses]) -> SyntacticClasses {
    let (eventual, universal) = (parts.allSatisfy(\.isEventual), parts.allSatisfy(\.isUniversal))
    let (safe, guaranteed) = (parts.allSatisfy(\.isSafety), parts.allSatisfy(\.isGuarantee))
    let obligations = parts.allSatisfy(\.isObligation)
    let recurrent = parts.allSatisfy(\.isRecurrence)
    let persistent = parts.allSatisfy(\.isPersistence)
    switch op {
    case .true, .false:
      return SyntacticClasses(
        isEventual: true, isUniversal: true, isSafety: true, isGuarantee: true, isObligation: true,
        isRecurrence: true, isPersistence: true)
    case .atom, .not:
      return SyntacticClasses(
        isEventual: false, isUniversal: false, isSafety: true, isGuarantee: true,
        isObligation: true, isRecurrence: true, isPersistence: true)
    case .eventually, .until, .strongRelease:
      return SyntacticClasses(
        isEventual: op == .eventually || eventual, isUniversal: universal, isSafety: false,
        isGuarantee: guaranteed,
        isObligation: guaranteed, isRecurrence: guaranteed, isPersistence: persistent)
    case .always, .weakUntil, .release:
      return SyntacticClasses(
        isEventual: eventual, isUniversal: op == .always || universal, isSafety: safe,
        isGuarantee: false, isObligation: safe, isRecurrence: recurrent, isPersistence: safe)
    default:
      return SyntacticClasses(
        isEventual: eventual, isUniversal: universal, isSafety: safe, isGuarantee: guaranteed,
        isObligation: obligations, isRecurrence: recurrent, isPersistence: persistent)
    }
  }
}
