/// A module as it was written, without its proofs.
struct Module: Sendable {
  var name: Name
  var extends: [Name] = []
  var units: [Unit] = []

  func defines(_ name: String) -> Bool {
    units.contains {
      if case .definition(let each, _) = $0 { each.name.text == name } else { false }
    }
  }
}

/// A declaration or a definition.
indirect enum Unit: Sendable {
  case constants([Parameter])
  case variables([Name])
  case recursive([Parameter])
  /// An operator, or a named `THEOREM` or `AXIOM` whose statement is an expression.
  case definition(Definition, isLocal: Bool)
  case instance(Instance, isLocal: Bool)
  /// `ASSUME` or `ASSUMPTION`. A name also defines an operator.
  case assumption(Name?, Expression)
  case submodule(Module)
}

/// A declared name: `x` has arity 0, and `F(_, _)` and `_ + _` have arity 2.
struct Parameter: Sendable {
  var name: Name
  var arity = 0
}

/// `F(a, b) == body`, `a ++ b == body` or `f[x \in S] == body`.
struct Definition: Sendable {
  var name: Name
  var parameters: [Parameter] = []
  /// For `f[x \in S] == e`, this is `[x \in S |-> e]`.
  var body: Expression
  /// Whether it has the form `f[x \in S] == e`, in which `e` may use `f`.
  var isFunction = false
}

/// `I(a) == INSTANCE M WITH x <- e`, or a plain `INSTANCE M`.
struct Instance: Sendable {
  var name: Name?
  var parameters: [Parameter] = []
  var module: Name
  var substitutions: [(name: Name, value: Expression)] = []
}
