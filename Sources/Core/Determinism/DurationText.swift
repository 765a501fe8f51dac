/// Formats a duration without rounding, such as `13.3 ms` or `64 us`.
package func durationText(_ duration: Ticks) -> String {
  guard duration != .never else { return "never" }
  let count = duration.microseconds
  if count >= 1_000_000, count % 1_000 == 0 { return "\(decimalText(count / 1_000, scale: 3)) s" }
  if count >= 1_000 || count == 0 { return "\(decimalText(count, scale: 3)) ms" }
  return "\(count) us"
}

/// Writes `number / 10^scale` without trailing zeros.
package func decimalText(_ number: UInt64, scale: Int) -> String {
  var digits = String(number)
  guard scale > 0 else { return digits }
  if digits.utf8.count <= scale {
    digits = String(repeating: "0", count: scale + 1 - digits.utf8.count) + digits
  }
  var fraction = digits.suffix(scale)
  let whole = digits.dropLast(scale)
  while fraction.hasSuffix("0") { fraction.removeLast() }
  return fraction.isEmpty ? String(whole) : "\(whole).\(fraction)"
}
