import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

/// The configuration of a run: network, stores, faults, load, limits and tracing.
public struct SimulationPlan: Sendable {
  /// The seed, from which every stream of random numbers is derived.
  public var seed: UInt64
  /// The distinct link profiles of the network.
  package var profiles = [LinkProfile()]
  /// Returns the index in ``profiles`` for a directed link, including a node's link to itself.
  package var profile: @Sendable (_ from: NodeID, _ to: NodeID) -> Int = { _, _ in 0 }
  /// Per-node bandwidth limits. Later rules override earlier rules.
  package var bandwidth: [NodeBandwidth] = []
  package var stores: @Sendable (NodeID, StoreID) -> StoreProfile = { _, _ in StoreProfile() }
  /// Returns a node's number of CPU cores: the number of inputs that it can process at once.
  package var cores: @Sendable (NodeID) -> Int = { _ in 1 }
  /// The virtual CPU time of cryptographic and other operations.
  public var costs = CostModel()
  package var faults = FaultPlan()
  /// Whether partitions hold messages back. Otherwise they drop them.
  public var hasReliableLinks = false
  /// The names of the Byzantine nodes' behaviours, by number.
  public var behaviours: [String] = []
  /// GST and the delay bound after it; nil for an asynchronous network.
  package var synchrony: PartialSynchrony?
  /// The final phase, in which the faults of a quorum end and that quorum must make progress.
  package var livenessPhase: LivenessPhase?
  /// The open-loop request arrivals at clients.
  package var loads: [LoadPlan] = []
  /// The virtual time at which the run ends normally.
  public var duration = Ticks.never
  /// A limit on virtual time. Reaching it before ``duration`` ends the run as inconclusive.
  public var timeLimit = Ticks.never
  /// The maximum number of events. Reaching it ends the run as inconclusive.
  public var eventLimit: UInt64 = 1_000_000_000
  /// The maximum number of events while virtual time stands still. It counts as the event limit.
  public var instantLimit = UInt64.max
  /// The memory limit in bytes, checked every 4,096 events. Exceeding it ends the run as
  /// inconclusive.
  ///
  /// Memory is computed from the simulator's tables and the encoded sizes of messages, records and
  /// node states. So the result is the same on every machine. The process itself uses more.
  public var memoryLimit: UInt64 = .max
  /// The maximum number of outstanding requests. Exceeding it ends the run as inconclusive.
  public var requestLimit = 1 << 22
  /// Whether to compute the trace digest. Benchmarks turn it off to avoid encoding messages.
  public var computesDigest = true
  /// The maximum number of pending events, checked like ``memoryLimit``.
  public var queueLimit = 1 << 23
  /// The range of event numbers to capture as trace entries.
  public var captured: Range<UInt64> = 0..<0
  /// Restricts the trace entries to these event numbers, ascending; nil means no restriction.
  public var capturedSubset: [UInt64]?
  /// Whether to record a ``RunJournal``. ``captured`` must then start at the first event.
  public var isJournalled = false
  /// Whether the entries of a run with a journal have short names for their messages' digests.
  package var namesValues = true
  /// Whether the first violation ends the run. The ending is then reported as the event limit.
  public var stopsAtViolation = false
  /// The violations that never end the run. A later panic replaces a known one in the result.
  package var known: [Symptom] = []
  /// Whether requests keep arriving until the end, so that the last ones are always unfinished.
  public var isLoadEndless = false
  /// The time that the run gets for its progress after ``duration``.
  package var settling = SettlingPlan()
  /// Whether requests must succeed beside these faulty nodes.
  package var owesProgress: @Sendable (_ dead: NodeSet, _ byzantine: NodeSet) -> Bool = {
    $0.isEmpty && $1.isEmpty
  }
  /// Whether the fault model lets all these nodes be dead.
  package var admitsDead: @Sendable (NodeSet) -> Bool = \.isEmpty
  package var signOfService = SignOfService.success
  /// The stages of the loads in which requests should be due.
  package var stages: [StagePlan] = []
  package var measurement = MeasurementPlan()
  /// The faults after which the time to recover is measured.
  package var faultWindows: [FaultWindow] = []
  /// Receives trace entries in batches, to bound memory. The last batch stays in
  /// ``Simulator/captured``.
  package var stream: (@Sendable ([TraceEntry]) -> Void)?
  /// Called every 4,096 events with the virtual time.
  public var progress: (@Sendable (Ticks) -> Void)?
  /// Asked as often, and before each trace entry. If it returns true, the run ends.
  package var isStopped: (@Sendable () -> Bool)?
  /// Receives each trace entry before the node's step runs, so it sees an event on which the node
  /// traps. The entries are then not stored in ``Simulator/captured``.
  package var onEvent: (@Sendable (TraceEntry) -> Void)?
  /// The event on which a node is known to trap. The run ends there, without that node's step.
  package var trappingStep: UInt64?
  /// A scripted order of events, which replaces ordering by time.
  public var schedule: Schedule?
  /// The nodes between which the links are connections, if the system has those.
  public var connectedNodes = NodeSet()
  public var operatorRequests: [OperatorRequest] = []

  /// Creates a plan without delays, costs or faults.
  package init(seed: UInt64) { self.seed = seed }
}

/// The open-loop load of one client: requests become due whether or not it can keep up.
///
/// Latency counts from the due time, which avoids coordinated omission.
package struct LoadPlan: Sendable {
  /// The arrival process of requests.
  package enum Arrivals: Equatable, Sendable {
    /// Evenly spaced requests at the given rate, rounded to microseconds.
    case steady(UInt64, per: Ticks)
    /// A Poisson process with the given mean rate.
    case poisson(UInt64, per: Ticks)
    /// Bursts of `of` simultaneous requests, with the given rate of bursts.
    case bursts(of: UInt64, UInt64, per: Ticks)
    /// Requests with the distances of these ascending times.
    case listed([Ticks])
    /// Bursts at the rate of a curve. The first is due when the curve has the amount `first`.
    case curve(LoadCurve, first: UInt128, burst: UInt64, isPoisson: Bool)

    /// Whether the rate is zero.
    var isNever: Bool {
      switch self {
      case .steady(let count, _), .poisson(let count, _): count == 0
      case .bursts(let size, let count, _): size == 0 || count == 0
      case .listed(let times): times.isEmpty
      case .curve: false
      }
    }
  }

  package var node: NodeID
  /// The timer that fires at the client when a request is due.
  package var timer: any Labelled
  package var arrivals: Arrivals
  /// The due time of the first request.
  package var first: Ticks
  /// The maximum number of requests.
  package var count: UInt64
  /// The end of the load. No request is due at or after this time.
  package var until: Ticks

  package init(
    node: NodeID, timer: any Labelled, arrivals: Arrivals, first: Ticks = .zero,
    count: UInt64 = .max,
    until: Ticks = .never
  ) {
    self.node = node
    self.timer = timer
    self.arrivals = arrivals
    self.first = first
    self.count = count
    self.until = until
  }
}
