import Determinism
import Outcomes
import TemporalLogic

extension JSONWriter {
  /// Writes a case. The key order is part of the interface: append new keys at the end.
  mutating func writeFields(of item: CaseReport) {
    field("case", item.name)
    object("parameters") { json in
      for parameter in item.parameters { json.field(parameter.name, parameter.value) }
    }
    objects("properties", item.properties) { $0.writeFields(of: $1) }
    objects("figures", item.figures) { $0.writeFields(of: $1) }
    object("latencyUs") { json in
      for latency in item.latencies + item.details {
        json.object(latency.stage) { $0.writeFields(of: latency) }
      }
    }
    object("load") { $0.writeLoad(of: item) }
    objects("faults", item.faults) { json, fault in
      json.field("kind", fault.kind)
      json.field("requested", fault.requested)
      json.field("injected", fault.injected)
      json.field("effective", fault.effective)
    }
    object("messages") { $0.writeFields(of: item.messages) }
    object("crypto") { json in
      json.field("signs", item.crypto.signs)
      json.field("verifies", item.crypto.verifies)
      json.field("distinct", item.crypto.distinct)
    }
    objects("each", item.listedSeeds) { $0.writeFields(of: $1) }
    field("digest", item.digest)
    field("distinctDigests", item.distinctDigests)
    field("runs", item.runs)
    field("events", item.events)
    field("virtualUs", item.virtualUs)
    field("longestQueue", item.longestQueue)
    object("memory") { json in
      json.field("peakBytes", item.memory.peak)
      json.array("quarterBytes") { json in
        for bytes in item.memory.quarters { json.element(bytes) }
      }
      json.field("historyBytes", item.memory.history)
    }
    object("endings") { json in
      for count in item.endings { json.field(count.ending.rawValue, count.runs) }
    }
    field("limit", item.limit)
    field("replay", item.replay)
    writeDetails(of: item)
  }

  private mutating func writeLoad(of item: CaseReport) {
    field("model", item.loadModel)
    field("offered", item.load.offered)
    field("admitted", item.load.admitted)
    field("completed", item.load.completed)
    field("rejected", item.load.rejected)
    field("censored", item.load.unfinished)
    field("perSecondMilli", item.perSecondMilli)
    field("activeUs", item.activeUs)
    field("activePerSecondMilli", item.perSecondMilli)
    field("limitedBy", item.measured.bottleneck?.resource)
    object("window") { $0.writeFields(of: item.throughput) }
    field("missed", item.load.missed)
  }

  private mutating func writeDetails(of item: CaseReport) {
    writeFields(of: item.drawn, "drawn")
    writeFields(of: item.computed, "computed")
    let lists = [
      ("phasesUs", item.phases), ("refusals", item.refusals), ("counters", item.counters),
      ("busyUs", item.busy),
    ]
    for (name, counts) in lists {
      objects(name, counts) { json, count in
        json.field("name", count.name)
        if !count.node.isEmpty { json.field("node", count.node) }
        json.field("value", count.value)
      }
    }
    objects("faultWindows", item.windows ?? []) { $0.writeFields(of: $1) }
    object("intervalsUs") { json in
      for (index, percentile) in LatencyRecord.percentiles.enumerated() {
        guard let range = item.confidenceInterval(ofPercentile: index) else { continue }
        json.array(percentile.name) { json in
          for end in [range.lowerBound, range.upperBound] { json.element(end) }
        }
      }
    }
    objects("traps", item.traps) { json, trap in
      json.field("seed", trap.seed)
      json.field("step", trap.event?.step)
      json.field("node", trap.event?.node)
      json.field("input", trap.event?.input)
      json.field("replay", trap.replay)
    }
    field("realSignaturesAgree", item.agreesWithRealSignatures.map { $0 ? "yes" : "no" })
    object("series") { $0.writeFields(of: item.series) }
  }

  private mutating func writeFields(of throughput: Throughput) {
    field("fromUs", min(throughput.from, throughput.until).microseconds)
    field("untilUs", throughput.until.microseconds)
    field("totalUs", throughput.time.microseconds)
    field("completed", throughput.completed)
  }

