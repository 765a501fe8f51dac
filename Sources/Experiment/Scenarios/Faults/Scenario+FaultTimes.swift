import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

extension Scenario {
  /// The last fixed time at which a fault begins or ends. GST and a liveness phase end faults too.
  package var endOfFaults: Ticks {
    if let liveness { return liveness.after ?? .zero }
    let times =
      faults.flatMap { [$0.from, $0.until] }
      + linkRules.flatMap { [$0.value.since, $0.value.until] }
    return (times + [gst]).filter { $0 != .never }.max() ?? .zero
  }

  /// The intervals of the planned faults, sorted by start time and limited in number.
  package var faultWindows: [FaultWindow] { plannedFaults.map(\.window) }

  /// A window with the fault that it stands for; that is nil for a rule of links.
  typealias PlannedFault = (window: FaultWindow, fault: Fault?, sides: [String])

  var plannedFaults: [PlannedFault] {
    // A link rule with times has one window, whatever it changes.
    let ofLinks = linkEntries.map(\.value).filter(\.isTimed).compactMap {
      window($0.holds ? "hold" : "links", [$0.from, $0.to], from: $0.since, until: $0.until)
    }
    // Repetitions come last, so that they do not crowd out a later fault.
    let all = (faults.map(windows) + ofLinks.map { [$0] }).flatMap { $0.enumerated() }
    let kept = all.sorted {
      ($0.offset, $0.element.window.from) < ($1.offset, $1.element.window.from)
    }
    return kept.prefix(FaultWindow.maxPerRun).map(\.element).sorted {
      $0.window.from < $1.window.from
    }
  }

  private func windows(of fault: Fault) -> [PlannedFault] {
    guard fault.times != nil, let kind = kind(of: fault) else { return [] }
    return (0..<UInt64(fault.period == .never ? 1 : FaultWindow.maxPerRun)).compactMap {
      let shift = $0 == 0 ? .zero : fault.period * $0
      return window(
        kind, fault.sides, from: fault.from + shift, until: fault.until + shift, of: fault)
    }
  }

  private func window(
    _ kind: String, _ sides: [NodeSet], from: Ticks, until: Ticks, of fault: Fault? = nil
  ) -> PlannedFault? {
    var until = until
    // A liveness phase ends the faults of its core and of the clients. The others stay.
    if let phase = liveness, let start = phase.after, kind != "Byzantine", until > start {
      let core = fault?.stopsForGood == true ? revivedNodes : phase.core
      let touched = sides.count { !$0.intersection(core.union(clientNodes)).isEmpty }
      until = touched >= min(sides.count, 2) || fault?.task != nil ? start : .never
    }
    if kind == "partition" || kind == "hold" { until = min(until, gst) }
    if until >= duration { until = .never }
    guard from < min(until, duration) else { return nil }
    let texts = currentNames.describe(sides, areSides: kind == "partition")
    return (
      FaultWindow(kind, texts.joined(separator: " | "), from: from, until: until), fault, texts
    )
  }

  private func kind(of fault: Fault) -> String? {
    switch fault.effect {
    case .crash: "crash"
    case .pause(let task): task == nil ? "pause" : "task pause"
    case .partition: "partition"
    case .byzantine: "Byzantine"
    case .store(let kind, let store, _, _): "\(stores[Int(store.index)].name) \(kind.rawValue)"
    case .clock: "clock"
    case .link: nil
    }
  }
}
