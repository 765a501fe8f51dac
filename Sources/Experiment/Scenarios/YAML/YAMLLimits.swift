/// The size limits of a YAML document.
enum YAMLLimits {
  /// A saved failure includes the events of its scenario.
  static let bytes = 8 << 20
  /// The maximum nesting depth.
  static let depth = 64
  /// The maximum number of keys in one mapping.
  static let keys = 5_000
  /// The maximum total number of scalars, sequences and mappings.
  static let nodes = 200_000
}
