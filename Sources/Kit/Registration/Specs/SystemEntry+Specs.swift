import NocturneDeterminism
import NocturneOutcomes
import NocturneScenarios
import NocturneTLAPlus

extension SystemEntry {
  /// Returns a copy whose runs check every step, as with `--spec`.
  public func checkingSpecs() -> SystemEntry {
    var entry = self
    entry.checksSpecs = true
    return entry
  }

  /// Returns the modules against which a scenario's steps are checked.
  ///
  /// These are the modules that the scenario names under `properties:` or in `expectations`, which
  /// default to its `expect:`. With `--spec`, they are all modules that apply to the scenario.
  package func checkedSpecs(for scenario: Scenario, expectations: [ScenarioExpectation]? = nil)
    -> [SpecBinding]
  {
    let named = scenario.properties + (expectations ?? scenario.expectations).map(\.subject)
    return variant(for: scenario).specs.filter {
      checksSpecs && $0.applies(scenario) || named.contains($0.property)
    }
  }

  /// Compiles modules for a scenario after its random draws, and the adversary of a model check.
  ///
  /// - Returns: Each module's name, and the reason if its mapping refuses the scenario.
  package func prepare(_ specs: [SpecBinding], for scenario: Scenario, adversary: NodeSet)
    throws(SpecError) -> [(name: String, refusal: String?)]
  {
    try specs.map { binding throws(SpecError) in
      (binding.name, try variant(for: scenario).specRefusal(binding, scenario, adversary))
    }
  }
}
