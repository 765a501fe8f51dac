import NocturneDeterminism

extension CaseReport {
  /// Returns the metric with the given name, or nil if it has no value.
  ///
  /// - `<stage>.min`, `.mean`, `.p50`, `.p90`, `.p95`, `.p99`, `.p999`, `.p9999`, `.max`: latencies
  ///   over all seeds, in microseconds. A percentile with fewer than ten samples above it has no
  ///   value, unless all samples are equal.
  /// - The counts of ``Measurements/total(of:)``, also with the suffix `.mean`: the mean per run.
  /// - `throughput` (or `perSecond`): completed requests per 1,000 s of the measurement window.
  /// - `<part>.throughput`, and the figures of a latency: see ``RunPart``.
  /// - `queue.longest`, `memory.peak`, `memory.quarter1` to `4`, `memory.history`,
  ///   `stores.<name>.bytes`: the maximum over all runs.
  /// - `runs`, `digest.distinct`: the number of runs, and of distinct trace digests.
  /// - `counters.<a>/<b>`: the ratio of two counters, each summed over all runs.
  /// - The figures of ``rangeOverSeeds(_:)``: the value in the seed that is worst for `limit`.
  package func metricValue(_ name: String, against limit: MetricBound? = nil) -> MetricValue? {
    if name.hasPrefix("counters."), name.contains("/") {
      return counterRatio(name.dropFirst("counters.".count).split(separator: "/"))
    }
    if var worst = worstValueOverSeeds(name, against: limit) {
      if name == Outage.figure, measured.endsInOutage { worst.upperBound = .max }
      return worst
    }
    if let total = measured.total(of: name) ?? measured.total(ofMean: name) {
      return runs == 0 ? nil : MetricValue(total.unit, total.numerator, over: runs)
    }
    let parts = name.split(separator: ".", omittingEmptySubsequences: false).map(String.init)
    if parts.count == 2, parts[1] == "throughput", let part = measured.part(named: parts[0]) {
      return part.perSecondMilli.map { MetricValue(.perSecondMilli, $0) }
    }
    if parts.count == 2, LatencyRecord.figureNames.contains(parts[1]),
      let stage = measured.latency(named: parts[0])
    {
      return stage.metricValue(parts[1])
    }
    switch (parts[0], parts.count) {
    case ("memory", 2): return memoryMetric(parts[1])
    case ("stores", 3) where parts[2] == "bytes":
      return measured.memory.stores[parts[1]].map { MetricValue(.bytes, $0) }
    default: return topLevelMetric(name)
    }
  }

  /// The names of the case's metrics, in the order of `figures.csv`.
  package var figureNames: [String] {
    var names: [String] = []
    func addNames(_ prefix: String, _ parts: [String]) { names += parts.map { prefix + $0 } }
    for latency in measured.latencies + measured.details {
      addNames("\(latency.stage).", LatencyRecord.figureNames)
    }
    for part in measured.parts {
      addNames("\(part.name).", ["throughput", "censored", "rejected"])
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
    case "perSecond", "throughput":
      measured.throughput.time == .zero
        ? nil : MetricValue(.perSecondMilli, measured.perSecondMilli)
    case "queue.longest": MetricValue(.count, measured.longestQueue)
    case "runs": MetricValue(.count, runs)
    case "digest.distinct": MetricValue(.count, distinctDigests)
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
}

extension Measurements {
  /// Returns a count, summed over the runs; nil if the name is not that of a count.
  ///
  /// The counts are those of ``RequestCounts``, `events`, `virtualTime`, `<stage>.count`,
  /// `messages.*`, `messages.<TYPE>.*`, `faults.<kind>.*` and `crypto.*`.
  package func total(of name: String) -> MetricValue? {
    let parts = name.split(separator: ".", omittingEmptySubsequences: false)
    let subject = parts.count == 3 ? parts[1] : ""
    let last = parts[parts.count - 1]
    // A type of message or fault that never occurred has no entry, and counts as 0.
    let type = messages.byType.first { $0.label == subject }
    let fault = faults.first { $0.kind == subject }
    let total: UInt64? =
      switch (parts.count, parts[0], last) {
      case (1, "offered", _): load.offered
      case (1, "admitted", _): load.admitted
      case (1, "completed", _): load.completed
      case (1, "rejected", _): load.rejected
      case (1, "censored", _): load.unfinished
      case (1, "missed", _): load.missed
      case (1, "events", _): events
      case (1, "virtual", _), (1, "virtualTime", _): virtualUs
      case (2, "messages", "sent"): messages.sent
      case (2, "messages", "delivered"): messages.delivered
      case (2, "messages", "dropped"): messages.dropped
      case (2, "messages", "duplicated"): messages.duplicated
      case (2, "messages", "bytes"): messages.bytes
      case (2, "crypto", "signs"): crypto.signs
      case (2, "crypto", "verifies"): crypto.verifies
      case (2, "crypto", "distinct"): crypto.distinct
      case (2, let stage, "count"): latency(named: stage)?.histogram.count
      case (2, let name, "censored"), (2, let name, "rejected"): count(last, inPart: name)
      case (3, "messages", "sent"): type?.sent ?? 0
      case (3, "messages", "delivered"): type?.delivered ?? 0
      case (3, "messages", "bytes"): type?.bytes ?? 0
      case (3, "faults", "requested"): fault?.requested ?? 0
      case (3, "faults", "injected"): fault?.injected ?? 0
      case (3, "faults", "effective"): fault?.effective ?? 0
      default: nil
      }
    let isTime = parts.count == 1 && last.hasPrefix("virtual")
    return total.map { MetricValue(last == "bytes" ? .bytes : isTime ? .microseconds : .count, $0) }
  }

  /// Nil for a part without requests, because a count of 0 would show nothing.
  private func count(_ outcome: Substring, inPart name: Substring) -> UInt64? {
    guard let part = part(named: name), let latency = latency(named: name),
      part.rejected > 0 || !latency.histogram.isEmpty || !latency.unfinished.isEmpty
    else { return nil }
    if outcome == "rejected" { return part.rejected }
    return part.canHaveUnfinished ? part.unfinished : nil
  }

  /// Returns the total for a name such as `completed.mean`; nil for other names.
  package func total(ofMean name: String) -> MetricValue? {
    name.hasSuffix(".mean") ? total(of: String(name.dropLast(".mean".count))) : nil
  }
}
