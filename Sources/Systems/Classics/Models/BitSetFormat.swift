/// Formats a bit set, such as `{0, 2}`.
func formatBitSet(_ bits: UInt32) -> String {
  let elements = (0..<32).filter { bits >> UInt32($0) & 1 == 1 }
  return "{" + elements.map { String($0) }.joined(separator: ", ") + "}"
}
