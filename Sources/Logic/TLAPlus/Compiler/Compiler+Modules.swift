import NocturneDiagnostics

extension Compiler {
  /// One use of a module: the root, or an `INSTANCE`. The modules that it extends belong to it.
  final class Instantiation {
    /// The statement, and the scope of its substitutions; nil for the root.
    let instance: (statement: Instance, scope: Scope)?
    var loaded: [(name: String, scope: Scope)] = []
    var variables: [Symbol] = []
    /// The constants and variables, by `Module!name`.
    var declarations: [(origin: String, symbol: Symbol)] = []
    /// If set, this is the root module as that instance sees it; see `rootScope(seenFrom:)`.
    unowned var viewer: Instantiation?
    var rootScope: Scope?

    init(_ instance: (statement: Instance, scope: Scope)? = nil) { self.instance = instance }

    /// This instance, and those around it. The last is the root.
    var outwards: some Sequence<Instantiation> {
      sequence(first: self) { $0.instance?.scope.instantiation }
    }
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
    var module = modules.modules.first { $0.name.text == name.text }
    var parent = Scope?.none
    if let symbol = outer?["MODULE " + name.text], case .submodule(let inner) = symbol.meaning {
      module = inner
      parent = symbol.scope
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
      scope.define(text, Symbol(.builtin(text, parameters: parameters), in: scope, origin: origin))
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

  func instantiate(_ instance: Instance, in scope: Scope) throws(SpecError) -> Scope {
    try load(instance.module, for: Instantiation((instance, scope)), from: scope)
  }

  private func declare(
    _ declared: Parameter, isVariable: Bool, in scope: Scope,
    _ module: (name: String, use: Instantiation)?
  ) throws(SpecError) {
    let name = declared.name.text
    let origin = "\(module?.name ?? "")!\(name)"
    let symbol: Symbol
    if let known = module?.use.viewer?.outwards.flatMap(\.declarations).first(where: {
      $0.origin == origin
    }) {
      symbol = known.symbol
    } else if let (statement, outer) = module?.use.instance {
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
      symbol = Symbol(.constant(declared), origin: origin)
    }
    symbol.isDeclaration = true
    module?.use.declarations.append((origin, symbol))
    scope.define(name, symbol)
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
      hint: modules.sources.translationHint ?? closest.map { "did you mean '\($0)'?" })
  }
}
