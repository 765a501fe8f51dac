import Determinism
import Outcomes

// The detailed section for one case.
extension TextReport {
  mutating func appendCaseSection(_ index: Int) {
    let item = report.cases[index]
    if report.cases.count > 1 {
      appendLines()
      let title = "── Case \(index + 1) of \(report.cases.count): \(Text.printable(item.name)) "
      appendLines(
        title + String(repeating: "─", count: max(Text.width - Text.displayWidth(title), 0)))
    }
    appendParameterSection(item)
    appendScenarioValueTable(item.drawn, title: "Drawn from the seed")
    appendScenarioValueTable(item.computed, title: "Derived from other fields")
    appendVerdictSection(item)
    if !item.specs.isEmpty { appendLines([""] + item.specs.detailedLines) }
    appendExpectedMetricsTable(item)
    appendPaperFigures(item)
    appendLatencyTable(item)
    appendRequestCountTable(item)
    appendMessageCountTable(item)
    appendFaultTable(item)
    appendRunStatistics(item)
    appendPerSeedTable(item)
    appendLines()
    if !item.digest.isEmpty { appendLines("digest: \(item.digest)") }
    if !item.digest.isEmpty, item.runs > 1 {
      let runs = NumberFormat.withCommas(item.runs)
      appendLines(
        "    of all \(runs) runs in the order of their seeds; this command repeats one of them:")
    }
    if !item.replay.isEmpty { appendLines("replay: \(item.replay)") }
  }

  private mutating func appendParameterSection(_ item: CaseReport) {
    // Skip the parameters if the case's name already lists them.
    let listed = item.parameters.map { "\($0.name)=\($0.value)" }.joined(separator: ",")
    if item.parameters.isEmpty || listed == item.name { return }
    let text = item.parameters.map { "\($0.name) = \($0.value)" }.joined(separator: ", ")
    appendLines()
    appendLines(Text.wrapped("with " + text, hanging: 2))
  }

  private mutating func appendScenarioValueTable(_ values: [ScenarioFieldValue], title: String) {
    if values.isEmpty { return }
    var table = TextTable([.left("field"), .left("value")])
    table.rows = values.map { [Text.printable($0.path), Text.printable($0.value)] }
    appendTable(title, table)
  }

  private mutating func appendExpectedMetricsTable(_ item: CaseReport) {
    if item.figures.isEmpty { return }
    var table = TextTable([.left("figure"), .right("value"), .right("expected"), .left("met")])
    table.rows = item.figures.map {
      [
        Text.printable($0.name), Self.formatMetricValue($0), Self.formatExpectedRange($0),
        $0.isMet ? "yes" : "NO",
      ]
    }
    appendTable(item.runs > 1 ? "Expected figures, counts per run" : "Expected figures", table)
  }

  static func formatMetricValue(_ figure: MetricCheckResult) -> String {
    guard let value = figure.value else {
      return figure.hasFewSamples ? "unknown (too few samples)" : "none"
    }
    return (figure.isLowerBound ? "≥ " : "") + NumberFormat.withUnit(value, unit: figure.unit)
      + (figure.isUndecided ? " so far" : "")
  }

  static func formatExpectedRange(_ figure: MetricCheckResult) -> String {
    formatExpectedRange(figure.limit, unit: figure.unit)
  }

  static func formatExpectedRange(_ limit: MetricBound, unit: String) -> String {
    let value = NumberFormat.withUnit(limit.expected, unit: unit)
    return switch limit {
    case .equal(_, 0): value
    case .equal(_, let tolerance): "\(value) ± \(NumberFormat.withUnit(tolerance, unit: unit))"
    case .atLeast: "≥ \(value)"
    case .atMost: "≤ \(value)"
    case .above: "> \(value)"
    case .below: "< \(value)"
    }
  }

  private mutating func appendLatencyTable(_ item: CaseReport) {
    if item.latencies.isEmpty { return }
    var table = TextTable(
      [.left("stage"), .right("count"), .right("min")]
        + LatencyRecord.percentiles.map { .right($0.title) } + [.right("max")])
    for latency in item.latencies + item.details {
      let percentiles = LatencyRecord.percentiles.map {
        latency.percentileIfEnoughSamples($0.percentile)
      }
      let times = [latency.all.min] + percentiles + [latency.all.max]
      table.rows.append(
        [Text.printable(latency.stage), NumberFormat.withCommas(latency.histogram.count)]
          + times.map {
            $0.map { latency.lowerBoundPrefix + NumberFormat.milliTo3Decimals($0) } ?? "-"
          })
    }
    if table.width + 2 > Text.width { table = table.transposed }
    let hasFewSamples = item.latencies.contains { latency in
      LatencyRecord.percentiles.contains { latency.percentileIfEnoughSamples($0.percentile) == nil }
    }
    appendTable(
      "Latency in ms, from the instant when the request was due"
        + (hasFewSamples ? " (-: too few samples)" : ""), table)
  }

