// Numbers as the core schema of YAML 1.2 writes them (§10.3.2), and with `_` between digits.
extension Decimal {
  /// An approximate regular expression for the JSON Schema.
  static let pattern: String = "\\+?([0-9.][0-9_.]*([eE][-+]?[0-9]+)?|0x[0-9a-fA-F]+|0o[0-7]+)"

  /// Parses a leading number such as `13.3`, `+4`, `.5`, `1e-3`, `0x1F`, `0o17` or `1_000`. The
  /// caller reads a minus sign.
  ///
  /// - Returns: The number and the remaining text; nil if there is no number or it is too long.
  static func parsePrefix(of text: Substring) -> (number: Decimal, rest: Substring)? {
    func remainder(_ bytes: ArraySlice<UInt8>) -> Substring {
      Substring(text.unicodeScalars.dropFirst(bytes.startIndex))
    }
    var rest: ArraySlice<UInt8> = ArraySlice(text.utf8)
    if rest.first == UInt8(ascii: "+") { rest.removeFirst() }
    for (prefix, radix) in [("0x", 16), ("0o", 8)] where rest.starts(with: prefix.utf8) {
      var after: ArraySlice<UInt8> = rest.dropFirst(2)
      let digits: String = takeDigits(from: &after, radix: radix)
      if digits.isEmpty { break }
      return Int64(digits, radix: radix).map { (Decimal(Int128($0)), remainder(after)) }
    }
    let whole: String = takeDigits(from: &rest)
    var fraction: String = ""
    if rest.first == UInt8(ascii: "."), !rest.starts(with: "..".utf8) {
      rest.removeFirst()
      fraction = takeDigits(from: &rest)
    }
    guard whole.count + fraction.count <= maxDigits, let coefficient = Int128(whole + fraction),
      let exponent = takeExponent(from: &rest)
    else { return nil }
    let scale: Int = fraction.count - exponent
    guard let factor = powerOfTen(max(0, -scale)) else { return nil }
    return Decimal(coefficient, scale: max(0, scale)).times(Decimal(factor)).map {
      ($0, remainder(rest))
    }
  }

  /// The value of a text that is one whole number, and not negative.
  static func wholeNumber(_ text: Substring) -> UInt64? {
    if text.isDigits { return UInt64(text) }
    guard let (number, rest) = parsePrefix(of: text), rest.isEmpty,
      case .number(let value) = number.exactInteger(times: 1, over: 1)
    else { return nil }
    return UInt64(value)
  }

  /// A measured number times 10^`power`, rounded to the nearest integer. It may have any number of
  /// digits, because a script writes 0.3 as 0.30000000000000004.
  static func rounded(_ text: Substring, timesTenTo power: Int) -> UInt64? {
    var rest: ArraySlice<UInt8> = ArraySlice(text.utf8)
    if rest.first == UInt8(ascii: "+") { rest.removeFirst() }
    let whole: String = takeDigits(from: &rest)
    if rest.first == UInt8(ascii: ".") { rest.removeFirst() }
    let digits: String = whole + takeDigits(from: &rest)
    guard !digits.isEmpty, let exponent = takeExponent(from: &rest), rest.isEmpty else {
      return nil
    }
    let count: Int = max(0, whole.count + exponent + power + 1)
    let tenths: Substring = (digits + String(repeating: "0", count: count)).prefix(count)
    return UInt64("0" + String(tenths)).map { $0 / 10 + $0 % 10 / 5 }
  }

  /// Takes leading digits. A single `_` may stand between two of them.
  private static func takeDigits(from rest: inout ArraySlice<UInt8>, radix: Int = 10) -> String {
    func isDigit(_ byte: UInt8) -> Bool {
      Character(Unicode.Scalar(byte)).hexDigitValue ?? radix < radix
    }
    var digits: String = ""
    while let byte = rest.first {
      if isDigit(byte) {
        digits.unicodeScalars.append(Unicode.Scalar(byte))
      } else if byte != UInt8(ascii: "_") || digits.isEmpty
        || rest.dropFirst().first.map(isDigit) != true
      {
        break
      }
      rest.removeFirst()
    }
    return digits
  }

  /// Takes an exponent such as `e-3`. Returns 0 if there is none, and nil if it is too large.
  private static func takeExponent(from rest: inout ArraySlice<UInt8>) -> Int? {
    guard rest.first.map("eE".utf8.contains) == true else { return 0 }
    var after: ArraySlice<UInt8> = rest.dropFirst()
    let sign: Int = after.first == UInt8(ascii: "-") ? -1 : 1
    if after.first.map("+-".utf8.contains) == true { after.removeFirst() }
    let digits: String = takeDigits(from: &after)
    if digits.isEmpty { return 0 }
    rest = after
    return Int16(digits).flatMap { $0 < 400 ? sign * Int($0) : nil }
  }
}
