import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

/// The blocks about one case, by topic.
struct CaseTopics {
  let item: CaseReport
  /// The index of the case in the JSON report.
  let index: Int
  /// Whether the report has no other case.
  let isOnlyCase: Bool

  private func path(_ rest: String) -> String { "cases/\(index)/\(rest)" }

  // MARK: Verdicts

  @Blocks var verdicts: [Block] {
    if !isOnlyCase { item.headlines.blocks(atMost: FullReport.maxListLength) }
    Block.section("Properties: " + item.verdictCountsText, isOpen: !item.notable.isEmpty) {
      if let text = item.measured.ignoredFactsText { Block.paragraph("Note: \(text).") }
      if ![item].progressText.isEmpty { Block.paragraph("Progress: \([item].progressText).") }
      (describeLacks(item.measured.lacks) + describeUnmatched(item.unmatchedPatterns)
        + item.faultScope.unseen
        + [item.measured.excusedPanic].compactMap { $0.map(describeExcusedPanic) }).map {
          Block.paragraph("Not covered: \($0).")
        }
      if !item.measured.spinPlaces.isEmpty {
        Block.paragraph("Note: \(describeSpins(at: item.measured.spinPlaces)).")
      }
      item.properties.map(describe)
    }
    Block.gap
    item.specs.detailedRows
    item.figures.table(
      title: item.runs > 1 ? "Expected figures, counts per run" : "Expected figures")
  }

  private func describe(_ property: PropertySummary) -> Block {
    .item(property.verdict.line(for: property.name), isOpen: property.isNotable, indent: 4) {
      let result = property.isExpected ? "met" : "NOT MET"
      let tla = property.tla.map { " · TLA+ \($0)" }
      Block.paragraph(property.meaning)
      Block.paragraph("expected \(property.expectation.detailedText): \(result)\(tla ?? "")")
      for failure in property.bySignature {
        evidence(for: failure).map { Block.paragraph($0) }
        Block.indented { Block.lines(failure.result.drawing) }
        if !failure.isExpected || failure.verdict == .violated, let replay = failure.replay,
          replay != item.replay
        {
          Block.line(replay)
        }
      }
      if let log = ServerLog(property.past) {
        Block.lines(log.texts)
      } else if let past = property.past {
        Block.paragraph(past.title)
        let steps = past.steps.preferringFacts(in: property.result.violation?.explanation ?? "")
        Block.trace(ExampleTrace(events: steps, violatingSteps: past.violating))
      }
    }
  }

  private func evidence(for property: PropertySummary) -> [String] {
    let seed = property.firstSeed.map { "seed \($0)" } ?? "no seed"
    let isOne = item.runs <= 1
    let obligation = property.result.obligation?.firstLine
    switch property.verdict {
    case .holds: return []
    case .presumablyHolds: return ["not violated so far"]
    case .vacuous: return ["no run has exercised it"]
    case .inconclusive, .notFound:
      if item.runs == 0 { return ["not checked"] }
      return [item.cause(of: property.result) + (isOne ? "" : " in \(seed)")]
    case .presumablyViolated:
      return [
        "still pending at the end\(isOne ? "" : " of \(seed)"): \(obligation ?? "an obligation")"
      ]
    case .violated:
      let share = "in \(commas: property.violations) of \(item.runs, of: "run"), first in \(seed)"
      guard let violation = property.result.violation else { return [isOne ? "violated" : share] }
      let time = NumberFormat.milliseconds(violation.microseconds)
      let place = "at step \(commas: violation.step), \(time): \(violation.sentence)"
      return [violation.headline, isOne ? place : "\(share) \(place)"].compactMap(\.self)
    }
  }

  // MARK: Latency and throughput

