import NocturneDeterminism
import NocturneOutcomes

extension CaseReport {
  /// Its latency is in `latencyUs`, under its name.
  func json(of part: RunPart) -> JSONObject {
    let until: UInt64? = part.until == .never ? nil : part.until.microseconds
    return [
      "name": part.name, "kind": part.kind.rawValue, "fromUs": part.from.microseconds,
      "untilUs": until, "totalUs": part.time.microseconds, "runs": part.runs,
      "completedInItsTime": part.completed,
      "perSecondMilli": part.perSecondMilli, "rejected": part.rejected, "censored": part.unfinished,
      "availability": rangeOverSeeds(part.name + ".availability")?.values.lowerBound,
      "limitedBy": bottleneck(in: part)?.resource,
    ]
  }

  /// One array for each figure, indexed by window. Latencies are 0 in a window without samples.
  func json(of timeline: LatencyTimeline) -> JSONObject {
    let windows: [TimeSeries.Window] = timeline.series.windows
    let columns = TimeSeries.columns.filter { $0.name == "completed" || $0.name.hasSuffix("Us") }
    let head: JSONObject = [
      "stage": timeline.name.isEmpty ? measured.clientLatency?.stage : timeline.name,
      "windowUs": timeline.series.widthUs, "unfinished": windows.map(\.unfinished),
    ]
    return head + JSONObject(columns) { ($0.name, windows.map($0.value)) }
  }
}

extension Outage: JSONRecord {
  package var json: JSONObject {
    ["fromUs": from.microseconds, "untilUs": until.microseconds, "open": isOpen]
  }
}

extension CaseSetup: JSONRecord {
  package var json: JSONObject {
    func counts(_ nodes: [Nodes]) -> JSONObject { JSONObject(nodes) { ($0.plural, $0.count) } }
    return [
      "system": system, "nodes": counts(nodes),
      "regions": JSONObject(regions) { ($0.name, counts($0.nodes)) }, "quorum": quorum,
      "loads": loads, "network": network, "durationUs": duration.microseconds,
      "warmupUs": warmup.microseconds, "stake": stake.unlessEmpty,
    ]
  }
}
