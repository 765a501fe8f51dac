import NocturneKit

/// A scenario's name, and the choices that replace the defaults in its file.
package struct ScenarioSelection: Sendable {
  /// A path, or the name of a file under `scenarios/`.
  package var scenario: String
  /// Nil selects all cases.
  package var caseName: String?
  package var settings: [Setting]
  package var crypto: CryptoMode?
  package var seeds: SeedRange?
  /// Whether every step is checked against the system's TLA+ modules.
  package var checksSpecs = false

  package init(
    _ scenario: String, caseName: String? = nil, settings: [Setting] = [],
    crypto: CryptoMode? = nil, seeds: SeedRange? = nil
  ) {
    self.scenario = scenario
    self.caseName = caseName
    self.settings = settings
    self.crypto = crypto
    self.seeds = seeds
  }

  /// Validates the arguments of a library call.
  init(
    _ scenario: String, _ caseName: String?, _ seeds: ClosedRange<UInt64>?,
    _ overrides: KeyValuePairs<String, String>, _ crypto: CryptoMode?, checksSpecs: Bool
  ) throws(RunFailure) {
    if let last = seeds?.upperBound, last >= SeedRange.limit {
      throw CommandLineText(["run", scenario, "--seed", "\(last)"]).usageError(
        RunDiagnostic.unknownForm, at: 3, "the seed is too large", hint: "seeds are below 2^53")
    }
    self.init(
      scenario, caseName: caseName, settings: overrides.map(Setting.init), crypto: crypto,
      seeds: seeds.map { SeedRange($0.lowerBound, $0.upperBound) })
    self.checksSpecs = checksSpecs
  }
}

/// An override of one field of a scenario, as in `--set KEY=VALUE`.
@Canonical
package struct Setting: Hashable, Canonical {
  /// The field's path, such as `links.default.loss`.
  package let key: String
  /// The value, in YAML.
  package let value: String
  /// The text `KEY=VALUE`.
  package var argument: String { "\(key)=\(value)" }

  package init(key: String, value: String) {
    self.key = key
    self.value = value
  }
}

/// A self-contained copy of a scenario, for loading it again on another machine.
@Canonical
package struct ScenarioSource: Canonical {
  /// A file that the scenario names, such as a latency table.
  @Canonical
  struct ReferencedFile: Canonical {
    var name: String
    var bytes: [UInt8]
  }

  /// The scenario's name in replay lines. It is never opened as a path.
  package var reference: String
  var text: [UInt8]
  var tables: [ReferencedFile] = []
  /// The overrides, in order.
  package var settings: [Setting]
  /// The values of `--case` and `--crypto`.
  package var caseName: String?
  package var crypto: String?
  /// Whether `--spec` is given.
  package var checksSpecs = false

  package func addRoles(to outline: inout RoleOutline) {
    let overrides = settings.map { CommandLineOverride(key: $0.key, value: $0.value) }
    outline.add(SourceText(name: reference, bytes: text), overrides: overrides)
  }

  /// The arguments of the `run` command for these seeds.
  package func runArguments(_ seeds: SeedRange) -> [String] {
    ["run", reference, seeds.count == 1 ? "--seed" : "--seeds", seeds.description]
      + selectingArguments
  }

  /// The options that choose the case, and override its fields.
  package var selectingArguments: [String] {
    var words: [String] = []
    if let caseName { words += ["--case", caseName] }
    if let crypto { words += ["--crypto", crypto] }
    if checksSpecs { words.append("--spec") }
    return words + settings.flatMap { ["--set", $0.argument] }
  }
}
