import NocturneOutcomes

extension CaseReport {
  /// A description of the bottleneck; nil if the system keeps up with the load.
  var bottleneckText: String? {
    if let bottleneck { return describe(bottleneck) }
    return measured.throughput.keepsUp == false && measured.load.errors == 0
      ? "an unknown cause: answers fell behind, but no resource was saturated" : nil
  }

  /// If a fault is the limit of the whole run, a resource that has limited a part of the load.
  var overloadText: String? {
    guard bottleneck?.resource == "faults" else { return nil }
    let effects = ["faults"] + measured.clientResources
    return bottlenecksOfLoad.first { !effects.contains($0.resource) }.map(describe)
  }

  func describe(_ bottleneck: Bottleneck) -> String {
    let resource = bottleneck.resource
    let node = bottleneck.node
    let share =
      (bottleneck.percent == 0 ? "under 1" : "\(bottleneck.percent)") + " % of the time"
      + (bottleneck.part.map { " at the peak of '\($0.name)'" } ?? "")
    return switch resource {
    case "cores": "the cores: \(node) was busy \(share)"
    case "faults": "a fault (\(node)): a client got no answer for \(share)"
    case "workers": "the workers: all were busy \(share)"
    case Bottleneck.throttle:
      "the clients' own congestion control: \(node) held requests back \(share)"
    case "store": "the stores: \(node) was busy \(share)"
    case "link": "the links: \(node) was in use \(share)"
    case _ where measured.clientResources.contains(resource):
      "the clients: all \(resource) of \(node) were full \(share)"
    default: "the \(resource): full at \(node) \(share)"
    }
  }

  /// A sentence to follow the first missed latency bound, if the clients held requests back.
  func throttleNote(for figure: MetricCheckResult) -> String {
    guard figure == latencyBounds.first(where: { !$0.isMet && !$0.isUndecided }),
      measured.saturation(of: Bottleneck.throttle) != nil
    else { return "" }
    return " The clients' congestion control held requests back;"
      + " compare with --set parameters.congestionControl=false."
  }
}
