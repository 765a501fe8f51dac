import Determinism
import Outcomes

/// The cases of a sweep as curves: latency against throughput if the load is swept, else against the swept field.
struct Curves {
  private let field: String
  /// The cases that differ in that field only, in its order.
  private var groups: [(name: String, cases: [CaseReport])] = []
  private let isOfLoad: Bool

  /// Nil if no numeric field is swept.
  init?(_ all: [CaseReport]) {
    let cases = all.filter { $0.load.completed > 0 }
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
    guard cases.allSatisfy({ Self.number(field, of: $0) != nil }) else { return nil }
    self.field = field
    for item in cases {
      let name = item.parameters.filter { $0.name != field }.map { "\($0.name) = \($0.value)" }
        .joined(separator: ", ")
      let index = groups.firstIndex { $0.name == name } ?? groups.count
      if index == groups.count { groups.append((name, [])) }
      groups[index].cases.append(item)
      groups[index].cases.sort {
        Self.number(field, of: $0)?.value ?? 0 < Self.number(field, of: $1)?.value ?? 0
      }
    }
    if groups.count == cases.count { return nil }
    isOfLoad = groups.allSatisfy {
      ($0.cases.last?.load.offered ?? 0) / 3 > $0.cases[0].load.offered / 2
    }
  }

  /// The value of a field; times are in milliseconds.
  private static func number(_ field: String, of item: CaseReport) -> (value: Double, unit: String)?
  {
    guard let text = item.parameters.first(where: { $0.name == field })?.value else { return nil }
    let digits = text.prefix { $0.isNumber || $0 == "." }
    let unit = text.dropFirst(digits.count).filter { $0 != " " }
    let factors: [String: (Double, String)] = [
      "us": (0.001, "ms"), "s": (1e3, "ms"), "min": (6e4, "ms"), "h": (3.6e6, "ms"),
      "B": (1.0 / 1_024, "KiB"),
      "MiB": (1_024, "KiB"), "kB/s": (0.001, "MB/s"), "GB/s": (1e3, "MB/s"),
    ]
    let (factor, base) = factors[unit] ?? (1, unit)
    return Double(digits).map { ($0 * factor, base) }
  }

  private static func point(_ item: CaseReport) -> (x: Double, y: Double) {
    (
      Double(item.measured.activePerSecondMilli) / 1_000,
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
          isOfLoad ? Self.point($0) : (Self.number(field, of: $0)?.value ?? 0, Self.point($0).y)
        },
        ringed: isOfLoad ? Self.knee(cases) : nil)
    }
    let unit = Self.number(field, of: groups[0].cases[0])?.unit ?? ""
    let xTitle =
      isOfLoad ? "completed requests per second" : field + (unit.isEmpty ? "" : " in \(unit)")
    var html = Plot(
      title: "Mean latency in ms", xTitle: xTitle, lines: lines, allowsLogarithm: true
    ).markup
    if groups.count > shown.count {
      html += Page.note("The first \(shown.count) of \(groups.count) curves.")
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
          "\(cases.last?.measured.bottleneck?.resource ?? "the load")",
        ]
      })
    return html
  }
}
