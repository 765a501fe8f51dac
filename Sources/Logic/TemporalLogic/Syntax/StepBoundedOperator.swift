import NocturneDiagnostics

/// An operator that is bounded in steps: `F[2..3] p` stands for `X X (p | X p)`.
///
/// - Source: Duret-Lutz, *Spot's Temporal Logic Formulas* (tl.pdf, version 2.12), on syntactic
///   sugar.
struct StepBoundedOperator: Equatable, Sendable {
  /// `X`, `F` or `G`.
  let op: Operator
  let first: Int
  /// Nil for no upper bound.
  let last: Int?
  /// The next operator used in the expansion: `X`, or `X[!]` if the bound ends in `!`.
  let step: Operator
}

extension Lexer {
  /// Scans `[n]`, `[n..m]`, `[n:m]`, `[n..]` or `[..m]`, with an optional `!` before the `]`.
  mutating func scanStepBound(after op: Operator) -> StepBoundedOperator? {
    guard text.bytes[cursor...].first == UInt8(ascii: "[") else { return nil }
    var rest = text.bytes[(cursor + 1)...]
    func consume(_ sign: String) -> Bool {
      rest = rest.drop { $0 == UInt8(ascii: " ") }
      guard rest.starts(with: sign.utf8) else { return false }
      rest = rest.dropFirst(sign.utf8.count)
      return true
    }
    func scanBound() -> Int? {
      let digits = rest.drop { $0 == UInt8(ascii: " ") }.prefix(while: Self.isDigit)
      rest = rest[digits.endIndex...]
      return digits.isEmpty ? nil : Int(String(decoding: digits, as: UTF8.self)) ?? .max
    }
    let first = scanBound()
    var last = first
    if op != .next, ["..", ":", ",", "to"].contains(where: consume) {
      last = ["$", "inf"].contains(where: consume) ? nil : scanBound()
    } else if first == nil {
      return nil
    }
    let step: Operator = consume("!") ? .strongNext : .next
    guard consume("]") else { return nil }
    cursor = rest.startIndex
    return StepBoundedOperator(op: op, first: first ?? 0, last: last, step: step)
  }
}
