import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes
import NocturneScenarios
import NocturneSimulation
import NocturneTemporalLogic

/// The progress that a property demands, as its parsed formula says.
package struct ProgressDemand: Equatable, Sendable {
  /// Whether it can have an open obligation at the end of a run.
  package var isLiveness = false
  /// Whether it can fail only in that way, and is never violated by a finite run.
  package var canOnlyStall = false
  /// Whether a finite run can violate it, other than by a missed deadline.
  package var hasSafetyPart = false
  /// Whether no single event meets it, as in `G F p` and `F G p`.
  package var isEndless = false
  /// Whether it has a time bound that no liveness phase changes, as in `F[<=1s] p`.
  package var hasOwnDeadline = false
  /// Whether it names `healed`, so that only a liveness phase exercises all of it.
  package var awaitsHealing = false
  /// Whether its verdict depends on the time of that phase, so that nothing may move the phase.
  package var needsLivenessPhase = false
  /// Whether it names `crashed`, which can excuse a dead server.
  package var namesCrashed = false
  /// Whether it names `abandoned`, which can excuse a dead client.
  package var namesAbandoned = false
  /// The names of the facts that can end one of its waits.
  package var awaitedFacts: [String] = []

  /// Whether it demands anything.
  package var isProgress: Bool { isLiveness || hasOwnDeadline || awaitsHealing }

  /// The demand of an invariant.
  package static let none = Self()
}

extension ProgressDemand {
  init<Fact>(_ formula: FormulaProperty<Fact>?) {
    guard let formula else { return }
    isLiveness = formula.isLiveness
    canOnlyStall = formula.isLiveness && !formula.hasSafetyPart && !formula.hasTimeBound
    hasSafetyPart = formula.hasSafetyPart
    isEndless = formula.isEndless
    hasOwnDeadline = formula.hasTimeBound(otherThan: "within")
    awaitsHealing = formula.names("healed")
    needsLivenessPhase = formula.needsLivenessPhase
    namesCrashed = formula.names("crashed")
    namesAbandoned = formula.names("abandoned")
    awaitedFacts = formula.awaitedPropositions
  }
}

extension FormulaProperty {
  /// Whether its verdict means nothing unless `healed` becomes true.
  ///
  /// `F[<= within after healed]` is the deadline of the phase itself. A run without a phase does
  /// not exercise it, and a search reads it as "eventually".
  var needsLivenessPhase: Bool {
    guard names("healed") else { return false }
    return !hasTimeBound || hasTimeBound(otherThan: "within")
      || instanceFormula.store.atoms.contains("healed")
  }
}

extension MonitorResult {
  /// The result of a formula that names `healed`, in a run that cannot make it true.
  package static let lacksLivenessPhase = Self(
    .inconclusive,
    obligation: "the run has no phase that makes 'healed' true; add 'liveness:', or use 'hunt'")
}

extension Blueprint {
  /// Gives a system the properties that the simulator checks, and that a hunt adds by default.
  func addingPropertiesOfSimulator(to schema: inout SystemSchema) -> Self {
    let canSpoil: Bool =
      schema.faultModel.isByzantine && !schema.hasOnlyPackets && N.S.Message.labels.count > 1
      && behaviours.contains { $0.name == "tamper" }
    var blueprint = self
    for (applies, name, summary) in [
      (schema.hasGenericClients, RequestWaits.property, RequestWaits.summary),
      (canSpoil, SignaturesVerified.property, SignaturesVerified.summary),
    ] where applies && !properties.contains(where: { $0.name == name }) {
      blueprint.properties.append(.ofSimulator(name, summary))
      schema.tuning.lemmas.append(name)
    }
    return blueprint
  }

  func demand(of property: String, in scenario: Scenario) -> ProgressDemand {
    let formula = searchedProperty(property, in: scenario)?.formula
    return formula == nil && property == RequestWaits.property
      ? ProgressDemand(isLiveness: true) : ProgressDemand(formula)
  }

  /// Only a liveness phase makes `healed` true. With `gst` alone, an invariant would take the time
  /// after GST for the time before it.
  func checkUseOfHealed(in scenario: Scenario) -> [SystemSchema.ValidationError] {
    guard scenario.gst != .never, scenario.liveness == nil else { return [] }
    return (formulas + compileFormulas(scenario.formulas)).compactMap { property in
      let name = property.name
      guard scenario.properties.contains(name), let formula = property.formula,
        formula.names("healed"),
        formula.hasSafetyPart, !formula.hasTimeBound
      else { return nil }
      return SystemSchema.ValidationError(
        "gst", "\(name) names 'healed', but 'gst' alone does not make that true",
        hint: "add 'liveness: {after: \(durationText(scenario.gst))}'")
    }
  }
}