  @Blocks var latency: [Block] {
    let client = item.load.completed > 0 ? item.measured.clientLatency : nil
    Block.page {
      if client == nil, item.load.offered > 0 { Block.note("No request completed.") }
      Block.columns {
        // The first screen of a single case has the plot of its main latency.
        if !isOnlyCase, let plot = item.waitPlot { plot }
        // The chapter on modes draws the rate under its bands.
        if item.load.offered > 0, item.modes?.bands.contains(where: { !$0.spans.isEmpty }) != true {
          item.ratePlot
        }
        if isOnlyCase, let client, let plot = item.percentilePlot(client) { plot }
        for own in item.furtherLatencies {
          if let plot = LatencyOverTime(own, in: item)?.plot { plot }
        }
      }
    }
    if !item.measured.wholeLatencies.isEmpty {
      let start = item.load.offered > 0 ? ", from the instant when the request was due" : ""
      Block.section("Latency in ms" + start) {
        percentileTable
        if let client { latencyNote(client) }
      }
    }
    parts
    if let client { latencyDetails(client) }
  }

  /// The figures of each part of the run.
  @Blocks var parts: [Block] {
    if !item.parts.isEmpty {
      let title = "The parts of the run" + (isOnlyCase ? "" : ", in case \(item.name)")
      Block.section(title, isOpen: item.parts.count <= 30) {
        item.partTable
        Block.indented {
          Block.note(
            "A part's requests count whenever they complete. Only req/s counts what completed in the part's time."
          )
        }
      }
    }
  }

  private var percentileTable: Table {
    func time(_ title: String, _ key: String, _ value: @escaping (LatencyRecord) -> UInt64?)
      -> Table.Column<LatencyRecord>
    {
      .init(title: title) { stage in
        value(stage).map {
          item.bounded(
            .milli($0, prefix: stage.lowerBoundPrefix, key: key), "\(stage.stage).\(key)")
        }
      }
    }
    var columns: [Table.Column<LatencyRecord>] = [
      .left("stage", \.stage), .count("count", \.histogram.count), time("min", "min", \.all.min),
    ]
    columns += LatencyRecord.percentiles.map { name, title, percentile in
      time(title, name) { $0.percentileIfEnoughSamples(percentile) }
    }
    columns += [time("max", "max", \.all.max), time("mean", "mean", \.mean)]
    // Nodes that only measure their own latencies have no use for the stages of a request.
    let rows = item.measured.wholeLatencies.filter {
      item.load.offered > 0 || item.measured.mainLatency == nil || !$0.all.isEmpty
    }
    return Table(rows, path: { path("latencyUs/\($1.stage)") }, columns)
      .whenTooWide(.transpose)
  }

  private func latencyNote(_ client: LatencyRecord) -> Block {
    let bound = " Unfinished requests count with the time waited so far, so these are lower bounds."
    return Block.indented {
      Block.note(
        "A client waits for '\(client.stage)'. A dash means that fewer than ten samples are above the percentile."
          + (client.unfinished.isEmpty ? "" : bound))
    }
  }

  @Blocks private func latencyDetails(_ client: LatencyRecord) -> [Block] {
    let intervals = LatencyRecord.percentiles.enumerated().compactMap { index, percentile in
      item.confidenceInterval(ofPercentile: index).map { (of: percentile, ends: $0) }
    }
    Block.columns {
      Block.page { if !isOnlyCase, let plot = item.percentilePlot(client) { plot } }
      Block.stack {
        Block.gap
        phaseTable(requests: max(client.histogram.count, 1))
        [item].premiseRows
        Block.row("busy", item.hardwareTexts.joined(separator: ", "))
        Block.gap
        Table(
          intervals, path: { path("intervalsUs/\($1.of.name)") },
          [
            .left("95 % interval over seeds", \.of.title),
            .init(title: "from") { .milli($0.ends.lowerBound, key: "0") },
            .init(title: "to") { .milli($0.ends.upperBound, key: "1") },
          ])
      }
    }
  }

