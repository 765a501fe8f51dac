import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

extension CaseReport: JSONRecord {
  package var json: JSONObject {
    let memory: JSONObject = [
      "peakBytes": measured.memory.peak, "quarterBytes": measured.memory.quarters,
      "historyBytes": measured.memory.history,
    ]
    let agreement: String? = agreesWithRealSignatures.map { $0 ? "yes" : "no" }
    return [
      "case": name, "parameters": JSONObject(parameters) { ($0.name, $0.value) },
      "properties": properties, "figures": figures,
      "latencyUs": JSONObject(measured.latencies + measured.details) { ($0.stage, $0) },
      "load": loadJSON, "faults": measured.faults, "messages": measured.messages,
      "crypto": measured.crypto, "each": listedSeeds, "digest": digest,
      "distinctDigests": distinctDigests, "runs": runs, "events": measured.events,
      "virtualUs": measured.virtualUs, "longestQueue": measured.longestQueue, "memory": memory,
      "endings": JSONObject(endings) { ($0.ending.rawValue, $0.runs) }, "limit": limit,
      "replay": replay, "drawn": drawn.byPathUnlessEmpty, "computed": computed.byPathUnlessEmpty,
      "phasesUs": measured.phases, "refusals": measured.refusals, "counters": measured.counters,
      "busyUs": measured.busy, "faultWindows": measured.windows ?? [FaultWindow](),
      "intervalsUs": intervalsJSON, "traps": traps, "realSignaturesAgree": agreement,
      "series": measured.series, "ranges": measured.ranges.map(rangeJSON),
      "modes": measured.modes.unlessNil, "history": measured.history.unlessNil,
      "paper": paper.unlessEmpty, "spec": specs.summaryJSON,
      "ignoredNodes": measured.ignoredNodes.unlessEmpty,
      "spinPlaces": measured.spinPlaces.unlessEmpty, "lacks": measured.lacks.unlessEmpty,
      "unmatchedPatterns": unmatchedPatterns.unlessEmpty,
      "gapsOfFewSeeds": gapsOfFewSeeds.unlessEmpty,
      "standstill": measured.standstill.unlessNil, "faultModel": faultScope,
      "skippedSteps": measured.skippedSteps.unlessNil,
      "excusedPanic": measured.excusedPanic.unlessNil,
      "progress": measured.progress.map(\.json).unlessNil, "setup": setup.unlessNil,
      "outage": measured.outage.unlessNil, "cause": causeSentence(isAlways: false).unlessNil,
      "parts": measured.parts.map(json(of:)).unlessEmpty,
      "timelines": measured.timelines.map(json(of:)).unlessEmpty,
    ]
  }

  private var loadJSON: JSONObject {
    let load = measured.load
    let throughput = measured.throughput
    let window: JSONObject = [
      "fromUs": min(throughput.from, throughput.until).microseconds,
      "untilUs": throughput.until.microseconds, "totalUs": throughput.time.microseconds,
      "completed": throughput.completed,
    ]
    return [
      "model": loadModel, "offered": load.offered, "admitted": load.admitted,
      "completed": load.completed, "rejected": load.rejected, "censored": load.unfinished,
      "perSecondMilli": perSecondMilli, "activeUs": measured.activeUs,
      "activePerSecondMilli": perSecondMilli, "limitedBy": bottleneck?.resource,
      "limitedIn": (bottleneck?.part?.name).unlessNil,
      "window": window, "missed": load.missed, "errors": load.errors,
    ]
  }

  private var intervalsJSON: JSONObject {
    JSONObject(LatencyRecord.percentiles.enumerated()) { index, percentile in
      let ends = confidenceInterval(ofPercentile: index).map { [$0.lowerBound, $0.upperBound] }
      return (percentile.name, ends.unlessNil)
    }
  }

  private func rangeJSON(_ figure: FigureRange) -> JSONObject {
    let range = rangeOverSeeds(figure.name)
    return [
      "name": figure.name, "unit": range?.unit.rawValue, "lowest": range?.values.lowerBound,
      "highest": range?.values.upperBound,
    ]
  }
}

extension FaultStatistics: JSONRecord {}
extension SignatureCounts: JSONRecord {}
extension StateChange: JSONRecord {
  package var json: JSONObject { ["path": path, "before": before, "after": after] }
}

extension [ScenarioFieldValue] {
  var byPath: JSONObject { JSONObject(self) { ($0.path, $0.value) } }
  fileprivate var byPathUnlessEmpty: any JSONEncodable { byPath.only(if: !isEmpty) }
}

extension PropertySummary: JSONRecord {
  package var json: JSONObject {
    let violation = result.violation
    return [
      "name": name, "verdict": verdict.rawValue, "expected": expectation.text, "met": isExpected,
      "violations": violations, "firstSeed": firstSeed, "steps": violation?.step,
      "virtualUs": violation?.microseconds, "obligation": result.obligation, "replay": replay,
      "tla": tla, "explanation": violation?.explanation, "headline": violation?.headline,
      "signatures": failures.unlessEmpty,
    ] + (past?.json ?? [:])
  }
}

