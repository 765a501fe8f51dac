import Determinism
import Outcomes
import TemporalLogic

extension JSONWriter {
  /// Writes a case. The key order is part of the interface: append new keys at the end.
  mutating func members(of item: CaseReport) {
    member("case", item.name)
    object("parameters") { json in
      for parameter in item.parameters { json.member(parameter.name, parameter.value) }
    }
    array("properties") { json in
      for property in item.properties { json.object { $0.members(of: property) } }
    }
    array("figures") { json in
      for figure in item.figures { json.object { $0.members(of: figure) } }
    }
    object("latencyUs") { json in
      for latency in item.latencies + item.details {
        json.object(latency.stage) { $0.members(of: latency) }
      }
    }
    object("load") { $0.writeLoad(of: item) }
    array("faults") { json in
      for fault in item.faults { json.object { $0.members(of: fault) } }
    }
    object("messages") { $0.members(of: item.messages) }
    object("crypto") { json in
      json.member("signs", item.crypto.signs)
      json.member("verifies", item.crypto.verifies)
      json.member("distinct", item.crypto.distinct)
    }
    array("each") { json in
      for seed in item.each { json.object { $0.members(of: seed) } }
    }
    member("digest", item.digest)
    member("distinctDigests", item.distinctDigests)
    member("runs", item.runs)
    member("events", item.events)
    member("virtualUs", item.virtualUs)
    member("longestQueue", item.longestQueue)
    object("memory") { json in
      json.member("peakBytes", item.memory.peak)
      json.array("quarterBytes") { json in
        for bytes in item.memory.quarters { json.element(bytes) }
      }
      json.member("historyBytes", item.memory.history)
    }
    object("endings") { json in
      for count in item.endings { json.member(count.ending.rawValue, count.runs) }
    }
    member("limit", item.limit)
    member("replay", item.replay)
    writeDetails(of: item)
  }

  private mutating func writeLoad(of item: CaseReport) {
    member("model", item.loadModel)
    member("offered", item.load.offered)
    member("admitted", item.load.admitted)
    member("completed", item.load.completed)
    member("rejected", item.load.rejected)
    member("censored", item.load.censored)
    member("perSecondMilli", item.perSecondMilli)
    member("activeUs", item.activeUs)
    member("activePerSecondMilli", item.perSecondMilli)
    member("limitedBy", item.measured.bottleneck?.resource)
    object("window") { $0.members(of: item.throughput) }
    member("missed", item.load.missed)
  }

  private mutating func writeDetails(of item: CaseReport) {
    members(of: item.drawn, "drawn")
    members(of: item.computed, "computed")
    let lists = [
      ("phasesUs", item.phases), ("refusals", item.refusals), ("counters", item.counters),
      ("busyUs", item.busy),
    ]
    for (name, counts) in lists {
      array(name) { json in
        for count in counts {
          json.object { json in
            json.member("name", count.name)
            if !count.node.isEmpty { json.member("node", count.node) }
            json.member("value", count.value)
          }
        }
      }
    }
    array("faultWindows") { json in
      for window in item.windows ?? [] { json.object { $0.members(of: window) } }
    }
    object("intervalsUs") { json in
      for (index, percentile) in LatencyRecord.percentiles.enumerated() {
        guard let range = item.interval(ofPercentile: index) else { continue }
        json.array(percentile.name) { json in
          for end in [range.lowerBound, range.upperBound] { json.element(end) }
        }
      }
    }
    array("traps") { json in
      for trap in item.traps {
        json.object { json in
          json.member("seed", trap.seed)
          json.member("step", trap.event?.step)
          json.member("node", trap.event?.node)
          json.member("input", trap.event?.input)
          json.member("replay", trap.replay)
        }
      }
    }
    member("realSignaturesAgree", item.agreesWithRealSignatures.map { $0 ? "yes" : "no" })
    object("series") { $0.members(of: item.series) }
  }

  private mutating func members(of throughput: Throughput) {
    member("fromUs", min(throughput.from, throughput.until).microseconds)
    member("untilUs", throughput.until.microseconds)
    member("totalUs", throughput.time.microseconds)
    member("completed", throughput.completed)
  }

