import NocturneDeterminism
import NocturneOutcomes

/// The main table of a page: the key figures of each case, each beside its bound.
struct KeyFigures {
  private typealias Row = (title: String, cell: (CaseReport) -> Table.Cell?)

  /// With more cases, each has a row and no longer a column.
  static let maxCaseColumns = 4

  private let cases: [CaseReport]
  /// The figures that are always shown, and those that have a bound, by their short names.
  private let usual: [String]
  private let bounded: [String]

  init(_ cases: [CaseReport]) {
    self.cases = cases
    let hasMedians: Bool = cases.allSatisfy {
      $0.milliseconds(of: "p50") != nil || $0.milliseconds(of: "mean") == nil
    }
    let own: [String] = cases.flatMap(\.furtherLatencies).flatMap { latency in
      ["p50", "max"].map { "\(latency.stage).\($0)" }
    }
    let usual: [String] =
      ["throughput"] + (hasMedians ? [] : ["mean"]) + ["p50", "p99", "max", "availability"]
      + own.withoutDuplicates.prefix(4)
    self.usual = usual
    bounded = cases.flatMap { item in item.figures.map { (item.shortName(of: $0.name), $0.isMet) } }
      .failedFirst(isMet: \.1).map(\.0).withoutDuplicates.filter {
        !(usual + [Outage.figure, "censored"]).contains($0)
      }
  }

  private var hasCaseColumns: Bool { cases.count <= Self.maxCaseColumns }
  private var maxBounded: Int { hasCaseColumns ? 6 : 2 }

  private var rows: [Row] {
    func row(_ figure: String) -> Row {
      (cases.title(ofFigure: figure), { $0.cell(ofFigure: figure) })
    }
    func text(_ title: String, _ value: @escaping (CaseReport) -> String?) -> Row {
      (title, { value($0).map { Table.Cell(text: $0) } })
    }
    let result: Row = (
      "result", { Table.Cell(text: $0.resultWord, emphasis: $0.isMet ? .none : .bad) }
    )
    let waits: [Row] =
      [("longest outage", \.outageCell), text("longest wait of a client", \.longestWaitText)]
      + (cases.contains { $0.load.unfinished > 0 || $0.check(of: "censored") != nil }
        ? [row("censored")] : [])
    let all: [Row] =
      (cases.count > 1 ? [result, text("violated", \.violatedNamesText)] : []) + usual.map(row)
      + waits + bounded.prefix(maxBounded).map(row)
      + (hasCaseColumns ? [] : [text("limited by") { $0.bottleneck?.resource }])
    return all.filter { row in cases.contains { row.cell($0) != nil } }
  }

  @Blocks var blocks: [Block] {
    let rows: [Row] = rows
    if hasCaseColumns {
      let columns: [Table.Column<Row>] = cases.map { item in
        Table.Column(title: cases.count > 1 ? item.name : "", isRightAligned: false) {
          $0.cell(item)
        }
      }
      Table(rows, [.left("", \.title)] + columns)
    } else {
      Table(cases, [.left("case", \.name)] + rows.map { .init(title: $0.title, cell: $0.cell) })
    }
    if bounded.count > maxBounded {
      Block.note("\(bounded.count - maxBounded, of: "further bound") under Verdicts.")
    }
  }
}

extension CaseReport {
  var resultWord: String { isMet ? "passed" : outcome.word }

  func check(of figure: String) -> MetricCheckResult? {
    figures.first { $0.name == figure }
  }

  /// Nil if there was no stall, and the scenario does not ask.
  fileprivate var outageCell: Table.Cell? {
    guard let outage = check(of: Outage.figure) == nil ? notableOutage : measured.outage else {
      return check(of: Outage.figure).map { bounded(Table.Cell(text: "none"), $0.name) }
    }
    let text: String =
      (outage.isOpen || check(of: Outage.figure)?.isLowerBound == true ? "≥ " : "")
      + NumberFormat.readable(outage.length)
    return bounded(Table.Cell(text: text), Outage.figure)
  }

