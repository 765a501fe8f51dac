public import Diagnostics

/// A parsed module, with all modules that it extends or instantiates.
public struct ModuleSet: Sendable {
  /// The files, by ``SourceSpan/file``.
  public private(set) var sources: [SourceText] = []
  /// The top-level module of each file. The root is first. Standard modules are not listed.
  private(set) var modules: [Module] = []
  /// The identifiers and strings of all files, in the order in which TLC first meets them.
  private(set) var words: [String] = []

  /// Parses a module and its imports, and checks that every name is defined.
  ///
  /// - Parameters:
  ///   - root: The module's file.
  ///   - find: Returns the file of a module that is not a standard module; nil if there is none.
  public init(root: SourceText, find: (String) -> SourceText?) throws(SpecError) {
  }
}
