import NocturneFaults
import NocturneOutcomes

extension SystemSchema {
  /// The metrics that every system reports.
  static let commonFigures: [MetricDefinition] = {
    var figures = metrics(
      "", ["offered", "admitted", "completed", "rejected", "censored", "missed", "events"])
    figures.append(MetricDefinition("throughput", .perSecondMilli))
    figures.append(MetricDefinition("availability", .partsPerBillion))
    figures.append(MetricDefinition(Outage.figure, .microseconds))
    figures.append(MetricDefinition("virtualTime", .microseconds))
    figures += metrics("messages.", ["sent", "delivered", "dropped", "duplicated"])
    figures.append(MetricDefinition("messages.bytes", .bytes))
    figures += metrics("crypto.", ["signs", "verifies", "distinct"])
    figures += metrics(
      "memory.", ["peak", "quarter1", "quarter2", "quarter3", "quarter4", "history"], .bytes)
    return figures + FaultKind.allCases.map(\.name).flatMap(faultFigures)
  }()

  /// The latency statistics reported for each stage of a request.
  private static let latencyFigures =
    ["min", "mean"] + LatencyRecord.percentiles.map(\.name) + ["max"]

  /// All metrics that `expect:` may name.
  package var allFigures: [MetricDefinition] {
    stages.flatMap { stage in
      metrics("\(stage).", Self.latencyFigures, .microseconds) + metrics("\(stage).", ["count"])
    } + Self.commonFigures + behaviourFigures + modeFigures + figures
      + counterFigures + gaugeFigures + storeFigures + partFigures
  }

  private var partFigures: [MetricDefinition] {
    parts.flatMap { part in RunPart.figures.map { MetricDefinition("\(part).\($0.name)", $0.unit) }
    }
  }

  /// Each counter, and the ratio of each pair of counters.
  private var counterFigures: [MetricDefinition] {
    let names = counters.map(FigureRange.hyphenated)
    return metrics("counters.", names)
      + names.flatMap { top in metrics("counters.\(top)/", names.filter { $0 != top }, .ratio) }
  }

  private var gaugeFigures: [MetricDefinition] {
    gauges.flatMap { gauge in
      metrics("", GaugeStatistic.allCases.map { $0.figureName(gauge: gauge) })
    }
  }

  /// Returns the metric with this name; nil if the system has none.
  func figure(named name: String) -> MetricDefinition? { allFigures.first { $0.name == name } }

  private var storeFigures: [MetricDefinition] {
    stores.map { MetricDefinition("stores.\($0.name).bytes", .bytes) }
  }

  private var modeFigures: [MetricDefinition] {
    if modes.isEmpty { return [] }
    return [MetricDefinition("modes.changes", .count)]
      + modes.map { MetricDefinition("modes.\($0).share", .partsPerBillion) }
      + modes.map { MetricDefinition("modes.\($0).first", .microseconds) }
  }

  /// The fault counts of each Byzantine behaviour. Those of Twins are in `commonFigures`.
  private var behaviourFigures: [MetricDefinition] {
    behaviours.filter { $0.isAvailable && $0.name != "twins" }.map(\.name).flatMap(faultFigures)
      + (implements.contains(.roles) ? faultFigures(of: ListedFault.alteredBuild) : [])
  }

  /// The metrics that a model check reports.
  static let checkFigures = metrics("", ["distinct", "generated", "depth", "deadlocks"])
}

private func metrics(
  _ prefix: String, _ names: [String], _ unit: MetricUnit = .count
) -> [SystemSchema.MetricDefinition] {
  names.map { SystemSchema.MetricDefinition(prefix + $0, unit) }
}

private func faultFigures(of kind: String) -> [SystemSchema.MetricDefinition] {
  metrics("faults.\(kind).", ["requested", "injected", "effective"])
}

extension MetricUnit {
  /// The units in which a scenario file writes such values.
  var dimension: QuantityKind {
    switch self {
    case .microseconds: .duration
    case .count: .integerInRange(0...(1 << 53 - 1))
    case .perSecondMilli: .throughput
    case .bytes: .size
    case .partsPerBillion: .probability
    case .ratio: .ratio
    }
  }
}
