/// The size limits of a YAML document.
enum YAMLLimits {
  static let bytes = 1 << 20
  /// The maximum nesting depth.
  static let depth = 64
  /// The maximum number of keys in one mapping.
  static let keys = 5_000
  /// The maximum total number of scalars, sequences and mappings.
  static let nodes = 200_000
}