  private mutating func members(of window: FaultWindow) {
    member("kind", window.kind)
    member("nodes", window.nodes)
    member("fromUs", window.from.microseconds)
    member("untilUs", window.until == .never ? nil : window.until.microseconds)
    member("recovered", window.recovery != .never)
    member("recoveryUs", window.recovery == .never ? nil : window.recovery?.microseconds)
    member("longestGapUs", window.longestGap?.microseconds)
  }

  /// Writes one array per metric, indexed by window. Latencies are 0 if no request completed.
  private mutating func members(of series: TimeSeries) {
    member("windowUs", series.widthUs)
    for column in TimeSeries.columns {
      array(column.name) { json in
        for window in series.windows { json.element(column.value(window)) }
      }
    }
  }

  /// Writes an object that maps paths to values, unless `values` is empty.
  private mutating func members(of values: [DrawnValue], _ name: String) {
    if values.isEmpty { return }
    object(name) { json in
      for value in values { json.member(value.path, value.value) }
    }
  }

  private mutating func members(of property: PropertySummary) {
    let violation = property.judgement.violation
    member("name", property.name)
    member("verdict", property.verdict.rawValue)
    member("expected", property.expectation.text)
    member("met", property.isExpected)
    member("violations", property.violations)
    member("firstSeed", property.firstSeed)
    member("steps", violation?.step)
    member("virtualUs", violation?.microseconds)
    member("obligation", property.judgement.obligation)
    member("replay", property.replay)
    member("tla", property.tla)
    member("explanation", violation?.explanation)
    member("headline", violation?.headline)
    guard let past = property.past else { return }
    array("past") { json in
      for step in past.steps { json.object { $0.members(of: step, in: past) } }
    }
    member("pastLeftOut", past.leftOut)
    member("pastCut", past.cut)
  }

  private mutating func members(of step: TraceEntry, in past: CausalPast) {
    member("step", step.step)
    member("virtualUs", step.microseconds)
    member("action", step.action)
    member("node", step.node)
    member("from", step.from)
    member("label", step.label)
    member("view", step.view)
    member("slot", step.slot)
    member("origin", step.causes.flatMap { $0.origin == 0 ? nil : $0.origin })
    member("previous", step.causes.flatMap { $0.previous == 0 ? nil : $0.previous })
    member("liar", step.isLiars)
    if let forged = step.forged { member("forged", forged) }
    member("violates", past.violating.contains(step.step))
    array("facts", of: step.facts)
    array("changes") { json in
      for change in step.changes {
        json.object { json in
          json.member("path", change.path)
          json.member("before", change.before)
          json.member("after", change.after)
        }
      }
    }
  }

  mutating func members(of figure: FigureSummary) {
    member("name", figure.name)
    member("unit", figure.unit)
    member("value", figure.value)
    member("expected", figure.limit.expected)
    member("tolerance", figure.limit.tolerance)
    member("met", figure.isMet)
    member("bound", figure.limit.word)
    if figure.isLowerBound { member("lowerBound", true) }
  }

  private mutating func members(of latency: LatencyRecord) {
    member("count", latency.histogram.count)
    member("min", latency.all.min)
    for entry in LatencyRecord.percentiles {
      member(entry.name, latency.reportable(entry.percentile))
    }
    member("max", latency.all.max)
    member("mean", latency.mean)
    member("unfinished", latency.unfinished.count)
  }

  private mutating func members(of fault: FaultRecord) {
    member("kind", fault.kind)
    member("requested", fault.requested)
    member("injected", fault.injected)
    member("effective", fault.effective)
  }

  private mutating func members(of messages: MessageRecord) {
    member("sent", messages.sent)
    member("delivered", messages.delivered)
    member("dropped", messages.dropped)
    member("duplicated", messages.duplicated)
    member("bytes", messages.bytes)
    array("byType") { json in
      for type in messages.byType {
        json.object { json in
          json.member("type", type.label)
          json.member("sent", type.sent)
          json.member("delivered", type.delivered)
          json.member("bytes", type.bytes)
        }
      }
    }
    object("droppedBy") { json in
      for drop in MessageRecord.Drop.allCases {
        json.member("\(drop)", messages.drops[drop.rawValue])
      }
    }
  }

  private mutating func members(of seed: SeedSummary) {
    member("seed", seed.seed)
    member("traceDigest", seed.traceDigest)
    member("shapeDigest", seed.shapeDigest)
    member("events", seed.events)
    member("virtualUs", seed.virtualUs)
    member("met", seed.isMet)
    members(of: seed.drawn, "drawn")
  }
}
