/// A resource, its busiest node, and the share of the time for which it was saturated.
package struct Bottleneck: Equatable, Sendable {
  /// The resource that stands for the clients' own congestion control.
  package static let throttle = "congestion"
  package static let hardware = ["cores", "link", "store"]

  package let resource: String
  package let node: String
  package let percent: UInt64
  /// The part at whose peak the share was measured; nil for the whole run.
  package var part: RunPart?

  var isHardware: Bool { Self.hardware.contains(resource) }
}

extension Measurements {
  /// Returns the use of a resource; nil if it was never saturated.
  package func saturation(of resource: String) -> Bottleneck? {
    let parts = busy.filter { $0.name == resource }
    guard let worst = parts.max(by: { $0.value < $1.value }) else { return nil }
    let percent = parts.reduce(0) { $0 + UInt128($1.value) } * 100 / UInt128(max(activeUs, 1))
    return Bottleneck(resource: resource, node: worst.node, percent: UInt64(clamping: percent))
  }

  /// The use of cores, links and stores, busiest first.
  package var hardwareUse: [Bottleneck] {
    Bottleneck.hardware.compactMap(saturation).sorted { $0.percent > $1.percent }
  }

  /// Returns the resource that limits the system, if one stands out.
  ///
  /// Hardware and faults take priority, because they cause the other queues to fill. With
  /// `isTooSlow`, less saturation counts: a percentile suffers long before the throughput does.
  package func bottleneck(isTooSlow: Bool) -> Bottleneck? {
    if throughput.keepsUp == true, !isTooSlow { return nil }
    let physical = hardwareUse.map(\.resource)
    let serverResources = busy.map(\.name).filter { !(physical + clientResources).contains($0) }
    // Without any answer, full lanes are an effect and not the cause.
    let others = ["faults"] + serverResources + (load.completed > 0 ? clientResources : [])
    var thresholds: [([String], UInt64)] = [(physical, 90), (others, 25)]
    // If no resource was saturated, even a short outage (3 % of the time) counts as the cause.
    if throughput.keepsUp == false { thresholds.append((["faults"], 3)) }
    if isTooSlow { thresholds += [(physical, 75), (others, 5), (physical, 33), (others, 1)] }
    for (resources, threshold) in thresholds {
      let found = resources.compactMap(saturation).first { $0.percent >= threshold }
      if let found { return found }
    }
    return nil
  }
}

extension MetricBound {
  /// Whether all smaller values meet it too.
  package var isUpper: Bool { self == .atMost(expected) || self == .below(expected) }
}

extension CaseReport {
  /// The expected figures that bound a latency from above, such as `final.p99: at most 300 ms`.
  package var latencyBounds: [MetricCheckResult] {
    figures.filter { LatencyRecord.split(figure: $0.name) != nil && $0.limit.isUpper }
  }

  /// Whether a latency is known to be above its bound.
  package var isTooSlow: Bool { latencyBounds.contains { !$0.isMet && !$0.isUndecided } }

  /// The resource that limits the case; nil if it keeps up with its load and its latency bounds.
  ///
  /// The whole run averages a spike away, and a backlog from saturated hardware also fills the
  /// queues before it. So a stage or a group of the load can decide.
  package var bottleneck: Bottleneck? {
    let whole = measured.bottleneck(isTooSlow: isTooSlow)
    if let whole, whole.resource == "faults" || whole.isHardware && whole.percent >= 90 {
      return whole
    }
    let ofLoad = bottlenecksOfLoad
    return ofLoad.first(where: \.isHardware) ?? whole ?? ofLoad.first
  }

  /// The limits of the load's stages and groups, from the slowest of these on.
  package var bottlenecksOfLoad: [Bottleneck] {
    let found = measured.parts.filter { $0.kind == .stage || $0.kind == .group }.compactMap {
      part in
      bottleneck(in: part).map {
        ($0, measured.latency(named: part.name)?.all.value(at: .p90) ?? 0)
      }
    }
    return found.sorted { $0.1 > $1.1 }.map(\.0)
  }

  /// The resource that has slowed a part down; nil if its requests were about as fast as any.
  package func bottleneck(in part: RunPart) -> Bottleneck? {
    guard let samples = measured.latency(named: part.name)?.all, part.peak > .zero else {
      return nil
    }
    let isTooSlow = latencyBounds.contains {
      $0.name.hasPrefix(part.name + ".") && !$0.isMet && !$0.isUndecided
    }
    var peak = Measurements()
    peak.busy = part.busy
    peak.activeUs = part.peak.microseconds
    peak.load = measured.load
    peak.clientResources = measured.clientResources
    var found = peak.bottleneck(isTooSlow: isTooSlow)
    // Busy hardware fills the clients' queues long before it is saturated.
    if found.map({ measured.clientResources.contains($0.resource) }) ?? true,
      let busiest = peak.hardwareUse.first, busiest.percent >= 75
    {
      found = busiest
    }
    found?.part = part
    // Among many clients, one always has a full queue for a moment. So queues need more evidence.
    let isQueue = found?.isHardware == false && found?.resource != "faults"
    let tail = Ticks(samples.value(at: isQueue ? .p90 : .p99) ?? 0)
    return isTooSlow || tail > measured.ordinaryWait ? found : nil
  }
}

extension LatencyRecord {
  /// Splits a name such as `final.p99`; nil unless it is a mean, a percentile or a maximum.
  package static func split(figure name: String) -> (stage: String, statistic: String)? {
    let parts = name.split(separator: ".").map(String.init)
    let statistics = ["mean", "max"] + percentiles.map(\.name)
    guard parts.count == 2, statistics.contains(parts[1]), Measurements().total(ofMean: name) == nil
    else { return nil }
    return (parts[0], parts[1])
  }
}
