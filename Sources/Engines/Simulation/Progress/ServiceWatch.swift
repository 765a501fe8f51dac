import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

/// The event by which a system first shows that it works.
package enum SignOfService: Equatable, Sendable {
  /// A request succeeds.
  case success
  /// Correct nodes have emitted a fact from each of these lists of labels.
  case facts([[UInt8]])
  /// A server accepts a connection of a client's program.
  case connection
}

/// Notices what the clients have sent and achieved, and whether a fault has met a working system.
struct ServiceWatch {
  /// Within the duration, the time of the first sign of service, and the faults until then.
  private(set) var start: (time: Ticks, faults: UInt64)?
  /// For each kind of request that was sent, the time of its first success.
  private(set) var successes: OrderedMap<Int, Ticks> = OrderedMap()
  /// The stages of a load in which no request has been due.
  var idleStages: [StagePlan] = []
  /// Those of `SignOfService.facts` that have not come yet.
  var awaitedFacts: [[UInt8]] = []
  var isWithinDuration: Bool = true

  mutating func noteRequest(of host: Int, due: Ticks) {
    guard isWithinDuration else { return }
    idleStages.removeAll { $0.time.contains(due) && $0.clients.contains(NodeID(host)) }
  }

  mutating func noteSending(of kind: Int) {
    if successes[kind] == nil { successes[kind] = .never }
  }

  mutating func noteSuccess(of kind: Int, at time: Ticks) {
    if successes[kind] == .never { successes[kind] = time }
  }

  mutating func begin(at time: Ticks, after faults: UInt64) { start = (time, faults) }
}

extension Simulator {
  /// The stages of a load in which no request was due within the duration.
  package var idleStages: [StagePlan] { service.idleStages }

  /// A restart only ends a fault, and a wrong clock and a twin are counted before the run.
  private var faultsSoFar: UInt64 {
    let kinds: [FaultKind] = FaultKind.allCases.filter { ![.restart, .clock, .twin].contains($0) }
    let requests: UInt64 = UInt64(operatorTimers.count(where: \.hasFired))
    return (kinds.map { tally[$0] } + tally.byBehaviour).reduce(requests) { $0 + $1.injected }
  }

  /// Takes a metric of a correct node, before the meter does.
  func watchService(_ metric: Metric, at host: Int, due: UInt64) {
    switch metric {
    case .milestone(.offered, _), .milestone(.started, _):
      guard !service.idleStages.isEmpty, Ticks(due) < plan.duration else { return }
      service.noteRequest(of: host, due: Ticks(due))
    case .kind(let kind, _): service.noteSending(of: kind)
    case .milestone(.reached(let request, _, completes: true), _):
      if let kind = meter.open[request]?.kind { service.noteSuccess(of: Int(kind), at: Ticks(now)) }
      if case .success = plan.signOfService { beginService() }
    case .milestone(.rejected, _): if case .success = plan.signOfService { beginService() }
    case .connectionAccepted: if case .connection = plan.signOfService { beginService() }
    default: break
    }
  }

  @inline(never)
  func watchService(fact label: UInt8) {
    service.awaitedFacts.removeAll { $0.contains(label) }
    if service.awaitedFacts.isEmpty { beginService() }
  }

  private func beginService() {
    guard service.start == nil, service.isWithinDuration else { return }
    let faults: UInt64 = faultsSoFar
    service.begin(at: Ticks(now), after: faults)
  }

  /// Ends the watch with the duration. A later fault is none of the scenario's.
  func finishService(in record: inout RunRecord) {
    service.isWithinDuration = false
    record.startOfService = service.start?.time ?? .never
    record.hasFaultInService = service.start.map { faultsSoFar > $0.faults } ?? false
  }
}
