/// An output format for automata.
public enum AutomatonFormat: String, CaseIterable, Sendable {
  /// The Hanoi Omega-Automata format, which Spot and other tools read.
  ///
  /// - Source: Babiak and others, *The Hanoi Omega-Automata Format* (CAV 2015), version 1.
  case hoa
  /// A never claim for SPIN.
  ///
  /// - Source: Holzmann, *The SPIN Model Checker* (2003), chapters 4 and 6.
  case never
  /// A Graphviz graph.
  case dot
}

extension Automaton {
  /// Metadata that is printed with an automaton.
  public struct Metadata: Sendable {
    /// The title, such as the translated formula.
    public var name: String
    /// Whether the language is known to be stutter-invariant.
    public var isStutterInvariant: Bool

    public init(name: String = "", isStutterInvariant: Bool = false) {
      (self.name, self.isStutterInvariant) = (name, isStutterInvariant)
    }
  }

  /// Whether every state has an edge for every letter.
  public mutating func hasEdgeForEveryInput() -> Bool {
    for outgoing in edges {
      var seen = BDD.never
      for edge in outgoing { seen = diagrams.or(seen, edge.label) }
      if seen != .always { return false }
    }
    return true
  }

  /// Formats a label as a sum of products.
  ///
  /// - Parameters:
  ///   - signs: The spellings of the Boolean operators.
  ///   - name: Returns the name of an atom.
  mutating func sumOfProductsText(
    of label: BDD, signs: (not: String, and: String, or: String, always: String),
    name: (Int) -> String
  ) -> String {
    if label == .always { return signs.always }
    return (diagrams.irredundantSumOfProducts(label) ?? []).map { product in
      product.map { ($0.isTrue ? "" : signs.not) + name($0.variable) }.joined(separator: signs.and)
    }.joined(separator: signs.or)
  }

  /// The indices of the bits set in `marks`.
  func acceptanceSetIndices(_ marks: UInt64) -> [Int] {
    (0..<markCount).filter { marks >> UInt64($0) & 1 == 1 }
  }

  /// The acceptance condition, in HOA syntax.
  var acceptance: String {
    markCount == 0 ? "t" : (0..<markCount).map { "Inf(\($0))" }.joined(separator: "&")
  }

  /// Wraps text in double quotes, and escapes quotes and backslashes.
  static func quoted(_ text: String) -> String {
    var quoted = "\""
    for character in text.unicodeScalars {
      if character == "\"" || character == "\\" { quoted += "\\" }
      quoted.unicodeScalars.append(character)
    }
    return quoted + "\""
  }
}
