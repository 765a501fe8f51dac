public import Determinism
public import Faults

/// Budgets for faults, timers and requests. A search explores every run within these budgets.
///
/// A message to a crashed node waits until the node restarts. Losing it counts as a drop.
public struct ClusterBounds: Hashable, Sendable {
  /// The delivery semantics: `set`, `bag` or `fifo`.
  public var network: NetworkSemantics
  /// The maximum number of timer firings at each node; nil for no limit.
  public var timers: Int?
  /// Limits by kind of timer, which replace ``timers``. Unlisted kinds never fire.
  public var timerKinds: [TimerBound]?
  /// The number of views; nil for no limit. A node's timers do not fire in the last view.
  public var views: UInt32?
  /// The maximum number of lost messages. A `set` network needs no drops, because it may leave any
  /// message undelivered.
  public var drops = 0
  /// The maximum number of duplicated messages. A `set` network duplicates without limit.
  public var duplicates = 0
  /// The maximum number of crashes, over all nodes.
  public var crashes = 0
  /// The nodes that may crash; nil for all nodes.
  public var crashing: NodeSet?
  /// The maximum number of restarts, over all nodes.
  public var restarts = 0
  /// The maximum number of failed writes.
  public var storeFaults = 0
  /// The maximum number of requests, over all clients.
  public var requests = 0

  /// The largest allowed value of a fault or request budget.
  public static let maxBudget = Budgets.maxBudget

  /// Creates bounds that allow no faults and no requests.
  public init(network: NetworkSemantics, timers: Int? = nil) {
    (self.network, self.timers) = (network, timers)
  }
}

/// Limits the consecutive firings of one kind of timer at each node. The count starts again when
/// the node cancels such a timer, since that shows progress.
public struct TimerBound: Hashable, Sendable {
  /// The label that identifies the kind of timer.
  public let label: UInt8
  /// The maximum number of consecutive firings.
  public let count: UInt8

  public init(_ label: UInt8, _ count: UInt8) { (self.label, self.count) = (label, count) }
}

extension ClusterBounds {
  /// A node's initial timer budgets: one per kind, or one shared by all kinds. Empty if timers are
  /// unlimited.
  var timerBudgets: [UInt8] { timerKinds?.map(\.count) ?? timers.map { [UInt8($0)] } ?? [] }

  /// Finds the budget that a timer is charged to.
  ///
  /// - Returns: The budget's index, or nil if there is none; and whether the timer may ever fire.
  func timerBudgetIndex(of label: UInt8) -> (index: Int?, mayFire: Bool) {
    guard let timerKinds else { return (timers == nil ? nil : 0, true) }
    let index = timerKinds.firstIndex { $0.label == label }
    return (index, index != nil)
  }

  /// Whether the remaining budgets allow a timer to fire.
  func canTimerFire(_ label: UInt8, with left: [UInt8]) -> Bool {
    let (index, mayFire) = timerBudgetIndex(of: label)
    return mayFire && (index.map { left[$0] > 0 } ?? true)
  }

  /// Returns the fields that state comparison may ignore for correct nodes that never crash.
  func ignorableFields(resendTimers: [UInt8]) -> OmittedState {
    let mayResend = resendTimers.contains { canTimerFire($0, with: timerBudgets) }
    let always: OmittedState = [.certificateSignatures, .recoveryState, .timeoutState]
    return mayResend ? always : always.union(.retransmissionState)
  }
}

/// Packs the remaining budgets into one 32-bit word, five bits each. The top two bits record which
/// messages the adversary has overheard.
struct Budgets {
  /// The budget that a move is charged to.
  enum Cost: UInt8, CaseIterable, Sendable {
    case free, drop, duplicate, crash, restart, storeFault, request
    /// Spends no budget, but needs the first or second message of `ClusterSetting.overheard`.
    case firstOverheard, secondOverheard

    /// The cost of a forged message, indexed by the number of overheard messages that it needs.
    static let overheard: [Self] = [.free, .firstOverheard, .secondOverheard]

    /// The amount that one use subtracts from the packed budgets.
    var decrement: UInt32 {
      switch self {
      case .free, .firstOverheard, .secondOverheard: 0
      case .drop: 1
      case .duplicate: 1 << 5
      case .crash: 1 << 10
      case .restart: 1 << 15
      case .storeFault: 1 << 20
      case .request: 1 << 25
      }
    }

    /// This budget's bits in the packed budgets. A move is disabled if they are all 0.
    var mask: UInt32 {
      switch self {
      case .firstOverheard: 1 << 30
      case .secondOverheard: 1 << 31
      default: decrement * 31
      }
    }
  }

  static let maxBudget = 31

  static func packIntoWord(_ bounds: ClusterBounds) -> UInt32 {
    let counts: [(Cost, Int)] = [
      (.drop, bounds.drops), (.duplicate, bounds.duplicates), (.crash, bounds.crashes),
      (.restart, bounds.restarts), (.storeFault, bounds.storeFaults),
      (.request, bounds.requests),
    ]
    return counts.reduce(0) { word, part in
      precondition((0...maxBudget).contains(part.1), "a budget of \(part.1)")
      return word + part.0.decrement * UInt32(part.1)
    }
  }

  static func overheardMessageCount(_ word: UInt32) -> Int { (word >> 30).nonzeroBitCount }

  /// Describes the remaining budgets, with the names used in scenario files.
  static func describeRemaining(_ word: UInt32) -> String {
    let names: [(Cost, String)] = [
      (.drop, "drop"), (.duplicate, "duplicate"), (.crash, "crash"), (.restart, "restart"),
      (.storeFault, "store"), (.request, "request"),
    ]
    let parts = names.compactMap { cost, name in
      word & cost.mask == 0 ? nil : "\(name) \((word & cost.mask) / cost.decrement)"
    }
    return parts.isEmpty ? "none" : parts.joined(separator: ", ")
  }
}
