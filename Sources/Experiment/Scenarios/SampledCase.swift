import NocturneDiagnostics

/// A scenario case whose random fields have been sampled for one seed.
package struct SampledCase: Sendable {
  package let scenario: Scenario
  /// The sampled values by field path, in the syntax of `--set`.
  package let drawn: [Named<String>]
}

/// An error for a seed whose randomly sampled values make the scenario invalid.
package struct RandomSamplingError: Error {
  package let seed: UInt64
  package let diagnostics: [Diagnostic]
}

extension ScenarioCase {
  /// Whether any field is drawn at random from the seed.
  package var hasDraws: Bool { drawPlan?.rules.isEmpty == false }

  /// The case without `check:`, and without the fields that do not affect a run. It still draws.
  package var withoutExpectations: ScenarioCase {
    var plain = self
    plain.scenario.removeExpectationsAndDraws()
    plain.scenario.check = nil
    plain.drawPlan?.tree =
      drawPlan?.tree.removingKeys(["expect", "paper", "scaling", "check"]) ?? tree
    return plain
  }

  /// Applies a seed's random draws and validates the result.
  package func samplingRandomFields(seed: UInt64) throws(RandomSamplingError) -> SampledCase {
    guard let drawPlan, hasDraws else { return SampledCase(scenario: scenario, drawn: []) }
    let values = drawPlan.sampleOverrides(seed: seed)
    let drawn = values.map { Named($0.key, $0.value.flowText) }
    if let edited = drawPlan.applying(values, to: scenario) {
      return SampledCase(scenario: edited, drawn: drawn)
    }
    // Only reading renumbers the nodes, and gives an error its position.
    let outcome = CaseReader(texts: texts, systems: systems).parseSampledCase(drawPlan, values)
    guard let scenario = outcome.scenario, !outcome.diagnostics.hasErrors else {
      let errors = outcome.diagnostics.filter { $0.severity == .error }
      throw RandomSamplingError(
        seed: seed,
        diagnostics: errors.map { diagnostic in
          var diagnostic = diagnostic
          let words = "seed \(seed) draws values that do not fit together"
          diagnostic.hint = diagnostic.hint.map { "\($0); \(words)" } ?? words
          return diagnostic
        })
    }
    return SampledCase(scenario: scenario, drawn: drawn)
  }
}
