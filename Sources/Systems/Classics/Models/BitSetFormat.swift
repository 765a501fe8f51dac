/// Formats a bit set, such as `{0, 2}`. Bit 0 is printed as the number `first`.
func formatBitSet(_ bits: UInt32, from first: Int = 0) -> String {
  let elements = (0..<32).filter { bits >> UInt32($0) & 1 == 1 }
  return "{" + elements.map { String(first + $0) }.joined(separator: ", ") + "}"
}
