import NocturneDeterminism
import NocturneOutcomes

/// The planned faults, the stages of the load and the longest outage, on one time axis.
struct Timetable: Figure {
  private struct Lane {
    let text: String
    /// The class of its track.
    var style = "fault"
    var times: [ClosedRange<Ticks>] = []
    var stages: [CaseSetup.Stage] = []
    var cases: [String] = []
  }

  private static let maxLanes = 6

  private var lanes: [Lane] = []
  private let end: Ticks
  private let caseCount: Int

  /// Nil if no case has a fault with fixed times, or a stage.
  init?(_ cases: [CaseReport]) {
    caseCount = cases.count
    end = cases.map { $0.setup?.duration ?? $0.idleFrom }.max() ?? .zero
    for item in cases {
      for lane in Self.lanes(of: item) {
        let index: Int =
          lanes.firstIndex {
            ($0.text, $0.times, $0.stages) == (lane.text, lane.times, lane.stages)
          } ?? lanes.count
        if index == lanes.count { lanes.append(lane) }
        lanes[index].cases.append(item.name)
      }
    }
    if lanes.isEmpty || end == .zero { return nil }
    let outages = cases.compactMap { item in item.notableOutage.map { (item.name, $0) } }
    guard let (name, longest) = outages.max(by: { $0.1 < $1.1 }) else { return }
    let lane = Lane(
      text: "the longest outage, \(NumberFormat.readable(longest.length))", style: "outage",
      times: [longest.from...max(longest.from, longest.until)], cases: [name])
    lanes.insert(lane, at: min(lanes.count, Self.maxLanes - 1))
  }

  /// The repetitions of a fault share a lane.
  private static func lanes(of item: CaseReport) -> [Lane] {
    let windows: [FaultWindow] = item.windows ?? []
    let faults: [Lane] = windows.map(item.describe(fault:)).withoutDuplicates.map { text in
      let own: [FaultWindow] = windows.filter { item.describe(fault: $0) == text }
      let more: String = own.count > 2 ? ", and repeatedly" : own.count > 1 ? ", and once more" : ""
      return Lane(
        text: "\(text) \(own[0].periodText)\(more)",
        times: own.map { $0.from...max($0.from, $0.until) })
    }
    guard let stages = item.setup?.stages, !stages.isEmpty else { return faults }
    let peak: Double = peak(of: stages) / LoadCurve.period.inSeconds
    let names: String = stages.map(\.name).joined(separator: ", ")
    let text = "the load: \(names); up to \(NumberFormat.decimal(peak))/s"
    return faults + [Lane(text: text, style: "load", stages: stages)]
  }

  private static func peak(of stages: [CaseSetup.Stage]) -> Double {
    Double(max(stages.flatMap { [$0.first, $0.last] }.max() ?? 1, 1))
  }

  /// A bar for each fault, and a shape for each stage. Its height is the rate.
  private func bars(of lane: Lane, _ axis: Axis) -> [Markup] {
    func place(_ from: Ticks, _ until: Ticks) -> String {
      let left: Double = axis.relativePosition(from.inSeconds)
      let width: Double = max(axis.relativePosition(until.inSeconds) - left, 0.004)
      return "left:\(Axis.percentage(left))%;width:\(Axis.percentage(width))%"
    }
    let peak: Double = Self.peak(of: lane.stages)
    return lane.times.map { "<i style='\(place($0.lowerBound, $0.upperBound))'></i>" }
      + lane.stages.map { stage in
        let tops: [String] = [stage.first, stage.last].map {
          Axis.percentage(1 - Double($0) / peak)
        }
        let shape = "polygon(0 100%,0 \(tops[0])%,100% \(tops[1])%,100% 100%)"
        return
          "<i title='\(stage.name)' style='\(place(stage.from, stage.until));clip-path:\(shape)'></i>"
      }
  }

  var markup: Markup {
    let axis = Axis([], end: end.inSeconds)
    var html: Markup = ""
    for lane in lanes.prefix(Self.maxLanes) {
      let list: String = lane.cases.joined(separator: ", ")
      let cases: String =
        lane.cases.count > 1 && list.count > 40 ? "\(lane.cases.count) of \(caseCount) cases" : list
      let owner: Markup = lane.cases.count == caseCount ? "" : "<b>\(cases):</b> "
      html += "<div class='lane'>\(owner)\(lane.text)</div>"
      html +=
        "<div class='track \(lane.style)'>\(bars(of: lane, axis))</div>"
    }
    let ticks: [Markup] = axis.ticks.map {
      "<i style='left:\(Axis.percentage(axis.relativePosition($0.value)))%'>\($0.text) s</i>"
    }
    let hidden: Int = lanes.count - Self.maxLanes
    let more: Markup =
      hidden > 0 ? "<div class='lane'>… and \(hidden) more, under Faults</div>" : ""
    return "<figure class='lanes'>\(html)<div class='ticks'>\(ticks)</div>\(more)</figure>"
  }
}

extension Ticks {
  var inSeconds: Double { Double(microseconds) / 1e6 }
}