extension DistinctFailure: JSONRecord {
  package var json: JSONObject {
    [
      "signature": violation.signature, "violations": count, "firstSeed": firstSeed,
      "explanation": violation.explanation, "replay": replay,
    ]
  }
}

extension CausalPast {
  fileprivate var json: JSONObject {
    let events = steps.jsonObjects { event in
      let causes = [event.causes?.origin, event.causes?.previous].map { $0 == 0 ? nil : $0 }
      return event.headerJSON + [
        "origin": causes[0], "previous": causes[1], "byzantine": event.isFromByzantineNode,
        "forged": event.forged.unlessNil, "violates": violating.contains(event.step),
        "facts": event.facts, "changes": event.changes,
      ]
    }
    return ["past": events, "pastLeftOut": noEffectCount, "pastCut": truncatedCount]
  }
}

extension MetricCheckResult: JSONRecord {
  package var json: JSONObject {
    [
      "name": name, "unit": unit, "value": value, "expected": limit.expected,
      "tolerance": limit.tolerance, "met": isMet, "bound": limit.relationName,
      "seed": seed.unlessNil, "lowerBound": true.only(if: isLowerBound),
    ]
  }
}

extension PaperFigureResult: JSONRecord {
  /// `expected` is the paper's value, and `met` is about the mark.
  package var json: JSONObject {
    check.json + [
      "source": figure.source, "quote": figure.quote, "declared": "\(figure.mark)",
      "mark": confirmedMark?.text, "why": confirmedMark.map { _ in figure.why },
    ]
  }
}

extension LatencyRecord: JSONRecord {
  package var json: JSONObject {
    let ranks = JSONObject(Self.percentiles) { ($0.name, percentileIfEnoughSamples($0.percentile)) }
    let rest: JSONObject = ["max": all.max, "mean": mean, "unfinished": unfinished.count]
    return ["count": histogram.count, "min": all.min] + ranks + rest
  }
}

extension MessageStatistics: JSONRecord {
  package var json: JSONObject {
    let types = byType.jsonObjects {
      ["type": $0.label, "sent": $0.sent, "delivered": $0.delivered, "bytes": $0.bytes]
    }
    return [
      "sent": sent, "delivered": delivered, "dropped": dropped, "duplicated": duplicated,
      "bytes": bytes, "byType": types,
      "droppedBy": JSONObject(DropReason.allCases) { ("\($0)", drops[$0.rawValue]) },
    ]
  }
}

extension SeedSummary: JSONRecord {
  package var json: JSONObject {
    [
      "seed": seed, "traceDigest": traceDigest, "shapeDigest": shapeDigest, "events": events,
      "virtualUs": virtualUs, "met": isMet, "drawn": drawn.byPathUnlessEmpty,
    ]
  }
}

extension NamedCount: JSONRecord {
  package var json: JSONObject {
    ["name": name, "node": node.only(if: !node.isEmpty), "value": value]
  }
}

extension FaultWindow: JSONRecord {
  package var json: JSONObject {
    let times = [until, recovery].map { $0 == .never ? nil : $0?.microseconds }
    return [
      "kind": kind, "nodes": nodes, "fromUs": from.microseconds, "untilUs": times[0],
      "recovered": recovery != .never, "recoveryUs": times[1],
      "longestGapUs": longestGap?.microseconds,
    ]
  }
}

extension RuntimeFailure: JSONRecord {
  package var json: JSONObject {
    [
      "seed": seed, "step": event?.step, "node": event?.node, "input": event?.input,
      "replay": replay, "child": (child?.summary).unlessNil, "details": (child?.details).unlessNil,
      "message": message.unlessNil, "places": places.unlessEmpty,
    ]
  }
}

extension TimeSeries: JSONRecord {
  /// One array per metric, indexed by window. Latencies are 0 if no request completed.
  package var json: JSONObject {
    ["windowUs": widthUs] + JSONObject(Self.columns) { ($0.name, windows.map($0.value)) }
  }
}

extension ModeHistory: JSONRecord {
  package var json: JSONObject {
    let bands = bands.jsonObjects { band in
      let spans = intervals(of: band).jsonObjects {
        ["mode": $0.state.name, "fromUs": $0.from.microseconds, "untilUs": $0.until.microseconds]
      }
      return ["node": band.node, "byzantine": band.isByzantine, "spans": spans]
    }
    return ["seed": seed, "bands": bands]
  }
}

extension MetricHistory: JSONRecord {
  package var json: JSONObject {
    ["seed": seed, "untilUs": until.microseconds, "counters": counters, "gauges": gauges]
  }
}

extension MetricHistory.Curve: JSONRecord {
  package var json: JSONObject {
    let known = windows.compactMap(\.self)
    return [
      "name": name, "widthUs": widthUs, "firstWindow": windows.count - known.count,
      "lowest": known.map(\.lowest), "highest": known.map(\.highest),
    ]
  }
}
