import Determinism
import Faults
public import Outcomes

extension Scenario {
  /// The intervals of the planned faults, sorted by start time and limited in number.
  public var faultWindows: [FaultWindow] {
    var windows: [FaultWindow] = []
    func appendWindow(_ kind: String, _ sides: [NodeSet], _ from: Ticks, _ until: Ticks) {
      var until = until
      // At GST, faults end for the clients and for the quorum that must make progress. The faults
      // of other nodes become permanent.
      if let phase = liveness, let start = phase.after, kind != "Byzantine", until > start {
        let touched = sides.count { !$0.intersection(phase.core.union(clientNodes)).isEmpty }
        until = touched >= min(sides.count, 2) || kind == "task pause" ? start : .never
      }
      if kind == "partition" || kind == "hold" { until = min(until, gst) }
      if until >= duration { until = .never }
      guard from < min(until, duration) else { return }
      let names = sides.map { groups.compactNodeNames(of: $0).joined(separator: ", ") }
      windows.append(FaultWindow(kind, names.joined(separator: " | "), from: from, until: until))
    }
    for partition in partitions {
      appendWindow("partition", partition.sides, partition.from, partition.until)
    }
    for rule in links where rule.isTimed {
      appendWindow(rule.holds ? "hold" : "links", [rule.from, rule.to], rule.since, rule.until)
    }
    for crash in crashes {
      for round in 0..<UInt64(crash.every == .never ? 1 : FaultWindow.maxPerRun) {
        appendWindow(
          "crash", [crash.nodes], crash.from + crash.every * round,
          crash.until + crash.every * round)
      }
    }
    for pause in pauses {
      let kind = pause.task == nil ? "pause" : "task pause"
      appendWindow(kind, [pause.nodes], pause.from, pause.until)
    }
    for group in byzantine { appendWindow("Byzantine", [group.nodes], group.from, group.until) }
    for store in stores {
      for fault in store.value.faults {
        appendWindow("\(store.name) \(fault.kind.rawValue)", [fault.nodes], fault.from, fault.until)
      }
    }
    for clock in clocks.map(\.value) { appendWindow("clock", [clock.nodes], clock.from, .never) }
    return Array(windows.sorted { $0.from < $1.from }.prefix(FaultWindow.maxPerRun))
  }
}
