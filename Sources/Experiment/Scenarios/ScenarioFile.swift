import NocturneDiagnostics

/// A parsed and validated scenario file: its cases and diagnostics.
package struct ScenarioFile: Sendable {
  /// The maximum file size.
  package static let maxBytes = YAMLLimits.bytes

  /// The cases in order; none if there is an error.
  package let cases: [ScenarioCase]
  /// The names of all cases, including those that were not loaded.
  package let caseNames: [String]
  /// The errors, warnings and notes, in source order.
  package let diagnostics: [Diagnostic]
  /// The normalised YAML with overrides applied, from which the scenario's digest is computed.
  /// Comments, spacing and quoting do not affect it.
  package let canonicalText: String

  /// Parses a scenario file. Malformed input produces diagnostics, never a crash.
  ///
  /// - Parameters:
  ///   - text: The file's contents.
  ///   - overrides: The `--set` overrides. Later overrides win.
  ///   - name: The only case to load and validate. If nil or unknown, all cases are loaded.
  ///   - subset: The cases to load if `name` is nil. If none of them exists, all are loaded.
  ///   - validatesDraws: Whether to try the boundary values of `draw:`.
  ///   - systems: The schemas of the registered systems.
  ///   - readFile: Reads a file that the scenario refers to; nil if it cannot be read.
  package static func load(
    _ text: SourceText, overrides: [CommandLineOverride] = [], only name: String? = nil,
    subset: [String] = [], validatesDraws: Bool = true, systems: Registry<SystemSchema>,
    readFile: @escaping (String) -> SourceText? = { _ in nil }
  ) -> ScenarioFile {
    var loader = ScenarioLoader(text: text, systems: systems, readFile: readFile)
    loader.validatesDraws = validatesDraws
    return loader.load(overrides, only: name.map { [$0] } ?? subset)
  }

  /// Loads only the case names and the first case. Does not validate the other cases.
  package static func loadNamesAndFirstCase(
    _ text: SourceText, systems: Registry<SystemSchema>, readFile: @escaping (String) -> SourceText?
  ) -> ScenarioFile {
    var loader = ScenarioLoader(text: text, systems: systems, readFile: readFile)
    loader.isOutline = true
    return loader.load([], only: [])
  }
}