  /// Nil unless a client has waited much longer during a fault than all clients together.
  fileprivate var longestWaitText: String? {
    guard let window = windowsByGap.first, let gap = window.longestGap,
      gap > max(measured.ordinaryWait, (measured.outage?.length ?? .zero) * 2)
    else { return nil }
    return window.lowerBoundPrefix + NumberFormat.readable(gap)
  }

  /// What is known of a percentile with too few samples: the side that decides its bound.
  func rangeText(of check: MetricCheckResult) -> String {
    let stage = String(check.name.prefix { $0 != "." })
    guard check.hasFewSamples, let low = highestKnownPercentile(of: stage)?.value,
      let high = metricValue(stage + ".max")?.value
    else { return "none" }
    if check.isUndecided { return "≥ " + NumberFormat.readable(Ticks(low)) }
    return check.isMet == check.limit.isUpper
      ? "≤ " + NumberFormat.readable(Ticks(high)) : "≥ " + NumberFormat.readable(Ticks(low))
  }

  /// A figure with its unit and its bound; nil if it has neither a value nor a bound.
  fileprivate func cell(ofFigure shortName: String) -> Table.Cell? {
    let isStatistic: Bool = LatencyRecord.statistics.contains(shortName)
    let name: String = isStatistic ? clientFigure(shortName) : shortName
    let check: MetricCheckResult? = check(of: name)
    // Without requests, there is no throughput to speak of.
    guard check != nil || name != "throughput" || measured.load.offered > 0 else { return nil }
    let shown = check ?? MetricCheckResult(name: name, unit: "", limit: .atLeast(0), in: self)
    guard let value = shown.value else {
      return check.map {
        bounded(Table.Cell(text: rangeText(of: $0)), name)
      }
    }
    let text: String =
      switch MetricUnit(rawValue: shown.unit) {
      case .microseconds: NumberFormat.readable(Ticks(value))
      case .perSecondMilli: NumberFormat.milliTo1Decimal(value) + "/s"
      case .partsPerBillion where (10_000_000..<990_000_000).contains(value):
        NumberFormat.percent(value / 1_000_000 * 1_000_000)
      default: NumberFormat.withUnit(value, unit: shown.unit)
      }
    return bounded(Table.Cell(text: (shown.isLowerBound ? "≥ " : "") + text), name)
  }

  /// Adds the bound that the scenario puts on a figure, if any.
  func bounded(_ cell: Table.Cell, _ figure: String) -> Table.Cell {
    guard let check = check(of: figure) else { return cell }
    var cell: Table.Cell = cell
    let word: String =
      check.isMet ? "meets" : check.isUndecided ? "undecided, needs" : "MISSED, needs"
    let relation: String = check.shortExpectedText.first?.isNumber == true ? "= " : ""
    cell.note = "\(word) \(relation)\(check.shortExpectedText)"
    if !check.isMet { cell.emphasis = .bad }
    return cell
  }
}

extension [CaseReport] {
  /// A figure in words, such as `p99 latency in eu-west-1`. Most counts keep their names.
  func title(ofFigure shortName: String) -> String {
    let words: [String] = shortName.split(separator: ".").map(String.init)
    guard words.count <= 2, let last = words.last else { return shortName }
    let noun: String? =
      switch last {
      case "p50": "median latency"
      case "max": "longest latency"
      case "min": "shortest latency"
      case "throughput", "availability": last
      case Outage.figure: "longest outage"
      case "censored": "unfinished requests"
      case "completed", "offered", "rejected": "\(last) requests"
      case "mean" where words.count == 2 && LatencyRecord.split(figure: shortName) == nil: nil
      case "mean": "mean latency"
      default: LatencyRecord.percentiles.first { $0.name == last }.map { "\($0.title) latency" }
      }
    guard let noun else { return shortName }
    let isOwn: Bool = allSatisfy { $0.load.offered == 0 }
    guard words.count == 2 else {
      let stage: String? = isOwn ? lazy.compactMap(\.measured.mainLatency?.stage).first : nil
      return noun + (noun.hasSuffix("latency") ? stage.map { " of '\($0)'" } ?? "" : "")
    }
    let part: RunPart? = lazy.compactMap { $0.measured.part(named: words[0]) }.first
    return "\(noun) \(part?.phrase ?? "of '\(words[0])'")"
  }
}
