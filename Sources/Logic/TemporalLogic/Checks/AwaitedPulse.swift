import NocturneDiagnostics

/// The mistake in `G (p -> F q)` if p stays true and q lasts one step: q is demanded for ever.
struct AwaitedPulse {
  private let premise: Proposition
  private let goal: Proposition

  /// Returns nil if the property does not have this mistake.
  init?(in property: ParsedProperty, _ schema: FactSchema) {
    let store = property.store
    let search = Search(property: property, schema: schema)
    for part in store.subformulas(of: property.formula) where store.topOperator(part) == .always {
      let body = store.leftOperand(part)
      for clause in store.topOperator(body) == .and ? Array(store.operands(body)) : [body] {
        let (premises, conclusions) = search.split(clause)
        let lasting = premises.compactMap { search.lastingFact($0) }
        let pulses = conclusions.compactMap(search.awaitedPulse)
        // A premise that ends, or a conclusion that holds at once, can end the demand.
        guard lasting.count == premises.count, !conclusions.contains(where: search.isDecidedAtOnce),
          let premise = lasting.first, let goal = pulses.first
        else { continue }
        self.premise = premise
        self.goal = goal
        return
      }
    }
    return nil
  }

  var message: String {
    "'\(premise.lifetime == .latched ? "" : "O ")\(premise.name)' stays true, but '\(goal.name)' lasts one step, "
      + "so it is awaited again and again"
  }

  func warning(about property: ParsedProperty, _ schema: FactSchema) -> Diagnostic {
    let sibling = schema.propositions.first {
      $0.lifetime == .pulsed && $0.name != goal.name && $0.name.prefix(5) == premise.name.prefix(5)
    }
    // A time bound takes no past operator.
    let once =
      property.bound == nil ? "write 'O' before '\(goal.name)'" : "await a fact that stays true"
    return Diagnostic(
      in: property.text, at: property.range, code: LogicDiagnostic.awaitedPulse, severity: .warning,
      message: message,
      hint: "if once is enough, \(once), or use a pulsed premise"
        + (sibling.map { ", perhaps '\($0.name)'" } ?? ""))
  }

  private struct Search {
    let property: ParsedProperty
    let schema: FactSchema

    /// Reads a formula as "all premises imply some conclusion".
    func split(_ formula: FormulaID) -> (premises: [FormulaID], conclusions: [FormulaID]) {
      let operands = Array(property.store.operands(formula))
      switch property.store.topOperator(formula) {
      case .not: return (operands, [])
      case .implies:
        let rest = split(operands[1])
        return ([operands[0]] + rest.premises, rest.conclusions)
      case .or:
        let parts = operands.map(split)
        return (parts.flatMap(\.premises), parts.flatMap(\.conclusions))
      default: return ([], [formula])
      }
    }

    func isDecidedAtOnce(_ formula: FormulaID) -> Bool {
      property.store.subformulas(of: formula).map(property.store.topOperator)
        .allSatisfy { $0.isBoolean || $0.isPast }
    }

    /// A fact that can keep the formula true for ever.
    func lastingFact(_ formula: FormulaID, isUnderOnce: Bool = false) -> Proposition? {
      let operands = property.store.operands(formula)
      let isUnderOnce = isUnderOnce || property.store.topOperator(formula) == .once
      let found = operands.compactMap { lastingFact($0, isUnderOnce: isUnderOnce) }
      switch property.store.topOperator(formula) {
      case .or, .once: return found.first
      case .and: return isUnderOnce || found.count == operands.count ? found.first : nil
      default:
        let facts = requiredFacts(formula)
        return isUnderOnce || facts.allSatisfy { $0.lifetime == .latched } ? facts.first : nil
      }
    }

    func awaitedPulse(_ formula: FormulaID) -> Proposition? {
      let operands = property.store.operands(formula)
      return switch property.store.topOperator(formula) {
      case .eventually, .until: operands.last.flatMap(pulse)
      case .and: operands.compactMap(awaitedPulse).first
      default: nil
      }
    }

    private func pulse(_ formula: FormulaID) -> Proposition? {
      [.and, .or].contains(property.store.topOperator(formula))
        ? property.store.operands(formula).compactMap(pulse).first
        : requiredFacts(formula).first { $0.lifetime == .pulsed }
    }

    /// The facts of an atom that further facts cannot make false. Empty for other formulas.
    private func requiredFacts(_ formula: FormulaID) -> [Proposition] {
      guard let atom = property.store.atomIndex(formula).map({ property.atoms[$0] }),
        atom.isMonotone()
      else { return [] }
      return atom.allPatterns.map { schema.propositions[$0.proposition] }
    }
  }
}