  /// The mean time of each phase. The phases of a group follow their sum.
  private func phaseTable(requests: UInt64) -> Table {
    typealias Row = (group: String, phase: String, time: UInt64)
    let phases = item.phases.map { phase -> Row in
      let names = phase.name.split(separator: ": ", maxSplits: 1).map(String.init)
      return names.count == 2 ? (names[0], names[1], phase.value) : (phase.name, "", phase.value)
    }
    let rows = phases.map(\.group).withoutDuplicates.flatMap { group -> [Row] in
      let own = phases.filter { $0.group == group }
      return [(group, "", own.reduce(0) { $0 &+ $1.time })]
        + own.filter { !$0.phase.isEmpty }.map { ("", $0.phase, $0.time) }
    }
    let longest = Double(max(rows.map(\.time).max() ?? 1, 1))
    var columns: [Table.Column<Row>] = [
      .left("where the time goes", \.group), .init(title: "mean ms") { .milli($0.time / requests) },
      .init(title: "", isRightAligned: false) { .init(text: "", bar: Double($0.time) / longest) },
    ]
    if rows.contains(where: { !$0.phase.isEmpty }) {
      columns.insert(.left("phase", \.phase), at: 1)
    }
    return Table(rows, columns)
  }

  @Blocks var throughput: [Block] {
    let load = item.load
    Block.gap
    if load.offered > 0 {
      let limit = item.bottleneckText.map { ", limited by \($0)" } ?? ""
      let rate = NumberFormat.milliTo3Decimals(item.perSecondMilli)
      Block.paragraph("\(rate) requests a second \(item.windowText)\(limit).", .strong)
      Table(
        [load], path: { _, _ in path("load") },
        [
          .left("loop") { _ in item.loadModel }, .count("offered", \.offered),
          .count("admitted", \.admitted), .count("completed", \.completed),
          .count("refused", key: "rejected", \.rejected),
          .count("unfinished", key: "censored", \.unfinished),
        ])
    }
    if !item.refusals.isEmpty || load.missed + load.errors > 0 {
      Block.row("requests", item.requestsText)
    }
    Block.row("available", item.availabilityText ?? "")
    if item.decisions > 0 {
      let sent = item.messages.sent / item.decisions
      let bytes = item.messages.bytes / item.decisions
      Block.row("a decision", "\(sent, of: "message") and \(bytes, of: "byte")")
    }
    Block.row("modes", item.modesText ?? "")
    Block.rows("nodes", item.counterTexts)
    Block.rows("gauges", item.gaugeTexts)
    Block.section("Messages: " + item.messagesText, isOpen: false) {
      Table(
        item.messages.byType, path: { index, _ in path("messages/byType/\(index)") },
        [
          .left("message", \.label), .count("sent", \.sent), .count("delivered", \.delivered),
          .count("bytes", \.bytes),
        ])
      let total =
        "\(commas: item.messages.delivered) delivered, \(item.messages.bytes, of: "byte") sent"
      Block.indented { Block.note("in all: " + total) }
    }
  }

  // MARK: Faults and runs

  @Blocks var faults: [Block] {
    Block.gap
    Block.note(item.faults.isEmpty ? "Faults: none" : "Faults")
    Block.paragraph(item.stallSentence ?? "")
    Block.columns {
      Table(
        item.faults, path: { index, _ in path("faults/\(index)") },
        [
          .left("fault", \.kind), .count("requested", \.requested), .count("injected", \.injected),
          .count("effective", \.effective),
        ])
      Block.stack {
        Block.gap
        Table(
          item.windows ?? [], path: { index, _ in path("faultWindows/\(index)") },
          [
            .left("fault") { "\($0.kind): \($0.nodes)" }, .left("when", \.timeText),
            .init(title: "longest gap in ms", cell: \.gapCell),
            .init(title: "ms to recover", cell: \.recoveryCell),
          ])
      }
    }
  }

