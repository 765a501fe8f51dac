import NocturneKit
import NocturneOutcomes
import NocturneReporting

// A request waits while its client has another in flight. Unless the scenario asks for that, the
// search adds clients for as long as that lets a higher load meet the bounds.
extension CapacitySearch {
  private static let growth = 4
  /// The number of clients that is tried if no load meets the bounds. A batch may need so many.
  private static let crowd = 256

  /// Gives `subject` more clients if those are the limit, and returns the rate to go on from.
  ///
  /// Otherwise it returns nil, and `result` says whether the clients are known to be enough.
  func addClients(to subject: inout VariableLoad, after result: inout CaseCapacity)
    throws(RunFailure) -> UInt64?
  {
    if subject.growingGroups.isEmpty { return nil }
    result.clientLimit = .none(written: subject.original.scenario.clientNodes.count)
    result.hasOwnLanes =
      subject.growingGroups.count < subject.original.scenario.activeClientGroups.count
    guard let suspect = probeThatClientsMayLimit(result) else { return nil }
    let best = result.highestTolerable
    let factor = best == nil ? max(Self.crowd / subject.clientCount, 16) : Self.growth
    let more: VariableLoad
    do { more = try subject.multiplyingClients(by: factor, at: suspect.rate, result.seeds) } catch {
      // No number of clients gets much more out of hardware that is already saturated.
      if best?.report.measured.hardwareUse.first?.percent ?? 0 < 90 {
        result.clientLimit = .possible(because: error.reason)
      }
      return nil
    }
    let tried =
      if best == nil {
        try search(more, from: suspect.rate, result.seeds, forAnyLoadUpTo: suspect.rate * 16).probes
      } else { [try probe(more, at: suspect.rate, result.seeds)] }
    if let better = tried.last(where: \.status.isTolerable) {
      subject = more
      return better.rate
    }
    result.probes += tried.filter { $0.status == .failed }
    if tried.allSatisfy({ $0.status == .stopped }) {
      result.clientLimit = .possible(because: "the runs with \(more.clientCount) did not end")
    }
    return nil
  }

  /// The missed load that more clients might meet; nil if requests have hardly waited for them.
  private func probeThatClientsMayLimit(_ result: CaseCapacity) -> LoadProbe? {
    guard let best = result.highestTolerable else {
      return result.probes.last { $0.hasWaitedForClients && $0.report.load.completed > 0 }
    }
    // By Little's law, this share of the requests finds its client busy.
    let latency = Double(best.report.measured.clientLatency?.mean ?? .max) / 1e6
    let busyShare = best.load * latency / Double(result.clients)
    let edge = precision == nil ? result.excess : result.excessive.first
    guard let edge, edge.hasWaitedForClients, busyShare > best.report.negligibleShare else {
      return nil
    }
    return edge
  }
}

extension LoadProbe {
  fileprivate var hasWaitedForClients: Bool {
    report.measured.clientResources.contains { report.measured.saturation(of: $0) != nil }
  }
}
