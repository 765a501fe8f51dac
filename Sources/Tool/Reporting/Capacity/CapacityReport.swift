import NocturneDeterminism
import NocturneOutcomes

/// The result of `capacity`, as text, as a page and as JSON.
package struct CapacityReport: HasRequirements {
  /// The scenario and its settings, without cases.
  private let outline: RunReport
  package var cases: [CaseCapacity] = []
  /// The doubts that belong to no case.
  package var gaps: [Requirement] = []

  package init(of outline: RunReport) { self.outline = outline }

  package var requirements: [Requirement] { cases.map(\.requirement) + gaps }
  /// The whole report, with every load that was tried.
  package var text: String { blocks.text }

  package var html: String { blocks.html(title: title) }

  package var json: JSONObject {
    [
      "scenario": outline.scenario, "scenarioDigest": outline.scenarioDigest,
      "variant": outline.variant, "met": isMet, "cases": cases, "notChecked": unchecked,
    ]
  }

  private var subject: String { ([outline.scenario] + outline.settings).joined(separator: ", ") }
  private var title: String { "The capacity of " + subject }
  private var reports: [CaseReport] { cases.compactMap { ($0.best ?? $0.probes.first)?.report } }

  /// The answer on one screen. `command` repeats the search, without `--precision`.
  package func summary(command: String) -> String {
    var screen = Screen(word: outcome.word, subject: subject, gist: gaps.first?.reason ?? "")
    screen.evidence = cases.flatMap { $0.answer(isWhole: cases.count == 1) }
    screen.scope = scope + reports.map(\.faultScope).rows(assumingIn: 2)
    screen.ending = ending(command: command)
    return screen.text
  }

  private func ending(command: String) -> [String] {
    if isMet, let widest = cases.compactMap(\.precision).max(), widest > 10 {
      return ["next: \(command) --precision \(Int(min(widest / 2, 10)))"]
    }
    let replay = cases.failedFirst { $0.requirement.result == .met }.compactMap(\.replay).first
    let next =
      if outcome == .inconclusive, gaps.first?.subject == "the search" {
        "let the search finish: " + command
      } else if isMet {
        "put your own delays and costs in the scenario, then plan with the interval's lower end"
      } else { String?.none }
    return [replay.map { "replay: " + $0 }, next.map { "next: " + $0 }].compactMap(\.self)
  }

  @Blocks private var scope: [Block] {
    reports.premiseRows
    let unused = reports.flatMap { item in
      item.figureChecks.filter { !item.latencyBounds.contains($0) }.map {
        "'expect.\($0.name)'"
      }
    }
    Block.list(
      "not covered",
      ["real hardware: all times follow from the scenario's delays and costs"]
        + unused.withoutDuplicates, separator: "; ")
  }

  @Blocks private var blocks: [Block] {
    Block.chapter("answer", "") {
      Block.title(title)
      gaps.map { Block.paragraph("INCONCLUSIVE, because \($0.reason).", .unmet) }
      cases.flatMap { $0.answer(isWhole: true) }
      Block.gap
      scope
      Block.page {
        Block.columns {
          Block.stack { reports.setupBlocks(withLoad: false) }
          for item in cases.prefix(FullReport.maxCases) { item.plot }
        }
        Block.paragraph(outline.about, hanging: 0)
      }
    }
    Block.chapter("loads", "Loads") { cases.map(\.table) }
    Block.chapter("again", "Reproduce") {
      reports.map(\.faultScope).rows
      Block.gap
      Block.lines(cases.compactMap(\.replay).map { "replay: " + $0 })
    }
  }
}

extension CaseCapacity: JSONRecord {
  package var json: JSONObject {
    let range: JSONObject = ["from": seeds.first, "to": seeds.last, "count": seeds.count]
    let isMet = requirement.result == .met
    return [
      "case": name, "seeds": range, "met": isMet, "perSecondMilli": capacity?.perSecondMilli,
      "limitedBy": withFreeClients?.limit ?? bottleneck?.resource, "replay": replay,
      "clients": clients, "loads": probes,
      "intervalPerSecondMilli": interval.map {
        [$0.lowerBound, $0.upperBound].map { UInt64(min($0 * 1_000, 9e15)) }
      },
    ]
  }

  fileprivate var replay: String? {
    failure?.report.replay ?? (best ?? (highestTolerable == nil ? nearestMiss : excess))?.command
  }
  private var reports: [CaseReport] { probes.map(\.report) }
  private var prefix: String { name == "default" ? "" : name + ": " }

  private var boundsText: String {
    (reports.first?.latencyBounds ?? []).map {
      "\($0.name) \($0.shortExpectedText)"
    }.joined(separator: " and ")
  }

