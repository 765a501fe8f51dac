public import Determinism
public import Faults

/// The `check:` section of a scenario: the bounds and expected results of model checking.
public struct CheckSettings: Equatable, Sendable {
  /// The model of time.
  public enum TimeModel: Hashable, Sendable {
    /// There is no clock: a pending timer may fire at any point.
    case untimed
    /// Discrete time, bounded by a number of ticks.
    case ticks(Int)
  }

  /// A way to explore fewer states.
  public enum Reduction: String, CaseIterable, Sendable {
    /// Partial-order reduction.
    case por
    /// Partial-order reduction that trusts the system's unverified hints. It can miss violations.
    case hints
    case symmetry
  }

  /// A bound on the number of timeouts at each node.
  public enum TimerBounds: Hashable, Sendable {
    /// One bound for all timers together.
    case all(Int)
    /// A bound per timer name. Timers that are not listed never fire.
    case kinds([TimerLimit])

    /// Whether the named timer may fire at least once.
    public func mayFire(_ name: String) -> Bool {
      switch self {
      case .all(let count): count > 0
      case .kinds(let kinds): kinds.contains { $0.name == name && $0.count > 0 }
      }
    }
  }

  /// The number of times that a timer may fire in a row. The count is reset when the timer is
  /// cancelled or the node restarts.
  public struct TimerLimit: Hashable, Sendable {
    public let name: String
    /// The timer's index in the system's list of timers.
    public let label: UInt8
    public let count: Int
  }

  /// The maximum number of faults of each kind in one execution.
  public struct FaultBudgets: Hashable, Sendable {
    public internal(set) var drop: Int
    public internal(set) var duplicate: Int
    public internal(set) var crash: Int
    public internal(set) var restart: Int
    public internal(set) var store: Int
  }

  /// Byzantine nodes that may send any message they can construct.
  public struct Adversary: Hashable, Sendable {
    public internal(set) var nodes: NodeSet
    public internal(set) var messageBounds: MessageBounds
  }

  /// Bounds on the messages that Byzantine nodes may send.
  public struct MessageBounds: Hashable, Sendable {
    /// The maximum number of distinct messages with the same type, view and slot, per receiver.
    public internal(set) var perTypeViewSlot: Int
    /// The allowed message types. Empty means all types.
    public internal(set) var types: [String]
  }

  /// The resource limits of a model check.
  public struct Limits: Hashable, Sendable {
    /// The maximum number of distinct states.
    public internal(set) var states: UInt64
    /// The memory limit in bytes.
    public internal(set) var memory: UInt64
  }

  /// The maximum bound on commands, timeouts or faults. The model counts each in five bits.
  public static let maxBound = 31

  /// The overrides that apply only to model checking, by field path.
  public internal(set) var overrides: [Named<String>]
  /// The scripted run after which the search starts. Each item is named by its text.
  public internal(set) var prefix: [Named<PrefixStep>]
  public internal(set) var network: NetworkSemantics
  public internal(set) var time: TimeModel
  /// The total number of commands from all clients.
  public internal(set) var commands: Int
  /// How often each node's timers may fire.
  public internal(set) var timers: TimerBounds
  /// The maximum number of views; nil means unbounded.
  public internal(set) var views: Int?
  public internal(set) var budgets: FaultBudgets
  /// The nodes that may crash. Empty means all nodes.
  public internal(set) var crashing: NodeSet
  public internal(set) var byzantine: Adversary
  /// Whether liveness is checked after GST: messages arrive, Byzantine nodes are silent, and timers
  /// fire.
  public internal(set) var stabilises: Bool
  /// The sets of interchangeable nodes, for symmetry reduction.
  public internal(set) var symmetry: [NodeSet]
  /// The reduction to use unless `--reduce` is given.
  public internal(set) var reduction: Reduction?
  public internal(set) var limits: Limits
  public internal(set) var expectations: [ScenarioExpectation]

  public var withoutSymmetry: Self {
    var check = self
    check.symmetry = []
    return check
  }

  /// Returns a copy whose bounds are large enough for every step of `script`, without a prefix.
  public func withBoundsCovering(_ script: Schedule) -> Self {
    var (check, timersOf) = (self, OrderedMap<NodeID, Int>())
    var counts = FaultBudgets(drop: 0, duplicate: 0, crash: 0, restart: 0, store: 0)
    var requests = 0
    check.prefix = []
    for step in script.steps {
      if step.keepsCopy { counts.duplicate += 1 }
      switch step.action {
      case .client: requests += 1
      case .timer(_, let node, _): timersOf[node, default: 0] += 1
      case .crash: counts.crash += 1
      case .restart: counts.restart += 1
      case .deliver, .stored, .heal, .inject: break
      }
    }
    check.commands = max(commands, requests)
    if let most = timersOf.values.max() {
      switch timers {
      case .all(let count): check.timers = .all(max(count, most))
      // Replace the per-timer bounds, because the script may fire any timer.
      case .kinds: check.timers = .all(most)
      }
    }
    check.budgets.duplicate = max(budgets.duplicate, counts.duplicate)
    check.budgets.crash = max(budgets.crash, counts.crash)
    check.budgets.restart = max(budgets.restart, counts.restart)
    return check
  }
}
