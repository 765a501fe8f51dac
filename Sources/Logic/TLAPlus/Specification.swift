/// A module with its configuration, compiled and ready to be evaluated on any thread.
public struct Specification: Sendable {
  /// The variables, in order of declaration.
  public private(set) var variables: [String] = []
  /// The names of the actions of the next-state relation.
  public private(set) var actions: [String] = []

  /// - Parameters:
  ///   - modules: The module and its imports.
  ///   - configuration: What to check.
  ///   - constants: Values that replace those of the configuration.
  public init(
    _ modules: ModuleSet, _ configuration: Configuration,
    constants: [(name: String, value: TLAValue)] = []
  ) throws(SpecError) {
  }
}
