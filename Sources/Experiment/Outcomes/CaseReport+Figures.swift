import Determinism

extension CaseReport {
  /// Returns the metric with the given name, or nil if it has no value.
  ///
  /// - `<stage>.min`, `.mean`, `.p50`, `.p90`, `.p95`, `.p99`, `.p999`, `.p9999`, `.max`, `.count`:
  ///   latencies over all seeds, in microseconds. A percentile with fewer than ten samples above it
  ///   has no value, unless all samples are equal.
  /// - The counts of ``RequestCounts``, `events`, `virtualTime` (or `virtual`), `messages.*`,
  ///   `messages.<TYPE>.*`, `faults.<kind>.*`, `crypto.*`: the mean per run, so that an expectation
  ///   works for any number of seeds.
  /// - `throughput` (or `perSecond`): completed requests per 1,000 s of the measurement window.
  /// - `queue.longest`, `memory.peak`, `memory.quarter1` to `4`, `memory.history`,
  ///   `stores.<name>.bytes`: the maximum over all runs.
  /// - `runs`, `digest.distinct`: the number of runs, and of distinct trace digests.
  /// - `counters.<a>/<b>`: the ratio of two counters, each summed over all runs.
  /// - The figures of ``rangeOverSeeds(_:)``: the value in the seed that is worst for `limit`.
  public func metricValue(_ name: String, against limit: MetricBound? = nil) -> MetricValue? {
    if name.hasPrefix("counters."), name.contains("/") {
      return counterRatio(name.dropFirst("counters.".count).split(separator: "/"))
    }
    if let worst = worstValueOverSeeds(name, against: limit) { return worst }
    let parts = name.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    if let stage = (measured.latencies + measured.details).first(where: { $0.stage == parts[0] }),
      parts.count == 2
    {
      return stage.metricValue(parts[1])
    }
    switch (parts[0], parts.count) {
    case ("messages", 2), ("messages", 3): return messageMetric(parts[1...])
    case ("faults", 3): return faultMetric(kind: parts[1], parts[2])
    case ("crypto", 2): return cryptoMetric(parts[1])
    case ("memory", 2): return memoryMetric(parts[1])
    case ("stores", 3) where parts[2] == "bytes":
      return measured.memory.stores[parts[1]].map { MetricValue(.bytes, $0) }
    default: return topLevelMetric(name)
    }
  }

  /// The names of the case's metrics, in the order of `figures.csv`.
  public var figureNames: [String] {
    var names: [String] = []
    func addNames(_ prefix: String, _ parts: [String]) { names += parts.map { prefix + $0 } }
    for latency in measured.latencies + measured.details {
      addNames("\(latency.stage).", LatencyRecord.figureNames)
    }
    addNames(
      "", ["offered", "admitted", "completed", "rejected", "censored", "missed", "throughput"])
    addNames("", ["virtualTime", "events", "queue.longest"])
    addNames("memory.", ["peak", "quarter1", "quarter2", "quarter3", "quarter4", "history"])
    addNames("stores.", measured.memory.stores.keys.map { $0 + ".bytes" })
    addNames("messages.", ["sent", "delivered", "dropped", "duplicated", "bytes"])
    for type in measured.messages.byType {
      addNames("messages.\(type.label).", ["sent", "delivered", "bytes"])
    }
    for fault in measured.faults {
      addNames("faults.\(fault.kind).", ["requested", "injected", "effective"])
    }
    addNames("crypto.", ["signs", "verifies", "distinct"])
    addNames("", ["runs", "digest.distinct"])
    return names + measured.ranges.map(\.name).filter { rangeOverSeeds($0) != nil }
  }

  private func counterRatio(_ names: [Substring]) -> MetricValue? {
    let sums = names.map { name in
      measured.counters.filter { FigureRange.hyphenated($0.name) == name }.reduce(0) {
        $0 &+ $1.value
      }
    }
    guard sums.count == 2, sums[1] > 0 else { return nil }
    return MetricValue(.ratio, UInt128(sums[0]) * 1_000_000_000, over: sums[1])
  }

  private func topLevelMetric(_ name: String) -> MetricValue? {
    switch name {
    case "offered": meanPerRun(measured.load.offered)
    case "admitted": meanPerRun(measured.load.admitted)
    case "completed": meanPerRun(measured.load.completed)
    case "rejected": meanPerRun(measured.load.rejected)
    case "censored": meanPerRun(measured.load.unfinished)
    case "missed": meanPerRun(measured.load.missed)
    case "events": meanPerRun(measured.events)
    case "virtual", "virtualTime": meanPerRun(measured.virtualUs, .microseconds)
    case "perSecond", "throughput":
      measured.throughput.time == .zero
        ? nil : MetricValue(.perSecondMilli, measured.perSecondMilli)
    case "queue.longest": MetricValue(.count, measured.longestQueue)
    case "runs": MetricValue(.count, runs)
    case "digest.distinct": MetricValue(.count, distinctDigests)
    default: nil
    }
  }

  private func messageMetric(_ parts: ArraySlice<String>) -> MetricValue? {
    guard let last = parts.last else { return nil }
    if parts.count == 1 {
      switch last {
      case "sent": return meanPerRun(measured.messages.sent)
      case "delivered": return meanPerRun(measured.messages.delivered)
      case "dropped": return meanPerRun(measured.messages.dropped)
      case "duplicated": return meanPerRun(measured.messages.duplicated)
      case "bytes": return meanPerRun(measured.messages.bytes, .bytes)
      default: return nil
      }
    }
    // A message type that was never sent has no entry, and counts as 0.
    let type =
      measured.messages.byType.first { $0.label == parts.first }
      ?? MessageStatistics.MessageTypeCounts(label: last)
    switch last {
    case "sent": return meanPerRun(type.sent)
    case "delivered": return meanPerRun(type.delivered)
    case "bytes": return meanPerRun(type.bytes, .bytes)
    default: return nil
    }
  }

  private func faultMetric(kind: String, _ part: String) -> MetricValue? {
    // A fault kind that was never requested has no entry, and counts as 0.
    let fault =
      measured.faults.first { $0.kind == kind }
      ?? FaultStatistics(kind: kind, requested: 0, injected: 0, effective: 0)
    return switch part {
    case "requested": meanPerRun(fault.requested)
    case "injected": meanPerRun(fault.injected)
    case "effective": meanPerRun(fault.effective)
    default: nil
    }
  }

  private func memoryMetric(_ part: String) -> MetricValue? {
    switch part {
    case "peak": MetricValue(.bytes, measured.memory.peak)
    case "quarter1": MetricValue(.bytes, measured.memory.quarters[0])
    case "quarter2": MetricValue(.bytes, measured.memory.quarters[1])
    case "quarter3": MetricValue(.bytes, measured.memory.quarters[2])
    case "quarter4": MetricValue(.bytes, measured.memory.quarters[3])
    case "history": MetricValue(.bytes, measured.memory.history)
    default: nil
    }
  }

  private func cryptoMetric(_ part: String) -> MetricValue? {
    switch part {
    case "signs": meanPerRun(measured.crypto.signs)
    case "verifies": meanPerRun(measured.crypto.verifies)
    case "distinct": meanPerRun(measured.crypto.distinct)
    default: nil
    }
  }

  private func meanPerRun(_ total: UInt64, _ unit: MetricUnit = .count) -> MetricValue? {
    runs == 0 ? nil : MetricValue(unit, UInt128(total), over: runs)
  }
}
