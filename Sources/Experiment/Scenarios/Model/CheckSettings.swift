import NocturneDeterminism
import NocturneFaults

/// The `check:` section of a scenario: the bounds and expected results of model checking.
public struct CheckSettings: Equatable, Sendable {
  /// A way to explore fewer states.
  public enum Reduction: String, CaseIterable, Sendable {
    /// Partial-order reduction.
    case por
    case symmetry
    /// The search with a set of local states for each node.
    case sets
  }

  /// The way in which a search covers more outcomes of a file system than it can try.
  enum FileCoverage: String, CaseIterable, Sendable { case sampled }

  /// The treatment of the replicas' protocol in a search of a ledger's application.
  package enum Consensus: String, CaseIterable, Sendable { case assumed, explored }

  /// A bound on the number of timeouts at each node.
  package enum TimerBounds: Hashable, Sendable {
    /// One bound for all timers together.
    case all(Int)
    /// A bound per timer name. Timers that are not listed never fire.
    case kinds([TimerLimit])
    case unlimited
  }

  /// The number of times that a timer may fire in a row. The count is reset when the timer is
  /// cancelled or the node restarts.
  package struct TimerLimit: Hashable, Sendable {
    package let name: String
    /// The timer's index in the system's list of timers.
    package let label: UInt8
    package let count: Int
  }

  /// The maximum number of faults of each kind in one execution.
  public struct FaultBudgets: Hashable, Sendable {
    public var (drop, duplicate, crash, restart, store) = (0, 0, 0, 0, 0)
  }

  /// The resource limits of a model check.
  package struct Limits: Hashable, Sendable {
    /// The maximum number of distinct states.
    package var states: UInt64 = 50_000_000
    /// The memory limit in bytes.
    package var memory: UInt64 = 4 << 30
  }

  /// The maximum bound on commands, timeouts or faults. The model counts each in five bits.
  package static let maxBound = 31

  /// The overrides that apply only to model checking, by field path.
  public var overrides: [Named<String>] = []
  var prefixItems: [Verbatim<PrefixStep>] = []
  package var consensus = Consensus.assumed
  package var network = NetworkSemantics.bag
  /// Nil for a frozen clock.
  package var clock: SteppedClock?
  /// The total number of commands from all clients.
  public var commands = 1
  var chosenTimers: TimerBounds?
  /// The maximum number of views; nil means unbounded.
  public var views: Int?
  /// The labels of the messages that are never delivered.
  public var undelivered: [UInt8] = []
  /// Whether a node takes other inputs while it has a write in flight.
  public var hasSlowWrites = true
  var writtenBudgets = FaultBudgets()
  /// Whether the fault model lets some link of the scenario duplicate a message.
  package internal(set) var linksMayDuplicate: Bool = false
  /// The nodes that may crash. Empty means all nodes.
  public var crashing = NodeSet()
  public var byzantine = AdversaryBounds()
  /// Whether liveness is checked after GST: messages arrive, Byzantine nodes are silent, and timers
  /// fire.
  public var stabilises = false
  /// The sets of interchangeable nodes, for symmetry reduction.
  public var symmetry: [NodeSet] = []
  /// The reduction to use unless `--reduce` is given.
  public var reduction: Reduction?
  var files: FileCoverage?
  package var limits = Limits()
  var expected = Verbatim<[ScenarioExpectation]>([])
  /// The paths of the fields that the scenario writes, such as `timers` and `budgets.crash`. Only a
  /// limit that is written may narrow a proof.
  public internal(set) var statedFields: [String] = []

  /// The scripted run after which the search starts. Each item is named by its text.
  package var prefix: [Named<PrefixStep>] {
    prefixItems.map { Named($0.source.flowText, $0.value) }
  }
  /// How often each node's timers may fire.
  package var timers: TimerBounds { chosenTimers ?? (clock == nil ? .all(0) : .unlimited) }
  /// The budgets of faults. If links may duplicate, the default is one duplicate.
  public var budgets: FaultBudgets {
    var budgets: FaultBudgets = writtenBudgets
    // A `set` network repeats messages without a budget.
    if linksMayDuplicate, network != .set, !statedFields.contains("budgets.duplicate") {
      budgets.duplicate = 1
    }
    return budgets
  }
  package var expectations: [ScenarioExpectation] { expected.value }

  /// Only the settings that decide what the `say` steps of a schedule may send.
  package var adversaryOnly: Self {
    let kept = ["clock", "views", "timers", "budgets", "crashing", "byzantine"]
    return Self(
      overrides: [Named("byzantine", "[]")], clock: clock, chosenTimers: chosenTimers, views: views,
      writtenBudgets: writtenBudgets, linksMayDuplicate: linksMayDuplicate, crashing: crashing,
      byzantine: byzantine,
      statedFields: statedFields.filter { kept.contains(where: $0.hasPrefix) })
  }

  package var withoutSymmetry: Self {
    var check = self
    check.symmetry = []
    return check
  }
}
