public import Determinism
import Machine

/// What was measured in one run, or in any number of runs together.
///
/// Merging is commutative and associative, up to the order of named entries.
@Canonical
public struct Measurements: Canonical {
  /// The number of inputs that nodes took, and of faults.
  public var events: UInt64 = 0
  /// Virtual time in microseconds, summed over the runs.
  public var virtualUs: UInt64 = 0
  /// One histogram per stage that requests pass, in microseconds from the instant when each was due.
  public var latencies: [LatencyRecord] = []
  /// Requests offered and what became of them.
  public var load = LoadRecord()
  /// Faults by kind; kinds that were never asked for are left out.
  public var faults: [FaultRecord] = []
  /// Messages in all and by type.
  public var messages = MessageRecord()
  /// Work of the cryptographic layer.
  public var crypto = CryptoRecord()
  /// The longest queue of waiting inputs that any node had.
  public var longestQueue: UInt64 = 0
  /// The most that a run held in memory.
  public var memory = MemoryRecord()
  /// Load, latency, queues and faults over virtual time.
  public var series = TimeSeries()

  /// The measurement window, and the requests that completed in it.
  public var throughput = Throughput()
  /// The time when the load is over and no request is open, or else the end of the run. The latest over all runs.
  public var idleFrom = Ticks.zero
  /// Microseconds from the first request to the last answer, or to the end if one is missing.
  public var activeUs: UInt64 = 0
  /// The position in ``latencies`` of the stage that completes a request.
  public var completingStage: UInt64 = 0
  /// Further latencies: the system's decision stage, then each region and client group.
  public var details: [LatencyRecord] = []
  /// The name of the latency from proposal to decision, if the system reports it.
  public var decisionStage: String?
  /// Microseconds that the completed requests of ``clientLatency`` spent in each phase.
  public var phases: [Count] = []
  /// The number of slots that their proposers decided, including those of the warm-up.
  public var decisions: UInt64 = 0
  /// Refused requests, by reason.
  public var refusals: [Count] = []
  /// What nodes have counted, such as the slots that they voted for.
  public var counters: [Count] = []
  /// For how many microseconds a resource was full, at the node where it was full for longest in a run.
  public var busy: [Count] = []
  /// The names of the resources in ``busy`` that belong to clients, sorted.
  public var clientResources: [String] = []

  /// The planned faults that all runs share; nil without runs.
  public var windows: [FaultWindow]?

  /// Nothing measured.
  public init() {}

  /// Completed requests per thousand seconds of the measurement window.
  public var perSecondMilli: UInt64 {
    Self.perSecondMilli(throughput.completed, in: throughput.time.microseconds)
  }

  /// A rate in thousandths a second; 0 if no time has passed.
  public static func perSecondMilli(_ count: UInt64, in microseconds: UInt64) -> UInt64 {
    microseconds == 0 ? 0 : UInt64(clamping: UInt128(count) * 1_000_000_000 / UInt128(microseconds))
  }

  /// Adds what other runs measured.
  public mutating func merge(_ other: Self) {
    events &+= other.events
    virtualUs &+= other.virtualUs
    // A run in which nothing completes names the last stage.
    completingStage =
      [self, other].filter { !$0.latencies.isEmpty }.map(\.completingStage).min() ?? 0
    latencies.merge(other.latencies, by: \.stage) { $0.merge($1) }
    load += other.load
    faults.merge(other.faults, by: \.kind) {
      $0.requested &+= $1.requested
      $0.injected &+= $1.injected
      $0.effective &+= $1.effective
    }
    messages.sent &+= other.messages.sent
    messages.delivered &+= other.messages.delivered
    messages.drops = zip(messages.drops, other.messages.drops).map(&+)
    messages.duplicated &+= other.messages.duplicated
    messages.bytes &+= other.messages.bytes
    messages.byType.merge(other.messages.byType, by: \.label) {
      $0.sent &+= $1.sent
      $0.delivered &+= $1.delivered
      $0.bytes &+= $1.bytes
    }
    crypto += other.crypto
    longestQueue = max(longestQueue, other.longestQueue)
    memory.merge(other.memory)
    series.merge(other.series)
    if let others = other.windows {
      windows = windows.map { FaultWindow.shared($0, others) } ?? others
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
    clientResources += other.clientResources.filter { !clientResources.contains($0) }
    clientResources.sort()
    phases.merge(other.phases, by: \.name) { $0.value &+= $1.value }
    for path in [\Self.refusals, \.counters, \.busy] {
      self[keyPath: path] = Count.summed(self[keyPath: path] + other[keyPath: path])
    }
  }

  /// The latencies of the stage that completes a request, which is what a client waits for.
  public var clientLatency: LatencyRecord? {
    latencies.dropFirst(Int(clamping: completingStage)).first
  }

  /// The resource that limits throughput, and the share of the time for which it was full; nil if the load is served.
  ///
  /// Busy cores and links, and stalls during faults, fill the queues upstream, so they are named first.
  public var bottleneck: (resource: String, node: String, percent: UInt64)? {
    if throughput.keepsUp == true { return nil }
    let physical = ["cores", "link"]
    let serverResources = busy.map(\.name).filter { !clientResources.contains($0) }
    let order = physical + ["faults"] + serverResources + clientResources
    var thresholds: [(String, UInt64)] = order.map { ($0, physical.contains($0) ? 90 : 25) }
    // If nothing was saturated, a short stall explains why answers fell behind.
    if throughput.keepsUp == false { thresholds.append(("faults", 3)) }
    for (resource, threshold) in thresholds {
      let parts = busy.filter { $0.name == resource }
      guard let worst = parts.max(by: { $0.value < $1.value }) else { continue }
      let percent = UInt64(
        clamping: parts.reduce(0) { $0 + UInt128($1.value) } * 100 / UInt128(max(activeUs, 1)))
      if percent >= threshold { return (resource, worst.node, percent) }
    }
    return nil
  }
}

/// A number with a name, perhaps of one node.
@Canonical
public struct Count: Canonical {
  /// What is counted.
  public var name: String
  /// Where; empty for the whole cluster.
  public var node: String
  /// The number.
  public var value: UInt64

  /// A count.
  public init(_ name: String, _ value: UInt64, at node: String = "") {
    (self.name, self.node, self.value) = (name, node, value)
  }

  /// One count for each name and node, in order; `replica 9` comes before `replica 10`.
  static func summed(_ counts: [Count]) -> [Count] {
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

/// A result with ``Measurements``, whose members read as its own: `record.events`.
@dynamicMemberLookup
public protocol Measured: Sendable {
  /// What was measured.
  var measured: Measurements { get set }
}

extension Measured {
  /// A member of the measurements.
  public subscript<Value>(dynamicMember path: WritableKeyPath<Measurements, Value>) -> Value {
    get { measured[keyPath: path] }
    set { measured[keyPath: path] = newValue }
  }

  /// Completed requests per thousand seconds of the measurement window.
  public var perSecondMilli: UInt64 { measured.perSecondMilli }
}

extension Array {
  /// Adds each of some entries to the one with its key, or appends it.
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
