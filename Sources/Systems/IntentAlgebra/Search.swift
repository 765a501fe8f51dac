/// A value that a law is tried on.
protocol Operand: CustomStringConvertible {
  /// The weight of the value in a counterexample. The sum over the operands is minimised.
  var size: Int { get }
}

extension Array where Element: Operand {
  /// Tries a law on all tuples of `count` elements, where `count` is at most 3.
  ///
  /// - Parameter failure: Describes how the law fails for the operands; nil if it holds.
  /// - Returns: A counterexample of the least size; nil if there is none.
  func smallestCounterexample(of count: Int, _ failure: ([Element]) -> String?) -> String? {
    let sizes = map(\.size)
    var best: (size: Int, text: String)?
    func extend(_ operands: [Element], size: Int) {
      if let best, size >= best.size { return }
      guard operands.count == count else {
        for (next, weight) in zip(self, sizes) { extend(operands + [next], size: size + weight) }
        return
      }
      guard let text = failure(operands) else { return }
      let names = zip(["a", "b", "c"], operands).map { "\($0) = \($1)" }
      best = (size, "(\(names.joined(separator: ", ")): \(text))")
    }
    extend([], size: 0)
    return best?.text
  }
}
