import NocturneDeterminism
import NocturneDiagnostics

/// Formats numbers for reports, independently of the locale.
package enum NumberFormat {
  /// A number with commas between groups of three digits: `12,345`.
  package static func withCommas(_ value: some BinaryInteger) -> String {
    let digits = Array(String(value).utf8)
    var text: [UInt8] = []
    for (index, digit) in digits.enumerated() {
      let rest = digits.count - index
      if index > 0, rest.isMultiple(of: 3), digits[index - 1] != UInt8(ascii: "-") {
        text.append(UInt8(ascii: ","))
      }
      text.append(digit)
    }
    return String(decoding: text, as: UTF8.self)
  }

  /// Formats `value / 1000` with three decimals: `160.064` for 160,064.
  package static func milliTo3Decimals(_ value: UInt64) -> String {
    let rest = String(value % 1_000)
    return withCommas(value / 1_000) + "." + String(repeating: "0", count: 3 - rest.count) + rest
  }

  /// Formats `value / 1000` with one decimal: `160.1` for 160,064. Results below 1 keep three.
  package static func milliTo1Decimal(_ value: UInt64) -> String {
    value < 1_000
      ? milliTo3Decimals(value) : String(milliTo3Decimals(min(value, .max - 50) + 50).dropLast(2))
  }

  /// Formats a number without trailing zeros.
  package static func decimal(_ value: Double, decimals: Int = 3) -> String {
    let thousandths = UInt64(min(max(value, 0) * 1_000, 1e19).rounded())
    var text = milliTo3Decimals(thousandths).dropLast(3 - decimals)
    while text.last == "0" { text.removeLast() }
    return String(text.last == "." ? text.dropLast() : text)
  }

  /// Microseconds as milliseconds: `160.064 ms`.
  package static func milliseconds(_ microseconds: UInt64) -> String {
    milliTo3Decimals(microseconds) + " ms"
  }

  /// Microseconds as seconds, without trailing zeros: `2.5 s`.
  package static func seconds(_ microseconds: UInt64) -> String {
    decimal(Double(microseconds) / 1e6) + " s"
  }

  /// A time for prose: `215.6 ms`, `1.35 s` or `24.7 s`.
  package static func readable(_ time: Ticks) -> String {
    let count = time.microseconds
    if count < 1_000_000 { return milliTo1Decimal(count) + " ms" }
    if count < 10_000_000 { return seconds((count + 5_000) / 10_000 * 10_000) }
    return milliTo1Decimal(count / 1_000) + " s"
  }

  /// Parts per billion in percent, with at most three decimals: `99.9 %`. Only 0 prints as `0 %`.
  package static func percent(_ partsPerBillion: UInt64) -> String {
    (1..<10_000).contains(partsPerBillion)
      ? "< 0.001 %" : decimal(Double(partsPerBillion / 10_000) / 1_000) + " %"
  }

  /// Billionths as a decimal without trailing zeros: `3.012`. It keeps four significant digits.
  package static func ratio(_ billionths: UInt64) -> String {
    let dropped = min(max(String(billionths).count - 4, 0), 6)
    let step = (0..<dropped).reduce(UInt64(1)) { step, _ in step * 10 }
    let rounded = (min(billionths, .max - step) + step / 2) / step * step
    var decimals = String(rounded % 1_000_000_000 + 1_000_000_000).dropFirst()
    while decimals.last == "0" { decimals.removeLast() }
    return withCommas(rounded / 1_000_000_000) + (decimals.isEmpty ? "" : "." + decimals)
  }

  /// Formats a value with its unit, which is the raw value of a `MetricUnit`.
  package static func withUnit(_ value: UInt64, unit: String) -> String {
    switch unit {
    case "us": milliseconds(value)
    case "count": withCommas(value)
    case "perSecondMilli": milliTo3Decimals(value) + "/s"
    case "bytes": withCommas(value) + " bytes"
    case "partsPerBillion": percent(value)
    case "ratioNano": ratio(value)
    default: withCommas(value) + " " + unit.printable()
    }
  }

  /// Formats a count with the singular or plural noun: `1 run`, `2 runs`.
  package static func pluralised(
    _ number: some BinaryInteger, _ singular: String, _ plural: String? = nil
  )
    -> String
  {
    withCommas(number) + " " + (number == 1 ? singular : plural ?? singular + "s")
  }
}

extension DefaultStringInterpolation {
  /// Interpolates a number with commas: `12,345`.
  package mutating func appendInterpolation(commas value: some BinaryInteger) {
    appendLiteral(NumberFormat.withCommas(value))
  }

  /// Interpolates a count with its noun: `2 runs`.
  package mutating func appendInterpolation(_ count: some BinaryInteger, of noun: String) {
    appendLiteral(NumberFormat.pluralised(count, noun))
  }
}
