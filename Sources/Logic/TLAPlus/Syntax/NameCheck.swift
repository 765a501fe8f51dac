import NocturneDeterminism
import NocturneDiagnostics

/// Checks that each name is defined once, before its use, and gets the right arguments.
struct NameCheck {
  static let maxDiagnostics = 50

  typealias Names = OrderedMap<String, Symbol>

  /// The meaning of a name.
  struct Symbol: Sendable {
    enum Kind: Sendable {
      /// A constant or a variable, which an instance must replace.
      case declared
      case defined
      /// Declared `RECURSIVE`, and not yet defined.
      case announced
      case instance(Names)
      case submodule(Names)
    }

    var kind = Kind.defined
    /// The arity of each parameter.
    var parameters: [Int] = []
    /// Nil for a built-in operator.
    var origin: SourceSpan?
    var isLocal = false
  }

  let sources: [SourceText]
  private(set) var diagnostics: [Diagnostic] = []
  /// The places of each `A!b` in which `A` is a definition and not an instance.
  var subexpressions: [SourceSpan] = []
  var scope = Names()
  /// The names in scope, in order of definition.
  var defined: [String] = []
  var isInUpdate = false
  /// The exported names of each checked file.
  private var exports = OrderedMap<String, Names>()

  init(sources: [SourceText]) {
    self.sources = sources
    scope = Self.exports(of: .language)
  }

  /// Checks the module of a file. Its imports must have been added.
  mutating func add(_ module: Module) { exports[module.name.text] = check(module) }

  /// Returns what the module exports.
  private mutating func check(_ module: Module) -> Names {
    let outer = defined.count
    for name in module.extends {
      for entry in exports(of: name) { adopt(entry.key, entry.value, from: name) }
    }
    check(module.units)
    var exported = Names()
    for word in defined[outer...] where scope[word]?.isLocal == false {
      exported[word] = scope[word]
    }
    leaveScope(keeping: outer)
    return exported
  }

  mutating func check(_ units: [Unit]) {
    let outer = defined.count
    for unit in units { check(unit) }
    for word in defined[outer...] {
      guard let symbol = scope[word], case .announced = symbol.kind, let span = symbol.origin else {
        continue
      }
      report(.unknownName, span, "'\(word)' is never defined", hint: "define it after RECURSIVE")
    }
  }

  private mutating func check(_ unit: Unit) {
    switch unit {
    case .constants(let parameters): declare(parameters, as: .declared)
    case .variables(let names): for name in names { define(name, Symbol(kind: .declared)) }
    case .recursive(let parameters): declare(parameters, as: .announced)
    case .definition(let definition, let isLocal): check(definition, isLocal: isLocal)
    case .instance(let instance, let isLocal): check(instance, isLocal: isLocal)
    case .assumption(let name, let body):
      check(body)
      if let name { define(name) }
    case .submodule(let module):
      let name = Name(text: "MODULE " + module.name.text, span: module.name.span)
      define(name, Symbol(kind: .submodule(check(module))))
    }
  }

  private mutating func check(_ definition: Definition, isLocal: Bool) {
    let name = definition.name
    let symbol = Symbol(
      parameters: definition.parameters.map(\.arity), origin: name.span, isLocal: isLocal)
    var isDefined = definition.isFunction
    if let announced = scope[name.text], case .announced = announced.kind {
      if announced.parameters.count != symbol.parameters.count {
        report(
          .arguments, name.span, "'\(name.text)' does not match its RECURSIVE declaration",
          hint: "the declaration needs one '_' for each parameter")
      }
      scope[name.text] = symbol
      isDefined = true
    } else if isDefined {
      define(name, symbol)
    }
    let outer = defined.count
    declare(definition.parameters, as: .defined)
    check(definition.body)
    leaveScope(keeping: outer)
    if !isDefined { define(name, symbol) }
  }

  private mutating func check(_ instance: Instance, isLocal: Bool) {
    let outer = defined.count
    declare(instance.parameters, as: .defined)
    var members = exports(of: instance.module)
    var declared = Names()
    for entry in members {
      if case .declared = entry.value.kind { declared[entry.key] = members.remove(entry.key) }
    }
    checkSubstitutions(of: instance, for: declared)
    leaveScope(keeping: outer)
    if let name = instance.name {
      let parameters = instance.parameters.map(\.arity)
      return define(
        name, Symbol(kind: .instance(members), parameters: parameters, isLocal: isLocal))
    }
    for var entry in members {
      entry.value.isLocal = isLocal
      adopt(entry.key, entry.value, from: instance.module)
    }
  }

