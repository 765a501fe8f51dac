import NocturneDiagnostics

extension Compiler {
  /// A line of the configuration's `CONSTANTS`.
  struct Replacement {
    /// The ``Symbol/origin`` of the replaced name.
    let origin: String
    let name: Name
    let symbol: Symbol
    /// The `op` of `name <- op`.
    var definition: Name?
    /// Whether it has the form `name <- [Module] op`.
    var reachesInstances = false
    /// If `INSTANCE` has imported the name: its origin inside the instance, which keeps its own.
    var original: String?
    /// Whether it replaces a constant without parameters.
    var isConstant = false
    var isUsed = false
    var isOriginalUsed = false
  }

  /// Loads the root module, and applies the configuration's constants and replacements.
  func loadRoot(_ configuration: Configuration, constants: [(name: String, value: TLAValue)])
    throws(SpecError) -> Scope
  {
    let start = SourceSpan(file: Configuration.file, range: 0..<0)
    // TLC orders strings and model values by their first appearance.
    var last = Value.emptyTuple
    let strings = (configuration.words + modules.words).map(TLAValue.string)
    for word in strings + configuration.words.map(TLAValue.model) {
      let value = try value(at: start) { space throws(Failed) in try space.make(word) }
      last.word = max(last.word, value.word)
    }
    program.rankedLimit = last.word + 1
    workspace.rankedLimit = program.rankedLimit
    let root = try load(modules.modules[0].name, for: Instantiation(), from: nil)
    program.registerNames = program.variables.map(\.text) + program.variables.map { $0.text + "'" }
    for assignment in configuration.assignments { try apply(assignment, in: root) }
    for (name, value) in constants {
      let symbol = try symbol(named: Name(text: name, span: start), in: root)
      let literal = Symbol(.rigid(try literal(value, at: start)))
      replacements.append(try replacement(of: symbol, by: literal, Name(text: name, span: start)))
    }

    let missing = root.entries.filter(\.symbol.isDeclaration).compactMap { entry -> Diagnostic? in
      guard case .constant(let constant) = try? replaced(entry.symbol).meaning else { return nil }
      return program.diagnostic(
        "the configuration gives no value to '\(entry.name)'", at: constant.name.span,
        .configuration, hint: "add 'CONSTANT \(entry.name) = …' to \(configuration.source.name)")
    }
    if !missing.isEmpty { throw SpecError(missing) }
    return root
  }

  private func apply(_ assignment: Configuration.Assignment, in root: Scope) throws(SpecError) {
    let name = assignment.name
    var scope = root
    if let module = assignment.module {
      // This instance is never evaluated. It is loaded only for the `origin` of its symbols.
      scope = try load(module, for: Instantiation((Instance(module: module), root)), from: root)
    }
    let (other, definition): (Symbol, Name?)
    switch assignment.replacement {
    case .value(let value):
      if scope[name.text] == nil, case .model(name.text) = value { return }
      other = Symbol(.rigid(try literal(value, at: name.span)))
      definition = nil
    case .definition(let name):
      other = try symbol(named: name, in: root)
      definition = name
    }
    if name.text.contains("!") {
      throw error("replacing a name of an instance is not supported", at: name.span, .unsupported)
    }
    if case .value = assignment.replacement, scope[name.text] == nil {
      if let owner = modules.modules.first(where: { $0.defines(name.text) })?.name.text,
        assignment.module == nil
      {
        throw error(
          "this has no effect: '\(name.text)' belongs to \(owner)", at: name.span, .configuration,
          hint: "write '\(name.text) = [\(owner)] …'")
      }
      let message = "the module has no constant '\(name.text)', so this line has no effect"
      return warn(message, at: name.span, .configuration)
    }
    var new = try replacement(of: try symbol(named: name, in: scope), by: other, name)
    new.definition = definition
    new.reachesInstances = assignment.module != nil
    if assignment.module == nil, replacements.contains(where: { $0.origin == new.origin }) {
      let message = "'\(name.text)' is set again; as in TLC, the last value counts"
      warn(message, at: name.span, .configuration)
    }
    replacements.append(new)
  }

