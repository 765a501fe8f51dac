package import Determinism
import Faults
import Machine
public import Outcomes

extension Scenario {
  /// The last fixed time at which a fault begins or ends. GST and a liveness phase end faults too.
  package var endOfFaults: Ticks {
    if let liveness { return liveness.after ?? .zero }
    let times = faults.compactMap(\.times).flatMap { [$0.from, $0.until] } + [gst]
    return times.filter { $0 != .never }.max() ?? .zero
  }

  /// The intervals of the planned faults, sorted by start time and limited in number.
  public var faultWindows: [FaultWindow] {
    Array(faults.flatMap(windows).sorted { $0.from < $1.from }.prefix(FaultWindow.maxPerRun))
  }

  private func windows(of fault: Fault) -> [FaultWindow] {
    guard let (from, until) = fault.times, let (kind, others) = kindAndOtherSides(of: fault) else {
      return []
    }
    let sides = [fault.nodes] + others
    let names = sides.map { groups.compactNodeNames(of: $0).joined(separator: ", ") }
    var shifts = [Ticks.zero]
    if case .every(let period, _) = fault.start {
      shifts = (0..<UInt64(FaultWindow.maxPerRun)).map { period * $0 }
    }
    return shifts.compactMap { shift in
      var until = until + shift
      // A liveness phase ends the faults of its core and of the clients. The others stay.
      if let phase = liveness, let start = phase.after, fault.behaviours.isEmpty, until > start {
        let core = fault.stopsForGood ? revivedNodes : phase.core
        let touched = sides.count { !$0.intersection(core.union(clientNodes)).isEmpty }
        until = touched >= min(sides.count, 2) || fault.task != nil ? start : .never
      }
      if kind == "partition" || kind == "hold" { until = min(until, gst) }
      if until >= duration { until = .never }
      guard from + shift < min(until, duration) else { return nil }
      return FaultWindow(kind, names.joined(separator: " | "), from: from + shift, until: until)
    }
  }

  private func kindAndOtherSides(of fault: Fault) -> (String, [NodeSet])? {
    switch fault.effect {
    case .crash: ("crash", [])
    case .pause(let task): (task == nil ? "pause" : "task pause", [])
    case .partition(let separation): ("partition", separation.others)
    case .byzantine: ("Byzantine", [])
    case .store(let kind, let store, _, _):
      ("\(stores[Int(store.index)].name) \(kind.rawValue)", [])
    case .clock: ("clock", [])
    case .links(let rule): (rule.holds ? "hold" : "links", [rule.to])
    case .messages: nil
    }
  }
}
