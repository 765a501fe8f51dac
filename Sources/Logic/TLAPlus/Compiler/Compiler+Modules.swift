import Diagnostics

extension Compiler {
  /// One use of a module: the root, or an `INSTANCE`. The modules that it extends belong to it.
  final class Instantiation {
    /// The statement, and the scope of its substitutions; nil for the root.
    let instance: (statement: Instance, scope: Scope)?
    var loaded: [(name: String, scope: Scope)] = []
    var variables: [Symbol] = []

    init(_ instance: (statement: Instance, scope: Scope)? = nil) { self.instance = instance }
  }

  /// Returns the scope of a module's definitions.
  ///
  /// - Parameters:
  ///   - name: The module.
  ///   - instantiation: Gives meaning to the module's constants and variables.
  ///   - outer: The scope in which to look for a submodule of that name.
  func load(_ name: Name, for instantiation: Instantiation, from outer: Scope?) throws(SpecError)
    -> Scope
  {
    if let known = instantiation.loaded.first(where: { $0.name == name.text }) {
      return known.scope
    }
    var (module, parent) = (modules.modules.first { $0.name.text == name.text }, Scope?.none)
    if let symbol = outer?["MODULE " + name.text], case .submodule(let inner) = symbol.meaning {
      (module, parent) = (inner, symbol.scope)
    }
    let scope = makeScope(in: parent)
    scope.instantiation = instantiation
    let standard = module == nil ? StandardModule.named(name.text) : nil
    guard
      let imports = module?.extends ?? standard?.extends.map({ Name(text: $0, span: name.span) })
    else { throw error("unknown module '\(name.text)'", at: name.span, .unknownName) }
    try spend(at: name.span)
    for extended in imports {
      for entry in try load(extended, for: instantiation, from: parent).entries
      where entry.isExported {
        scope.define(entry.name, entry.symbol)
      }
    }
    for (text, parameters) in standard?.operators ?? [] {
      let origin = "\(name.text)!\(text)"
      scope.define(text, Symbol(.builtin(text, parameters: parameters), origin: origin))
    }
    try define(module?.units ?? [], in: scope, of: (name.text, instantiation))
    try spend(scope.entries.count / 4, at: name.span)
    instantiation.loaded.append((name.text, scope))
    return scope
  }

  /// Adds the units of a module, or of a `LET` if `module` is nil.
  func define(_ units: [Unit], in scope: Scope, of module: (name: String, use: Instantiation)?)
    throws(SpecError)
  {
    var recursive: [String] = []
    func add(_ name: String, _ meaning: Symbol.Meaning, isLocal: Bool = false) {
      let symbol = Symbol(meaning, in: scope, origin: module.map { "\($0.name)!\(name)" })
      scope.define(name, symbol, isExported: !isLocal)
    }
    for unit in units {
      switch unit {
      case .constants(let constants):
        for constant in constants { try declare(constant, isVariable: false, in: scope, module) }
      case .variables(let names):
        for name in names {
          try declare(Parameter(name: name), isVariable: true, in: scope, module)
        }
      case .recursive(let declared): recursive += declared.map(\.name.text)
      case .definition(let definition, let isLocal):
        let name = definition.name.text
        if let module, let finite = try finiteForm(of: definition, in: module.name) {
          add(name, .alias(finite), isLocal: isLocal)
          continue
        }
        add(name, .definition(definition, isRecursive: recursive.contains(name)), isLocal: isLocal)
      case .instance(let instance, let isLocal):
        if let name = instance.name {
          add(name.text, .instance(instance), isLocal: isLocal)
          continue
        }
        for entry in try instantiate(instance, in: scope).entries
        where entry.isExported && !entry.symbol.isDeclaration {
          if case .builtin = entry.symbol.meaning {
            scope.define(entry.name, entry.symbol, isExported: !isLocal)
          } else {
            add(entry.name, .imported(entry.symbol), isLocal: isLocal)
          }
        }
      case .assumption(let name, let body):
        // TLC does not check the assumptions of an instance.
        if module?.use.instance == nil { assumptions.append((body, scope)) }
        if let name {
          add(name.text, .definition(Definition(name: name, body: body), isRecursive: false))
        }
      case .submodule(let inner):
        scope.define("MODULE " + inner.name.text, Symbol(.submodule(inner), in: scope))
      }
    }
  }

  /// The built-in form of a library's operator that cannot be evaluated as it is written.
  private func finiteForm(of definition: Definition, in module: String) throws(SpecError) -> Symbol?
  {
    guard modules.librariesWithFiniteForms.contains(module) else { return nil }
    let name = Name(text: EmbeddedModule.finiteForms, span: definition.name.span)
    let symbol = try load(name, for: Instantiation(), from: nil)[
      "\(module)_\(definition.name.text)"]
    return symbol.map(parameters) == definition.parameters.map(\.arity) ? symbol : nil
  }

  func instantiate(_ instance: Instance, in scope: Scope) throws(SpecError) -> Scope {
    try load(instance.module, for: Instantiation((instance, scope)), from: scope)
  }

