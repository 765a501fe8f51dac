import NocturneDeterminism
import NocturneFaults

/// Budgets for faults, timers and requests. A search explores every run within these budgets.
package struct ClusterBounds: Hashable, Sendable {
  /// The delivery semantics: `set`, `bag` or `fifo`.
  package var network: NetworkSemantics
  /// The passing of time; nil for a frozen clock, which reads 0 and lets a timer fire at any
  /// moment.
  package var clock: SteppedClock?
  /// The maximum number of timer firings at each node; nil for no limit.
  package var timers: Int?
  /// Limits by kind of timer, which replace ``timers``. Unlisted kinds never fire.
  package var timerKinds: [TimerBound]?
  /// The labels of the timers that fire without a limit, such as the pause of a client.
  package var freeTimers: [UInt8] = []
  /// The number of views; nil for no limit. A node's timers do not fire in the last view.
  package var views: UInt32?
  /// The labels of the messages that stay in flight for ever.
  package var undelivered: [UInt8] = []
  /// Whether a node takes other inputs while it has a write in flight.
  package var hasSlowWrites = true
  /// The maximum number of lost messages. A `set` network needs no drops, because it may leave any
  /// message undelivered. A message to a crashed node is lost without charge.
  package var drops = 0
  /// The maximum number of duplicated messages. A `set` network duplicates without limit.
  package var duplicates = 0
  /// The maximum number of crashes, over all nodes.
  package var crashes = 0
  /// The nodes that may crash; nil for all nodes.
  package var crashing: NodeSet?
  /// Nil if only the budgets limit the nodes that stay down.
  package var deaths: DeathLimit?
  /// The maximum number of restarts, over all nodes.
  package var restarts = 0
  /// The nodes that may stay down. Any other restarts in the end, while the budget lasts.
  package var mayStayDown = NodeSet()
  /// Whether a link can drop only the messages of a node that is down.
  package var hasReliableLinks = false
  /// The maximum number of failed writes.
  package var storeFaults = 0
  /// The maximum number of requests, over all clients.
  package var requests = 0
  package var adversary = AdversaryBounds()

  /// Creates bounds that allow no faults and no requests.
  package init(network: NetworkSemantics, timers: Int? = nil) {
    self.network = network
    self.timers = timers
  }
}

/// Limits the consecutive firings of one kind of timer at each node. The count starts again when
/// the node cancels such a timer, since that shows progress.
package struct TimerBound: Hashable, Sendable {
  /// The label that identifies the kind of timer.
  package let label: UInt8
  /// The maximum number of consecutive firings.
  package let count: UInt8

  package init(_ label: UInt8, _ count: UInt8) {
    self.label = label
    self.count = count
  }
}

extension ClusterBounds {
  func time(ofTick tick: UInt32) -> Ticks { (clock?.step ?? .zero) * UInt64(tick) }

  /// A node's initial timer budgets: one per kind, or one shared by all kinds. Empty if timers are
  /// unlimited.
  var timerBudgets: [UInt8] { timerKinds?.map(\.count) ?? timers.map { [UInt8($0)] } ?? [] }

  /// Finds the budget that a timer is charged to.
  ///
  /// - Returns: The budget's index, or nil if there is none; and whether the timer may ever fire.
  private func timerBudgetIndex(of label: UInt8) -> (index: Int?, mayFire: Bool) {
    if freeTimers.contains(label) { return (nil, true) }
    guard let timerKinds else { return (timers == nil ? nil : 0, true) }
    let index = timerKinds.firstIndex { $0.label == label }
    return (index, index != nil)
  }

  /// Whether the remaining budgets allow a timer to fire.
  func canTimerFire(_ label: UInt8, with left: [UInt8]) -> Bool {
    let (index, mayFire) = timerBudgetIndex(of: label)
    return mayFire && (index.map { left[$0] > 0 } ?? true)
  }

  /// Counts a firing. In a prefix and after GST, a timer may fire although its budget is spent.
  func chargeTimer(_ label: UInt8, to left: inout [UInt8]) {
    if let index = timerBudgetIndex(of: label).index, left[index] > 0 { left[index] -= 1 }
  }

  /// Applies the cancelling of a timer to the budgets.
  func renewBudget(of label: UInt8, in left: inout [UInt8]) {
    guard let timerKinds, let index = timerBudgetIndex(of: label).index else { return }
    left[index] = timerKinds[index].count
  }
}

/// Counts of faults and requests, packed into one word with five bits each.
struct Budgets: Hashable, Sendable {
  var word: UInt32

  static let free = Self(word: 0)
  static let drop = Self(word: 1)
  static let duplicate = Self(word: 1 << 5)
  static let crash = Self(word: 1 << 10)
  static let restart = Self(word: 1 << 15)
  static let storeFault = Self(word: 1 << 20)
  static let request = Self(word: 1 << 25)

  /// Whether each count is at least that of `cost`.
  @inline(__always)
  func covers(_ cost: Self) -> Bool {
    // If a count is too small, the subtraction borrows from the lowest bit of the next count.
    (word ^ cost.word ^ (word &- cost.word)) & 0x4210_8420 == 0
  }

  func count(of unit: Self) -> Int { Int(word / unit.word & 31) }

  /// - Precondition: No count exceeds 31.
  func adding(_ count: Int, of unit: Self) -> Self {
    precondition((0...31).contains(count), "a budget of \(count)")
    return Self(word: word + unit.word * UInt32(count))
  }
}

extension Budgets: CustomStringConvertible {
  init(_ bounds: ClusterBounds) {
    self = Self.free.adding(bounds.drops, of: .drop).adding(bounds.duplicates, of: .duplicate)
      .adding(bounds.crashes, of: .crash).adding(bounds.restarts, of: .restart)
      .adding(bounds.storeFaults, of: .storeFault).adding(bounds.requests, of: .request)
  }

  /// The counts above 0, with the names used in scenario files.
  var description: String {
    let names = ["drop", "duplicate", "crash", "restart", "store", "request"]
    let parts = names.enumerated().compactMap { index, name in
      let count = word >> UInt32(5 * index) & 31
      return count == 0 ? nil : "\(name) \(count)"
    }
    return parts.isEmpty ? "none" : parts.joined(separator: ", ")
  }
}
