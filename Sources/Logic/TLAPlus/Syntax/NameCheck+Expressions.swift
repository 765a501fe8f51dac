import NocturneDeterminism
import NocturneDiagnostics

extension NameCheck {
  /// Checks an expression, or with an `arity` above 0 an operator that is passed as an argument.
  mutating func check(_ expression: Expression, arity: Int = 0) {
    switch expression.kind {
    case .apply(let call, let instances):
      check(call, in: instances, arity: arity, at: expression.span)
    case .lambda(let names, let body) where names.count == arity:
      check(body, under: [Expression.Bound(names: names)])
    case .lambda: mismatch(at: expression.span, arity: arity)
    case _ where arity > 0: mismatch(at: expression.span, arity: arity)
    case .number, .string, .item, .unsupported: break
    case .and, .or, .product, .set, .tuple, .conditional, .cases, .functionSet, .subscripted:
      check(all: expression.children)
    case .local(let units, let body):
      let outer = defined.count
      check(units)
      check(body)
      leaveScope(keeping: outer)
    case .forAll(let bounds, let body), .exists(let bounds, let body), .map(let body, let bounds),
      .function(let bounds, let body):
      check(body, under: bounds)
    case .choose(let bound, let body), .filter(let bound, let body): check(body, under: [bound])
    case .record(let fields), .recordSet(let fields): check(fields)
    case .actionOrStutter(let one, let other), .actionWithChange(let one, let other),
      .fairness(_, let one, let other):
      check(all: [one, other])
    case .except(let function, let updates):
      check(all: [function] + updates.flatMap(\.path))
      let wasInUpdate = isInUpdate
      isInUpdate = true
      check(all: updates.map(\.value))
      isInUpdate = wasInUpdate
    }
  }

  private mutating func check(all parts: [Expression]) {
    for part in parts { check(part) }
  }

  private mutating func check(_ body: Expression, under bounds: [Expression.Bound]) {
    check(all: bounds.compactMap(\.set))
    let outer = defined.count
    for name in bounds.flatMap(\.names) { define(name) }
    check(body)
    leaveScope(keeping: outer)
  }

  private mutating func check(_ fields: [(field: Name, value: Expression)]) {
    var seen = OrderedMap<String, Bool>()
    for (field, value) in fields {
      if seen[field.text] != nil {
        report(
          .duplicate, field.span, "the field '\(field.text)' appears twice", hint: "remove one")
      }
      seen[field.text] = true
      check(value)
    }
  }

  private mutating func check(
    _ call: Expression.Call, in instances: [Expression.Call], arity: Int, at span: SourceSpan
  ) {
    if call.name.text == "@" {
      if arity > 0 { mismatch(at: span, arity: arity) }
      guard !isInUpdate else { return }
      return report(
        .unknownName, span, "'@' is outside an EXCEPT",
        hint: "it is the old value in [f EXCEPT ![x] = @ + 1]")
    }
    var members: Names?
    for instance in instances {
      guard let symbol = resolve(instance, in: members) else { return }
      guard case .instance(let inner) = symbol.kind else { return subexpressions.append(span) }
      checkArguments(of: instance, symbol)
      members = inner
    }
    guard let symbol = resolve(call, in: members) else { return }
    if case .instance = symbol.kind {
      report(
        .arguments, span, "the instance '\(call.name.text)' has no value",
        hint: "name one of its definitions: \(call.name.text)!Name")
    } else if arity == 0 {
      checkArguments(of: call, symbol)
    } else if !call.arguments.isEmpty || symbol.parameters != Array(repeating: 0, count: arity) {
      mismatch(at: span, arity: arity)
    }
  }

  /// Looks in an instance's members, or else in the scope.
  private mutating func resolve(_ call: Expression.Call, in members: Names?) -> Symbol? {
    let name = call.name.text
    let table = members ?? scope
    let sources = sources
    if let symbol = table[name] { return symbol }
    func hint() -> String {
      let home = StandardModule.all.first { $0.operators.contains { $0.name == name } }
      if let home, members == nil { return "add \(home.name) to EXTENDS" }
      if let hint = sources.translationHint { return hint }
      let similar = DidYouMean.closestSpelling(to: name, among: table.keys)
      return similar.map { "did you mean '\($0)'?" }
        ?? "define it before its use; an operator that uses itself needs RECURSIVE"
    }
    report(.unknownName, call.name.span, "'\(name)' is not defined", hint: hint())
    for argument in call.arguments where !argument.mayBeOperator { check(argument) }
    return nil
  }

  private mutating func checkArguments(of call: Expression.Call, _ symbol: Symbol) {
    let count = symbol.parameters.count
    if call.arguments.count != count {
      report(
        .arguments, call.name.span,
        "'\(call.name.text)' takes \(Self.arguments(count)), but gets \(call.arguments.count)",
        hint: count == 0
          ? "a function is applied with square brackets: f[x]" : "pass one for each parameter")
    }
    for (argument, arity) in zip(call.arguments, symbol.parameters) {
      check(argument, arity: arity)
    }
  }

  private mutating func mismatch(at span: SourceSpan, arity: Int) {
    report(
      .arguments, span,
      arity == 0 ? "expected a value" : "expected an operator with \(Self.arguments(arity))",
      hint: arity == 0
        ? "a function is written [x \\in S |-> e]" : "pass an operator's name or a LAMBDA")
  }

  private static func arguments(_ count: Int) -> String {
    count == 1 ? "1 argument" : "\(count) arguments"
  }
}

extension Expression {
  fileprivate var mayBeOperator: Bool {
    switch kind {
    case .lambda: true
    case .apply(let call, _): call.arguments.isEmpty
    default: false
    }
  }
}
