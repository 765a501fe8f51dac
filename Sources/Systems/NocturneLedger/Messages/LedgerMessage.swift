import NocturneKit

/// All messages of the ledger. The order of the names fixes their tags on the wire.
@Flattened(
  "REQUEST", "PREPREPARE", "PREPARE", "COMMIT", "ANCHOR", "CHECKPOINT", "FETCH", "SLOTS", "NACK",
  "OUTCOME", "DELIVER", "VIEWCHANGE", "NEWVIEW", "STATE", "FETCHBATCH", "BATCH", "HAVE", "WANT",
  "MODEVOTE", "COMPARE", "HALTPROOF", "REPORT", "DRAFT", "ENDORSE", "RESUME", "ASKEPOCH",
  "NEWEPOCH", "STATUS", "SUBSCRIBE", "HISTORY", "QUERY", "ANSWER")
package enum LedgerMessage: Labelled {
  case consensus(PBFTMessage<Ledger>)
  case client(LedgerClientMessage)
  case operators(OperatorMessage)
  case reads(ReadMessage)
}

/// The messages between clients and replicas.
@Canonical
@Labelled("REQUEST", "NACK", "OUTCOME", "DELIVER")
package enum LedgerClientMessage: Labelled {
  /// A command, from its client or relayed by a backup.
  case request(SignedCommand)
  case refusal(RequestNack)
  /// An outcome for the command's client.
  indirect case outcome(OutcomeReport)
  /// An event for a subscriber of its session.
  indirect case deliver(OutcomeReport)

  package var slot: UInt64 {
    switch self {
    case .outcome(let report), .deliver(let report): report.header.slot
    case .request, .refusal: 0
    }
  }
}

extension ServedOffers {
  /// Returns the message that resends a request: the request if small, or only its hash (HAVE).
  func retransmissionMessage(_ request: SignedCommand, _ hash: Digest) -> LedgerMessage {
    request.isLarge
      ? .consensus(.have(makeOffer(.request(request.laneKey, hash)))) : .client(.request(request))
  }
}

extension DataOffer {
  var isForRequest: Bool { if case .request = subject { true } else { false } }
}
