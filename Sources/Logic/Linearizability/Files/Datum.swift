/// A value of EDN (edn-format.org) or JSON, with its place in the file.
struct Datum {
  indirect enum Content {
    case null
    case integer(Int64)
    case string(String)
    /// A keyword with its colon, a symbol, a character, or a number that is not a 64-bit integer.
    case word(String)
    /// A vector or a list. EDN does not distinguish them when it compares.
    case list([Datum])
    case set([Datum])
    case map([(key: Datum, value: Datum)])
    case tagged(String, Datum)
  }

  var content: Content
  var range: Range<Int>

  /// The text of a keyword. JSON has strings in their place.
  var name: String? {
    switch content {
    case .word(let name): name.utf8.first == UInt8(ascii: ":") ? String(name.dropFirst()) : name
    case .string(let name): name
    default: nil
    }
  }

  var pair: (Datum, Datum)? {
    guard case .list(let items) = content, items.count == 2 else { return nil }
    return (items[0], items[1])
  }

  var isNull: Bool { if case .null = content { true } else { false } }

  /// The datum in one spelling for all values that EDN calls equal.
  func value() throws(HistoryError) -> RegisterModel.Value {
    func text(_ datum: Datum) throws(HistoryError) -> String { try datum.value().description }
    switch content {
    case .null: return .empty
    case .integer(let number): return .integer(number)
    case .string(let text): return .text(text)
    case .tagged(let tag, let datum): return .other("\(tag) \(try text(datum))")
    case .list(let items): return .other("[\(try items.map(text).joined(separator: " "))]")
    case .set(let items):
      let texts = try items.map(text)
      return .other("#{\(try Self.order(texts, items).map { texts[$0] }.joined(separator: " "))}")
    case .map(let items):
      let keys = try items.map(\.key).map(text)
      let values = try items.map(\.value).map(text)
      let pairs = try Self.order(keys, items.map(\.key)).map { "\(keys[$0]) \(values[$0])" }
      return .other("{\(pairs.joined(separator: ", "))}")
    case .word(let word):
      guard let number = Numeral(word) else {
        if word.first?.isNumber != true || word.contains("/") { return .other(word) }
        throw HistoryError(
          code: .syntax, range: range, message: "this is not a number",
          hint: "write a number such as 12 or 1.5e3, or put a text in quotes")
      }
      return Int64(number.description).map { .integer($0) } ?? .other(number.description)
    }
  }

  /// The indices of the keys in the order of their texts. Throws if a text stands twice.
  static func order(_ texts: [String], _ keys: [Datum]) throws(HistoryError) -> [Int] {
    let order = texts.indices.sorted { texts[$0].utf8.lexicographicallyPrecedes(texts[$1].utf8) }
    for (one, next) in zip(order, order.dropFirst())
    where texts[one].utf8.elementsEqual(texts[next].utf8) {
      throw HistoryError(
        code: .syntax, range: keys[next].range, message: "this key stands twice",
        hint: "the keys of a map or set must differ")
    }
    return order
  }
}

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

extension RegisterModel.Value {
  /// Reads one value of EDN or JSON; nil if the text is anything else.
  package init?(edn text: String) { self.init(text, isJSON: false) }

  init?(_ text: String, isJSON: Bool) {
    var reader = EDNReader(Array(text.utf8))
    reader.isJSON = isJSON
    guard let value = try? reader.read(depth: 1).value(), (try? reader.peek() == nil) == true
    else { return nil }
    self = value
  }
}
