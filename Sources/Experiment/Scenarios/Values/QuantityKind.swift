/// A physical dimension, such as time or size, with the units that scenario files accept.
///
/// Values are integer multiples of a base unit, such as 1 µs. Finer values are rejected, not
/// rounded.
struct QuantityKind: Sendable {
  /// A unit, equal to `numerator / denominator` base units.
  struct Unit: Sendable {
    var spellings: [String]
    var numerator: Int128
    var denominator: Int128 = 1

    init(_ spellings: String..., numerator: Int128, denominator: Int128 = 1) {
      self.spellings = spellings
      self.numerator = numerator
      self.denominator = denominator
    }
  }

  /// The name in messages, such as `a duration`.
  var noun: String
  /// The base unit in messages, such as `1 us`.
  var baseUnit: String
  var example: String
  /// The accepted units. An empty spelling allows a number without a unit.
  var units: [Unit]
  /// The allowed values, in base units.
  var range: ClosedRange<Int64>
  /// The allowed range as text, for hints.
  var rangeText: String
  /// Replaces the hints for a fraction and for an unknown unit.
  var advice: String?

  /// An approximate regular expression for the JSON Schema. The parser is stricter.
  var pattern: String {
    let sign = range.lowerBound < 0 ? "-?" : ""
    let spellings = units.flatMap(\.spellings).filter { !$0.isEmpty }
    let bare = units.contains { $0.spellings.contains("") } ? "?" : ""
    return "^\(sign)\(Decimal.pattern) ?(\(spellings.joined(separator: "|")))\(bare)$"
  }
}

extension QuantityKind {
  /// Virtual time in microseconds. The longest is 2^53 − 1 µs, some 285 years.
  static let duration = QuantityKind(
    noun: "a duration", baseUnit: "1 us", example: "25 ms", units: timeUnits,
    range: 0...(1 << 53 - 1), rangeText: "0 us to 285 years")

  /// A duration that may be negative.
  static let signedDuration = QuantityKind(
    noun: "a duration", baseUnit: "1 us", example: "-500 ms", units: timeUnits,
    range: -(1 << 53 - 1)...(1 << 53 - 1), rangeText: "-285 years to 285 years")

  /// CPU time in nanoseconds.
  static let cpuTime = QuantityKind(
    noun: "a duration", baseUnit: "1 ns", example: "250 ns",
    units: [Unit("ns", numerator: 1)]
      + timeUnits.map {
        var unit = $0
        unit.numerator *= 1_000
        return unit
      },
    range: 0...(1 << 53 - 1) * 1_000, rangeText: "0 ns to 285 years")

  private static let timeUnits = [
    Unit("us", "µs", "μs", numerator: 1), Unit("ms", numerator: 1_000),
    Unit("s", numerator: 1_000_000), Unit("min", numerator: 60_000_000),
    Unit("h", numerator: 3_600_000_000), Unit("d", numerator: 86_400_000_000),
  ]

  /// A size in bytes.
  static let size = QuantityKind(
    noun: "a size", baseUnit: "1 B", example: "500 B",
    units: [
      Unit("B", numerator: 1), Unit("kB", numerator: 1_000), Unit("MB", numerator: 1_000_000),
      Unit("GB", numerator: 1_000_000_000), Unit("KiB", numerator: 1 << 10),
      Unit("MiB", numerator: 1 << 20), Unit("GiB", numerator: 1 << 30),
      Unit("TiB", numerator: 1 << 40),
    ],
    range: 0...(1 << 53 - 1), rangeText: "0 B to 8 PiB")

  /// A bandwidth in bytes per second.
  static let bandwidth = QuantityKind(
    noun: "a bandwidth", baseUnit: "8 bit/s", example: "20 Mbit/s",
    units: [
      Unit("bit/s", numerator: 1, denominator: 8), Unit("kbit/s", numerator: 125),
      Unit("Mbit/s", numerator: 125_000), Unit("Gbit/s", numerator: 125_000_000),
      Unit("B/s", numerator: 1), Unit("kB/s", numerator: 1_000),
      Unit("MB/s", numerator: 1_000_000), Unit("GB/s", numerator: 1_000_000_000),
    ],
    range: 1...(1 << 53 - 1), rangeText: "8 bit/s to 72 Pbit/s")

  /// An integer, with an optional suffix `k`, `M` or `G`.
  static func integerInRange(_ range: ClosedRange<Int64>) -> QuantityKind {
    QuantityKind(
      noun: "a count", baseUnit: "1", example: "50M",
      units: [
        Unit("", numerator: 1), Unit("k", numerator: 1_000), Unit("M", numerator: 1_000_000),
        Unit("G", numerator: 1_000_000_000),
      ],
      range: range, rangeText: "\(range.lowerBound) to \(range.upperBound)")
  }

