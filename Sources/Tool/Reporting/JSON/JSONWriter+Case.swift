import Determinism
import Outcomes
import TemporalLogic

extension JSONWriter {
  /// Writes a case. The key order is part of the interface: append new keys at the end.
  mutating func writeFields(of item: CaseReport) {
    writeField("case", item.name)
    writeObject("parameters") { json in
      for parameter in item.parameters { json.writeField(parameter.name, parameter.value) }
    }
    writeObjects("properties", item.properties) { $0.writeFields(of: $1) }
    writeObjects("figures", item.figures) { $0.writeFields(of: $1) }
    writeObject("latencyUs") { json in
      for latency in item.latencies + item.details {
        json.writeObject(latency.stage) { $0.writeFields(of: latency) }
      }
    }
    writeObject("load") { $0.writeLoadStatistics(of: item) }
    writeObjects("faults", item.faults) { json, fault in
      json.writeField("kind", fault.kind)
      json.writeField("requested", fault.requested)
      json.writeField("injected", fault.injected)
      json.writeField("effective", fault.effective)
    }
    writeObject("messages") { $0.writeFields(of: item.messages) }
    writeObject("crypto") { json in
      json.writeField("signs", item.crypto.signs)
      json.writeField("verifies", item.crypto.verifies)
      json.writeField("distinct", item.crypto.distinct)
    }
    writeObjects("each", item.listedSeeds) { $0.writeFields(of: $1) }
    writeField("digest", item.digest)
    writeField("distinctDigests", item.distinctDigests)
    writeField("runs", item.runs)
    writeField("events", item.events)
    writeField("virtualUs", item.virtualUs)
    writeField("longestQueue", item.longestQueue)
    writeObject("memory") { json in
      json.writeField("peakBytes", item.memory.peak)
      json.writeArray("quarterBytes") { json in
        for bytes in item.memory.quarters { json.writeElement(bytes) }
      }
      json.writeField("historyBytes", item.memory.history)
    }
    writeObject("endings") { json in
      for count in item.endings { json.writeField(count.ending.rawValue, count.runs) }
    }
    writeField("limit", item.limit)
    writeField("replay", item.replay)
    writeDetailedStatistics(of: item)
    if !item.paper.isEmpty { writeObjects("paper", item.paper) { $0.writeFields(of: $1) } }
    writeSpecs(item.specs)
    if !item.ignoredNodes.isEmpty { writeArray("ignoredNodes", of: item.ignoredNodes) }
    if let loop = item.standstill { writeField("standstill", loop) }
  }

  private mutating func writeLoadStatistics(of item: CaseReport) {
    writeField("model", item.loadModel)
    writeField("offered", item.load.offered)
    writeField("admitted", item.load.admitted)
    writeField("completed", item.load.completed)
    writeField("rejected", item.load.rejected)
    writeField("censored", item.load.unfinished)
    writeField("perSecondMilli", item.perSecondMilli)
    writeField("activeUs", item.activeUs)
    writeField("activePerSecondMilli", item.perSecondMilli)
    writeField("limitedBy", item.measured.bottleneck?.resource)
    writeObject("window") { $0.writeFields(of: item.throughput) }
    writeField("missed", item.load.missed)
  }

