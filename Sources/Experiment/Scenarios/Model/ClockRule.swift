public import Determinism

/// An entry of `clocks:`: the skew and drift of some nodes' clocks.
///
/// A node follows the rule that started last; on a tie, the later rule in the file.
public struct ClockRule: Hashable, Sendable {
  public var nodes = NodeSet()
  public var skewMicroseconds: Int64 = 0
  public var driftPartsPerBillion: Int64 = 0
  public var from = Ticks.zero

  package init() {}

  static let type = FieldType.mapping("a clock rule", Self()) {
    Field("nodes", \.nodes, .nodes, .text("all")).about("The affected nodes.")
    Field("skew", \.skewMicroseconds, .signedDuration)
      .about("The offset from true time; positive means ahead.")
    Field("drift", \.driftPartsPerBillion, .drift).about("The rate error; positive means fast.")
    Field("from", \.from, .duration).about("The start time. The clock jumps to the new skew then.")
  }
}
