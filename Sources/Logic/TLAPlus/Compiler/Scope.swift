import NocturneDeterminism

/// The names that are visible at one place, under one choice of arguments and substitutions.
final class Scope {
  /// ``Compiler/scopes`` owns all scopes, because they and their symbols refer to each other.
  unowned let parent: Scope?
  /// The instance to which the scope's module belongs.
  var instantiation: Compiler.Instantiation?
  private var symbols = LookupTable<Fingerprint128, Int>()
  /// The scope's own names, in order of definition.
  private(set) var entries: [(name: String, symbol: Symbol, isExported: Bool)] = []

  init(in parent: Scope?) {
    self.parent = parent
    instantiation = parent?.instantiation
  }

  subscript(name: String) -> Symbol? {
    let key = Fingerprint.hash128(Array(name.utf8))
    return sequence(first: self, next: \.parent).lazy.compactMap { scope in
      scope.symbols[key].map { scope.entries[$0].symbol }
    }.first
  }

  /// Adds a name. If a module imports the same name twice, the first counts.
  func define(_ name: String, _ symbol: Symbol, isExported: Bool = true) {
    let index = symbols.getOrInsert(Fingerprint.hash128(Array(name.utf8)), entries.count)
    if index == entries.count { return entries.append((name, symbol, isExported)) }
    if isExported { entries[index].isExported = true }
  }
}

/// The meaning of a name.
final class Symbol {
  enum Meaning {
    /// A bound name or a constant's value. Priming does not change it.
    case rigid(Node)
    /// A parameter of a recursive operator.
    case parameter(Node, of: Recursion)
    case variable(Int)
    /// A constant of the root module. The configuration must replace it.
    case constant(Parameter)
    case definition(Definition, isRecursive: Bool)
    /// An argument or a substitution. It is compiled where it is used, as if it were written there.
    case argument(Expression)
    /// A constant or a variable of an instance.
    case alias(Symbol)
    /// A definition as `INSTANCE` exports it. As in TLC, `name <- other` does not replace it.
    case imported(Symbol)
    case builtin(String, parameters: [Int])
    case instance(Instance)
    case submodule(Module)
  }

  let meaning: Meaning
  /// The scope of the expressions in `meaning`.
  unowned let scope: Scope?
  /// `Module!name` for a name that a module defines. A configuration can replace such a name.
  let origin: String?
  /// Whether it is a constant or a variable, which `INSTANCE` does not import.
  var isDeclaration = false
  /// Inside `ENABLED`, the primed register that stands for this variable of an instance.
  var hiddenIndex: Int?
  /// The compiled forms, unprimed and primed, of a symbol without parameters.
  var nodes: [Node?] = [nil, nil]
  /// The compiled forms, unprimed and primed, of a recursive operator.
  var recursions: [Recursion?] = [nil, nil]
  /// For a recursive operator that takes operators: one copy for each choice of them.
  var specialisations: [(operators: [Symbol], symbol: Symbol)] = []
  /// The number of those copies whose bodies are being compiled.
  var openSpecialisations = 0
  /// For an instance without parameters, the scope of its definitions, once it is loaded.
  unowned var instanceScope: Scope?

  init(_ meaning: Meaning, in scope: Scope? = nil, origin: String? = nil) {
    self.meaning = meaning
    self.scope = scope
    self.origin = origin
  }
}

/// A recursive operator or function. Unlike other definitions it is not expanded, and its arguments
/// are evaluated before the call.
final class Recursion {
  /// An index into ``Program/recursiveOperators``.
  let index: Int
  let isPrimed: Bool
  /// The registers that the body reads, without the parameters.
  var reads: [Int32] = []
  var hasEffects = false
  var isCalled = false
  /// Evaluating the arguments first would give a wrong result if the body primes a parameter, or
  /// if it has an `ENABLED` and an argument is an action.
  var primesParameter = false
  var usesEnabled = false

  init(index: Int, isPrimed: Bool) {
    self.index = index
    self.isPrimed = isPrimed
  }
}
