// The operators of Apalache and Randomization that choose a value.
//
// Where a draw gives a variable or the name of an `\E` its value, a search tries every outcome.
// Elsewhere a verdict would depend on one outcome, so the draw is refused unless it has only one.
// Random walks prove nothing, so there the operators of Randomization take a sample.
extension Compiler {
  func draw(_ name: String, _ operands: [Node], in scope: Scope?, at span: SourceSpan)
    throws(SpecError) -> Node
  {
    let builder = DrawBuilder(compiler: self, name: name, span: span)
    switch name {
    case "Guess": return try builder.element(of: operands[0])
    case _ where program.sampleSeed != nil && name.hasPrefix("Random"):
      let amounts: [Node] = try operands.dropLast().map(builder.natural)
      return try make(
        name == "RandomSubset" ? .randomSubset : .randomSubsets,
        [try sampleKey(in: scope, at: span)] + amounts + operands.suffix(1), at: span)
    case "RandomSubset": return try builder.subset(size: operands[0], of: operands[1])
    case "RandomSetOfSubsets":
      return try builder.subsets(count: operands[0], meanSize: operands[1], of: operands[2])
    default:
      return try unsupported(
        "the operator '\(name)'", at: span,
        hint: "it stands for every value of a type; write \\in with a finite set")
    }
  }

  /// The tuple that decides a sample: the step, the operator's place and the names bound there.
  ///
  /// So a name for the sample has one value in all its uses, and a walk can be replayed.
  private func sampleKey(in scope: Scope?, at span: SourceSpan) throws(SpecError) -> Node {
    let salt: Int = program.saltRegister ?? program.addRegister("")
    program.saltRegister = salt
    var key: [Node] = [
      try make(.register, [], at: span, index: salt),
      try literal(.tuple([.int(Int(span.file)), .int(span.range.lowerBound)]), at: span),
    ]
    for scope in sequence(first: scope, next: { $0?.parent }) {
      for entry in scope?.entries ?? [] {
        if case .rigid(let name) = entry.symbol.meaning, !program[name].reads.isEmpty {
          key.append(name)
        }
      }
    }
    return try make(.tuple, key, at: span)
  }

  /// Gives a module's constant definition the same sample in all walks and steps.
  func samplingOnce(_ definition: Node) throws(SpecError) -> Node {
    guard let salt = program.saltRegister, definition.level == .constant,
      program[definition].reads == [Int32(salt)]
    else { return definition }
    let span: SourceSpan = program[definition].span
    let operands: [Node] = [
      try make(.anything, [], at: span), definition, try literal(.int(0), at: span),
    ]
    return try make(.applyBody, operands, at: span, index: salt) { $0.hasEffects = false }
  }
}

/// Builds the three operands of ``Operation/draw``.
private struct DrawBuilder {
  let compiler: Compiler
  let name: String
  let span: SourceSpan

  /// `Guess(set)` is any element.
  func element(of set: Node) throws(SpecError) -> Node {
    let size: Node = try node(.cardinality, set)
    let only: Node = try node(.head, node(.elements, set))
    let value: Node = try node(
      .conditional, node(.equal, size, number(1)), only, refusal(#"x' = Guess(S)"#))
    let empty: Node = try compiler.unsupported(
      "'Guess' of an empty set", at: span, hint: "its value is unknown; test that S # {} first")
    let values: Node = try node(.conditional, node(.equal, size, number(0)), empty, set)
    return try node(.draw, value, values, value)
  }

  /// `RandomSubset(size, set)` is any subset of that size, or the whole of a smaller set.
  func subset(size: Node, of set: Node) throws(SpecError) -> Node {
    let size: Node = try natural(size)
    let isEmpty: Node = try node(.lessOrEqual, size, number(0))
    let isWhole: Node = try node(.lessOrEqual, node(.cardinality, set), size)
    let other: Node = try refusal(#"x' \in RandomSubset(k, S)"#)
    let value: Node = try node(
      .conditional, isEmpty, node(.set), node(.conditional, isWhole, set, other))
    let index: Int = compiler.program.addRegister("")
    let subset: Node = try compiler.make(.register, [], at: span, index: index)
    let fitting: Node = try compiler.make(
      .filter, [node(.powerSet, set), node(.equal, node(.cardinality, subset), size)], at: span,
      index: index)
    let values: Node = try node(
      .conditional, node(.or, isEmpty, isWhole), node(.set, value), fitting)
    return try node(.draw, value, values, node(.conditional, isEmpty, node(.set), set))
  }

  /// `RandomSetOfSubsets(count, meanSize, set)` draws `count` subsets. Each has each element with
  /// the probability `meanSize / Cardinality(set)`.
  func subsets(count: Node, meanSize: Node, of set: Node) throws(SpecError) -> Node {
    let count: Node = try natural(count)
    let meanSize: Node = try natural(meanSize)
    func unlessCertain(_ other: Node) throws(SpecError) -> Node {
      let whole: Node = try node(
        .conditional, node(.lessOrEqual, node(.cardinality, set), meanSize), node(.set, set), other)
      let drawn: Node = try node(
        .conditional, node(.lessOrEqual, meanSize, number(0)), node(.set, node(.set)), whole)
      return try node(.conditional, node(.lessOrEqual, count, number(0)), node(.set), drawn)
    }
    let value: Node = try unlessCertain(refusal(#"x' \in RandomSetOfSubsets(k, n, S)"#))
    return try node(.draw, value, node(.set, value), unlessCertain(node(.powerSet, set)))
  }

  func natural(_ amount: Node) throws(SpecError) -> Node {
    let refusal: Node = try compiler.unsupported(
      "a negative number in '\(name)'", at: span, hint: "sizes and counts are natural numbers")
    return try node(.conditional, node(.less, amount, number(0)), refusal, amount)
  }

  private func refusal(_ example: String) throws(SpecError) -> Node {
    try compiler.unsupported(
      "a value that depends on the choice of '\(name)'", at: span,
      hint: "write \\E or \\A over all choices; only a step such as \(example) can choose, "
        + "and only if no property or fairness condition names it"
        + (name == "Guess" ? "" : "; 'spec check --simulate' takes a sample"))
  }

  private func number(_ value: Int) throws(SpecError) -> Node {
    try compiler.literal(.int(value), at: span)
  }

  private func node(_ operation: Operation, _ operands: Node...) throws(SpecError) -> Node {
    try compiler.make(operation, operands, at: span)
  }
}