  private mutating func appendRequestCountTable(_ item: CaseReport) {
    if item.load.offered == 0, item.latencies.isEmpty { return }
    let load = item.load
    var table = TextTable(
      [
        "offered", "admitted", "completed", "refused", "unfinished",
        "per second \(item.windowText)",
      ]
      .map { .right($0) })
    table.rows = [
      [load.offered, load.admitted, load.completed, load.rejected, load.unfinished]
        .map { NumberFormat.withCommas($0) } + [NumberFormat.milliTo3Decimals(item.perSecondMilli)]
    ]
    appendTable("Requests, \(Text.printable(item.loadModel)) loop", table)
    let notes =
      (item.refusals.isEmpty && load.missed == 0 ? [] : [item.requestsText]) + item.counterTexts
      + item.gaugeTexts
      + [item.availabilityText].compactMap(\.self)
    for note in notes + (item.bottleneckText.map { ["limited by \($0)"] } ?? []) {
      appendLines(Text.wrapped(note, indent: 2, hanging: 4))
    }
  }

  private mutating func appendMessageCountTable(_ item: CaseReport) {
    let messages = item.messages
    if messages.sent == 0 { return }
    var table = TextTable([.left("message"), .right("sent"), .right("delivered"), .right("bytes")])
    table.rows = messages.byType.map {
      [Text.printable($0.label)]
        + [$0.sent, $0.delivered, $0.bytes].map { NumberFormat.withCommas($0) }
    }
    if messages.byType.count != 1 {
      table.rows.append(
        ["in all"]
          + [messages.sent, messages.delivered, messages.bytes].map { NumberFormat.withCommas($0) })
    }
    appendTable("Messages: " + item.messagesText, table)
  }

  private mutating func appendFaultTable(_ item: CaseReport) {
    if item.faults.isEmpty {
      appendLines()
      return appendLines("Faults: none")
    }
    var table = TextTable(
      [.left("fault"), .right("requested"), .right("injected"), .right("effective")])
    table.rows = item.faults.map {
      [Text.printable($0.kind)]
        + [$0.requested, $0.injected, $0.effective].map { NumberFormat.withCommas($0) }
    }
    appendTable("Faults", table)
    for gap in item.gapTexts {
      appendLines(Text.wrapped("longest gap: " + gap, indent: 2, hanging: 4))
    }
    appendLines()
  }

  private mutating func appendRunStatistics(_ item: CaseReport) {
    if let modes = item.modesText { appendLines(Text.wrapped("Modes: " + modes, hanging: 2)) }
    let crypto = item.crypto
    if crypto != SignatureCounts() {
      appendLines(
        "Cryptography: \(NumberFormat.pluralised(crypto.signs, "signature")) made, "
          + "\(NumberFormat.pluralised(crypto.verifies, "verification")), "
          + "\(NumberFormat.withCommas(crypto.distinct)) of them distinct")
    }
    let head = item.runs == 1 ? "Run" : NumberFormat.pluralised(item.runs, "run")
    let text =
      "\(head): \(NumberFormat.pluralised(item.events, "event")) in "
      + "\(NumberFormat.milliseconds(item.virtualUs)) of virtual time, longest queue of a node "
      + NumberFormat.withCommas(item.longestQueue) + Self.describe(item.endings)
    appendLines(Text.wrapped(text, hanging: 2))
    appendLines(
      "Memory: \(NumberFormat.withCommas(item.memory.peak)) bytes at peak; the history takes "
        + "\(NumberFormat.withCommas(item.memory.history)) bytes")
  }

  private static func describe(_ endings: [CaseReport.EndReasonCount]) -> String {
    guard let first = endings.first else { return "" }
    if endings.count == 1 { return "; ended " + describe(first.ending) }
    return "; ended "
      + endings.map { "\(NumberFormat.withCommas($0.runs)) \(describe($0.ending))" }.joined(
        separator: ", ")
  }

  private static func describe(_ ending: RunRecord.EndReason) -> String {
    switch ending {
    case .quiet: "with no events left"
    case .duration: "after the scenario's duration"
    case .schedule: "after the schedule"
    case .eventLimit: "at the limit on events"
    case .timeLimit: "at the limit on virtual time"
    case .memoryLimit: "at the limit on memory"
    case .nodeFailure: "when a node aborted or hung"
    }
  }

  private mutating func appendPerSeedTable(_ item: CaseReport) {
    if item.listedSeeds.isEmpty || item.runs <= 1 { return }
    var table = TextTable(
      [.right("seed"), .left("met"), .right("events"), .right("virtual ms"), .left("digest")])
    table.rows = item.listedSeeds.prefix(Self.maxListLength).map {
      [
        String($0.seed), $0.isMet ? "yes" : "NO", NumberFormat.withCommas($0.events),
        NumberFormat.milliTo3Decimals($0.virtualUs), Text.truncated($0.traceDigest, to: 17),
      ]
    }
    let failing = NumberFormat.withCommas(item.listedSeeds.count { !$0.isMet })
    appendTable(
      "Seeds: \(failing) of \(NumberFormat.withCommas(item.runs)) miss an expectation by themselves",
      table)
    if item.listedSeeds.count > Self.maxListLength {
      appendLines(
        "  … and \(NumberFormat.withCommas(item.listedSeeds.count - Self.maxListLength)) more in result.json"
      )
    }
  }
}
