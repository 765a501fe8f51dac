import NocturneDiagnostics

extension FactSchema {
  private static let binders =
    ["forall", "exists", "increasing"] + AggregateFunction.allCases.map(\.rawValue)
  private static let arithmetic = ["<=", ">=", "!=", "<", ">", "=", "+", "-", "*"]

  /// Guesses the facts and parameters that a formula names, so that it can be read without its
  /// system. Nil if the formula has no values, no quantifier and no deadline.
  package init?(inferredFrom formula: SourceText) {
    guard FormulaParser.errorIfTooLong(formula) == nil else { return nil }
    var lexer = Lexer(formula, .nocturne, isProperty: true)
    let tokens = lexer.tokenise()
    var facts = FactUses()
    var variables: [String] = []
    var parameters: [String] = []
    var isDeclaring = false
    var hasValues = false
    for (index, token) in tokens.enumerated() {
      if token.kind == .sign(":") { isDeclaring = false }
      if token.kind == .sign("<=") { hasValues = true }
      guard case .name(let name) = token.kind else { continue }
      let next = tokens[index + 1]
      let neighbours = [tokens[max(index - 1, 0)].kind, next.kind]
      if isDeclaring {
        variables.append(name)
      } else if Self.binders.contains(name), case .name = next.kind {
        isDeclaring = true
        hasValues = true
      } else if next.kind == .open {
        hasValues = hasValues || next.range.lowerBound == token.range.upperBound
        facts.add(name, arguments: tokens[(index + 2)...].prefix { $0.kind != .close })
      } else if Self.arithmetic.contains(where: { neighbours.contains(.sign($0)) }) {
        parameters.append(name)
      } else {
        facts.add(name, arguments: [])
      }
    }
    guard hasValues else { return nil }
    self.init(facts.propositions, parameters: parameters.filter { !variables.contains($0) })
  }
}

/// The fields of each fact, as its uses show them.
private struct FactUses {
  private var uses: [(name: String, positions: Int, labels: [String])] = []

  mutating func add(_ name: String, arguments: ArraySlice<Token>) {
    let index = uses.firstIndex { $0.name == name } ?? uses.count
    if index == uses.count { uses.append((name, 0, [])) }
    for (position, argument) in arguments.split(whereSeparator: { $0.kind == .sign(",") })
      .enumerated()
    {
      guard case .name(let label)? = argument.first?.kind,
        argument.dropFirst().first?.kind == .sign(":")
      else {
        uses[index].positions = max(uses[index].positions, position + 1)
        continue
      }
      if !uses[index].labels.contains(label) { uses[index].labels.append(label) }
    }
  }

  var propositions: [Proposition] {
    uses.map { name, positions, labels in
      let fields = ((0..<positions).map { "\($0 + 1)" } + labels).prefix(FactValues.maxCount)
      return Proposition(name, fields.map { .init($0, .value) }, "")
    }
  }
}
