import NocturneKit

/// A failure that counts against a replica's health.
///
/// Neither clients nor f Byzantine peers can cause one of these failures directly.
enum HealthFailure {
  /// This replica has timed out and started a view change. The first f timeouts in a window do not
  /// count, because faulty primaries may cause them.
  case viewChange
  /// Fewer than a quorum of replicas have sent a MODEVOTE lately.
  case quorumSilent
  case storeUnavailable
  case storeSlow
  case latencySpike
  /// The replica's own log failed verification.
  case chainBreak
  /// More than f peers have signed another result for a slot.
  case outvoted

  var weight: UInt32 {
    switch self {
    case .quorumSilent, .storeSlow, .latencySpike: 1
    case .viewChange: 2
    case .storeUnavailable, .chainBreak, .outvoted: 3
    }
  }
}

/// The weights of a replica's recent failures: a sliding window with one bucket for each tick.
@Canonical
struct HealthWindow: Canonical {
  @Canonical
  struct Bucket: Canonical {
    var weight: UInt32 = 0
    var timeouts: UInt32 = 0
  }

  /// Oldest first. The last bucket is filling.
  private(set) var buckets: [Bucket]

  init(ticks: UInt16) { buckets = Array(repeating: Bucket(), count: Int(ticks)) }

  /// The sum over the window, w.
  var weight: UInt32 { buckets.reduce(0) { $0 + $1.weight } }

  mutating func record(_ failure: HealthFailure) {
    buckets[buckets.count - 1].weight += failure.weight
  }

  /// Records a timeout of this replica. The first `tolerated` in the window have no weight.
  mutating func recordTimeout(tolerated: Int) {
    buckets[buckets.count - 1].timeouts += 1
    if buckets.reduce(0, { $0 + $1.timeouts }) > tolerated { record(.viewChange) }
  }

  mutating func advance() {
    buckets.removeFirst()
    buckets.append(Bucket())
  }
}

/// Measures the time from executing each slot to storing it.
@Canonical
struct StoreStopwatch: Canonical {
  /// The execution times of the slots that are not durable yet.
  private var started = OrderedMap<UInt64, Ticks>()
  /// The slots stored since the last tick, and how many of them took over twice the budget.
  private var stored = 0
  private var late = 0

  /// Starts timing the last executed slot, and stops timing durable slots. Returns the number of
  /// slow writes.
  mutating func update(_ log: ExecutionLog<Ledger>, now: Ticks, _ settings: ModeSettings) -> Int {
    if log.lastExecuted > max(log.lastDurable, started.last?.key ?? 0) {
      started[log.lastExecuted] = now
    }
    var slow = 0
    while let first = started.first, first.key <= log.lastDurable {
      started[first.key] = nil
      if now - first.value > settings.storeLatency * 3 { slow += 1 }
      if now - first.value > settings.latencyBudget * 2 { late += 1 }
      stored += 1
    }
    return slow
  }

  /// Whether more than 5 % of the slots since the last call were late.
  mutating func takeSpike() -> Bool {
    defer {
      stored = 0
      late = 0
    }
    return late * 20 > stored
  }
}