  private func replacement(of symbol: Symbol, by other: Symbol, _ name: Name) throws(SpecError)
    -> Replacement
  {
    guard let origin = symbol.origin else {
      throw error("'\(name.text)' is not a constant or a definition", at: name.span, .configuration)
    }
    if case .rigid = other.meaning {
    } else if parameters(of: symbol) != parameters(of: other) {
      let message = "'\(name.text)' and its replacement have different parameters"
      throw error(message, at: name.span, .configuration)
    }
    var replacement = Replacement(origin: origin, name: name, symbol: other)
    var inner = symbol
    while case .imported(let next) = inner.meaning {
      replacement.original = next.origin
      inner = next
    }
    if case .constant(let constant) = symbol.meaning {
      replacement.isConstant = constant.arity == 0
    }
    // A model must give a value to each constant, even to one that it does not need.
    replacement.isUsed = symbol.isDeclaration
    return replacement
  }

  /// Follows aliases and the configuration's replacements.
  func replaced(_ symbol: Symbol) throws(SpecError) -> Symbol {
    var symbol = symbol
    var isImported = false
    // The bound ends a cycle of replacements, such as `A <- B` and `B <- A`.
    for _ in 0..<1_000 {
      let index = replacements.lastIndex {
        $0.origin == symbol.origin && ($0.reachesInstances || !isImported)
      }
      switch (index, symbol.meaning) {
      case (let index?, _):
        replacements[index].isUsed = true
        let name = replacements[index].definition
        let root = name == nil ? nil : try rootScope(seenFrom: symbol.scope)
        symbol = name.flatMap { root?[$0.text] } ?? replacements[index].symbol
        isImported = false
      case (nil, .alias(let next)) where symbol.hiddenIndex == nil:
        symbol = next
        isImported = false
      case (nil, .imported(let next)):
        symbol = next
        isImported = true
      default:
        for index in replacements.indices
        where symbol.origin != nil && replacements[index].original == symbol.origin {
          replacements[index].isOriginalUsed = true
        }
        return symbol
      }
    }
    return symbol
  }

  /// Returns a definition that no setting replaces, if it is used inside its own replacement.
  ///
  /// As in TLC, `Init <- MCInit` can go with `MCInit == Init /\ …`.
  func original(of symbol: Symbol, usedAt span: SourceSpan) throws(SpecError) -> Symbol? {
    var inner = symbol
    while case .imported(let next) = inner.meaning { inner = next }
    switch inner.meaning {
    // A recursive call would lead to the replacement again.
    case .definition(let definition, isRecursive: false) where !definition.isFunction: break
    case .builtin: break
    default: return nil
    }
    guard case let other = try replaced(symbol), other !== inner,
      case .definition(let definition, _) = other.meaning,
      definition.body.span.file == span.file, definition.body.span.range.overlaps(span.range)
    else { return nil }
    return Symbol(inner.meaning, in: inner.scope)
  }

  /// The root module under the substitutions of the instances around a scope; nil if it has none.
  ///
  /// The root may extend a module that it also instantiates. As in TLC, a replacement that is used
  /// inside the instance then speaks of the instance's constants and variables.
  private func rootScope(seenFrom scope: Scope?) throws(SpecError) -> Scope? {
    guard let inner = scope?.instantiation?.outwards.first(where: { !$0.declarations.isEmpty }),
      case let viewer = inner.viewer ?? inner, viewer.instance != nil
    else { return nil }
    if let known = viewer.rootScope { return known }
    let view = Instantiation(viewer.instance)
    view.viewer = viewer
    view.variables = viewer.variables
    viewer.rootScope = try load(modules.modules[0].name, for: view, from: nil)
    return viewer.rootScope
  }

  /// Reports the settings that are wrong or ignored. Call it after everything is compiled.
  func checkReplacements() throws(SpecError) {
    for each in replacements where each.isConstant {
      let node = try compile(each.symbol, isPrimed: false, at: each.name.span)
      if node.level == .constant { continue }
      throw error(
        "'\(each.name.text)' is a constant, but its replacement depends on the state",
        at: each.name.span, .level)
    }
    for each in replacements where each.isOriginalUsed && !each.reachesInstances {
      let name = each.name
      let module = each.original?.prefix { $0 != "!" } ?? ""
      let message =
        "this has no effect inside the instance of \(module), which uses its own '\(name.text)'"
      let hint = "write '\(name.text) \(each.definition == nil ? "=" : "<-") [\(module)] …'"
      guard each.isUsed else { throw error(message, at: name.span, .configuration, hint: hint) }
      warn(message, at: name.span, .configuration, hint: hint)
    }
    for each in replacements
    where !each.isUsed && replacements.count(where: { $0.origin == each.origin }) == 1 {
      warn(
        "no checked formula uses this '\(each.name.text)', so the line has no effect",
        at: each.name.span, .configuration)
    }
  }
}
