public import Determinism
public import TemporalLogic

/// The result of one run: digests, verdicts and measurements.
///
/// The build, the scenario and the seed determine every field.
public struct RunRecord: HasMeasurements {
  public var seed: UInt64
  /// BLAKE2b-256 over the event records, in lower-case hexadecimal.
  public var traceDigest = ""
  /// A 128-bit fingerprint of the events that does not depend on the cryptographic mode.
  public var shapeDigest = ""
  public var ending: EndReason = .quiet
  /// One result per property, in the order in which the system lists them.
  public var properties: [PropertyRunResult] = []
  /// The coverage of each module against which the steps were checked.
  public var specs: [SpecResult] = []
  public var measured = Measurements()
  /// The number of facts of each type that correct nodes have emitted, in the system's order.
  public var factCounts: [UInt64] = []
  /// The defaults that the system derived from other scenario fields.
  public var computed: [ScenarioFieldValue] = []
  /// The scenario fields that were drawn at random.
  public var drawn: [ScenarioFieldValue] = []
  /// The running digest after every 4,096 events, used to find where two runs diverge.
  public var digestCheckpoints: [UInt64] = []
  /// The events of the whole run, including those after its duration.
  public var totalEvents: UInt64 = 0
  /// The nodes that have crashed or paused for good. Only a run shows whom a trigger hits.
  public var stoppedNodes = NodeSet()

  public init(seed: UInt64) { self.seed = seed }

  /// One for each property that has failed.
  public var symptoms: [Symptom] { properties.compactMap { Symptom(of: $0.name, $0.result) } }

  /// Returns nil if the property was not checked.
  public func result(of property: String) -> MonitorResult? {
    properties.first { $0.name == property }?.result
  }

  /// The reason why a run ended.
  @Canonical
  public enum EndReason: String, CaseIterable, Canonical {
    /// The event queue was empty.
    case quiet
    /// The scenario's duration was over.
    case duration
    /// The last step of a scripted schedule was done.
    case schedule
    /// The run reached `limits.events`.
    case eventLimit = "event-limit"
    /// The run reached `limits.virtualTime` before the end of its duration.
    case timeLimit = "time-limit"

    /// The run reached `limits.memory`.
    case memoryLimit = "memory-limit"
    /// The process that hosts the nodes aborted, or did not finish a step.
    case nodeFailure = "node-failure"
    /// A property was violated, and the run was planned to stop there.
    case violation

    /// The key under `limits:` that stopped the run; nil if it ended normally.
    public var limit: String? {
      switch self {
      case .eventLimit: "events"
      case .memoryLimit: "memory"
      case .timeLimit: "virtualTime"
      case .quiet, .duration, .schedule, .nodeFailure, .violation: nil
      }
    }

    /// Whether the run was cut short. Pending properties are then inconclusive.
    public var reachedLimit: Bool { limit != nil || self == .nodeFailure || self == .violation }
  }
}

/// The result for one property in one run.
public struct PropertyRunResult: Equatable, Sendable {
  public var name: String
  /// The equivalent TLA+ operator.
  public var tla: String?
  public var result: MonitorResult

  public init(name: String, tla: String?, result: MonitorResult) {
    self.name = name
    self.tla = tla
    self.result = result
  }
}

/// The latencies of requests up to one stage of processing.
@Canonical
public struct LatencyRecord: Canonical {
  /// The name of the processing stage, such as `visible`.
  public var stage: String
  /// Microseconds from the time when a request was due until it reached the stage.
  public var histogram: Histogram
  /// The waiting times, at the end of the run, of the requests that had not reached the stage.
  public var unfinished: Histogram

  public init(stage: String, histogram: Histogram) {
    self.stage = stage
    self.histogram = histogram
    unfinished = Histogram(digits: histogram.digits)
  }
}

/// The number of requests by outcome.
@Canonical
public struct RequestCounts: Canonical {
  /// Requests that the workload scheduled.
  public var offered: UInt64 = 0
  /// Requests that a client sent.
  public var admitted: UInt64 = 0
  /// Requests that were answered successfully.
  public var completed: UInt64 = 0
  /// Requests that were permanently refused.
  public var rejected: UInt64 = 0
  /// Requests still pending at the end of the run.
  public var unfinished: UInt64 = 0
  /// Requests never sent because their client was down. Latencies count them as unfinished.
  public var missed: UInt64 = 0
  /// Answers that were errors. A request can get several, and complete all the same.
  public var errors: UInt64 = 0

  public init() {}

  public static func += (left: inout Self, right: Self) {
    left.offered &+= right.offered
    left.admitted &+= right.admitted
    left.completed &+= right.completed
    left.rejected &+= right.rejected
    left.unfinished &+= right.unfinished
    left.missed &+= right.missed
    left.errors &+= right.errors
  }
}

/// The counts for one kind of fault.
@Canonical
public struct FaultStatistics: Canonical {
  /// The kind of fault, such as `drop`.
  public var kind: String
  /// The number of times that the fault plan or a random draw requested the fault.
  public var requested: UInt64
  /// The number of times that the fault was applied.
  public var injected: UInt64
  /// The number of times that the fault changed a delivery or a node's state.
  public var effective: UInt64

  public init(kind: String, requested: UInt64, injected: UInt64, effective: UInt64) {
    self.kind = kind
    self.requested = requested
    self.injected = injected
    self.effective = effective
  }
}

/// The message counts, in total and by type.
@Canonical
public struct MessageStatistics: Canonical {
  /// Why a message never arrived.
  @Canonical
  public enum DropReason: Int, CaseIterable, Canonical {
    /// A partition blocked the link.
    case partition
    /// The link lost the message at random.
    case loss
    /// The receiver was down.
    case crash
    /// Under Twins, the receiver is connected only to the sender's other copy.
    case twin
    /// A bit flipped, and the message no longer decodes.
    case corruption
    /// The scripted schedule never delivered the message.
    case schedule
    /// The connection was not yet open.
    case connection
  }

  /// The counts for one message type.
  @Canonical
  public struct MessageTypeCounts: Canonical {
    public var label: String
    /// The number of messages sent. A broadcast counts once per receiver.
    public var sent: UInt64 = 0
    public var delivered: UInt64 = 0
    /// The encoded size of the messages sent.
    public var bytes: UInt64 = 0

    public init(label: String) { self.label = label }
  }

  /// The number of messages sent. A broadcast counts once per receiver.
  public var sent: UInt64 = 0
  public var delivered: UInt64 = 0
  /// The number of dropped messages, indexed by the raw value of ``DropReason``.
  public var drops = [UInt64](repeating: 0, count: DropReason.allCases.count)
  public var dropped: UInt64 { drops.reduce(0, &+) }
  /// The number of extra copies that the network made.
  public var duplicated: UInt64 = 0
  /// The encoded size of the messages sent.
  public var bytes: UInt64 = 0
  /// The message types that were sent, in the order in which the system lists them.
  public var byType: [MessageTypeCounts] = []

  public init() {}
}

/// The counts of signature operations.
@Canonical
public struct SignatureCounts: Canonical {
  public var signs: UInt64 = 0
  /// The number of verifications that were computed, not answered from a cache.
  public var verifies: UInt64 = 0
  /// Distinct (message, signature, key) triples verified.
  public var distinct: UInt64 = 0

  public init() {}

  public static func += (left: inout Self, right: Self) {
    left.signs &+= right.signs
    left.verifies &+= right.verifies
    left.distinct &+= right.distinct
  }
}
