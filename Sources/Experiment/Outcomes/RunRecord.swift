import NocturneDeterminism
import NocturneTemporalLogic

/// The result of one run: digests, verdicts and measurements.
///
/// The build, the scenario and the seed determine every field.
package struct RunRecord: HasMeasurements {
  package var seed: UInt64
  /// BLAKE2b-256 over the event records, in lower-case hexadecimal.
  package var traceDigest = ""
  /// A 128-bit fingerprint of the events that does not depend on the cryptographic mode.
  package var shapeDigest = ""
  package var ending: EndReason = .quiet
  /// One result per property, in the order in which the system lists them.
  package var properties: [PropertyRunResult] = []
  /// The coverage of each module against which the steps were checked.
  package var specs: [SpecResult] = []
  package var measured = Measurements()
  /// The number of facts of each type that correct nodes have emitted, in the system's order.
  package var factCounts: [UInt64] = []
  /// The defaults that the system derived from other scenario fields.
  package var computed: [ScenarioFieldValue] = []
  /// The scenario fields that were drawn at random.
  package var drawn: [ScenarioFieldValue] = []
  /// The running digest after every 4,096 events, used to find where two runs diverge.
  package var digestCheckpoints: [UInt64] = []
  /// The events of the whole run, including those after its duration.
  package var totalEvents: UInt64 = 0
  /// The nodes that have crashed or paused for good. Only a run shows whom a trigger hits.
  package var stoppedNodes = NodeSet()
  /// The faults that the scenario lists, except for those that come at random.
  package var listedFaults: [ListedFault] = []
  /// The events of a file that their clients should repeat, and that had not even one outcome.
  package var unreachedEvents: UInt64 = 0
  /// Whether a request has got its outcome, if only after the duration. An error is none.
  package var hasAnswer = false
  /// For each kind of request that was sent, by its index, the time of its first success.
  package var firstSuccesses = OrderedMap<Int, Ticks>()
  package var sightings: [Sighting] = []
  /// When the system first showed that it works; `Ticks.never` if not within the duration.
  package var startOfService = Ticks.never
  /// Whether a fault has begun after that, within the duration.
  package var hasFaultInService = false

  package init(seed: UInt64) { self.seed = seed }

  /// One for each property that has failed.
  package var symptoms: [Symptom] { properties.compactMap { Symptom(of: $0.name, $0.result) } }

  /// Returns nil if the property was not checked.
  package func result(of property: String) -> MonitorResult? {
    properties.first { $0.name == property }?.result
  }

  /// The reason why a run ended.
  @Canonical
  package enum EndReason: String, CaseIterable, Canonical {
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
    package var limit: String? {
      switch self {
      case .eventLimit: "events"
      case .memoryLimit: "memory"
      case .timeLimit: "virtualTime"
      case .quiet, .duration, .schedule, .nodeFailure, .violation: nil
      }
    }

    /// Whether the run was cut short. Pending properties are then inconclusive.
    package var reachedLimit: Bool { limit != nil || self == .nodeFailure || self == .violation }
  }
}

/// The result for one property in one run.
package struct PropertyRunResult: Equatable, Sendable {
  package var name: String
  /// The equivalent TLA+ operator.
  package var tla: String?
  package var result: MonitorResult

  package init(name: String, tla: String?, result: MonitorResult) {
    self.name = name
    self.tla = tla
    self.result = result
  }
}

/// The latencies of requests up to one stage of processing.
@Canonical
package struct LatencyRecord: Canonical {
  /// The name of the processing stage, such as `visible`.
  package var stage: String
  /// Microseconds from the time when a request was due until it reached the stage.
  package var histogram: Histogram
  /// The waiting times, at the end of the run, of the requests that had not reached the stage.
  package var unfinished: Histogram

  package init(stage: String, histogram: Histogram) {
    self.stage = stage
    self.histogram = histogram
    unfinished = Histogram(digits: histogram.digits)
  }
}

/// The number of requests by outcome.
@Canonical
package struct RequestCounts: Canonical {
  /// Requests that the workload scheduled.
  package var offered: UInt64 = 0
  /// Requests that a client sent.
  package var admitted: UInt64 = 0
  /// Requests that were answered successfully.
  package var completed: UInt64 = 0
  /// Requests that were permanently refused.
  package var rejected: UInt64 = 0
  /// Requests still pending at the end of the run.
  package var unfinished: UInt64 = 0
  /// Requests never sent because their client was down. Latencies count them as unfinished.
  package var missed: UInt64 = 0
  /// Answers that were errors. A request can get several, and complete all the same.
  package var errors: UInt64 = 0

  package init() {}

  /// Whether any request has got its outcome. An error is none.
  package var hasAnswer: Bool { completed > 0 || rejected > 0 }

  package static func += (left: inout Self, right: Self) {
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
package struct FaultStatistics: Canonical {
  /// The kind of fault, such as `drop`.
  package var kind: String
  /// The number of times that the fault plan or a random draw requested the fault.
  package var requested: UInt64
  /// The number of times that the fault was applied.
  package var injected: UInt64
  /// The number of times that the fault changed a delivery or a node's state.
  package var effective: UInt64

  package init(kind: String, requested: UInt64, injected: UInt64, effective: UInt64) {
    self.kind = kind
    self.requested = requested
    self.injected = injected
    self.effective = effective
  }
}

/// The message counts, in total and by type.
@Canonical
package struct MessageStatistics: Canonical {
  /// Why a message never arrived.
  @Canonical
  package enum DropReason: Int, CaseIterable, Canonical {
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
  package struct MessageTypeCounts: Canonical {
    package var label: String
    /// The number of messages sent. A broadcast counts once per receiver.
    package var sent: UInt64 = 0
    package var delivered: UInt64 = 0
    /// The encoded size of the messages sent.
    package var bytes: UInt64 = 0

    package init(label: String) { self.label = label }
  }

  /// The number of messages sent. A broadcast counts once per receiver.
  package var sent: UInt64 = 0
  package var delivered: UInt64 = 0
  /// The number of dropped messages, indexed by the raw value of ``DropReason``.
  package var drops = [UInt64](repeating: 0, count: DropReason.allCases.count)
  package var dropped: UInt64 { drops.reduce(0, &+) }
  /// The number of extra copies that the network made.
  package var duplicated: UInt64 = 0
  /// The encoded size of the messages sent.
  package var bytes: UInt64 = 0
  /// The message types that were sent, in the order in which the system lists them.
  package var byType: [MessageTypeCounts] = []

  package init() {}
}

/// The counts of signature operations.
@Canonical
package struct SignatureCounts: Canonical {
  package var signs: UInt64 = 0
  /// The number of verifications that were computed, not answered from a cache.
  package var verifies: UInt64 = 0
  /// Distinct (message, signature, key) triples verified.
  package var distinct: UInt64 = 0

  package init() {}

  package static func += (left: inout Self, right: Self) {
    left.signs &+= right.signs
    left.verifies &+= right.verifies
    left.distinct &+= right.distinct
  }
}
