/// A conjunction of literals, in ascending order of variables.
typealias LiteralConjunction = [(variable: Int, isTrue: Bool)]

extension BDDStore {
  /// The maximum number of literals in a sum of products.
  private static let maxLiterals = 1 << 24

  /// A sum of products under construction.
  private struct SumOfProductsBuilder {
    /// The maximum number of product terms.
    let limit: Int
    var cubes: [LiteralConjunction] = []
    var path: LiteralConjunction = []
    var literals = 0
    var exceedsLimit = false

    mutating func appendCurrentTerm() {
      literals += path.count
      cubes.append(path)
      exceedsLimit = cubes.count > limit || literals > maxLiterals
    }
  }

  /// Computes an irredundant sum of products (ISOP) of a BDD.
  ///
  /// - Parameter limit: The maximum number of cubes.
  /// - Returns: Nil if the limit on cubes, literals or BDD nodes is exceeded.
  /// - Source: Minato, *Fast generation of irredundant sum-of-products forms from binary decision
  ///   diagrams* (SASIMI 1992).
  mutating func irredundantSumOfProducts(_ diagram: BDD, limit: Int) -> [LiteralConjunction]? {
    var cover = SumOfProductsBuilder(limit: limit)
    _ = appendProductTerms(&cover, diagram, diagram)
    return cover.exceedsLimit || isExhausted ? nil : cover.cubes
  }

  /// Appends product terms, and returns their sum f. `must` implies f, and f implies `may`.
  private mutating func appendProductTerms(
    _ cover: inout SumOfProductsBuilder, _ must: BDD, _ may: BDD
  )
    -> BDD
  {
    if must == .never { return .never }
    // Stop at the node limit: invalid BDDs break the invariant that `must` implies `may`.
    if cover.exceedsLimit || isExhausted { return may }
    if may == .always {
      cover.appendCurrentTerm()
      return .always
    }
    let variable = min(self.topVariable(must), self.topVariable(may))
    let (mustLow, mustHigh) = cofactors(must, variable)
    let (mayLow, mayHigh) = cofactors(may, variable)
    // First cover the assignments that need a literal of this variable.
    cover.path.append((variable, false))
    let low = appendProductTerms(&cover, andNot(mustLow, mayHigh), mayLow)
    cover.path[cover.path.count - 1].isTrue = true
    let high = appendProductTerms(&cover, andNot(mustHigh, mayLow), mayHigh)
    cover.path.removeLast()
    let rest = or(andNot(mustLow, low), andNot(mustHigh, high))
    let both = appendProductTerms(&cover, rest, and(mayLow, mayHigh))
    let whole0 = or(low, both)
    let whole1 = or(high, both)
    return makeNode(variable, low: whole0, high: whole1)
  }

  private func cofactors(_ diagram: BDD, _ variable: Int) -> (low: BDD, high: BDD) {
    self.topVariable(diagram) == variable
      ? (falseBranch(diagram), trueBranch(diagram)) : (diagram, diagram)
  }
}
