@_exported import NocturneKit
@_exported import NocturnePBFT

/// The pipeline stage that orders and stores batches by PBFT (`Protocol.md`, P4–P6, P8, P15, P16).
///
/// This file adapts the ledger's types to the library. Xavier's state is internal to the library.
package typealias Xavier = PBFTReplica<Pipeline>

extension Ledger: PBFTSystem {
  package typealias Command = SignedCommand
  package typealias State = LedgerState
  package typealias OutcomeHash = OutcomeDigest
  package typealias CachedReply = OutcomeReport

  package static func wrap(message: PBFTMessage<Ledger>) -> LedgerMessage { .consensus(message) }

  package static func unwrap(message: LedgerMessage) -> PBFTMessage<Ledger>? {
    if case .consensus(let message) = message { message } else { nil }
  }

  package static func wrap(timer: PBFTTimer) -> LedgerTimer {
    switch timer {
    case .resend: .resend
    case .request: .request
    case .viewChange: .viewChange
    }
  }

  package static func unwrap(timer: LedgerTimer) -> PBFTTimer? {
    switch timer {
    case .resend: .resend
    case .request: .request
    case .viewChange: .viewChange
    case .due, .retry, .think, .fanOut, .summary, .tick, .halt, .review, .poll, .query, .notYet,
      .project:
      nil
    }
  }

  package static func wrap(record: PBFTRecord<Ledger>) -> LedgerRecord { .consensus(record) }

  package static func unwrap(record: LedgerRecord) -> PBFTRecord<Ledger>? {
    if case .consensus(let record) = record { record } else { nil }
  }

  package static func isConsistent(_ state: LedgerState, with header: ExecutionHeader) -> Bool {
    state.slot == header.slot && state.epoch == header.epoch
  }

  /// The paper's rule, which the property S5 checks.
  package static var breaksTiesByDigest: Bool { true }
}

extension SignedCommand: LaneCommand {
  package var laneKey: LaneKey { LaneKey(command) }
  package var sequence: UInt64 { command.sequence }
  package var payloadSize: Int { command.payload.count }

  /// The hash of the command without its signature.
  package func digest(_ crypto: inout some CryptoVerifier & ~Copyable) -> Digest {
    crypto.hash(command, .command)
  }

  func hasValidSignature(_ context: inout Context<Ledger>) -> Bool {
    context.verify(signature, of: command, .command, by: command.client)
  }
}

extension OutcomeDigest: OutcomeCommitment {
  package static var noOutcome: OutcomeDigest { .none }
}

extension LedgerNode: SpecifiedPBFTNode {
  package static func event(in fact: LedgerFact) -> PBFTEvent? {
    switch fact {
    case .view(_, let view): .view(view)
    case .ordered(_, let slot, let batch): .decided(slot: slot, batch: batch)
    default: nil
    }
  }
}

extension PBFTEvent {
  /// Emits the ledger's fact or metric for this event.
  func emitFact(replica: UInt16, _ setup: LedgerSetup, _ context: inout Context<Ledger>) {
    let fact: LedgerFact
    switch self {
    case .voted(let body):
      fact = .voted(replica: replica, view: body.view, slot: body.slot, batch: body.batch)
    case .prepared(let body):
      fact = .prepared(replica: replica, view: body.view, slot: body.slot, batch: body.batch)
    case .decided(let slot, let batch): fact = .ordered(replica: replica, slot: slot, batch: batch)
    case .executed(let slot, let digest):
      fact = .executed(replica: replica, slot: slot, execution: digest)
    case .durable(let slot, let digest):
      fact = .durable(replica: replica, slot: slot, execution: digest)
    case .anchored(let slot, let digest):
      fact = .anchored(replica: replica, slot: slot, execution: digest)
    case .height(let slot): fact = .height(replica: replica, slot: slot, lag: setup.maxLag)
    case .view(let view): fact = .view(replica: replica, view: view)
    case .snapshotStored(let slot):
      fact = .snapshot(replica: replica, slot: slot, forgets: setup.retention > 0)
    case .resolved(let view, let chosen, let candidates):
      fact = .resolved(
        .init(
          replica: replica, view: view, slot: chosen.slot,
          candidates: candidates.map { .init(view: $0.view, batch: $0.batch) }, batch: chosen.batch)
      )
    case .phaseEnded(let phase, let slot):
      // `Ledger.phases` has Magneto after the arrival of the PRE-PREPARE.
      if phase == .prePrepare { context.measure(.phaseBeforeStep(phase.rawValue, slot: slot)) }
      return context.measure(.phase(phase == .queue ? 0 : phase.rawValue + 1, slot: slot))
    case .logTruncated, .logReplayed: return
    }
    context.observe(fact)
  }
}
