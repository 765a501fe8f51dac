import Diagnostics

/// An operator that is bounded in steps: `F[2..3] p` stands for `X X (p | X p)`.
///
/// - Source: Duret-Lutz, *Spot's Temporal Logic Formulas* (tl.pdf, version 2.12), on syntactic
///   sugar.
struct StepBound: Equatable, Sendable {
  /// `X`, `F` or `G`.
  let form: Operator
  let first: Int
  /// Nil for no upper bound.
  let last: Int?
  /// The next operator used in the expansion: `X`, or `X[!]` if the bound ends in `!`.
  let step: Operator
}

extension Lexer {
  /// Scans `[n]`, `[n..m]`, `[n:m]`, `[n..]` or `[..m]`, with an optional `!` before the `]`.
  mutating func stepBound(after form: Operator) -> StepBound? {
    guard text.bytes[place...].first == UInt8(ascii: "[") else { return nil }
    var rest = text.bytes[(place + 1)...]
    func take(_ sign: String) -> Bool {
      rest = rest.drop { $0 == UInt8(ascii: " ") }
      guard rest.starts(with: sign.utf8) else { return false }
      rest = rest.dropFirst(sign.utf8.count)
      return true
    }
    func number() -> Int? {
      let digits = rest.drop { $0 == UInt8(ascii: " ") }.prefix(while: Self.isDigit)
      rest = rest[digits.endIndex...]
      return digits.isEmpty ? nil : Int(String(decoding: digits, as: UTF8.self)) ?? .max
    }
    let first = number()
    var last = first
    if form != .next, ["..", ":", ",", "to"].contains(where: take) {
      last = ["$", "inf"].contains(where: take) ? nil : number()
    } else if first == nil {
      return nil
    }
    let step: Operator = take("!") ? .strongNext : .next
    guard take("]") else { return nil }
    place = rest.startIndex
    return StepBound(form: form, first: first ?? 0, last: last, step: step)
  }
}
