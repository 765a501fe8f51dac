import NocturneDeterminism

/// The metrics of one run, or the totals of several runs.
///
/// Merging is commutative and associative, up to the order of named entries.
@Canonical
package struct Measurements: Canonical {
  /// The number of node inputs and fault events.
  package var events: UInt64 = 0
  /// Virtual time in microseconds, summed over the runs.
  package var virtualUs: UInt64 = 0
  /// The latencies of each stage that requests pass through.
  package var latencies: [LatencyRecord] = []
  package var load = RequestCounts()
  /// The fault counts by kind. Kinds that were never requested have no entry.
  package var faults: [FaultStatistics] = []
  /// The nodes whose facts were not checked, only because they have a faulty store.
  package var ignoredNodes: [String] = []
  /// The places at which a task seemed to spin, and had to wait for a paused one. Sorted.
  package var spinPlaces: [String] = []
  /// The things that programs have asked for, and that their machines lack.
  package var lacks: [String] = []
  /// A node with an altered build, and the panic that has ended its attack.
  package var excusedPanic: String?
  /// Nil unless a property demands progress, and a run was not at rest after its duration.
  package var progress: ProgressBound?
  /// A description of the loop in zero time that has ended a run.
  package var standstill: String?
  /// A description of the steps of a schedule that a run has skipped.
  package var skippedSteps: String?
  package var messages = MessageStatistics()
  package var crypto = SignatureCounts()
  /// The longest queue of waiting inputs that any node had.
  package var longestQueue: UInt64 = 0
  package var memory = MemoryUsage()
  /// Load, latency, queues and faults over virtual time.
  package var series = TimeSeries()

  /// The measurement window, and the requests that completed in it.
  package var throughput = Throughput()
  /// The time when the load had ended and no request was pending, or else the end of the run. For
  /// several runs, the maximum.
  package var idleFrom = Ticks.zero
  /// Microseconds from the first request to the last answer, or to the end of the run if a request
  /// is unanswered.
  package var activeUs: UInt64 = 0
  /// The position in ``latencies`` of the stage that completes a request.
  package var completingStage: UInt64 = 0
  /// Additional latencies: that of consensus, those of ``parts``, and those that nodes measure.
  package var details: [LatencyRecord] = []
  /// The name of the latency from proposal to decision, if the system reports it.
  package var decisionStage: String?
  /// Microseconds that the completed requests of ``clientLatency`` spent in each phase.
  package var phases: [NamedCount] = []
  /// The number of decided consensus instances, counted at the proposer. Includes the warm-up.
  package var decisions: UInt64 = 0
  /// Refused requests, by reason.
  package var refusals: [NamedCount] = []
  /// The system's own counters, such as the number of slots that each node voted for.
  package var counters: [NamedCount] = []
  /// The microseconds for which each resource was saturated, at the busiest node of each run.
  package var busy: [NamedCount] = []
  /// The names of the resources in ``busy`` that belong to clients, sorted.
  package var clientResources: [String] = []

  /// The planned faults that all runs share; nil without runs.
  package var windows: [FaultWindow]?
  /// The figures that every seed must meet by itself. Merging sorts them by name.
  package var ranges: [FigureRange] = []
  /// The modes over time, in the lowest seed that reported any.
  package var modes: ModeHistory?
  /// The counters and gauges over time, in the lowest seed that reported any.
  package var history: MetricHistory?
  /// The longest of any run, however short it is.
  package var outage: Outage?
  /// Whether any run has ended in one, which might have become the longest.
  package var endsInOutage = false
  package var parts: [RunPart] = []
  package var timelines: [LatencyTimeline] = []

  package init() {}

  /// Completed requests per thousand seconds of the measurement window.
  package var perSecondMilli: UInt64 {
    Self.ratePerThousandSeconds(throughput.completed, in: throughput.time.microseconds)
  }

  /// Returns the rate per second, multiplied by 1,000; 0 if no time has passed.
  package static func ratePerThousandSeconds(_ count: UInt64, in microseconds: UInt64) -> UInt64 {
    microseconds == 0 ? 0 : UInt64(clamping: UInt128(count) * 1_000_000_000 / UInt128(microseconds))
  }

  /// Adds the measurements of other runs.
  package mutating func merge(_ other: Self) {
    events &+= other.events
    virtualUs &+= other.virtualUs
    // A run without completed requests reports the last stage as a placeholder; take the minimum.
    completingStage =
      [self, other].filter { !$0.latencies.isEmpty }.map(\.completingStage).min() ?? 0
    latencies.merge(other.latencies, by: \.stage) { $0.merge($1) }
    load += other.load
    faults.merge(other.faults, by: \.kind) {
      $0.requested &+= $1.requested
      $0.injected &+= $1.injected
      $0.effective &+= $1.effective
    }
    ignoredNodes = (ignoredNodes + other.ignoredNodes.filter { !ignoredNodes.contains($0) })
      .sorted()
    spinPlaces = (spinPlaces + other.spinPlaces.filter { !spinPlaces.contains($0) }).sorted()
    lacks = Self.merge(lacks: lacks, other.lacks)
    progress = ProgressBound.merging([progress, other.progress])
    for path in [\Self.excusedPanic, \.standstill, \.skippedSteps] {
      self[keyPath: path] = [self[keyPath: path], other[keyPath: path]].compactMap(\.self).min()
    }
    messages.merge(other.messages)
    crypto += other.crypto
    longestQueue = max(longestQueue, other.longestQueue)
    memory.merge(other.memory)
    series.merge(other.series)
    if let others = other.windows {
      windows = windows.map { FaultWindow.intersection($0, others) } ?? others
    }
    activeUs &+= other.activeUs
    decisions &+= other.decisions
    throughput.merge(other.throughput)
    idleFrom = max(idleFrom, other.idleFrom)
    details.merge(other.details, by: \.stage) { $0.merge($1) }
    decisionStage = decisionStage ?? other.decisionStage
    details.sort { [decisionStage] in
      ($0.stage == decisionStage ? "" : $0.stage) < ($1.stage == decisionStage ? "" : $1.stage)
    }
    outage = [outage, other.outage].compactMap(\.self).max()
    endsInOutage = endsInOutage || other.endsInOutage
    RunPart.merge(other.parts, into: &parts)
    timelines.merge(other.timelines, by: \.name) { $0.series.merge($1.series) }
    timelines.sort { $0.name < $1.name }
    clientResources += other.clientResources.filter { !clientResources.contains($0) }
    clientResources.sort()
    phases.merge(other.phases, by: \.name) { $0.value &+= $1.value }
    ranges.merge(other.ranges, by: \.name) { $0.merge($1) }
    ranges.sort { $0.name < $1.name }
    modes = [modes, other.modes].compactMap(\.self).min { $0.seed < $1.seed }
    history = [history, other.history].compactMap(\.self).min { $0.seed < $1.seed }
    for path in [\Self.refusals, \.counters, \.busy] {
      self[keyPath: path] = NamedCount.summedByNameAndNode(
        self[keyPath: path] + other[keyPath: path])
    }
  }

  /// The end-to-end latency that clients see: that of the stage which completes a request.
  package var clientLatency: LatencyRecord? {
    latencies.dropFirst(Int(clamping: completingStage)).first
  }
}