  private mutating func checkSubstitutions(of instance: Instance, for declared: Names) {
    let module = instance.module
    var open = declared
    for (name, value) in instance.substitutions {
      if let symbol = open[name.text] {
        check(value, arity: symbol.parameters.count)
        open[name.text] = nil
      } else if declared[name.text] != nil {
        report(.duplicate, name.span, "'\(name.text)' is replaced twice", hint: "remove one")
      } else {
        report(
          .unknownName, name.span, "'\(name.text)' is not a constant or variable of \(module.text)",
          hint: DidYouMean.hint(for: name.text, among: declared.keys, kind: "names"))
      }
    }
    for word in open.keys where scope[word]?.parameters != open[word]?.parameters {
      report(
        .arguments, module.span, "the instance has no value for '\(word)' of \(module.text)",
        hint: "add 'WITH \(word) <- …', or define '\(word)' before the instance")
    }
  }

  // MARK: Scopes

  private mutating func exports(of module: Name) -> Names {
    if case .submodule(let exported) = scope["MODULE " + module.text]?.kind { return exported }
    if let exported = exports[module.text] { return exported }
    if let standard = StandardModule.named(module.text) { return Self.exports(of: standard) }
    report(
      .module, module.span, "the module '\(module.text)' is not visible here",
      hint: "a nested module must come before its use")
    return Names()
  }

  private static func exports(of module: StandardModule) -> Names {
    var exported = Names()
    for base in module.extends.compactMap(StandardModule.named) {
      for entry in exports(of: base) { exported[entry.key] = entry.value }
    }
    for (name, parameters) in module.operators { exported[name] = Symbol(parameters: parameters) }
    return exported
  }

  private mutating func declare(_ parameters: [Parameter], as kind: Symbol.Kind) {
    for parameter in parameters {
      define(
        parameter.name, Symbol(kind: kind, parameters: Array(repeating: 0, count: parameter.arity)))
    }
  }

  mutating func define(_ name: Name, _ symbol: Symbol = Symbol()) {
    if let place = scope[name.text].map(place) {
      return report(
        .duplicate, name.span, "'\(name.text)' is already defined \(place)",
        hint: "choose another name")
    }
    var symbol = symbol
    symbol.origin = name.span
    scope[name.text] = symbol
    defined.append(name.text)
  }

  /// Imports a name. One definition may arrive by several paths.
  private mutating func adopt(_ word: String, _ symbol: Symbol, from module: Name) {
    guard let earlier = scope[word] else {
      scope[word] = symbol
      return defined.append(word)
    }
    if earlier.origin == symbol.origin {
      scope[word]?.isLocal = earlier.isLocal && symbol.isLocal
      return
    }
    let place = place(of: earlier)
    let isTolerated =
      switch (earlier.kind, symbol.kind) {
      case (.defined, .defined), (.declared, .declared), (.instance, .instance):
        earlier.parameters.count == symbol.parameters.count
      default: false
      }
    report(
      .duplicate, module.span, "'\(word)' of \(module.text) is already defined \(place)",
      hint: isTolerated ? "the earlier definition counts" : "rename one of them",
      severity: isTolerated ? .warning : .error)
  }

  mutating func leaveScope(keeping count: Int) {
    while defined.count > count { scope[defined.removeLast()] = nil }
  }

  // MARK: Diagnostics

  private func place(of symbol: Symbol) -> String {
    guard let span = symbol.origin else { return "by TLA+ or a standard module" }
    return
      "at \(sources[span.file].name):\(sources[span.file].position(at: span.range.lowerBound).line)"
  }

  mutating func report(
    _ code: SpecDiagnostic, _ span: SourceSpan, _ message: @autoclosure () -> String,
    hint: @autoclosure () -> String, severity: Severity = .error
  ) {
    guard diagnostics.count(where: { $0.severity == severity }) < Self.maxDiagnostics else {
      return
    }
    let diagnostic = Diagnostic(
      in: sources[span.file], at: span.range, code: code, severity: severity, message: message(),
      hint: hint())
    // The set of `x, y \in S` is checked twice.
    if !diagnostics.contains(diagnostic) { diagnostics.append(diagnostic) }
  }
}
