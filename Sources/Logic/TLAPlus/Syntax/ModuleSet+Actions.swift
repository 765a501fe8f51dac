extension ModuleSet {
  /// The actions of `Next` that assign a variable which an operator reads.
  ///
  /// It reads only the syntax, and does not follow named instances.
  ///
  /// - Returns: Nil if no module defines the operator.
  package func actions(affecting name: String) -> [String]? {
    guard let formula = body(of: name) else { return nil }
    let read = calls(in: [formula]).map(\.name.text)
    return (body(of: "Next").map { actions(in: $0, depth: 0) } ?? []).filter { action in
      let assigned = calls(in: [action.body]).filter { $0.name.text == "'" }.flatMap(\.arguments)
      return assigned.flatMap(\.calls).contains { read.contains($0.name.text) }
    }.reduce(into: []) { if !$0.contains($1.name) { $0.append($1.name) } }
  }

  private func body(of name: String) -> Expression? { definition(named: name)?.body }

  /// The definitions that remain when disjunctions and `\E` are split.
  private func actions(in step: Expression, depth: Int) -> [(name: String, body: Expression)] {
    switch step.kind {
    case .or(let parts): return parts.flatMap { actions(in: $0, depth: depth) }
    case .exists(_, let inner): return actions(in: inner, depth: depth)
    case .apply(let call, _):
      // The limit on the depth ends a recursive definition.
      guard depth < 8, let body = body(of: call.name.text) else { return [] }
      if case .or = body.kind {
        let inner = actions(in: body, depth: depth + 1)
        if inner.count >= body.children.count { return inner }
      }
      return [(call.name.text, body)]
    default: return []
    }
  }

  /// The calls in some expressions, and in every definition that they use.
  private func calls(in roots: [Expression]) -> [Expression.Call] {
    var found = roots.flatMap(\.calls)
    var visited = [String]()
    var next = 0
    while next < found.count {
      let name = found[next].name.text
      next += 1
      if visited.contains(name) { continue }
      visited.append(name)
      found += body(of: name)?.calls ?? []
    }
    return found
  }
}

extension Expression {
  /// The calls in this expression, except under `UNCHANGED` and in subscripts.
  var calls: [Call] {
    guard case .apply(let call, _) = kind else { return children.flatMap(\.calls) }
    return call.name.text == "UNCHANGED" ? [] : [call] + children.flatMap(\.calls)
  }

  var children: [Expression] {
    switch kind {
    case .number, .string, .unsupported: []
    case .item(let name, _): [Expression(kind: .apply(Call(name: name), instances: []), span: span)]
    case .apply(let call, _): call.arguments
    case .and(let parts), .or(let parts), .product(let parts), .set(let parts), .tuple(let parts):
      parts
    case .conditional(let condition, let one, let other): [condition, one, other]
    case .cases(let arms, let other):
      arms.flatMap { [$0.guard, $0.value] } + [other].compactMap(\.self)
    case .local(let units, let body):
      units.compactMap { if case .definition(let inner, _) = $0 { inner.body } else { nil } } + [
        body
      ]
    case .forAll(let bounds, let body), .exists(let bounds, let body), .map(let body, let bounds),
      .function(let bounds, let body):
      bounds.compactMap(\.set) + [body]
    case .choose(let bound, let body), .filter(let bound, let body):
      [bound.set, body].compactMap(\.self)
    case .record(let fields), .recordSet(let fields): fields.map(\.value)
    case .functionSet(let one, let other), .subscripted(let one, let other): [one, other]
    case .lambda(_, let body), .actionOrStutter(let body, _), .actionWithChange(let body, _),
      .fairness(_, let body, _):
      [body]
    case .except(let function, let updates): [function] + updates.flatMap { $0.path + [$0.value] }
    }
  }
}
