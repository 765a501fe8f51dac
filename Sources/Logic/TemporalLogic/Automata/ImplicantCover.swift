/// A conjunction of literals, in ascending order of variables.
typealias Product = [(variable: Int, isTrue: Bool)]

extension DecisionDiagrams {
  /// The limit on the total number of literals, for covers with a cube limit.
  private static let maxLiterals = 1 << 24

  /// A sum of products under construction.
  private struct Cover {
    /// The maximum number of cubes; nil for no limit.
    let limit: Int?
    var products: [Product] = []
    var path: Product = []
    var literals = 0
    var isGivenUp = false

    mutating func takePath() {
      literals += path.count
      products.append(path)
      if let limit { isGivenUp = products.count > limit || literals > maxLiterals }
    }
  }

  /// Computes an irredundant sum of products (ISOP) of a BDD.
  ///
  /// - Parameter limit: The maximum number of cubes; nil for no limit.
  /// - Returns: Nil if the limit on cubes, literals or BDD nodes is exceeded.
  /// - Source: Minato, *Fast generation of irredundant sum-of-products forms from binary decision
  ///   diagrams* (SASIMI 1992).
  mutating func cover(_ diagram: Diagram, limit: Int? = nil) -> [Product]? {
    var cover = Cover(limit: limit)
    _ = extend(&cover, diagram, diagram)
    return cover.isGivenUp || isExhausted ? nil : cover.products
  }

  /// Adds cubes that cover `must` and stay within `may`. Returns their union.
  private mutating func extend(_ cover: inout Cover, _ must: Diagram, _ may: Diagram) -> Diagram {
    if must == .never { return .never }
    // Stop at the node limit: invalid BDDs break the invariant that `must` implies `may`.
    if cover.isGivenUp || isExhausted { return may }
    if may == .always {
      cover.takePath()
      return .always
    }
    let variable = min(self.variable(must), self.variable(may))
    let (mustLow, mustHigh) = split(must, variable)
    let (mayLow, mayHigh) = split(may, variable)
    // First cover the assignments that need a literal of this variable.
    cover.path.append((variable, false))
    let low = extend(&cover, minus(mustLow, mayHigh), mayLow)
    cover.path[cover.path.count - 1].isTrue = true
    let high = extend(&cover, minus(mustHigh, mayLow), mayHigh)
    cover.path.removeLast()
    let rest = or(minus(mustLow, low), minus(mustHigh, high))
    let both = extend(&cover, rest, and(mayLow, mayHigh))
    let (whole0, whole1) = (or(low, both), or(high, both))
    return make(variable, low: whole0, high: whole1)
  }

  private func split(_ diagram: Diagram, _ variable: Int) -> (low: Diagram, high: Diagram) {
    self.variable(diagram) == variable ? (low(diagram), high(diagram)) : (diagram, diagram)
  }
}
