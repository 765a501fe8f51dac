/// The syntax of a limit with a unit, such as `50M` states, `4 GiB` or `30 s`.
package struct QuantitySyntax: Hashable, Sendable {
  /// A unit and its size in the base unit.
  struct Unit: Hashable, Sendable {
    var name: String
    var steps: UInt64

    init(_ name: String, _ steps: UInt64) {
      self.name = name
      self.steps = steps
    }
  }

  /// The accepted units. An empty name allows a bare number.
  let units: [Unit]
  /// A valid value, shown in help and hints.
  let example: String

  static let states = QuantitySyntax(
    units: [Unit("", 1), Unit("k", 1_000), Unit("M", 1_000_000), Unit("G", 1_000_000_000)],
    example: "50M")

  /// Memory, in bytes.
  static let memory = QuantitySyntax(
    units: [
      Unit("B", 1), Unit("kB", 1_000), Unit("MB", 1_000_000), Unit("GB", 1_000_000_000),
      Unit("KiB", 1 << 10), Unit("MiB", 1 << 20), Unit("GiB", 1 << 30),
    ], example: "4 GiB")

  /// Wall-clock time, in milliseconds.
  static let time = QuantitySyntax(
    units: [Unit("ms", 1), Unit("s", 1_000), Unit("min", 60_000), Unit("h", 3_600_000)],
    example: "30 s")

  private static let maxValue: UInt64 = 1 << 50

  /// Parses a positive amount and returns it in the base unit.
  func parse(_ text: String) throws(Option.ValueFormat.ValueError) -> UInt64 {
    let digits = text.prefix { ("0"..."9").contains($0) }
    let rest = text.dropFirst(digits.count).drop { $0 == " " }
    let names = units.map { $0.name.isEmpty ? "none" : $0.name }.joined(separator: ", ")
    let hint = "write a whole number with a unit, as '\(example)'; units: \(names)"
    guard !digits.isEmpty, let unit = units.first(where: { $0.name == rest }) else {
      throw Option.ValueFormat.ValueError("it is not a number with a unit", hint: hint)
    }
    let (steps, overflows) = (UInt64(digits) ?? .max).multipliedReportingOverflow(by: unit.steps)
    guard !overflows, (1...Self.maxValue).contains(steps) else {
      throw Option.ValueFormat.ValueError("it is out of range", hint: hint)
    }
    return steps
  }
}
