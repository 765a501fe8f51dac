package import Determinism
import Outcomes
package import Scenarios
package import TLAPlus

extension SystemEntry {
  /// Returns a copy whose runs check every step, as with `--spec`.
  public func checkingSpecs() -> SystemEntry {
    var entry = self
    entry.checksSpecs = true
    return entry
  }

  /// Returns the modules against which a scenario's steps are checked.
  ///
  /// These are the modules that the scenario lists under `properties:`. With `--spec`, they are all
  /// modules of the scenario's variant.
  package func checkedSpecs(for scenario: Scenario) -> [SpecBinding] {
    let all = variant(for: scenario).specs
    return all.filter { checksSpecs || scenario.properties.contains($0.property) }
  }

  /// Compiles the modules of ``checkedSpecs(for:)``.
  ///
  /// - Parameters:
  ///   - scenario: The scenario, after any random draws.
  ///   - adversary: The Byzantine nodes that only a model check has.
  /// - Returns: Each module's name, and the reason if its mapping refuses the scenario.
  package func prepareSpecs(for scenario: Scenario, adversary: NodeSet = NodeSet())
    throws(SpecError) -> [(name: String, refusal: String?)]
  {
    try checkedSpecs(for: scenario).map { binding throws(SpecError) in
      (binding.name, try variant(for: scenario).specRefusal(binding, scenario, adversary))
    }
  }
}
