public import Determinism
public import Faults

/// The `check:` section of a scenario: the bounds and expected results of model checking.
public struct CheckSettings: Equatable, Sendable {
  /// A way to explore fewer states.
  public enum Reduction: String, CaseIterable, Sendable {
    /// Partial-order reduction.
    case por
    case symmetry
  }

  /// A bound on the number of timeouts at each node.
  public enum TimerBounds: Hashable, Sendable {
    /// One bound for all timers together.
    case all(Int)
    /// A bound per timer name. Timers that are not listed never fire.
    case kinds([TimerLimit])
    case unlimited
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
  /// Nil for a frozen clock.
  public internal(set) var clock: SteppedClock?
  /// The total number of commands from all clients.
  public internal(set) var commands: Int
  /// How often each node's timers may fire.
  public internal(set) var timers: TimerBounds
  /// The maximum number of views; nil means unbounded.
  public internal(set) var views: Int?
  public internal(set) var budgets: FaultBudgets
  /// The nodes that may crash. Empty means all nodes.
  public internal(set) var crashing: NodeSet
  public internal(set) var byzantine: AdversaryBounds
  /// Whether liveness is checked after GST: messages arrive, Byzantine nodes are silent, and timers
  /// fire.
  public internal(set) var stabilises: Bool
  /// The sets of interchangeable nodes, for symmetry reduction.
  public internal(set) var symmetry: [NodeSet]
  /// The reduction to use unless `--reduce` is given.
  public internal(set) var reduction: Reduction?
  public internal(set) var limits: Limits
  public internal(set) var expectations: [ScenarioExpectation]
  /// The paths of the fields that the scenario writes, such as `timers` and `budgets.crash`. Only a
  /// limit that is written may narrow a proof.
  public internal(set) var statedFields: [String]

  public var withoutSymmetry: Self {
    var check = self
    check.symmetry = []
    return check
  }
}
