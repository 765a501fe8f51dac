import NocturneDeterminism
import NocturneOutcomes

/// Plots a parameter sweep: latency against throughput if the load varies, or else against the
/// swept field.
struct SweepPlot {
  /// The maximum of the swept field. It determines the unit of the x axis.
  private let maximum: SweepPoint.Coordinate
  /// One group per curve: the cases that differ only in the swept field, sorted.
  private var groups: [(name: String, cases: [CaseReport])] = []
  private let isLoadSweep: Bool

  /// Nil if no numeric field is swept.
  init?(_ all: [CaseReport]) {
    let cases = all.filter { $0.measured.mainLatency?.histogram.isEmpty == false }
    let candidates = (cases.first?.parameters ?? []).map(\.name).compactMap {
      SweepPlot(cases, field: $0)
    }
    guard
      let best = candidates.reversed().min(by: {
        ($0.isLoadSweep ? 0 : 1, $0.groups.count) < ($1.isLoadSweep ? 0 : 1, $1.groups.count)
      })
    else { return nil }
    self = best
  }

  private init?(_ cases: [CaseReport], field: String) {
    let values = cases.compactMap { Self.sweptFieldValue(field, of: $0) }
    guard values.count == cases.count, let maximum = values.max(by: { $0.steps < $1.steps }),
      values.allSatisfy({ $0.dimension == maximum.dimension || $0.steps == 0 })
    else { return nil }
    self.maximum = maximum
    for item in cases {
      let name = item.parameters.filter { $0.name != field }.map { "\($0.name) = \($0.value)" }
        .joined(separator: ", ")
      let index = groups.firstIndex { $0.name == name } ?? groups.count
      if index == groups.count { groups.append((name, [])) }
      groups[index].cases.append(item)
    }
    if groups.count == cases.count { return nil }
    let isLoadSweep = groups.contains { _, cases in
      cases.contains { $0.point.load != cases[0].point.load }
    }
    self.isLoadSweep = isLoadSweep
    func sortKey(_ item: CaseReport) -> UInt64 {
      isLoadSweep ? item.point.load : Self.sweptFieldValue(field, of: item)?.steps ?? 0
    }
    for (index, group) in groups.enumerated() {
      groups[index].cases.sort { sortKey($0) < sortKey($1) }
      // A curve has the name of its cases, without the part in which they differ.
      let names = group.cases.map { $0.name.split(separator: ",") }
      let shared = names[0].filter { part in names.allSatisfy { $0.contains(part) } }
      if !shared.isEmpty { groups[index].name = shared.joined(separator: ", ") }
    }
  }

  private static func sweptFieldValue(_ field: String, of item: CaseReport) -> SweepPoint
    .Coordinate?
  {
    item.point.coordinates.first { $0.name == field }
  }

  /// The value of the swept field in the unit of the axis.
  private func xValue(_ item: CaseReport) -> Double {
    Double(Self.sweptFieldValue(maximum.name, of: item)?.steps ?? 0)
      / Double(max(maximum.unitSteps, 1))
  }

  private static func throughputAndLatency(_ item: CaseReport) -> (x: Double, y: Double) {
    (
      Double(item.perSecondMilli) / 1_000,
      Double(item.measured.mainLatency?.mean ?? 0) / 1_000
    )
  }

  /// The index of the case with the highest ratio of throughput to latency. Nil if that is the last
  /// case, because the knee may be at a higher load.
  ///
  /// - Source: Kleinrock, *Power and Deterministic Rules of Thumb for Probabilistic Problems*
  ///   (1979).
  private static func saturationPointIndex(_ cases: [CaseReport]) -> Int? {
    let powers = cases.map(throughputAndLatency).map { $0.x / max($0.y, 0.001) }
    return powers.indices.dropLast().first { powers[$0] == powers.max() }
  }

  /// Plots these latencies of each shown curve; nil if none has enough samples.
  private func plot(_ title: String, _ figures: [String]) -> Plot? {
    let lines = shown.flatMap { name, cases in
      figures.map { figure in
        Plot.Line(
          name: figures.count > 1 || name.isEmpty ? figure : name,
          points: cases.map { item in
            let x = isLoadSweep ? Self.throughputAndLatency(item).x : xValue(item)
            return item.milliseconds(of: figure).map { (x, $0) }
          },
          highlightedIndex: isLoadSweep && figure == "mean" ? Self.saturationPointIndex(cases) : nil
        )
      }
    }
    guard lines.flatMap(\.points).contains(where: { $0 != nil }) else { return nil }
    let field = maximum.name
    let unit = maximum.unit
    let xTitle =
      isLoadSweep ? "completed requests per second" : field + (unit.isEmpty ? "" : " in \(unit)")
    return Plot(title: title, xTitle: xTitle, lines: lines, allowsLogScale: true)
      .withBounds(on: figures, of: shown.flatMap(\.cases))
  }

  private var shown: ArraySlice<(name: String, cases: [CaseReport])> { groups.prefix(7) }

  private var plots: [Plot] {
    let figures = shown.flatMap(\.cases).plottedLatencies.filter { $0 != "mean" }
    let plots =
      groups.count == 1
      ? [plot("Percentiles of latency in ms", figures)]
      : figures.map { plot("\($0) latency in ms", [$0]) }
    return (plots + [plot("Mean latency in ms", ["mean"])]).compactMap(\.self)
  }

  /// The first plot that has a bound, or else the first.
  var firstPlot: [Block] {
    plots.failedFirst { !$0.lines.contains(where: \.isBound) }.prefix(1).map(Block.figure)
  }

  @Blocks var blocks: [Block] {
    Block.columns { plots.map(Block.figure) }
    if shown.flatMap(\.cases).contains(where: { $0.milliseconds(of: "p99") == nil }) {
      Block.note("A percentile is left out where fewer than ten samples are above it.")
    }
    if groups.count > shown.count {
      Block.note("The first \(shown.count) of \(groups.count) curves.")
    }
    if shown.flatMap(\.cases).contains(where: {
      $0.measured.mainLatency?.unfinished.isEmpty == false
    }) {
      Block.note("Some cases have unfinished requests. Their latencies are lower bounds.")
    }
    if isLoadSweep {
      Block.note("A ring marks the knee. Beyond it, more load adds more latency than throughput.")
      Table(
        groups,
        [
          .left("curve", \.name), .right("knee") { Self.kneeText($0.cases) },
          .right("most requests/s") {
            $0.cases.map(\.perSecondMilli).max().map(NumberFormat.milliTo1Decimal)
          },
          .left("then limited by") { $0.cases.last?.bottleneck?.resource },
        ])
    }
  }

  private static func kneeText(_ cases: [CaseReport]) -> String {
    guard let index = saturationPointIndex(cases) else { return "not reached" }
    let (rate, latency) = throughputAndLatency(cases[index])
    return
      "\(NumberFormat.decimal(rate.rounded()))/s at \(NumberFormat.decimal(latency, decimals: 1)) ms"
  }
}