  /// The inputs and the sizes of the runs, and the command that repeats one.
  @Blocks var runs: [Block] {
    Block.gap
    let crypto = item.crypto
    let memory = item.memory
    Block.row("with", item.parameters.map { "\($0.name) = \($0.value)" }.joined(separator: ", "))
    [item].setupRows()
    Block.row(
      item.runs == 1 ? "run" : "runs",
      """
      \(item.events, of: "event") in \(NumberFormat.milliseconds(item.virtualUs)) of virtual time, \
      longest queue of a node \(commas: item.longestQueue)\(item.endingsText)
      """)
    if crypto != SignatureCounts() {
      let verified =
        "\(crypto.verifies, of: "verification"), \(commas: crypto.distinct) of them distinct"
      Block.row("signatures", "\(commas: crypto.signs) made, " + verified)
    }
    Block.row(
      "memory",
      "\(commas: memory.peak) bytes at peak; the history takes \(commas: memory.history) bytes")
    for (title, values) in [
      ("Drawn from the seed", item.drawn), ("Derived from other fields", item.computed),
    ]
    where !values.isEmpty {
      Block.section(title, isOpen: false) {
        Table(values, [.left("field", \.path), .left("value", \.value)])
      }
    }
    if !item.listedSeeds.isEmpty, item.runs > 1 { seedTable }
    Block.gap
    let scope =
      "    This digest covers all \(commas: item.runs) runs in seed order. The command below repeats one of them."
    let digest =
      item.digest.isEmpty ? [] : ["digest: \(item.digest)"] + (item.runs > 1 ? [scope] : [])
    Block.lines(digest + (item.replay.isEmpty ? [] : ["replay: \(item.replay)"]))
  }

  private var seedTable: Block {
    let seeds = item.listedSeeds
    let limit = FullReport.maxListLength
    let share = "\(commas: seeds.count { !$0.isMet }) of \(commas: item.runs)"
    return .section("Seeds: \(share) miss an expectation when checked alone", isOpen: false) {
      Table(
        seeds.prefix(limit),
        [
          .right("seed") { "\($0.seed)" }, .left("met") { $0.isMet ? "yes" : "NO" },
          .count("events", \.events), .init(title: "virtual ms") { .milli($0.virtualUs) },
          .left("digest") { Text.truncated($0.traceDigest, to: 17) },
        ])
      Block.indented { Block.more(seeds.count - limit, " in result.json") }
    }
  }
}

extension CausalPast {
  fileprivate var title: String {
    let whole = UInt64(steps.count) + noEffectCount + truncatedCount
    let hidden = [(noEffectCount, "that changed nothing"), (truncatedCount, "that came earlier")]
      .filter { $0.0 > 0 }.map { "\(commas: $0.0) \($0.1)" }.joined(separator: ", ")
    return "causal history: \(commas: whole) of the \(commas: events) events until then"
      + (hidden.isEmpty ? "" : "; not shown: " + hidden)
  }
}

extension FaultWindow {
  fileprivate var timeText: String {
    let end = until == .never ? "the end" : NumberFormat.seconds(until.microseconds)
    return "\(NumberFormat.seconds(from.microseconds)) to \(end)"
  }

  fileprivate var gapCell: Table.Cell? {
    longestGap.map { .milli($0.microseconds, prefix: lowerBoundPrefix, key: "longestGapUs") }
  }

  fileprivate var recoveryCell: Table.Cell? {
    if recovery == .never { return .init(text: "not by the end", emphasis: .bad) }
    if recovery == .zero { return .init(text: "no backlog at its end") }
    return recovery.map { .milli($0.microseconds, key: "recoveryUs") }
  }
}

extension CaseReport {
  fileprivate var endingsText: String {
    let parts = endings.map { count in
      let reason =
        switch count.ending {
        case .quiet: "with no events left"
        case .duration: "after the scenario's duration"
        case .schedule: "after the schedule"
        case .eventLimit: "at the limit on events"
        case .timeLimit: "at the limit on virtual time"
        case .memoryLimit: "at the limit on memory"
        case .nodeFailure: "when a node aborted or hung"
        case .violation: "at the violation"
        }
      return endings.count == 1 ? reason : "\(commas: count.runs) \(reason)"
    }
    return parts.isEmpty ? "" : "; ended " + parts.joined(separator: ", ")
  }
}