  @Blocks fileprivate func answer(isWhole: Bool) -> [Block] {
    Block.gap
    if let failure {
      Block.paragraph("\(prefix)FAILED \(failure.clause).", .unmet)
    } else if requirement.result == .inconclusive {
      let known = best.map { " \($0.loadText) requests/s meet \(boundsText)." } ?? ""
      Block.paragraph("\(prefix)INCONCLUSIVE, because \(requirement.reason).\(known)", .unmet)
    } else if let best, let excess {
      Block.paragraph("\(prefix)\(best.loadText) requests/s with \(boundsText)", .met)
      Block.row(
        "interval", intervalText + ", from \(seeds.count, of: "seed") held for \(best.heldText)")
      Block.row("limited by", limitText(at: excess))
      Block.row("clients", clientsText)
      if isWhole {
        Block.row("beyond it", excess.clause)
        best.report.timeRow
      }
      if let lower = probes.last(where: { $0.rate < best.rate && !$0.status.isTolerable }) {
        Block.row("but below", lower.clause)
      }
      if best.report.load.errors > 0 { Block.row("requests", best.report.requestsText) }
      Block.row("events", eventsText(of: best.report))
    } else if let nearest = nearestMiss, let lowest = probes.first, let highest = probes.last {
      Block.paragraph(
        "\(prefix)NO LOAD meets \(boundsText). The search tried \(probes.count, of: "load") from \(lowest.loadText) to "
          + "\(highest.loadText)/s. The nearest miss: \(nearest.clause).", .unmet)
      Block.row("limited by", clientLimitText)
      if nearest.status == .slow, nearest.report.load.errors > 0 {
        Block.row("requests", nearest.report.requestsText)
      }
    }
  }

  /// Nil if the load that meets the bounds may only be that of the clients.
  private var capacity: LoadProbe? { if case .possible = clientLimit { nil } else { best } }

  /// Empty if the scenario has chosen its lanes.
  private var clientsText: String {
    guard case .none(let written) = clientLimit else { return "" }
    return clients == written
      ? "\(commas: clients), as in the scenario; more would not help"
      : "\(commas: clients), raised from \(written) until more clients made no difference"
  }

  /// Empty unless Nocturne's clients are the reason why no load meets the bounds.
  private var clientLimitText: String {
    guard let (limit, settings, probe) = withFreeClients else { return "" }
    return
      "the \(limit == Bottleneck.throttle ? "congestion control" : limit) of Nocturne's clients: "
      + "with \(settings.joined(separator: " and ")), \(probe.loadText)/s meet the bound"
  }

  private var intervalText: String {
    guard let interval else { return "unknown with a single seed or a bound on a maximum" }
    // Rounded outwards, to about three digits.
    let scale: Double = interval.upperBound >= 200 ? 1 : interval.upperBound >= 10 ? 10 : 1_000
    let low = NumberFormat.decimal((interval.lowerBound * scale).rounded(.down) / scale)
    let high =
      interval.upperBound.isFinite
      ? "to " + NumberFormat.decimal((interval.upperBound * scale).rounded(.up) / scale) : "or more"
    return "\(low) \(high) requests/s (95 % confidence)"
  }

  /// How the measured requests differ from what the reader may assume.
  private func eventsText(of report: CaseReport) -> String {
    let load = report.measured.load
    let total = eventCounts.reduce(0, +)
    let senders = max(eventCounts.count { $0 > 0 }, 1)
    let perClient = Int(load.offered / max(report.runs, 1)) / senders
    let sent = eventCounts.reduce(0) { $0 + min($1, perClient) }
    var parts = sent < total ? ["a run sends only about \(sent) of the \(total) events"] : []
    let discarded = report.measured.counters.filter { $0.name == "discarded" }.reduce(0) {
      $0 + $1.value
    }
    if discarded > 0 {
      parts.append(
        "the application discarded \(commas: discarded) of \(commas: load.offered), "
          + "which count as served")
    }
    return parts.joined(separator: "; ")
  }

  private func limitText(at excess: LoadProbe) -> String {
    if let bottleneck {
      let proof = "; with parameters.congestionControl=false, \(excess.loadText)/s meet the bound"
      return excess.report.describe(bottleneck) + (isThrottled == true ? proof : "")
    }
    let longest = excess.report.phases.max { $0.value < $1.value }
    return "no saturated resource" + (longest.map { "; the longest phase is '\($0.name)'" } ?? "")
  }

