import NocturneKit

/// The events that the ledger's properties check. A fact stays true once it is emitted.
@Canonical
@Labelled(
  "joined", "offered", "admitted", "submitted", "rejected", "ordered", "exec", "bound", "refused",
  "durable", "anchored", "final", "discarded", "shown", "shownFinal", "delivered", "cluster",
  "kept", "summarised", "view", "height", "snapshot", "resolved", "declined", "voted", "operators",
  "reads", "prepared", "abandoned", "application", "panicked", "folded")
package enum LedgerFact: Labelled {
  /// A correct client with this key has started.
  case joined(client: PublicKey)
  /// The workload generated a request. The client may not have sent it yet.
  case offered(request: UInt64)
  /// A client sent a request for the first time.
  case admitted(request: UInt64)
  /// A client signed a command. `again` marks a possible repetition after a restart.
  case submitted(request: UInt64, command: Digest, again: Bool = false)
  /// A replica refused a request before ordering it.
  case rejected(replica: UInt16, command: Digest, reason: RequestNack.Reason)
  /// A replica decided a batch for a slot.
  case ordered(replica: UInt16, slot: UInt64, batch: Digest)
  case executed(replica: UInt16, slot: UInt64, execution: Digest)
  /// An event is durable at a replica.
  indirect case bound(DurableEvent)
  /// A replica has durably stored the receipt of a rejected command.
  case refused(replica: UInt16, slot: UInt64, index: UInt32, command: Digest, receipt: Digest)
  case durable(replica: UInt16, slot: UInt64, execution: Digest)
  case anchored(replica: UInt16, slot: UInt64, execution: Digest)
  /// A replica holds a finality proof for an event.
  case finalised(replica: UInt16, command: Digest, event: Digest)
  /// A replica holds a finality proof for a receipt.
  case discarded(replica: UInt16, command: Digest, receipt: Digest)
  /// A client accepted an outcome as committed.
  case shown(AcceptedOutcome)
  /// A client accepted an outcome as final. At least `durable` correct replicas must store it.
  case shownFinal(AcceptedOutcome, durable: UInt16)
  /// A subscriber delivered an event. `again` marks a possible repetition after a restart.
  case delivered(
    client: UInt16, session: Name, sequence: UInt64, event: Digest, again: Bool = false)
  /// The cluster's n, f and quorum, as a client is configured.
  case cluster(replicas: UInt16, faults: UInt16, quorum: UInt16)
  /// A replica restarts with this content in its stores.
  case kept(RecoveredLedger)
  /// A replica signed a summary of rejected requests.
  case summarised(RejectionCount)
  /// A replica has durably left all earlier views.
  case view(replica: UInt16, view: UInt32)
  /// A replica has stored all slots up to `slot`. It may be at most `lag` slots behind its peers.
  case height(replica: UInt16, slot: UInt64, lag: UInt32)
  /// A snapshot is durable at a replica. If `forgets`, the replica deletes the slots up to it.
  case snapshot(replica: UInt16, slot: UInt64, forgets: Bool = true)
  /// A replica chose the batch that a new view carries over for a slot.
  indirect case resolved(ReproposalChoice)
  /// A replica has stored a rejection of the command with this sequence number.
  indirect case declined(SequencedCommand)
  /// A replica sent its PREPREPARE or PREPARE for the first time.
  case voted(replica: UInt16, view: UInt32, slot: UInt64, batch: Digest = .zero)
  indirect case operators(OperatorFact)
  indirect case reads(ReadFact)
  /// A replica has a prepared certificate.
  case prepared(replica: UInt16, view: UInt32, slot: UInt64, batch: Digest)
  /// A client has stopped for good with this command open.
  case abandoned(command: Digest)
  /// The facts that the application has emitted for one event.
  case application([ApplicationFact])
  /// The application has failed on an event.
  indirect case panicked(PanicReport)
  /// The application has accepted or discarded an event. Only reports use it.
  indirect case folded(FoldedEvent)

  /// The fact as a restarted client emits it: it may already have been emitted before the crash.
  var afterRestart: LedgerFact {
    switch self {
    case .submitted(let request, let command, _):
      .submitted(request: request, command: command, again: true)
    case .delivered(let client, let session, let sequence, let event, _):
      .delivered(client: client, session: session, sequence: sequence, event: event, again: true)
    default: self  // The other facts are idempotent.
    }
  }

  package var slot: UInt64 {
    switch self {
    case .ordered(_, let slot, _), .executed(_, let slot, _), .refused(_, let slot, _, _, _),
      .durable(_, let slot, _), .anchored(_, let slot, _), .height(_, let slot, _),
      .snapshot(_, let slot, _), .voted(_, _, let slot, _), .prepared(_, _, let slot, _):
      slot
    case .bound(let durable): durable.event.slot
    case .shown(let accepted), .shownFinal(let accepted, _): accepted.slot
    case .resolved(let carried): carried.slot
    default: 0
    }
  }
}

extension LedgerFact {
  /// The content of a replica's ledger store at a restart.
  @Canonical
  package struct RecoveredLedger: Hashable, CustomStringConvertible, Canonical {
    package var replica: UInt16
    /// The slot of the latest snapshot; 0 without one.
    package var snapshot: UInt64 = 0
    /// The last slot that follows the snapshot without a gap.
    package var through: UInt64 = 0
    package var outcomes: [RecoveredOutcome]
    /// The first time interval that no stored summary of rejected requests covers.
    package var interval: UInt64 = 0

    package var description: String {
      "replica: \(replica), snapshot: \(snapshot), outcomes: \(outcomes.count)"
    }
  }

  /// The hash of an event or receipt that survived a restart.
  @Canonical
  package struct RecoveredOutcome: Hashable, Canonical {
    package var slot: UInt64
    package var hash: Digest
  }

  /// An event that a replica has stored, with the lane and sequence number of its command.
  @Canonical
  package struct DurableEvent: Hashable, Canonical {
    package var replica: UInt16
    package var event: LedgerEvent
    package var hash: Digest
    package var lane: UInt16
    package var clientSequence: UInt64
  }

  /// An outcome that a client has verified.
  @Canonical
  package struct AcceptedOutcome: Hashable, Canonical {
    package var client: UInt16
    package var request: UInt64
    package var slot: UInt64
    package var command: Digest
    package var outcome: OutcomeDigest
    package var lane: UInt16 = 0
    /// Whether the outcome is a receipt of the application.
    package var isDiscarded = false
  }

  /// The number of unauthenticated requests that a replica rejected in one interval.
  @Canonical
  package struct RejectionCount: Hashable, Canonical {
    package var replica: UInt16
    /// The interval's number, counted from 0 by the replica's clock.
    package var interval: UInt64
    /// The interval's length in microseconds.
    package var length: UInt64
    package var count: UInt64
  }

  /// A replica's choice among the prepared batches of a slot, for a new view.
  @Canonical
  package struct ReproposalChoice: Hashable, Canonical {
    package var replica: UInt16
    package var view: UInt32
    package var slot: UInt64
    package var candidates: [PreparedBatch]
    package var batch: Digest
  }

  /// A batch that has a prepared certificate in a view.
  @Canonical
  package struct PreparedBatch: Hashable, Canonical {
    package var view: UInt32
    package var batch: Digest
  }

  /// A command's hash with its position in its client's lane.
  @Canonical
  package struct SequencedCommand: Hashable, Canonical {
    package var client: PublicKey
    package var lane: UInt16
    package var number: UInt64
    package var command: Digest
  }
}
