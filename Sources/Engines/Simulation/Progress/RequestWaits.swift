import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneTemporalLogic

/// Checks the property `RequestsAnswered`. It reads the clients' milestones, and so needs no facts.
package struct RequestWaits {
  package static let property = "RequestsAnswered"
  package static let summary: String =
    "Once the faults have ended, each request of a correct client succeeds, if the dead and "
    + "Byzantine nodes are within the fault model"

  /// A request, from its first sending.
  private struct Wait {
    let request: UInt64
    let host: Int
    let since: UInt64
    let step: UInt64
  }

  /// The property's place among the verdicts.
  let index: Int
  /// The nodes whose program has ended since their latest start.
  var endedPrograms = NodeSet()
  /// The number of errors that each open request has got.
  private var errors = LookupTable<UInt64, UInt64>()
  /// In the order of their starts. Only the first is sure to be still open.
  private var queue: ArraySlice<Wait> = []
  private var hasRequest = false

  init(at index: Int) { self.index = index }

  /// Takes a metric of a correct node.
  mutating func record(_ metric: Metric, at host: Int, now: UInt64, step: UInt64) {
    switch metric {
    case .milestone(.admitted(let request), _) where !endedPrograms.contains(NodeID(host)):
      hasRequest = true
      errors.insert(request, 0)
      queue.append(Wait(request: request, host: host, since: now, step: step))
    case .errorAnswer(let request):
      if let count = errors[request] { errors.insert(request, count + 1) }
    case .milestone(.reached(let request, _, completes: true), _):
      _ = errors.remove(request)
      dropEndedWaits()
    // A client that gives up on its open requests has not been served.
    case .programEnded: endedPrograms.insert(NodeID(host))
    default: break
    }
  }

  /// A client that has stopped for good waits for nothing.
  mutating func abandonRequests(of host: Int) {
    for wait in queue where wait.host == host { _ = errors.remove(wait.request) }
    dropEndedWaits()
  }

  private mutating func dropEndedWaits() {
    while let first = queue.first, errors[first.request] == nil { queue.removeFirst() }
  }

  /// The start of the oldest open wait, in microseconds; nil if none is open or none must end.
  func oldestStart(in simulator: Simulator) -> UInt64? {
    isDue(in: simulator) || hasQuit(in: simulator) ? queue.first?.since : nil
  }

  func result(in simulator: Simulator) -> MonitorResult {
    let hasQuit = hasQuit(in: simulator)
    guard hasRequest, hasQuit || isDue(in: simulator) else { return MonitorResult(.vacuous) }
    guard let wait = queue.first else { return MonitorResult(.presumablyHolds) }
    let client = simulator.name(ofHost: wait.host)
    let state = errors[wait.request] == 0 ? "waits for an answer" : "gets only errors for a request"
    let text = "\(client) \(state) since step \(wait.step) at \(Ticks(wait.since))"
    var result =
      hasQuit
      ? MonitorResult(
        doubt: text + ", and more servers have exited than may be dead; give their role a "
          + "'restart' if they would be started again")
      : MonitorResult(.presumablyViolated, obligation: text)
    result.pendingSince = wait.since
    return result
  }

  /// Whether the exits of servers alone exceed the fault model. No fault then explains a stall.
  private func hasQuit(in simulator: Simulator) -> Bool {
    let plan = simulator.plan
    let exited = endedPrograms.subtracting(plan.measurement.clients.union(plan.faults.byzantine))
    return !exited.isEmpty && !plan.admitsDead(exited)
  }

  /// A server that has exited counts as dead. So does one that a liveness phase leaves as it is.
  private func isDue(in simulator: Simulator) -> Bool {
    let plan = simulator.plan
    let all = NodeSet(simulator.members.indices)
    let dead = simulator.stoppedNodes.union(endedPrograms.subtracting(plan.measurement.clients))
      .union(plan.livenessPhase.map { all.subtracting($0.nodes) } ?? [])
    return plan.owesProgress(dead.subtracting(plan.faults.byzantine), plan.faults.byzantine)
  }
}
