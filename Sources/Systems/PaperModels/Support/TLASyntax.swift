/// Formats values in TLA+ syntax, so that traces can be compared with the specification.
enum TLASyntax {
  static func formatSet(_ items: [String]) -> String { "{" + items.joined(separator: ", ") + "}" }

  static func formatSequence(_ items: [String]) -> String {
    "<<" + items.joined(separator: ", ") + ">>"
  }

  static func formatRecord(_ fields: [(name: String, value: String)]) -> String {
    "[" + fields.map { "\($0.name) |-> \($0.value)" }.joined(separator: ", ") + "]"
  }

  static func formatBoolean(_ isTrue: Bool) -> String { isTrue ? "TRUE" : "FALSE" }

  /// Formats a bit set, in which bit `i` stands for `elements[i]`.
  static func formatSet(_ bits: UInt32, of elements: [String]) -> String {
    formatSet(elements.indices.filter { bits >> UInt32($0) & 1 == 1 }.map { elements[$0] })
  }

  /// Returns numbered names, such as `r1`, `r2`, `r3`.
  static func numberedNames(_ prefix: String, _ count: Int) -> [String] {
    (0..<count).map { "\(prefix)\($0 + 1)" }
  }
}
