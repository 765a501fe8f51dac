import NocturneDeterminism
import NocturneFaults

extension ClockFault {
  init(_ fault: Fault) {
    guard case .clock(let skew, let drift) = fault.effect else { preconditionFailure("no clock") }
    self.init(fault.nodes, skew: skew, drift: drift, from: fault.from)
  }

  private func fault(named name: String) -> Fault {
    Fault(.clock(skew: skew, drift: drift), of: nodes, from: from, named: name)
  }

  static let all = FieldType<[Named<Self>]>.dictionary(from: "names of rules", to: type).converted(
    to: { rules, _ in rules.map { $0.value.fault(named: $0.name) } },
    from: { faults, _ in faults.map { Named($0.name, Self($0)) } })

  private static let type = FieldType.mapping("a clock rule", Self([])) {
    Field("nodes", \.nodes, .nodes, .text("all")).about("The affected nodes.")
    Field("skew", \.skew, .signedDuration).about("The offset from true time; positive means ahead.")
    Field("drift", \.drift, .drift).about("The rate error; positive means fast.")
    Field("from", \.from, .duration).about("The start time. The clock jumps to the new skew then.")
  }
}