  private mutating func writeFields(of window: FaultWindow) {
    field("kind", window.kind)
    field("nodes", window.nodes)
    field("fromUs", window.from.microseconds)
    field("untilUs", window.until == .never ? nil : window.until.microseconds)
    field("recovered", window.recovery != .never)
    field("recoveryUs", window.recovery == .never ? nil : window.recovery?.microseconds)
    field("longestGapUs", window.longestGap?.microseconds)
  }

  /// Writes one array per metric, indexed by window. Latencies are 0 if no request completed.
  private mutating func writeFields(of series: TimeSeries) {
    field("windowUs", series.widthUs)
    for column in TimeSeries.columns {
      array(column.name) { json in
        for window in series.windows { json.element(column.value(window)) }
      }
    }
  }

  /// Writes an object that maps paths to values, unless `values` is empty.
  private mutating func writeFields(of values: [ScenarioValue], _ name: String) {
    if values.isEmpty { return }
    object(name) { json in
      for value in values { json.field(value.path, value.value) }
    }
  }

  private mutating func writeFields(of property: PropertySummary) {
    let violation = property.result.violation
    field("name", property.name)
    field("verdict", property.verdict.rawValue)
    field("expected", property.expectation.text)
    field("met", property.isExpected)
    field("violations", property.violations)
    field("firstSeed", property.firstSeed)
    field("steps", violation?.step)
    field("virtualUs", violation?.microseconds)
    field("obligation", property.result.obligation)
    field("replay", property.replay)
    field("tla", property.tla)
    field("explanation", violation?.explanation)
    field("headline", violation?.headline)
    guard let past = property.past else { return }
    objects("past", past.steps) { $0.writeFields(of: $1, in: past) }
    field("pastLeftOut", past.noEffectCount)
    field("pastCut", past.truncatedCount)
  }

  private mutating func writeFields(of step: TraceEntry, in past: CausalPast) {
    field("step", step.step)
    field("virtualUs", step.microseconds)
    field("action", step.action)
    field("node", step.node)
    field("from", step.from)
    field("label", step.label)
    field("view", step.view)
    field("slot", step.slot)
    field("origin", step.causes.flatMap { $0.origin == 0 ? nil : $0.origin })
    field("previous", step.causes.flatMap { $0.previous == 0 ? nil : $0.previous })
    field("byzantine", step.isFromByzantineNode)
    if let forged = step.forged { field("forged", forged) }
    field("violates", past.violating.contains(step.step))
    array("facts", of: step.facts)
    objects("changes", step.changes) { json, change in
      json.field("path", change.path)
      json.field("before", change.before)
      json.field("after", change.after)
    }
  }

  mutating func writeFields(of figure: FigureSummary) {
    field("name", figure.name)
    field("unit", figure.unit)
    field("value", figure.value)
    field("expected", figure.limit.expected)
    field("tolerance", figure.limit.tolerance)
    field("met", figure.isMet)
    field("bound", figure.limit.relationName)
    if figure.isLowerBound { field("lowerBound", true) }
  }

  private mutating func writeFields(of latency: LatencyRecord) {
    field("count", latency.histogram.count)
    field("min", latency.all.min)
    for entry in LatencyRecord.percentiles {
      field(entry.name, latency.reliablePercentile(entry.percentile))
    }
    field("max", latency.all.max)
    field("mean", latency.mean)
    field("unfinished", latency.unfinished.count)
  }

  private mutating func writeFields(of messages: MessageRecord) {
    field("sent", messages.sent)
    field("delivered", messages.delivered)
    field("dropped", messages.dropped)
    field("duplicated", messages.duplicated)
    field("bytes", messages.bytes)
    objects("byType", messages.byType) { json, type in
      json.field("type", type.label)
      json.field("sent", type.sent)
      json.field("delivered", type.delivered)
      json.field("bytes", type.bytes)
    }
    object("droppedBy") { json in
      for drop in MessageRecord.DropReason.allCases {
        json.field("\(drop)", messages.drops[drop.rawValue])
      }
    }
  }

  private mutating func writeFields(of seed: SeedSummary) {
    field("seed", seed.seed)
    field("traceDigest", seed.traceDigest)
    field("shapeDigest", seed.shapeDigest)
    field("events", seed.events)
    field("virtualUs", seed.virtualUs)
    field("met", seed.isMet)
    writeFields(of: seed.drawn, "drawn")
  }
}
