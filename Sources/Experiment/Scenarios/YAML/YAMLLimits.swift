/// The size limits of a YAML document.
struct YAMLLimits: Sendable {
  var bytes = 1 << 20
  /// The maximum nesting depth.
  var depth = 64
  /// The maximum number of keys in one mapping.
  var keys = 5_000
  /// The maximum total number of scalars, sequences and mappings.
  var nodes = 200_000

  /// The limits of scenario files.
  static let standard = YAMLLimits()
}
