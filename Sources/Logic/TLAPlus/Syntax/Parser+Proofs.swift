import NocturneDeterminism

// A proof has no closing token, so it is parsed to find its end. Its levels are not checked.
extension Parser {
  /// An expression, or `ASSUME … PROVE …`.
  mutating func statement() throws(SpecError) -> Expression {
    let start = position
    if peek(1).mark == "::", peek(2).mark == "ASSUME" { position += 2 }
    if next.mark == "[]", peek(1).mark == "ASSUME" { advance() }
    guard accept("ASSUME") else { return try expression() }
    try descend()
    defer { depth -= 1 }
    repeat { try skipHypothesis() } while accept(",")
    _ = accept("[]")
    try expect("PROVE")
    _ = try expression()
    return node(.unsupported("ASSUME … PROVE"), from: start)
  }

  private mutating func skipHypothesis() throws(SpecError) {
    let start = position
    _ = accept("NEW")
    if ["CONSTANT", "VARIABLE", "STATE", "ACTION", "TEMPORAL"].contains(next.mark) { advance() }
    if position == start {
      _ = try statement()
    } else {
      _ = try parameter()
      if accept("\\in") { _ = try expression() }
    }
  }

  mutating func skipProof() throws(SpecError) {
    while true {
      if accept("BY") {
        try skipFacts()
      } else if next.kind == .step {
        advance()
        try skipStep()
      } else if !(accept("PROOF") || accept("OBVIOUS") || accept("OMITTED")) {
        return
      }
    }
  }

  /// Skips the list after `BY`, `USE` or `HIDE`.
  mutating func skipFacts() throws(SpecError) {
    _ = accept("ONLY")
    if next.mark != "DEF" { try skipReferences() }
    if accept("DEF") { try skipReferences() }
  }

  private mutating func skipReferences() throws(SpecError) {
    repeat {
      _ = accept("MODULE")
      _ = try argument()
    } while accept(",")
  }

  private mutating func skipStep() throws(SpecError) {
    if accept("QED") { return }
    if accept("USE") || accept("HIDE") {
      try skipFacts()
    } else if accept("HAVE") || accept("CASE") || accept("WITNESS") {
      _ = try expressions()
    } else if accept("TAKE") {
      _ = try bounds(mayBeUnbounded: true)
    } else if accept("PICK") {
      _ = try bounds(mayBeUnbounded: true)
      try expect(":")
      _ = try expression()
    } else if next.mark == "INSTANCE" {
      _ = try instance()
    } else if accept("DEFINE") || isAtDefinition {
      repeat { _ = try definition() } while isAtDefinition
    } else {
      _ = accept("SUFFICES")
      _ = try statement()
    }
  }

  private var isAtDefinition: Bool {
    guard next.kind == .identifier else { return false }
    if ["(", "["].contains(peek(1).mark) { return peek(distance(from: 2) + 1).mark == "==" }
    guard let symbol = OperatorSymbol.all[peek(1).mark] else { return peek(1).mark == "==" }
    return peek(symbol.isInfix ? 3 : 2).mark == "=="
  }
}