  private mutating func writeDetailedStatistics(of item: CaseReport) {
    writeFields(of: item.drawn, "drawn")
    writeFields(of: item.computed, "computed")
    let lists = [
      ("phasesUs", item.phases), ("refusals", item.refusals), ("counters", item.counters),
      ("busyUs", item.busy),
    ]
    for (name, counts) in lists {
      writeObjects(name, counts) { json, count in
        json.writeField("name", count.name)
        if !count.node.isEmpty { json.writeField("node", count.node) }
        json.writeField("value", count.value)
      }
    }
    writeObjects("faultWindows", item.windows ?? []) { $0.writeFields(of: $1) }
    writeObject("intervalsUs") { json in
      for (index, percentile) in LatencyRecord.percentiles.enumerated() {
        guard let range = item.confidenceInterval(ofPercentile: index) else { continue }
        json.writeArray(percentile.name) { json in
          for end in [range.lowerBound, range.upperBound] { json.writeElement(end) }
        }
      }
    }
    writeObjects("traps", item.traps) { json, trap in
      json.writeField("seed", trap.seed)
      json.writeField("step", trap.event?.step)
      json.writeField("node", trap.event?.node)
      json.writeField("input", trap.event?.input)
      json.writeField("replay", trap.replay)
      guard let child = trap.child else { return }
      json.writeField("child", child.summary)
      json.writeArray("details", of: child.details)
    }
    writeField("realSignaturesAgree", item.agreesWithRealSignatures.map { $0 ? "yes" : "no" })
    writeObject("series") { $0.writeFields(of: item.series) }
    writeObjects("ranges", item.ranges) { json, figure in
      let range = item.rangeOverSeeds(figure.name)
      json.writeField("name", figure.name)
      json.writeField("unit", range?.unit.rawValue)
      json.writeField("lowest", range?.values.lowerBound)
      json.writeField("highest", range?.values.upperBound)
    }
    if let modes = item.modes { writeObject("modes") { $0.writeFields(of: modes) } }
    if let history = item.history { writeObject("history") { $0.writeFields(of: history) } }
  }

  private mutating func writeFields(of history: MetricHistory) {
    writeField("seed", history.seed)
    writeField("untilUs", history.until.microseconds)
    for (kind, curves) in [("counters", history.counters), ("gauges", history.gauges)] {
      writeObjects(kind, curves) { json, curve in
        let windows = curve.windows.compactMap(\.self)
        json.writeField("name", curve.name)
        json.writeField("widthUs", curve.widthUs)
        json.writeField("firstWindow", UInt64(curve.windows.count - windows.count))
        json.writeArray("lowest") { for window in windows { $0.writeElement(window.lowest) } }
        json.writeArray("highest") { for window in windows { $0.writeElement(window.highest) } }
      }
    }
  }

  private mutating func writeFields(of modes: ModeHistory) {
    writeField("seed", modes.seed)
    writeObjects("bands", modes.bands) { json, band in
      json.writeField("node", band.node)
      json.writeField("byzantine", band.isByzantine)
      json.writeObjects("spans", modes.intervals(of: band)) { json, span in
        json.writeField("mode", span.state.name)
        json.writeField("fromUs", span.from.microseconds)
        json.writeField("untilUs", span.until.microseconds)
      }
    }
  }

  private mutating func writeFields(of throughput: Throughput) {
    writeField("fromUs", min(throughput.from, throughput.until).microseconds)
    writeField("untilUs", throughput.until.microseconds)
    writeField("totalUs", throughput.time.microseconds)
    writeField("completed", throughput.completed)
  }

  private mutating func writeFields(of window: FaultWindow) {
    writeField("kind", window.kind)
    writeField("nodes", window.nodes)
    writeField("fromUs", window.from.microseconds)
    writeField("untilUs", window.until == .never ? nil : window.until.microseconds)
    writeField("recovered", window.recovery != .never)
    writeField("recoveryUs", window.recovery == .never ? nil : window.recovery?.microseconds)
    writeField("longestGapUs", window.longestGap?.microseconds)
  }

  /// Writes one array per metric, indexed by window. Latencies are 0 if no request completed.
  private mutating func writeFields(of series: TimeSeries) {
    writeField("windowUs", series.widthUs)
    for column in TimeSeries.columns {
      writeArray(column.name) { json in
        for window in series.windows { json.writeElement(column.value(window)) }
      }
    }
  }

  /// Writes an object that maps paths to values, unless `values` is empty.
  private mutating func writeFields(of values: [ScenarioFieldValue], _ name: String) {
    if values.isEmpty { return }
    writeObject(name) { json in
      for value in values { json.writeField(value.path, value.value) }
    }
  }

