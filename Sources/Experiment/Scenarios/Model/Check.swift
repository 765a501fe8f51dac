public import Determinism
public import Faults

/// What an exploration explores, and what it is expected to find.
public struct Check: Hashable, Sendable {
  /// Which clock the nodes have.
  public enum Time: Hashable, Sendable {
    /// None: a timer may fire at any time.
    case untimed
    /// So many ticks.
    case ticks(Int)
  }

/// A way to explore fewer states.
public enum Reduction: String, CaseIterable, Sendable {
/// Partial-order reduction.
case por
/// Partial-order reduction that trusts the system's hints, and so proves nothing.
case hints
case symmetry
}

  /// How often timers may fire at each node.
  public enum Timers: Hashable, Sendable {
    /// All timers together.
    case all(Int)
    /// Each kind by itself, by the positions of their names; others never fire.
    case kinds([TimerCount])

    /// Whether a timer may fire at all, by its name.
    public func allow(_ name: String) -> Bool {
      switch self {
      case .all(let count): count > 0
      case .kinds(let kinds): kinds.contains { $0.name == name && $0.count > 0 }
      }
    }
  }

  /// How often timers of a kind may fire at each node in a row, until it stops one.
  public struct TimerCount: Hashable, Sendable {
    /// The timer's name.
    public let name: String
    /// Its position among those of the system.
    public let label: UInt8
    /// How often.
    public let count: Int
  }

  /// How often the adversary may act.
  public struct Budgets: Hashable, Sendable {
    /// Lost messages.
    public internal(set) var drop: Int
    /// Messages delivered twice.
    public internal(set) var duplicate: Int
    /// Crashes.
    public internal(set) var crash: Int
    /// Restarts.
    public internal(set) var restart: Int
    /// Store faults.
    public internal(set) var store: Int
  }

  /// Nodes that may send whatever they can construct.
  public struct Adversary: Hashable, Sendable {
    /// Who.
    public internal(set) var nodes: NodeSet
    /// How much they may say.
    public internal(set) var closure: Closure
  }

  /// What Byzantine nodes may send of all that they can construct.
  public struct Closure: Hashable, Sendable {
    /// Distinct messages of one type, view and slot.
    public internal(set) var perTypeViewSlot: Int
    /// The types of messages; all if there are none.
    public internal(set) var types: [String]
  }

  /// What cuts an exploration short.
  public struct Limits: Hashable, Sendable {
    /// Distinct states.
    public internal(set) var states: UInt64
    /// Bytes of memory.
    public internal(set) var memory: UInt64
  }

  /// The most that anything may happen within bounds; what counts it has five bits.
  public static let most = 31

  /// Fields with other values in exploration, as written.
  public internal(set) var with: [Named<String>]
  /// What becomes of sent messages.
  public internal(set) var network: ClusterNetwork
  /// Which clock the nodes have.
  public internal(set) var time: Time
  /// Commands of all clients together.
  public internal(set) var commands: Int
  /// How often each node's timers may fire.
  public internal(set) var timers: Timers
  /// How many views there are; nil for no end of them.
  public internal(set) var views: Int?
  /// How often the adversary may act.
  public internal(set) var budgets: Budgets
  /// Who may crash; anyone if nobody is named.
  public internal(set) var crashing: NodeSet
  /// Who is Byzantine.
  public internal(set) var byzantine: Adversary
  /// Whether what is open when nothing more has to happen may still come once the cluster has healed.
  public internal(set) var heals: Bool
  /// Nodes that are said to be interchangeable, group by group.
  public internal(set) var symmetry: [NodeSet]
/// The reduction to use unless `--reduce` is given.
public internal(set) var reduction: Reduction?
  /// What cuts it short.
  public internal(set) var limits: Limits
  /// What it should find.
  public internal(set) var expectations: [ScenarioExpectation]

  /// The same with nobody interchangeable.
  public var withoutSymmetry: Self {
    var check = self
    check.symmetry = []
    return check
  }

  /// The same with bounds within which a script can happen.
  public func covering(_ script: Schedule) -> Self {
    var (check, timersOf) = (self, OrderedMap<NodeID, Int>())
    var counts = Budgets(drop: 0, duplicate: 0, crash: 0, restart: 0, store: 0)
    var requests = 0
    for step in script.steps {
      if step.keeps { counts.duplicate += 1 }
      switch step.action {
      case .client: requests += 1
      case .timer(_, let node, _): timersOf[node, default: 0] += 1
      case .crash: counts.crash += 1
      case .restart: counts.restart += 1
      case .deliver, .stored, .heal, .say: break
      }
    }
    check.commands = max(commands, requests)
    if let most = timersOf.values.max() {
      switch timers {
      case .all(let count): check.timers = .all(max(count, most))
      // A script says nothing of kinds that it leaves alone.
      case .kinds: check.timers = .all(most)
      }
    }
    check.budgets.duplicate = max(budgets.duplicate, counts.duplicate)
    check.budgets.crash = max(budgets.crash, counts.crash)
    check.budgets.restart = max(budgets.restart, counts.restart)
    return check
  }
}
