import Determinism
import Outcomes

/// The cases of a sweep as curves: latency against throughput if the load is swept, else against the swept field.
struct Curves {
  /// The greatest value of the swept field; the axis has its unit.
  private let greatest: SweepPoint.Coordinate
  /// The cases that differ in that field only, in its order.
  private var groups: [(name: String, cases: [CaseReport])] = []
  private let isOfLoad: Bool

  /// Nil if no numeric field is swept.
  init?(_ all: [CaseReport]) {
    let cases = all.filter { $0.measured.clientLatency?.histogram.isEmpty == false }
    let candidates = (cases.first?.parameters ?? []).map(\.name).compactMap {
      Curves(cases, field: $0)
    }
    guard
      let best = candidates.reversed().min(by: {
        ($0.isOfLoad ? 0 : 1, $0.groups.count) < ($1.isOfLoad ? 0 : 1, $1.groups.count)
      })
    else { return nil }
    self = best
  }

  private init?(_ cases: [CaseReport], field: String) {
    let values = cases.compactMap { Self.value(field, of: $0) }
    guard values.count == cases.count, let greatest = values.max(by: { $0.steps < $1.steps }),
      values.allSatisfy({ $0.dimension == greatest.dimension || $0.steps == 0 })
    else { return nil }
    self.greatest = greatest
    for item in cases {
      let name = item.parameters.filter { $0.name != field }.map { "\($0.name) = \($0.value)" }
        .joined(separator: ", ")
      let index = groups.firstIndex { $0.name == name } ?? groups.count
      if index == groups.count { groups.append((name, [])) }
      groups[index].cases.append(item)
    }
    if groups.count == cases.count { return nil }
    let isOfLoad = groups.contains { _, cases in
      cases.contains { $0.point.load != cases[0].point.load }
    }
    self.isOfLoad = isOfLoad
    func rank(_ item: CaseReport) -> UInt64 {
      isOfLoad ? item.point.load : Self.value(field, of: item)?.steps ?? 0
    }
    for index in groups.indices { groups[index].cases.sort { rank($0) < rank($1) } }
  }

  private static func value(_ field: String, of item: CaseReport) -> SweepPoint.Coordinate? {
    item.point.coordinates.first { $0.name == field }
  }

  /// The value of the swept field in the unit of the axis.
  private func position(_ item: CaseReport) -> Double {
    Double(Self.value(greatest.name, of: item)?.steps ?? 0) / Double(max(greatest.unitSteps, 1))
  }

  private static func point(_ item: CaseReport) -> (x: Double, y: Double) {
    (
      Double(item.perSecondMilli) / 1_000,
      Double(item.measured.clientLatency?.mean ?? 0) / 1_000
    )
  }

  /// The case with the most throughput per latency; nil if that is the last one, as the knee may lie beyond.
  ///
  /// - Source: Kleinrock, *Power and Deterministic Rules of Thumb for Probabilistic Problems* (1979).
  private static func knee(_ cases: [CaseReport]) -> Int? {
    let powers = cases.map(point).map { $0.x / max($0.y, 0.001) }
    return powers.indices.dropLast().first { powers[$0] == powers.max() }
  }

  var markup: Markup {
    let shown = groups.prefix(7)
    let lines = shown.map { name, cases in
      Plot.Line(
        name: name.isEmpty ? "mean" : name,
        points: cases.map {
          isOfLoad ? Self.point($0) : (position($0), Self.point($0).y)
        },
        ringed: isOfLoad ? Self.knee(cases) : nil)
    }
    let (field, unit) = (greatest.name, greatest.unit)
    let xTitle =
      isOfLoad ? "completed requests per second" : field + (unit.isEmpty ? "" : " in \(unit)")
    var html = Plot(
      title: "Mean latency in ms", xTitle: xTitle, lines: lines, allowsLogarithm: true
    ).markup
    if groups.count > shown.count {
      html += Page.note("The first \(shown.count) of \(groups.count) curves.")
    }
    if shown.flatMap(\.cases).contains(where: {
      $0.measured.clientLatency?.unfinished.isEmpty == false
    }) {
      html += Page.note("Some cases have unfinished requests. Their means are lower bounds.")
    }
    guard isOfLoad else { return html }
    html += Page.note(
      "A ring marks the knee. Beyond it, more load adds more latency than throughput.")
    html += Page.table(
      ["curve", "knee", "most requests/s", "then limited by"],
      groups.map { name, cases in
        let knee = Self.knee(cases).map { Self.point(cases[$0]) }
          .map { "\(Axis.text($0.x.rounded()))/s at \(Axis.text($0.y, decimals: 1)) ms" }
        let most = cases.map { Self.point($0).x.rounded() }.max() ?? 0
        return [
          "\(name)", "\(knee ?? "not reached")", "\(Axis.text(most))",
          "\(cases.last?.measured.bottleneck?.resource ?? "–")",
        ]
      })
    return html
  }
}
