public import Diagnostics

/// A scenario file, read and validated: its cases, or what is wrong with it.
public struct ScenarioFile: Sendable {
  /// A larger file is refused.
  public static let maxBytes = YAMLLimits.standard.bytes

  /// The cases in order; none if there is an error.
  public let cases: [ScenarioCase]
  /// The names of all its cases in order, whether they were asked for or not.
  public let caseNames: [String]
  /// All that is wrong or worth knowing, in the order of the file.
  public let diagnostics: [Diagnostic]
  /// The file as data on one line, with the overrides applied: equal for two files that differ in
  /// comments, spaces or quotes alone. What scenario digests are taken of.
  public let canonicalText: String

  /// Reads a scenario file. Any bytes are accepted; whatever is wrong becomes a diagnostic.
  ///
  /// - Parameters:
  ///   - text: The file.
  ///   - overrides: Values from the command line; later ones win.
  ///   - name: The only case to read, if there is such a one; all are read if not. What an override
  ///     would make of the others is not looked at, as a value may fit one case alone.
  ///   - systems: What the systems offer.
  ///   - readFile: Reads a file that the scenario names; nil if it cannot be read.
  public static func load(
    _ text: SourceText, overrides: [Override] = [], only name: String? = nil,
    systems: [SystemSchema], readFile: @escaping (String) -> SourceText? = { _ in nil }
  ) -> ScenarioFile {
    var loader = ScenarioLoader(text: text, systems: systems)
    loader.readFile = readFile
    return loader.load(overrides, only: name)
  }

  /// Reads what a scenario file is about: the names of all cases, and the first case alone. Mistakes elsewhere are not found.
  public static func outline(
    _ text: SourceText, systems: [SystemSchema], readFile: @escaping (String) -> SourceText?
  ) -> ScenarioFile {
    var loader = ScenarioLoader(text: text, systems: systems)
    loader.isOutline = true
    loader.readFile = readFile
    return loader.load([], only: nil)
  }
}
