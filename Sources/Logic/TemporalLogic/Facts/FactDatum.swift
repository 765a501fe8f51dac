@_exported import NocturneDeterminism

/// One value of a fact: a number or a string.
@Canonical
public enum FactDatum: Canonical, Hashable, CustomStringConvertible {
  case number(UInt64)
  case text(String)
  /// A number below zero, by its magnitude.
  case negative(UInt64)

  /// Creates a number of either sign.
  package init(_ integer: Int64) {
    self = integer < 0 ? .negative(integer.magnitude) : .number(integer.magnitude)
  }

  /// The codes of strings begin here. Formulas and child processes have no numbers this large.
  static let firstTextCode: UInt64 = 1 << 62

  /// The bits that formulas compare: two's complement for a negative number. For a string, 62 bits
  /// of a hash.
  package var code: UInt64 {
    switch self {
    case .number(let number): return number
    case .negative(let magnitude): return 0 &- magnitude
    case .text(var text):
      // Safe: the pointer does not escape the closure.
      let hash = text.withUTF8 { unsafe Fingerprint.hash64(UnsafeRawBufferPointer($0)) }
      return hash >> 2 | Self.firstTextCode
    }
  }

  /// Whether this is a string.
  package var isText: Bool { if case .text = self { true } else { false } }

  /// The value as a formula writes it, on one line.
  public var description: String {
    switch self {
    case .number(let number): "\(number)"
    case .negative(let magnitude): "-\(magnitude)"
    case .text(let text): Lexer.quoted(text).unicodeScalars.map(Self.escaped).joined()
    }
  }

  private static func escaped(_ scalar: Unicode.Scalar) -> String {
    if scalar == "\n" || scalar == "\t" || scalar == "\r" { return scalar.escaped(asASCII: true) }
    guard scalar < " " || Character(scalar).isNewline else { return String(scalar) }
    return JSONString.escape(scalar)
  }

  /// Compares as formulas do. Unlike in Swift, two encodings of one letter differ.
  public static func == (left: Self, right: Self) -> Bool {
    left.isText == right.isText && left.code == right.code
  }
}

extension FactDatum: ExpressibleByIntegerLiteral, ExpressibleByStringLiteral {
  public init(integerLiteral number: Int64) { self.init(number) }
  public init(stringLiteral text: String) { self = .text(text) }
}

extension FactBase {
  /// Records that a proposition holds, and keeps its strings for reports.
  ///
  /// - Precondition: There is one value for each field.
  package mutating func insert(_ proposition: Int, _ data: [FactDatum]) {
    if isUsedByFormula(proposition) { insert(proposition, intern(data)) }
  }

  /// Records that a revocable proposition no longer holds.
  ///
  /// - Precondition: There is one value for each field.
  package mutating func revoke(_ proposition: Int, _ data: [FactDatum]) {
    if isUsedByFormula(proposition) { revoke(proposition, intern(data)) }
  }

  mutating func intern(_ data: [FactDatum]) -> FactValues {
    var values = FactValues(count: data.count)
    for (column, datum) in data.enumerated() {
      values[column] = if case .text(let text) = datum { internName(text) } else { datum.code }
    }
    return values
  }
}
