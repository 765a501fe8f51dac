import NocturneDeterminism

/// Some of a run's requests, such as those during a fault, with figures of their own.
///
/// ``Measurements/details`` has the part's latency under its name, and ``Measurements/ranges`` has
/// its availability.
@Canonical
package struct RunPart: Canonical {
  /// What decides whether a request belongs to a part.
  @Canonical
  package enum Kind: String, CaseIterable, Canonical {
    /// It was due between the previous fault and this one.
    case before
    /// It was open at any time while the fault lasted.
    case during
    /// It was due between this fault and the next one.
    case after
    /// It was due in a stage of its client's load.
    case stage
    /// Its client is in a group, or in a region.
    case group, region
    /// It is of one kind, such as a write.
    case request

    package static let aroundFault: [Self] = [.before, .during, .after]
  }

  /// The prefix of its figures, such as `during-partition`.
  package var name: String
  package var kind: Kind
  /// The part's time. If the runs differ, it encloses that of each.
  package var from = Ticks.zero
  package var until = Ticks.never
  /// The number of runs that have the part. A draw can remove its fault.
  package var runs: UInt64 = 1
  /// The measured share of that time, summed over the runs.
  package var time = Ticks.zero
  /// The requests of the part's clients and kind that completed in that time.
  package var completed: UInt64 = 0
  package var rejected: UInt64 = 0
  /// Its requests without an answer at the end of the duration. The latency may have waited longer.
  package var unfinished: UInt64 = 0
  /// The time for which the part's backlog was at least half of its largest, summed over the runs.
  package var peak = Ticks.zero
  /// The same as ``Measurements/busy``, for that time.
  package var busy: [NamedCount] = []

  package init(_ name: String, _ kind: Kind, from: Ticks = .zero, until: Ticks = .never) {
    self.name = name
    self.kind = kind
    self.from = from
    self.until = until
  }

  /// Whether it stands for less than the whole run.
  package var isTimed: Bool { from > .zero || until != .never }

  /// False if the next fault ends the part. A request that is open then counts with its age.
  package var canHaveUnfinished: Bool { until == .never || kind != .before && kind != .after }

  /// Completed requests per thousand seconds; nil if none of its time was measured.
  package var perSecondMilli: UInt64? {
    time == .zero ? nil : Measurements.ratePerThousandSeconds(completed, in: time.microseconds)
  }

  /// The figures that a part has besides those of a latency.
  package static let figures: [(name: String, unit: MetricUnit)] = [
    ("throughput", .perSecondMilli), ("availability", .partsPerBillion), ("censored", .count),
    ("rejected", .count),
  ]

  /// Joins the parts of different runs; the order does not matter.
  static func merge(_ others: [Self], into parts: inout [Self]) {
    parts.merge(others, by: \.name) { part, other in
      part.from = min(part.from, other.from)
      part.until = max(part.until, other.until)
      part.runs &+= other.runs
      part.time = part.time + other.time
      part.completed &+= other.completed
      part.rejected &+= other.rejected
      part.unfinished &+= other.unfinished
      part.peak = part.peak + other.peak
      part.busy += other.busy
    }
    for index in parts.indices {
      parts[index].busy = NamedCount.summedByNameAndNode(parts[index].busy)
    }
    parts.sort { ($0.rank, $0.from, $0.until, $0.name) < ($1.rank, $1.from, $1.until, $1.name) }
  }

  /// The parts around all faults form one list, in the order of time.
  private var rank: Int {
    Kind.aroundFault.contains(kind) ? 0 : Kind.allCases.firstIndex(of: kind) ?? 0
  }
}

/// A part as the simulator gets it.
package struct PartPlan: Sendable {
  package var part: RunPart
  /// Nil for all clients.
  package var clients: NodeSet?
  /// An index into the system's kinds of request; nil for all kinds.
  package var requestKind: Int?

  package init(_ part: RunPart, clients: NodeSet? = nil, requestKind: Int? = nil) {
    self.part = part
    self.clients = clients
    self.requestKind = requestKind
  }
}

extension Measurements {
  package func part(named name: some StringProtocol) -> RunPart? { parts.first { $0.name == name } }

  /// The latency of a stage, of a part, or one that the nodes measure themselves.
  package func latency(named name: some StringProtocol) -> LatencyRecord? {
    latencies.first { $0.stage == name } ?? details.first { $0.stage == name }
  }

  /// All latencies but those of parts.
  package var wholeLatencies: [LatencyRecord] {
    latencies + details.filter { part(named: $0.stage) == nil }
  }

  /// The latency that a report leads with: that of the clients, or else one of the nodes' own.
  package var mainLatency: LatencyRecord? {
    load.offered > 0 ? clientLatency : wholeLatencies.first { !$0.all.isEmpty }
  }
}
