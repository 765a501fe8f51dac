import NocturneModelChecking
import NocturneTLAPlus
import NocturneTemporalLogic

extension TLASystem {
  /// The searches that decide the temporal conjuncts of the properties. A property holds if all
  /// conjuncts with its name do. Check them with stuttering everywhere.
  ///
  /// A system has at most 64 propositions. Conjuncts that do not fit get another search.
  package func livenessChecks() -> [(system: TLASystem, properties: [TemporalProperty])] {
    var empty = TLASystem(specification)
    empty.propositions = []
    empty.pulses = 0
    empty.isForLiveness = true
    empty.stateAtoms = []
    empty.stepAtoms = []
    empty.initialAtoms = []
    empty.witnessAtoms = []
    empty.usesView = false
    empty.fairness = specification.fairness.map {
      ActionFairness(Fairness($0.name, $0.isStrong ? .strong : .weak), actions: [])
    }
    var store = FormulaStore()
    let assumed = empty.translate(.and(specification.temporalAssumptions), &store)
    var checks: [(system: TLASystem, properties: [TemporalProperty])] = []
    for property in specification.properties {
      for conjunct in property.temporal {
        func adding(to check: (system: TLASystem, properties: [TemporalProperty]))
          -> (system: TLASystem, properties: [TemporalProperty])
        {
          var system = check.system
          var store = store
          var formula = system.translate(conjunct, &store)
          if assumed != FormulaStore.true { formula = store.make(.implies, [assumed, formula]) }
          return (system, check.properties + [TemporalProperty(property.name, formula, in: store)])
        }
        if let extended = checks.last.map(adding), extended.system.propositions.count <= 64 {
          checks[checks.count - 1] = extended
        } else {
          checks.append(adding(to: (empty, [])))
        }
      }
    }
    return checks
  }

  private mutating func translate(_ formula: TemporalFormula, _ store: inout FormulaStore)
    -> FormulaID
  {
    // The model checker refuses more than 64 propositions, so the result does not matter.
    if propositions.count > 64 { return FormulaStore.false }
    switch formula {
    case .state(let predicate):
      let name = "p\(propositions.count)"
      stateAtoms.append(Atom(predicates: [predicate], bit: addProposition(name)))
      return store.makeAtom(name)
    case .step(let predicate):
      let name = "p\(propositions.count)"
      let bit = addProposition(name)
      stepAtoms.append(Atom(predicates: [predicate], bit: bit))
      pulses |= bit
      // The model checker sets a step's proposition in the state after the step.
      return store.make(.next, store.makeAtom(name))
    case .not(let part): return store.make(.not, translate(part, &store))
    case .always(let part): return store.make(.always, translate(part, &store))
    case .eventually(let part): return store.make(.eventually, translate(part, &store))
    case .and(let parts): return store.makeSimplified(.and, parts.map { translate($0, &store) })
    case .or(let parts): return store.makeSimplified(.or, parts.map { translate($0, &store) })
    }
  }
}
