import NocturneDeterminism
import NocturneOutcomes

/// The planned faults and the stages of the load on one time axis, each with its words.
struct Timetable: Figure {
  private struct Lane {
    let text: String
    let times: [Range<Ticks>]
    let isLoad: Bool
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
        let index: Int = lanes.firstIndex { $0.text == lane.text } ?? lanes.count
        if index == lanes.count { lanes.append(lane) }
        lanes[index].cases.append(item.name)
      }
    }
    if lanes.isEmpty || end == .zero { return nil }
  }

  /// The repetitions of a fault share a lane.
  private static func lanes(of item: CaseReport) -> [Lane] {
    let windows: [FaultWindow] = item.windows ?? []
    let faults: [Lane] = windows.map(item.describe(fault:)).withoutDuplicates.map { text in
      let own: [FaultWindow] = windows.filter { item.describe(fault: $0) == text }
      let more: String = own.count > 1 ? ", and \(own.count - 1, of: "more time")" : ""
      return Lane(
        text: "\(text) \(own[0].periodText)\(more)", times: own.map { $0.from..<$0.until },
        isLoad: false)
    }
    let stages: [RunPart] = item.parts.filter { $0.kind == .stage }
    if stages.isEmpty { return faults }
    let texts: [String] = stages.map { "\($0.name) \($0.timeText)" }
    let load = Lane(
      text: "load: " + texts.joined(separator: ", "), times: stages.map { $0.from..<$0.until },
      isLoad: true)
    return faults + [load]
  }

  var markup: Markup {
    let axis = Axis([], end: end.inSeconds)
    var html: Markup = ""
    for lane in lanes.prefix(Self.maxLanes) {
      let bars: [Markup] = lane.times.map { time in
        let left: Double = axis.relativePosition(time.lowerBound.inSeconds)
        let width: Double = max(axis.relativePosition(time.upperBound.inSeconds) - left, 0.004)
        return "<i style='left:\(Axis.percentage(left))%;width:\(Axis.percentage(width))%'></i>"
      }
      let list: String = lane.cases.joined(separator: ", ")
      let cases: String =
        lane.cases.count > 1 && list.count > 40 ? "\(lane.cases.count) of \(caseCount) cases" : list
      let owner: Markup = lane.cases.count == caseCount ? "" : "<b>\(cases):</b> "
      html += "<div class='lane'>\(owner)\(lane.text)</div>"
      html += "<div class='track\(lane.isLoad ? " load" : "")'>\(bars)</div>"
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