  static var weight: QuantityKind {
    var kind: QuantityKind = integerInRange(0...Int64(ClusterSize.maxStake))
    kind.rangeText += "; only the ratios matter, so divide all weights by one number"
    kind.advice = "write whole numbers in the same ratio, such as 40 and 60 for 0.4 and 0.6"
    return kind
  }

  /// A bare number in millionths, such as the sigma of a distribution.
  static func decimalInMillionths(_ range: ClosedRange<Int64>, _ rangeText: String) -> QuantityKind
  {
    QuantityKind(
      noun: "a number", baseUnit: "0.000001", example: "0.35",
      units: [Unit("", numerator: 1_000_000)], range: range, rangeText: rangeText)
  }

  /// A clock's drift in parts per billion.
  static let drift = QuantityKind(
    noun: "a drift", baseUnit: "0.001 ppm", example: "50 ppm",
    units: [
      Unit("ppm", numerator: 1_000), Unit("ppb", numerator: 1), Unit("%", numerator: 10_000_000),
    ],
    range: -500_000_000...500_000_000, rangeText: "-50 % to 50 %")

  static let probability = QuantityKind(
    noun: "a probability", baseUnit: "one part per billion", example: "0.5 %",
    units: [
      Unit("%", numerator: 10_000_000), Unit("ppm", numerator: 1_000),
      Unit("ppb", numerator: 1),
    ],
    range: 0...1_000_000_000, rangeText: "0 % to 100 %")

  /// A quotient in billionths.
  static let ratio = QuantityKind(
    noun: "a ratio", baseUnit: "0.000000001", example: "3.5",
    units: [Unit("", numerator: 1_000_000_000), Unit("%", numerator: 10_000_000)],
    range: 0...(1 << 53 - 1), rangeText: "0 to 9,007,199")

  /// A throughput in thousandths of a request per second.
  static let throughput = QuantityKind(
    noun: "a rate", baseUnit: "0.001/s", example: "200/s",
    units: [
      Unit("/s", numerator: 1_000), Unit("/ms", numerator: 1_000_000),
      Unit("/min", numerator: 50, denominator: 3),
      Unit("/h", numerator: 5, denominator: 18),
    ],
    range: 0...(1 << 53 - 1), rangeText: "0/s to 9P/s")

  /// Returns the unit with exactly this spelling.
  func unit(spelled text: String) -> Unit? {
    units.first { unit in unit.spellings.contains { $0.utf8.elementsEqual(text.utf8) } }
  }

  /// Parses a number with a unit, and returns it in base units.
  func parse(_ text: String) throws(ScalarParseError) -> Int64 {
    let isNegative = text.utf8.first == UInt8(ascii: "-")
    let unsigned = isNegative ? text.dropFirst() : text[...]
    guard !text.hasPrefix("-+"), let (number, rest) = Decimal.parsePrefix(of: unsigned) else {
      if unsigned.utf8.first?.isDigit == true {
        throw ScalarParseError(
          .outOfRange, "'\(text.prefix(60))' has too many digits", hint: "allowed: \(rangeText)")
      }
      throw ScalarParseError(
        .badValue, "expected \(noun), found '\(text.prefix(60))'", hint: syntaxHint)
    }
    let unit = try self.parseUnit(after: text, rest: String(rest.drop(while: \.isWhitespace)))
    let signed = isNegative ? number.negated : number
    return try valueInBaseUnits(of: signed, in: unit, text: text)
  }

  /// Parses `rest` as a unit. `text` is the whole value, for error messages.
  func parseUnit(after text: String, rest: String) throws(ScalarParseError) -> Unit {
    if let unit = unit(spelled: rest) { return unit }
    let names = units.map { $0.spellings[0].isEmpty ? "none" : $0.spellings[0] }
    let whole = "'\(text.prefix(60))'"
    throw ScalarParseError(
      .badUnit,
      rest.isEmpty ? "\(whole) has no unit" : "unknown unit '\(rest.prefix(30))' in \(whole)",
      hint: advice ?? "\(syntaxHint); units: \(names.joined(separator: ", "))")
  }

  /// Converts a number to base units, and checks that it is an integer within the range.
  func valueInBaseUnits(of number: Decimal, in unit: Unit, text: String) throws(ScalarParseError)
    -> Int64
  {
    switch number.exactInteger(times: unit.numerator, over: unit.denominator) {
    case .number(let value) where range.contains(value): return value
    case .number, .tooLarge:
      throw ScalarParseError(
        .outOfRange, "'\(text.prefix(60))' is out of range", hint: "allowed: \(rangeText)")
    case .fraction:
      throw ScalarParseError(
        .notWhole, "'\(text.prefix(60))' is not a whole number of steps of \(baseUnit)",
        hint: advice ?? "round it to a multiple of \(baseUnit)")
    }
  }

  private var syntaxHint: String { "write \(noun) as in '\(example)'" }
}