  private func declare(
    _ declared: Parameter, isVariable: Bool, in scope: Scope,
    _ module: (name: String, use: Instantiation)?
  ) throws(SpecError) {
    let name = declared.name.text
    let symbol: Symbol
    if let (statement, outer) = module?.use.instance {
      let implicit = Expression.Call(name: Name(text: name, span: statement.module.span))
      let value =
        statement.substitutions.first { $0.name.text == name }?.value
        ?? Expression(kind: .apply(implicit, instances: []), span: statement.module.span)
      symbol = Symbol(.alias(try argument(value, arity: declared.arity, in: outer)))
      if isVariable { module?.use.variables.append(symbol) }
    } else if isVariable {
      symbol = Symbol(.variable(program.variables.count))
      program.variables.append(declared.name)
    } else {
      symbol = Symbol(.constant(declared), origin: "\(module?.name ?? "")!\(name)")
    }
    symbol.isDeclaration = true
    scope.define(name, symbol)
  }

  // MARK: The configuration

  /// Loads the root module, and applies the configuration's constants and replacements.
  func loadRoot(_ configuration: Configuration, constants: [(name: String, value: TLAValue)])
    throws(SpecError) -> Scope
  {
    let start = SourceSpan(file: Configuration.file, range: 0..<0)
    // TLC orders strings and model values by their first appearance.
    var last = Value.emptyTuple
    for (words, kind) in [
      (configuration.words + modules.words, Value.Kind.string),
      (
        configuration.words, .model
      ),
    ] {
      for word in words {
        let value = try value(at: start) { space throws(Failed) in try space.makeText(word, kind) }
        last.word = max(last.word, value.word)
      }
    }
    program.rankedLimit = last.word + 1
    workspace.rankedLimit = program.rankedLimit
    let root = try load(modules.modules[0].name, for: Instantiation(), from: nil)
    program.registerNames = program.variables.map(\.text) + program.variables.map { $0.text + "'" }
    for assignment in configuration.assignments { try apply(assignment, in: root) }
    for (name, value) in constants {
      let symbol = try symbol(named: Name(text: name, span: start), in: root)
      try replace(symbol, by: Symbol(.rigid(try literal(value, at: start))), named: name, at: start)
    }

    let missing = root.entries.compactMap { entry -> Diagnostic? in
      guard case .constant(let constant) = replaced(entry.symbol).meaning else { return nil }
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
    let replacement: Symbol
    switch assignment.replacement {
    case .value(let value):
      if scope[name.text] == nil, case .model(name.text) = value { return }
      replacement = Symbol(.rigid(try literal(value, at: name.span)))
    case .definition(let other): replacement = try symbol(named: other, in: root)
    }
    if name.text.contains("!") {
      throw error("replacing a name of an instance is not supported", at: name.span, .unsupported)
    }
    if case .value = assignment.replacement, scope[name.text] == nil {
      let message = "the module has no constant '\(name.text)', so this line has no effect"
      return warnings.append(program.diagnostic(message, at: name.span, .configuration, .warning))
    }
    try replace(
      try symbol(named: name, in: scope), by: replacement, named: name.text, at: name.span)
    let last = replacements.count - 1
    replacements[last].reachesInstances = assignment.module != nil
    if assignment.module == nil,
      replacements[..<last].contains(where: { $0.origin == replacements[last].origin })
    {
      let message = "'\(name.text)' is set again; as in TLC, the last value counts"
      warnings.append(program.diagnostic(message, at: name.span, .configuration, .warning))
    }
  }

  private func replace(_ symbol: Symbol, by other: Symbol, named name: String, at span: SourceSpan)
    throws(SpecError)
  {
    guard let origin = symbol.origin else {
      throw error("'\(name)' is not a constant or a definition", at: span, .configuration)
    }
    if case .rigid = other.meaning {
    } else if parameters(of: symbol) != parameters(of: other) {
      throw error(
        "'\(name)' and its replacement have different parameters", at: span, .configuration)
    }
    replacements.append((origin, other, false))
  }

  /// Follows aliases and the configuration's replacements.
  func replaced(_ symbol: Symbol) -> Symbol {
    var (symbol, isImported) = (symbol, false)
    // The bound ends a cycle of replacements, such as `A <- B` and `B <- A`.
    for _ in 0..<1_000 {
      let other = replacements.last {
        $0.origin == symbol.origin && ($0.reachesInstances || !isImported)
      }
      switch (other, symbol.meaning) {
      case (let other?, _): (symbol, isImported) = (other.symbol, false)
      case (nil, .alias(let next)) where symbol.hiddenIndex == nil:
        (symbol, isImported) = (next, false)
      case (nil, .imported(let next)): (symbol, isImported) = (next, true)
      default: return symbol
      }
    }
    return symbol
  }

  /// The arity of each of a symbol's parameters.
  func parameters(of symbol: Symbol) -> [Int] {
    switch symbol.meaning {
    case .definition(let definition, _): definition.parameters.map(\.arity)
    case .instance(let instance): instance.parameters.map(\.arity)
    case .builtin(_, let parameters): parameters
    case .constant(let constant): Array(repeating: 0, count: constant.arity)
    case .alias(let other), .imported(let other): parameters(of: other)
    default: []
    }
  }

  func symbol(named name: Name, in scope: Scope) throws(SpecError) -> Symbol {
    if let symbol = scope[name.text] { return symbol }
    if let entry = StandardModule.language.operators.first(where: { $0.name == name.text }) {
      return Symbol(.builtin(entry.name, parameters: entry.parameters))
    }
    let closest = DidYouMean.closestSpelling(to: name.text, among: scope.entries.map(\.name))
    throw error(
      "the module does not define '\(name.text)'", at: name.span, .unknownName,
      hint: closest.map { "did you mean '\($0)'?" })
  }
}
