import Determinism

/// What was measured in one run, or in any number of runs together.
///
/// Merging is commutative and associative, up to the order of named entries.
public struct Measurements: Equatable, Sendable {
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

  /// Nothing measured.
  public init() {}

  /// Completed requests per thousand seconds of virtual time.
  public var perSecondMilli: UInt64 {
    guard virtualUs > 0 else { return 0 }
    let product = load.completed.multipliedFullWidth(by: 1_000_000_000)
    return product.high >= virtualUs
      ? .max : virtualUs.dividingFullWidth((product.high, product.low)).quotient
  }

  /// Adds what other runs measured.
  public mutating func merge(_ other: Self) {
    events += other.events
    virtualUs += other.virtualUs
    latencies.merge(other.latencies, by: \.stage) { $0.histogram.merge($1.histogram) }
    load += other.load
    faults.merge(other.faults, by: \.kind) {
      $0.requested += $1.requested
      $0.injected += $1.injected
      $0.effective += $1.effective
    }
    messages.sent += other.messages.sent
    messages.delivered += other.messages.delivered
    messages.drops = zip(messages.drops, other.messages.drops).map(+)
    messages.duplicated += other.messages.duplicated
    messages.bytes += other.messages.bytes
    messages.byType.merge(other.messages.byType, by: \.label) {
      $0.sent += $1.sent
      $0.delivered += $1.delivered
      $0.bytes += $1.bytes
    }
    crypto += other.crypto
    longestQueue = max(longestQueue, other.longestQueue)
    memory.merge(other.memory)
    series.merge(other.series)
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

  /// Completed requests per thousand seconds of virtual time.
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
