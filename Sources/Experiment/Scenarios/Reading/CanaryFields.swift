import Determinism

/// Declares and parses the fields of `canary:`.
enum CanaryFields {
  private static let values = Field(
    "set", Kind<[FieldOverride]>.pathMap, "{}", "Overrides by field path, as in `cases:`.")
  private static let seeds = Field(
    "seeds", Kind<SeedRange>.seeds, "1", "At least one of these seeds must fail.")
  private static let breaks = Field(
    "breaks", Kind<[String]>.list(of: Kind<String>.property, allowsSingle: true), "[]",
    "One of these properties must be violated; any property if empty.")

  private static let canaryEntry = Kind<CanarySpec>.object("a canary", [values, seeds, breaks]) {
    CanarySpec(values: $0[values], seeds: $0[seeds], breaks: $0[breaks])
  }

  static let canaries = Kind<[CanarySpec]>.list(of: canaryEntry, maxCount: 100, allowsSingle: true)
}
