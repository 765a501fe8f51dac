import NocturneDiagnostics

/// The properties that a user has added to a copy of a module and its configurations, or changed.
///
/// A refinement mapping names only the invariants of the original module.
package struct AddedProperties: Sendable {
  /// The properties that a configuration names.
  private var listed: [Name] = []
  /// The new definitions that nothing uses. They can have no other purpose than to be checked.
  private var unlisted: [Name] = []
  /// The unchanged properties that a new configuration repeats. Many of them need finite constants.
  private var repeated: [String] = []

  package init() {}

  /// - Parameters:
  ///   - modules: The module with the user's edits.
  ///   - original: The module without them.
  ///   - configurations: The configurations that the user has edited or written.
  ///   - originals: The configurations of the original module.
  /// - Throws: If a configuration is invalid, or names a property that no module defines.
  package init(
    _ modules: ModuleSet, original: ModuleSet, configurations: [SourceText], originals: [SourceText]
  ) throws(SpecError) {
    let known = originals.flatMap { (try? Self.demands(of: $0)) ?? [] }.map(\.text)
    var mentioned: [String] = []
    for source in configurations {
      mentioned += try Lexer.tokens(in: source).map(\.text)
      let old = originals.first { Self.fileName(of: $0) == Self.fileName(of: source) }
      let before = try old.map(Self.demands)?.map(\.text)
      for name in try Self.demands(of: source) where before?.contains(name.text) != true {
        if before == nil, known.contains(name.text) {
          repeated.append(name.text)
        } else {
          listed.append(try Self.definition(of: name, in: source, modules))
        }
      }
    }
    let used = modules.modules.flatMap(\.units).flatMap(\.usedNames) + mentioned
    for module in modules.modules
    where original.modules.contains(where: { $0.name.text == module.name.text }) {
      for case .definition(let definition, isLocal: false) in module.units {
        let name = definition.name
        if let old = original.definition(named: name.text) {
          if known.contains(name.text), original.words(of: old) != modules.words(of: definition) {
            listed.append(name)
          }
        } else if definition.parameters.isEmpty, definition.body.claimedInvariant == nil,
          !used.contains(name.text)
        {
          unlisted.append(name)
        }
      }
    }
  }

  /// Compiles a module so that its steps are checked against these properties too.
  ///
  /// - Returns: The specification, and the properties that no single state can decide.
  package func compile(
    _ modules: ModuleSet, _ configuration: Configuration,
    constants: [(name: String, value: TLAValue)]
  ) throws(SpecError) -> (specification: Specification, omitted: [String]) {
    var configuration = configuration
    var specification = try Specification(modules, configuration, constants: constants)
    var omitted = repeated
    for name in listed + unlisted
    where !specification.properties.contains(where: { $0.name == name.text }) {
      var withInvariant = configuration
      var withProperty = configuration
      withInvariant.invariants.append(name)
      withProperty.properties.append(name)
      if let extended = try? Specification(modules, withInvariant, constants: constants),
        listed.contains(name) || extended.property(name)?.invariants[0].node.isPredicate == true
      {
        configuration = withInvariant
        specification = extended
      } else if let extended = try? Specification(modules, withProperty, constants: constants),
        extended.property(name)?.isInvariant == true
      {
        configuration = withProperty
        specification = extended
      } else {
        omitted.append(name.text)
      }
    }
    let checked = specification.properties.map(\.name)
    return (specification, omitted.filter { !checked.contains($0) })
  }

  /// The invariants and properties of a configuration, unless it expects that they are violated.
  package static func names(in source: SourceText) -> [String] {
    ((try? demands(of: source)) ?? []).map(\.text)
  }

  private static func demands(of source: SourceText) throws(SpecError) -> [Name] {
    let configuration = try Configuration(parsing: source)
    let expectation = try SpecExpectation(in: source)
    return (configuration.invariants + configuration.properties).filter { name in
      expectation?.verdict != .violated || expectation?.violated ?? name.text != name.text
    }
  }

  private static func definition(of name: Name, in source: SourceText, _ modules: ModuleSet)
    throws(SpecError) -> Name
  {
    if let definition = modules.definition(named: name.text) { return definition.name }
    throw SpecError(
      in: source, at: name.span.range, .unknownName,
      "the steps cannot be checked against '\(name.text)': \(modules.name) does not define it",
      hint: "define it in the module itself, because the steps are not checked against MC modules")
  }

  private static func fileName(of source: SourceText) -> Substring? {
    source.name.split(separator: "/").last
  }
}

extension ModuleSet {
  func definition(named name: String) -> Definition? {
    for module in modules {
      for case .definition(let definition, _) in module.units where definition.name.text == name {
        return definition
      }
    }
    return nil
  }

  /// The tokens of a definition's body, which do not depend on its layout and comments.
  fileprivate func words(of definition: Definition) -> [String]? {
    let span = definition.body.span
    let text = SourceText(name: "", bytes: Array(sources[span.file].bytes[span.range]))
    return try? Lexer.tokens(in: text).map(\.text)
  }
}

extension Unit {
  fileprivate var usedNames: [String] {
    let expressions: [Expression] =
      switch self {
      case .definition(let definition, _):
        definition.body.claimedInvariant == nil ? [definition.body] : []
      case .assumption(_, let formula): [formula]
      case .instance(let instance, _): instance.substitutions.map(\.value)
      case .constants, .variables, .recursive, .submodule: []
      }
    return expressions.flatMap(\.calls).map(\.name.text)
  }
}

extension Expression {
  /// The `Inv` of a theorem `Spec => []Inv`; nil for any other expression.
  fileprivate var claimedInvariant: String? {
    let names = calls.map(\.name.text)
    return names.dropLast() == ["=>", "Spec", "[]"] ? names.last : nil
  }
}

extension Specification {
  fileprivate func property(_ name: Name) -> SpecProperty? {
    properties.first { $0.name == name.text }
  }
}

extension SpecProperty {
  /// Whether it has only conjuncts `[]P`.
  fileprivate var isInvariant: Bool { initial.isEmpty && steps.isEmpty && temporal.isEmpty }
}

extension Node {
  /// Whether its form shows that its value is a Boolean.
  fileprivate var isPredicate: Bool {
    let node = uncached
    let operations: [Operation] = [
      .and, .or, .not, .implies, .equivalent, .equal, .member, .less, .lessOrEqual, .enabled,
      .forAll, .exists, .isFinite,
    ]
    if node.operation == .literal { return node.value == .true || node.value == .false }
    if node.operation == .conditional || node.operation == .cases { return node[1].isPredicate }
    return operations.contains(node.operation)
  }
}
