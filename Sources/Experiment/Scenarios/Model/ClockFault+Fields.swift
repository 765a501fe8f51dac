import Determinism
import Faults

extension ClockFault {
  static let type = FieldType.mapping("a clock rule", Self([])) {
    Field("nodes", \.nodes, .nodes, .text("all")).about("The affected nodes.")
    Field("skew", \.skew, .signedDuration).about("The offset from true time; positive means ahead.")
    Field("drift", \.drift, .drift).about("The rate error; positive means fast.")
    Field("from", \.from, .duration).about("The start time. The clock jumps to the new skew then.")
  }
}
