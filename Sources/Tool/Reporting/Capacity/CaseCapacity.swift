import NocturneDeterminism
import NocturneOutcomes

/// The runs of one case at one load.
package struct LoadProbe {
  /// Whether the load is within the capacity, or else the first reason why not.
  package enum Status: String {
    case met
    /// Nothing speaks against the load, but the evidence is not enough.
    case fewSamples = "few-samples"
    case unchecked
    /// A latency is above its bound, or a property of progress is not met.
    case slow, late
    case unfinished, shed, backlog
    /// A resource limit or Ctrl-C has stopped the runs.
    case stopped
    /// A node has trapped, or a safety property is violated.
    case failed

    /// Whether the search goes on above this load.
    package var isTolerable: Bool { [.met, .fewSamples, .unchecked].contains(self) }
  }

  /// The rate of one client of the first group, per million seconds.
  package let rate: UInt64
  package var status: Status
  package let report: CaseReport
  /// The `run` command that repeats the runs.
  package let command: String
  /// For how long the runs had the full load, after the warm-up.
  package let held: Ticks
  /// Whether ``report`` is from runs that are longer than the scenario's.
  package var isProlonged = false
  /// The 95 % interval of the worst latency's excess over its bound, as a share of that bound. Nil
  /// with a single seed.
  package var margin: ClosedRange<Double>?
  /// The highest latency as a share of its bound.
  package var worstShare = Double.infinity

  package init(rate: UInt64, status: Status, report: CaseReport, command: String, held: Ticks) {
    self.rate = rate
    self.status = status
    self.report = report
    self.command = command
    self.held = held
  }

  /// The planned requests of all clients per second.
  package var load: Double { Double(report.point.load) / 1e6 }

  /// The planned requests of all clients per thousand seconds.
  var perSecondMilli: UInt64 { report.point.load / 1_000 }
}

/// The search for the highest load at which one case meets its latency bounds.
package struct CaseCapacity {
  /// Whether the number of clients limits the load.
  package enum ClientLimit: Equatable {
    /// The scenario sets `lanes`, so its clients are part of the question.
    case intended
    /// More clients would not help. The scenario has `written` of them.
    case none(written: Int)
    /// Requests wait for the clients, and no more can be added.
    case possible(because: String)
  }

  package let name: String
  package let seeds: SeedRange
  /// The loads that were tried, in rising order. There is at least one.
  package var probes: [LoadProbe] = []
  /// Whether ``excess`` meets the bounds without the clients' congestion control; nil if not tried.
  package var isThrottled: Bool?
  /// If no load meets the bounds: the clients' limit, the overrides that lift it, and a load that
  /// then meets them.
  package var withFreeClients: (limit: String, settings: [String], probe: LoadProbe)?
  /// The number of clients in the runs.
  package var clients = 0
  package var clientLimit = ClientLimit.intended
  /// Whether any group of clients sets `lanes`.
  package var hasOwnLanes = false
  package var isInterrupted = false
  /// The number of each client's lines in `events:`.
  package var eventCounts: [Int] = []

  package init(name: String, seeds: SeedRange) {
    self.name = name
    self.seeds = seeds
  }

  package var failure: LoadProbe? { probes.first { $0.status == .failed } }
  package var highestTolerable: LoadProbe? { probes.last { $0.status.isTolerable } }

  /// The highest load that meets the bounds. A broken system has none.
  package var best: LoadProbe? { failure == nil ? probes.last { $0.status == .met } : nil }

  /// The loads above all tolerable ones.
  package var excessive: [LoadProbe] { probes.filter { $0.rate > highestTolerable?.rate ?? 0 } }

  /// The load that shows what limits the case. At the very edge, chance would decide that.
  package var excess: LoadProbe? {
    excessive.first { $0.rate * 100 >= (highestTolerable?.rate ?? 0) * 104 } ?? excessive.first
  }

  /// The load that comes closest to the bounds. One that is only too slow comes before any other.
  package var nearestMiss: LoadProbe? {
    func distance(_ probe: LoadProbe) -> (Int, Double) {
      (probe.status == .slow ? 0 : 1, probe.worstShare)
    }
    return probes.min { distance($0) < distance($1) }
  }

  var bottleneck: Bottleneck? {
    guard best != nil, var measured = excess?.report.measured else { return nil }
    if isThrottled == true { return measured.saturation(of: Bottleneck.throttle) }
    if isThrottled == false { measured.busy.removeAll { $0.name == Bottleneck.throttle } }
    // Lanes also fill if the servers are slow.
    if case .none = clientLimit, !hasOwnLanes { measured.busy.removeAll { $0.name == "lanes" } }
    return measured.bottleneck(isTooSlow: true)
  }

  /// Met if one load meets the bounds, and the next higher one is known to miss them.
  var requirement: Requirement {
    let subject = "the capacity of case \(name)"
    if failure != nil { return Requirement(subject, isMet: false) }
    if isInterrupted, best == nil {
      return Requirement(subject, uncheckedBecause: "it was interrupted")
    }
    if case .possible(let reason) = clientLimit {
      return Requirement(
        subject,
        uncheckedBecause: "requests wait for the \(clients, of: "client"), and \(reason); "
          + "set 'lanes' to say how many requests a client has in flight")
    }
    for case let probe? in [highestTolerable, excessive.first]
    where [.fewSamples, .unchecked, .stopped].contains(probe.status) {
      return Requirement(subject, uncheckedBecause: probe.clause)
    }
    return excessive.isEmpty
      ? Requirement(subject, uncheckedBecause: "the search ended before any load was too high")
      : Requirement(subject, isMet: best != nil)
  }
}
