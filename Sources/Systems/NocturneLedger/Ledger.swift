import NocturneKit

/// The Nocturne event ledger. Clients submit signed commands. Replicas order them by PBFT, execute
/// them, and prove the outcomes. ``Replica`` shows the pipeline.
package enum Ledger: System {
  package typealias Message = LedgerMessage
  package typealias Timer = LedgerTimer
  package typealias Record = LedgerRecord
  package typealias Fact = LedgerFact

  /// A request is visible after f + 1 matching replies, and final with a quorum's proof.
  package static let stages = ["visible", "final"]

  /// PBFT's phases, by operator. Magneto's lasts from a proposal's arrival at a backup until that
  /// has validated it, so it includes the wait for a core.
  package static let phases = [
    "Nightcrawler", "Xavier: pre-prepare", "Magneto", "Xavier: prepare", "Xavier: commit",
    "Phoenix: store", "Phoenix: anchor", "Phoenix: delivery",
  ]

  package static let decisionStage: String? = "consensus"

  /// The name of the read latency in reports: from the first QUERY to the accepted answer.
  static let readStage = "read"

  /// A request whose final outcome is a receipt counts as rejected, unless the application has
  /// discarded it. That is an answer, and has a latency.
  package static func milestone(of fact: LedgerFact) -> RequestMilestone? {
    switch fact {
    case .offered(let request): .offered(request: request)
    case .admitted(let request): .admitted(request: request)
    case .shown(let accepted):
      .reached(request: accepted.request, stage: 0, completes: false)
    case .shownFinal(let accepted, _):
      accepted.outcome.kind == .event || accepted.isDiscarded
        ? .reached(request: accepted.request, stage: 1, completes: true)
        : .rejected(request: accepted.request)
    default: nil
    }
  }

  package static func facts(recoveredBy node: NodeID, _ durable: [LedgerRecord]) -> [LedgerFact] {
    var outcomes: [LedgerFact.RecoveredOutcome] = []
    var slots: [UInt64] = []
    var last: UInt64 = 0
    var interval: UInt64 = 0
    for record in durable {
      switch record {
      case .consensus(.slot(let record)):
        let slot = record.batch.slot
        slots.append(slot)
        for outcome in record.outcomes where outcome.kind != .none {
          outcomes.append(.init(slot: slot, hash: outcome.hash))
        }
      case .consensus(.snapshot(let snapshot)): last = max(last, snapshot.proof.slot)
      case .local(.rejections(let summary)):
        interval = max(interval, summary.body.interval.saturatingSum(with: 1))
      case .consensus, .local, .reads: break
      }
    }
    var through = last
    for slot in slots.sorted() where slot == through + 1 { through = slot }
    return [
      .kept(
        .init(
          replica: node.index, snapshot: last, through: through, outcomes: outcomes,
          interval: interval))
    ]
  }
}
