import NocturneKit

// These facts are derived from a step's effects, independently of the guards under test.
extension Replica {
  /// Emits how the state at the start of an epoch relates to the RESUME and to the old log.
  func observeNewEpoch(after old: ExecutionLog<Ledger>, _ context: inout Context<Ledger>) {
    guard let body = epochs.last?.body else { return }
    let state = xavier.application.state
    let cutOff = old.finalEntries.filter { $0.header.slot > body.cut }
    let unanswered = cutOff.flatMap(\.record.batch.commands).count {
      $0.sequence > state.lanes.lastSequence(of: $0.laneKey)
        && state.findExecutedCommand($0.digest(&context)) == nil
    }
    let asAgreed = xavier.log[body.cut + 1]?.header.previous == body.cutExecution
    context.observe(.began(replica: xavier.id, asAgreed: asAgreed, unanswered: unanswered))
    let cut = old.lastExecuted - min(body.cut, old.lastExecuted)
    let removedBefore = epochs.resumptions.dropLast().last?.body.removed.count ?? 0
    context.measure(.count("resurrections"))
    context.measure(.count("slots cut", by: UInt32(clamping: cut)))
    context.measure(
      .count("replicas removed", by: UInt32(clamping: body.removed.count - removedBefore)))
  }

  /// Emits a fact for each kind of message in this step that depends on the mode.
  func observeServices(since mark: Int, _ context: inout Context<Ledger>) {
    guard context.count > mark else { return }
    var services: [ReplicaService] = []
    for position in mark..<context.count {
      switch context.effect(at: position) {
      case .send(let message, _), .broadcast(let message, _):
        if let service = message.service, !services.contains(service) { services.append(service) }
      default: break
      }
    }
    for service in services {
      context.observe(.served(replica: xavier.id, mode: mode, service: service))
    }
  }

  /// Drops a message from an observer. Emits a fact for I5: whether the message had any effect.
  mutating func ignoreObserver(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    let before = self
    let mark = context.count
    if setup.mutant(.servesObservers) { supervise(input, &context) }
    context.observe(
      .addressed(replica: xavier.id, disturbed: context.count > mark || self != before))
  }
}

extension LedgerMessage {
  fileprivate var service: ReplicaService? {
    switch self {
    case .consensus(.prePrepare), .consensus(.prepare): .vote
    case .client(.outcome(let report)), .client(.deliver(let report)):
      report.level == .final ? .finalOutcome : .committedOutcome
    case .reads(.history), .reads(.answer): .finalOutcome
    default: nil
    }
  }
}
