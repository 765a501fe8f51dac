import NocturneDiagnostics

/// A parsed module, with all modules that it extends or instantiates.
package struct ModuleSet: Sendable {
  /// The files. The root module is first.
  package private(set) var sources: [SourceText] = []
  /// The root, and the texts that `find` has returned.
  package private(set) var givenTexts: [SourceText] = []
  /// The top-level module of each file. The root is first. A ``StandardModule`` has no file.
  private(set) var modules: [Module] = []
  /// The identifiers and strings of all files, in the order in which TLC first meets them.
  private(set) var words: [String] = []
  /// The files that are ignored, and the names that two imports define differently.
  package private(set) var warnings: [Diagnostic] = []

  /// The name of the root module.
  package var name: String { modules[0].name.text }

  /// The operators, instances and named assumptions that the root module itself defines.
  package var definitions: [(name: String, line: Int)] {
    let names = modules[0].units.compactMap { unit -> Name? in
      switch unit {
      case .definition(let definition, _): definition.name
      case .instance(let instance, _): instance.name
      case .assumption(let name, _): name
      case .constants, .variables, .recursive, .submodule: nil
      }
    }
    return names.map { ($0.text, sources[0].position(at: $0.span.range.lowerBound).line) }
  }

  /// Parses a module and its imports, and checks that every name is defined.
  ///
  /// - Parameters:
  ///   - root: The module's file.
  ///   - find: Returns the file of a module; nil if there is none.
  package init(root: SourceText, find: (String) -> SourceText?) throws(SpecError) {
    var loader = ModuleLoader()
    var given = [root]
    try loader.load(root) { name in
      let text = find(name)
      if let text { given.append(text) }
      return text
    }
    givenTexts = given
    sources = loader.files.map(\.parser.source)
    modules = loader.files.map(\.module)
    words = loader.words
    var check = NameCheck(sources: sources)
    for file in loader.dependenciesFirst { check.add(modules[file]) }
    guard !check.diagnostics.hasErrors else { throw SpecError(check.diagnostics) }
    warnings = loader.warnings + check.diagnostics
    for file in modules.indices {
      let offsets = check.subexpressions.filter { $0.file == file }.map(\.range.lowerBound)
      guard !offsets.isEmpty else { continue }
      var parser = Parser(
        source: sources[file], file: file, tokens: loader.files[file].parser.tokens)
      parser.subexpressions = offsets
      modules[file] = try parser.module()
    }
  }
}

extension [SourceText] {
  /// A hint for an unknown name, if a module has a PlusCal algorithm but does not define `Next`.
  var translationHint: String? {
    first { source in
      let text = source.bytes.filter { $0 > 0x20 || $0 == 0x0A }
      func has(_ word: String) -> Bool { text.firstRange(of: word.utf8) != nil }
      return (has("--algorithm") || has("--fair")) && !has("\nNext==") && !has("\nNext≜")
    }.map {
      "the PlusCal algorithm needs its translation: "
        + "run 'java -cp tla2tools.jar pcal.trans \($0.name)'"
    }
  }
}