/// A named counter, of one node or of the whole cluster.
@Canonical
package struct NamedCount: Canonical {
  package var name: String
  /// The node's name; empty for the whole cluster.
  package var node: String
  package var value: UInt64

  package init(_ name: String, _ value: UInt64, at node: String = "") {
    self.name = name
    self.node = node
    self.value = value
  }

  /// Sums the counts for each name and node, and sorts them: `replica 9` before `replica 10`.
  static func summedByNameAndNode(_ counts: [NamedCount]) -> [NamedCount] {
    let sorted = counts.sorted {
      ($0.name, $0.node.utf8.count, $0.node) < ($1.name, $1.node.utf8.count, $1.node)
    }
    return sorted.reduce(into: []) { sums, count in
      if sums.last?.name == count.name, sums.last?.node == count.node {
        sums[sums.count - 1].value &+= count.value
      } else {
        sums.append(count)
      }
    }
  }
}

/// A result that forwards to its ``Measurements``: `record.events` is `record.measured.events`.
@dynamicMemberLookup
package protocol HasMeasurements: Sendable {
  var measured: Measurements { get set }
}

extension HasMeasurements {
  package subscript<Value>(dynamicMember path: WritableKeyPath<Measurements, Value>) -> Value {
    get { measured[keyPath: path] }
    set { measured[keyPath: path] = newValue }
  }

  /// Completed requests per thousand seconds of the measurement window.
  package var perSecondMilli: UInt64 { measured.perSecondMilli }
}

extension Array {
  /// Combines each of `others` with the element that has the same key, or appends it.
  mutating func merge<Key: Equatable>(
    _ others: Self, by key: (Element) -> Key, add: (inout Element, Element) -> Void
  ) {
    for other in others {
      if let index = firstIndex(where: { key($0) == key(other) }) {
        add(&self[index], other)
      } else {
        append(other)
      }
    }
  }
}

extension Measurements {
  /// The first of both lists in alphabetical order, because a program may scan a whole network.
  package static func merge(lacks: [String], _ others: [String]) -> [String] {
    if others.isEmpty { return lacks }
    let all = others.reduce(lacks) { $0.contains($1) ? $0 : $0 + [$1] }
    return Array(all.sorted().prefix(50))
  }
}

extension MessageStatistics {
  fileprivate mutating func merge(_ other: Self) {
    sent &+= other.sent
    delivered &+= other.delivered
    drops = zip(drops, other.drops).map(&+)
    duplicated &+= other.duplicated
    bytes &+= other.bytes
    byType.merge(other.byType, by: \.label) {
      $0.sent &+= $1.sent
      $0.delivered &+= $1.delivered
      $0.bytes &+= $1.bytes
    }
  }
}
