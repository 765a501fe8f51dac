import NocturneDeterminism
import NocturneOutcomes

/// Defines the time window in which throughput and latency are measured.
///
/// With a warm-up, the window covers only the steady state: it ends when the load ends. Without a
/// warm-up, it lasts from the start of the load until the load has ended and the last reply has
/// come.
package struct MeasurementPlan: Sendable {
  let from: Ticks
  let hasWarmup: Bool
  let loadEnd: Ticks?
  /// The closed-loop clients, and the number of commands that each sends.
  package var closedLoads: [(clients: NodeSet, commands: Int)] = []
  package var clients = NodeSet()
  /// The weight of each kind of request at these clients.
  package var mixes: [(clients: NodeSet, weights: [Int])] = []
  private(set) var parts: [PartPlan] = []
  /// When the use of resources is read, in microseconds.
  private(set) var readingTimes: [UInt64] = []

  /// A reading has a number for each node and link, so a run keeps about so many at most.
  private static let maxReadings = 128

  /// Takes the start of the load, the end of the warm-up, and the end of an open-loop load.
  package init(start: Ticks = .zero, warmup: Ticks = .zero, end: Ticks? = nil) {
    from = max(start, warmup)
    hasWarmup = warmup > start
    loadEnd = end
  }

  /// Plans up to eight readings between any two times at which a part begins or ends.
  package mutating func setParts(_ parts: [PartPlan], duration: Ticks) {
    self.parts = parts
    let ends = parts.map(\.part).filter(\.isTimed).flatMap { [$0.from, $0.until] }
    let times = ends.map { min($0, duration).microseconds }.withoutDuplicates.sorted()
    let count = UInt64(min(max(Self.maxReadings / max(times.count, 1), 1), 8))
    readingTimes =
      zip(times, times.dropFirst()).flatMap { start, end in
        (0..<count).map { start + (end - start) / count * $0 }
      } + times.suffix(1)
  }

  /// Deals a kind to the `number`-th unsent request, in proportion to its client's mix.
  func kind(ofUnsent number: UInt64, at host: Int) -> UInt16? {
    guard let weights = mixes.first(where: { $0.clients.contains(NodeID(host)) })?.weights else {
      return nil
    }
    // Multiples of the golden ratio spread evenly, however few they are.
    var rest = Int(
      (number &* 0x9E37_79B9_7F4A_7C15).multipliedFullWidth(by: UInt64(weights.reduce(0, +))).high)
    return weights.firstIndex {
      rest -= $0
      return rest < 0
    }.map { UInt16($0) }
  }

  /// Whether an instant in microseconds is in the window.
  func windowContains(_ time: UInt64) -> Bool {
    !hasWarmup || from <= Ticks(time) && Ticks(time) < loadEnd ?? .never
  }
}
