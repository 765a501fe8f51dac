import Faults
import Outcomes

extension SystemSchema {
  /// The metrics that every system reports.
  public static let commonFigures: [MetricDefinition] = {
    var figures = ["offered", "admitted", "completed", "rejected", "censored", "missed", "events"]
      .map { MetricDefinition($0, .count) }
    figures.append(MetricDefinition("throughput", .perSecondMilli))
    figures.append(MetricDefinition("availability", .partsPerBillion))
    figures.append(MetricDefinition("virtualTime", .microseconds))
    figures += ["sent", "delivered", "dropped", "duplicated"]
      .map { MetricDefinition("messages.\($0)", .count) }
    figures.append(MetricDefinition("messages.bytes", .bytes))
    figures += ["signs", "verifies", "distinct"].map { MetricDefinition("crypto.\($0)", .count) }
    figures += ["peak", "quarter1", "quarter2", "quarter3", "quarter4", "history"]
      .map { MetricDefinition("memory.\($0)", .bytes) }
    for kind in FaultKind.allCases {
      figures +=
        faultFigures
        .map { MetricDefinition("faults.\(kind.name).\($0)", .count) }
    }
    return figures
  }()

  /// The latency statistics reported for each stage of a request.
  public static let latencyFigures = [
    "min", "mean", "p50", "p90", "p95", "p99", "p999", "p9999", "max",
  ]

  /// All metrics that `expect:` may name.
  public var allFigures: [MetricDefinition] {
    stages.flatMap { stage in
      Self.latencyFigures.map { MetricDefinition("\(stage).\($0)", .microseconds) }
        + [MetricDefinition("\(stage).count", .count)]
    } + Self.commonFigures + behaviourFigures + modeFigures + figures
      + counterFigures + gaugeFigures + storeFigures
  }

  /// Each counter, and the ratio of each pair of counters.
  private var counterFigures: [MetricDefinition] {
    let names = counters.map(FigureRange.hyphenated)
    return names.map { MetricDefinition("counters.\($0)", .count) }
      + names.flatMap { top in
        names.filter { $0 != top }.map { MetricDefinition("counters.\(top)/\($0)", .ratio) }
      }
  }

  private var gaugeFigures: [MetricDefinition] {
    gauges.flatMap { gauge in
      GaugeStatistic.allCases.map { MetricDefinition($0.figureName(gauge: gauge), .count) }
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
    behaviours.filter { $0.isAvailable && $0.name != "twins" }.flatMap { behaviour in
      Self.faultFigures.map { MetricDefinition("faults.\(behaviour.name).\($0)", .count) }
    }
  }

  private static let faultFigures = ["requested", "injected", "effective"]

  /// The metrics that a model check reports.
  static let checkFigures = ["distinct", "generated", "depth", "deadlocks"]
    .map { MetricDefinition($0, .count) }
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