  fileprivate var plot: Plot {
    let figures = reports.plottedLatencies
    let bounded = best.map { best in
      best.report.latencyBounds.map { best.report.shortName(of: $0.name) }
    }
    let lines = figures.map { figure in
      Plot.Line(
        name: figure,
        points: probes.map { probe in probe.report.milliseconds(of: figure).map { (probe.load, $0) }
        },
        highlightedIndex: bounded?.contains(figure) == true
          ? probes.firstIndex { $0.rate == best?.rate } : nil)
    }
    var plot = Plot(
      title: prefix + "Latency in ms", xTitle: "offered requests per second", lines: lines,
      allowsLogScale: true)
    if let first = excessive.first, requirement.result == .met {
      plot.bands = [("too much", first.load, .infinity)]
    }
    return plot.withBounds(on: figures, of: reports)
  }

  fileprivate var table: Block {
    var columns: [Table.Column<LoadProbe>] = [.right("requests/s", \.loadText)]
    for figure in reports.plottedLatencies {
      columns.append(
        .right(figure) { probe in
          probe.report.milliseconds(of: figure).map {
            (probe.report.measured.clientLatency?.lowerBoundPrefix ?? "")
              + NumberFormat.milliTo1Decimal(UInt64(($0 * 1_000).rounded()))
          }
        })
    }
    if probes.contains(where: { $0.held != probes[0].held }) {
      columns.append(.right("held for", \.heldText))
    }
    columns += [.left("result", \.status.rawValue), .left("time saturated", \.saturationText)]
    return .section("\(prefix)Latency in ms, seeds \(seeds)") {
      Table(probes, columns)
      Block.lines(probes.compactMap(\.status.legend).withoutDuplicates)
    }
  }
}

extension LoadProbe.Status {
  fileprivate var legend: String? {
    let meaning: String? =
      switch self {
      case .met, .failed: nil
      case .fewSamples: "too few requests to check a bound"
      case .unchecked: "a fault or a property was not exercised"
      case .slow: "a latency is above its bound"
      case .late: "a liveness property is not met"
      case .unfinished: "a request had no answer when the run ended"
      case .shed: "a request was refused"
      case .backlog: "the latency kept rising when the load was held for longer"
      case .stopped: "a limit or Ctrl-C ended the runs"
      }
    return meaning.map { "  \(rawValue): \($0)" }
  }
}

extension LoadProbe: JSONRecord {
  package var json: JSONObject {
    [
      "perSecondMilli": perSecondMilli, "status": status.rawValue, "figures": report.latencyBounds,
      "latencyUs": JSONObject(report.measured.latencies) { ($0.stage, $0) }, "replay": command,
      "heldUs": held.microseconds,
    ]
  }

  fileprivate var loadText: String { NumberFormat.decimal(load) }
  fileprivate var heldText: String { NumberFormat.decimal(Double(held.microseconds) / 1e6) + " s" }

  fileprivate var saturationText: String? {
    let parts = report.busy.map(\.name).withoutDuplicates.compactMap(report.measured.saturation)
      .filter { $0.percent > 0 }.map { "\($0.resource) \($0.percent) %" }
    return parts.isEmpty ? nil : parts.joined(separator: ", ")
  }

  /// The load and its status, such as `at 90/s, the backlog grows`.
  var clause: String { "at \(loadText)/s\(isProlonged ? " for " + heldText : ""), \(reason)" }

  private var reason: String {
    switch status {
    case .met: return "the bounds are met"
    case .fewSamples:
      let seen = (report.measured.latencies + report.measured.details).filter { !$0.all.isEmpty }
      let stages = report.latencyBounds.compactMap { LatencyRecord.split(figure: $0.name)?.stage }
      if let stage = stages.first(where: { !seen.map(\.stage).contains($0) }) {
        return "no request has reached the stage '\(stage)'"
      }
      return "the samples are too few; use more seeds or a longer duration"
    case .unchecked: return report.unchecked.first?.reason ?? report.cause
    case .stopped: return report.limit.map { "'limits.\($0)' ended a run" } ?? "runs are missing"
    case .backlog: return "the backlog grows"
    case .unfinished, .shed: return "requests are not served: \(report.requestsText)"
    case .slow:
      guard let bound = report.latencyBounds.first(where: { !$0.isMet }) else { return "" }
      return "\(bound.name) is " + (bound.value == nil ? "above its bound" : bound.valueText)
    case .late, .failed:
      var verdicts = report
      verdicts.figures = []
      verdicts.paper = []
      verdicts.gaps = []
      let sentence = Text.abbreviatingHashes(verdicts.headlines.first?.sentence ?? "a run fails")
      return sentence.hasSuffix(".") ? String(sentence.dropLast()) : sentence
    }
  }
}
