import NocturneDeterminism
import NocturneOutcomes

extension RunPart {
  /// The words that follow a figure, such as `during the crash` or `in eu-west-1`.
  var phrase: String {
    switch kind {
    case .before, .during, .after:
      let words = name.split(separator: "-").dropFirst().map { $0 == "byzantine" ? "attack" : $0 }
      let isNumbered: Bool = words.last.flatMap { Int($0) } != nil
      return "\(kind.rawValue) \(isNumbered ? "" : "the ")\(words.joined(separator: " "))"
    case .stage: return "in the stage '\(name)'"
    case .group: return "of the group '\(name)'"
    case .region: return "in \(name)"
    case .request: return "of '\(name)'"
    }
  }

  /// Such as `20 s to 40 s`.
  var timeText: String {
    let end: String = until == .never ? "the end" : NumberFormat.seconds(until.microseconds)
    return "\(NumberFormat.seconds(from.microseconds)) to \(end)"
  }

  /// The label of the row that lists the parts of its kind on a screen; nil if it is not listed.
  fileprivate var label: String? {
    switch kind {
    case .before, .after: nil
    case .during: "by fault"
    case .stage: "by stage"
    case .group: "by group"
    case .region: "by region"
    case .request: "by kind"
    }
  }
}

extension CaseReport {
  private typealias Part = (part: RunPart, latency: LatencyRecord)

  private var partsWithLatency: [Part] {
    measured.parts.compactMap { part in measured.latency(named: part.name).map { (part, $0) } }
  }

  /// One row for each kind of part, with the median and the tail of each.
  ///
  /// - Parameter aroundFaults: Whether to give the row of the faults, or all the others.
  func partRows(aroundFaults: Bool) -> [Block] {
    let all: [Part] = partsWithLatency.filter {
      !$0.latency.all.isEmpty && ($0.part.kind == .during) == aroundFaults
    }
    return all.compactMap(\.part.label).withoutDuplicates.map { label in
      let texts: [String] = all.filter { $0.part.label == label }.map { part, latency in
        let tail =
          latency.percentileIfEnoughSamples(.p99).map { ("p99", $0) } ?? (
            "max", latency.all.max ?? 0
          )
        let figures = (latency.percentileIfEnoughSamples(.p50).map { [("p50", $0)] } ?? []) + [tail]
        let words: [String] = figures.map {
          "\($0) \(latency.lowerBoundPrefix)\(NumberFormat.readable(Ticks($1)))"
        }
        return "\(part.name): " + words.joined(separator: ", ")
      }
      return .list(label, texts, separator: "; ")
    }
  }

  var partTable: Table {
    func column(_ title: String, _ figure: String, _ cell: @escaping (Part) -> Table.Cell?)
      -> Table.Column<Part>
    {
      .init(title: title) { each in
        let name = "\(each.part.name).\(figure)"
        let known: Table.Cell? =
          cell(each) ?? check(of: name).map { .init(text: rangeText(of: $0)) }
        return known.map { bounded($0, name) }
      }
    }
    func time(_ key: String, _ value: @escaping (LatencyRecord) -> UInt64?) -> Table.Column<Part> {
      column("\(key) ms", key) { each in
        value(each.latency).map {
          .init(text: each.latency.lowerBoundPrefix + NumberFormat.milliTo1Decimal($0))
        }
      }
    }
    let columns: [Table.Column<Part>] = [
      .left("part", \.part.name),
      .left("when") {
        let share: String = $0.part.runs == runs ? "" : ", in \($0.part.runs, of: "seed")"
        return $0.part.isTimed ? $0.part.timeText + share : nil
      },
      .right("requests") { "\(commas: $0.latency.all.count + $0.part.rejected)" },
      column("req/s", "throughput") {
        $0.part.perSecondMilli.map { .init(text: NumberFormat.milliTo1Decimal($0)) }
      },
      time("p50") { $0.percentileIfEnoughSamples(.p50) },
      time("p90") { $0.percentileIfEnoughSamples(.p90) },
      time("p99") { $0.percentileIfEnoughSamples(.p99) }, time("max", \.all.max),
      .left("limited by") { bottleneck(in: $0.part)?.resource },
      column("unfinished", "censored") {
        $0.part.unfinished == 0 && check(of: $0.part.name + ".censored") == nil
          ? nil : .init(text: "\(commas: $0.part.unfinished)")
      },
      column("available", "availability") { each in
        rangeOverSeeds(each.part.name + ".availability").map {
          .init(text: NumberFormat.percent($0.values.lowerBound))
        }
      },
      column("refused", "rejected") {
        $0.part.rejected == 0 && check(of: $0.part.name + ".rejected") == nil
          ? nil : .init(text: "\(commas: $0.part.rejected)")
      },
    ]
    let rows: [Part] = partsWithLatency
    let filled = columns.filter { column in rows.contains { column.cell($0) != nil } }
    return Table(rows, filled).whenTooWide(
      .split)
  }
}