  private mutating func writeFields(of property: PropertySummary) {
    let violation = property.result.violation
    writeField("name", property.name)
    writeField("verdict", property.verdict.rawValue)
    writeField("expected", property.expectation.text)
    writeField("met", property.isExpected)
    writeField("violations", property.violations)
    writeField("firstSeed", property.firstSeed)
    writeField("steps", violation?.step)
    writeField("virtualUs", violation?.microseconds)
    writeField("obligation", property.result.obligation)
    writeField("replay", property.replay)
    writeField("tla", property.tla)
    writeField("explanation", violation?.explanation)
    writeField("headline", violation?.headline)
    if !property.failures.isEmpty {
      writeObjects("signatures", property.failures) { json, failure in
        json.writeField("signature", failure.violation.signature)
        json.writeField("violations", failure.count)
        json.writeField("firstSeed", failure.firstSeed)
        json.writeField("explanation", failure.violation.explanation)
        json.writeField("replay", failure.replay)
      }
    }
    guard let past = property.past else { return }
    writeObjects("past", past.steps) { $0.writeFields(of: $1, in: past) }
    writeField("pastLeftOut", past.noEffectCount)
    writeField("pastCut", past.truncatedCount)
  }

  private mutating func writeFields(of step: TraceEntry, in past: CausalPast) {
    writeField("step", step.step)
    writeField("virtualUs", step.microseconds)
    writeField("action", step.action)
    writeField("node", step.node)
    writeField("from", step.from)
    writeField("label", step.label)
    writeField("view", step.view)
    writeField("slot", step.slot)
    writeField("origin", step.causes.flatMap { $0.origin == 0 ? nil : $0.origin })
    writeField("previous", step.causes.flatMap { $0.previous == 0 ? nil : $0.previous })
    writeField("byzantine", step.isFromByzantineNode)
    if let forged = step.forged { writeField("forged", forged) }
    writeField("violates", past.violating.contains(step.step))
    writeArray("facts", of: step.facts)
    writeObjects("changes", step.changes) { json, change in
      json.writeField("path", change.path)
      json.writeField("before", change.before)
      json.writeField("after", change.after)
    }
  }

  mutating func writeFields(of figure: MetricCheckResult) {
    writeField("name", figure.name)
    writeField("unit", figure.unit)
    writeField("value", figure.value)
    writeField("expected", figure.limit.expected)
    writeField("tolerance", figure.limit.tolerance)
    writeField("met", figure.isMet)
    writeField("bound", figure.limit.relationName)
    if let seed = figure.seed { writeField("seed", seed) }
    if figure.isLowerBound { writeField("lowerBound", true) }
  }

  private mutating func writeFields(of latency: LatencyRecord) {
    writeField("count", latency.histogram.count)
    writeField("min", latency.all.min)
    for entry in LatencyRecord.percentiles {
      writeField(entry.name, latency.percentileIfEnoughSamples(entry.percentile))
    }
    writeField("max", latency.all.max)
    writeField("mean", latency.mean)
    writeField("unfinished", latency.unfinished.count)
  }

  private mutating func writeFields(of messages: MessageStatistics) {
    writeField("sent", messages.sent)
    writeField("delivered", messages.delivered)
    writeField("dropped", messages.dropped)
    writeField("duplicated", messages.duplicated)
    writeField("bytes", messages.bytes)
    writeObjects("byType", messages.byType) { json, type in
      json.writeField("type", type.label)
      json.writeField("sent", type.sent)
      json.writeField("delivered", type.delivered)
      json.writeField("bytes", type.bytes)
    }
    writeObject("droppedBy") { json in
      for drop in MessageStatistics.DropReason.allCases {
        json.writeField("\(drop)", messages.drops[drop.rawValue])
      }
    }
  }

  private mutating func writeFields(of seed: SeedSummary) {
    writeField("seed", seed.seed)
    writeField("traceDigest", seed.traceDigest)
    writeField("shapeDigest", seed.shapeDigest)
    writeField("events", seed.events)
    writeField("virtualUs", seed.virtualUs)
    writeField("met", seed.isMet)
    writeFields(of: seed.drawn, "drawn")
  }
}
