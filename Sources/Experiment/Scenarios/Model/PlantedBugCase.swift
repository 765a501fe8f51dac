import NocturneDeterminism

/// A configuration that is known to fail. Every seed sweep runs it, to show that failures are
/// detected.
package struct PlantedBugCase: Sendable {
  /// The canary's overrides, in the syntax of `--set`.
  package let values: [Named<String>]
  /// The case with the overrides applied.
  package let scenarioCase: ScenarioCase
  /// The seeds to run. At least one of them must expose the planted bug.
  package let seeds: SeedRange
  /// The properties of which the planted bug must violate at least one. Empty means any property.
  package let breaks: [String]
}

/// An entry of `canary:`, before its overrides are applied.
struct PlantedBugEntry: Equatable, Sendable {
  var values: [FieldOverride] = []
  var seeds = SeedRange(1, 1)
  var breaks: [String] = []

  static let type = FieldType.mapping("a canary", Self()) {
    Field("set", \.values, .pathMap(except: ["system"]))
      .about("Overrides by field path, as in `cases:`.")
    Field("seeds", \.seeds, .seeds).about("At least one of these seeds must fail.")
    Field("breaks", \.breaks, .list(of: .property, allowsSingle: true))
      .about("One of these properties must be violated; any property if empty.")
  }
}
