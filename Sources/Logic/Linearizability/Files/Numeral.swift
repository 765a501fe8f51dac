/// An exact decimal number of any size: `0.digits`, times ten to the power `point`.
struct Numeral: CustomStringConvertible {
  private let sign: Int
  private let digits: String
  private let point: Int
  /// Nil for an integer, `M` for an exact decimal, and empty for a float. The three always differ.
  private var suffix: String?

  init?(_ word: String) {
    var rest = word.utf8[...]
    func skip(_ bytes: String) -> Bool {
      rest.first.map(bytes.utf8.contains) == true && rest.popFirst() != nil
    }
    func number() -> String {
      let start = rest
      rest = rest.drop { (UInt8(ascii: "0")...UInt8(ascii: "9")).contains($0) }
      return String(decoding: start[..<rest.startIndex], as: UTF8.self)
    }
    let isNegative = skip("+-") && word.hasPrefix("-")
    let whole = number()
    let fraction = skip(".") ? number() : nil
    let power = skip("eE") ? (skip("-") ? "-" : skip("+") ? "+" : "") + number() : nil
    suffix = skip("M") ? "M" : fraction == nil && power == nil ? nil : ""
    if suffix == nil { _ = skip("N") }
    guard !whole.isEmpty, rest.isEmpty, let exponent = Int32(power ?? "0") else { return nil }
    let all = (whole + (fraction ?? "")).drop { $0 == "0" }
    digits = String(all.reversed().drop { $0 == "0" }.reversed())
    sign = all.isEmpty ? 0 : isNegative ? -1 : 1
    point = all.isEmpty ? 1 : all.count - (fraction?.count ?? 0) + Int(exponent)
  }

  /// The same number as an integer; nil if it has a fraction, or more digits than any double.
  var integer: Numeral? {
    var integer = self
    integer.suffix = nil
    return digits.count <= point && point <= 309 ? integer : nil
  }

  var description: String {
    func zeros(_ count: Int) -> String { String(repeating: "0", count: max(count, 0)) }
    let minus = sign < 0 ? "-" : ""
    guard let suffix else { return minus + digits + zeros(point - digits.count) }
    guard abs(point) <= 20 else { return "\(minus)0.\(digits)e\(point)\(suffix)" }
    let padded = zeros(1 - point) + digits + zeros(point + 1 - digits.count)
    return "\(minus)\(padded.prefix(max(point, 1))).\(padded.dropFirst(max(point, 1)))\(suffix)"
  }

  func precedes(_ other: Self) -> Bool {
    guard sign == other.sign else { return sign < other.sign }
    let (small, large) = sign < 0 ? (other, self) : (self, other)
    return (small.point, small.digits) < (large.point, large.digits)
  }
}
