import Determinism

/// Declares and parses the fields of `clocks:`.
enum ClockFields {
  private static let nodes = Field("nodes", FieldType<NodeSet>.nodes, "all", "The affected nodes.")
  private static let skew = Field(
    "skew", FieldType<Int64>.signedDuration, "0 ms",
    "The offset from true time; positive means ahead.")
  private static let drift = Field(
    "drift", FieldType<Int64>.drift, "0 ppm", "The rate error; positive means fast.")
  private static let from = Field(
    "from", FieldType<Ticks>.duration, "0 ms",
    "The start time. The clock jumps to the new skew then.")

  private static let rule = FieldType<ClockRule>.mappingWithFields(
    "a clock rule", [nodes, skew, drift, from]
  ) {
    ClockRule(
      name: "", nodes: $0[nodes], skewMicroseconds: $0[skew], driftPartsPerBillion: $0[drift],
      from: $0[from])
  }

  private static let map = FieldType<[Named<ClockRule>]>.dictionary(
    from: "names of rules", to: rule)

  /// The clock rules. A node follows the rule that started last; on a tie, the later rule in the
  /// file.
  static let clocks = FieldType<[ClockRule]>(
    shape: map.shape,
    read: { node, context in
      map.read(node, context)?.map { named in
        var rule = named.value
        rule.name = named.name
        return rule
      }
    },
    write: { $0.isEmpty ? "{}" : nil })
}
