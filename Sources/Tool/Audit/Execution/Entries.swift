import NocturneKit

/// The key of an entry in a domain. Keys sort by case, then by their names.
@Canonical
enum EntryKey: Comparable, Canonical {
  case header(domain: Identifier)
  case session(Identifier)
  case value(session: Identifier, Identifier)
  case counter(session: Identifier, Identifier)
  case object(Identifier)
  case row(Identifier)
}

@Canonical
enum EntryValue: Canonical {
  case header(nodes: SortedList<Identifier>, lag: UInt32, isQuarantined: Bool, version: UInt64)
  case session(SessionEntry)
  case value([UInt8])
  case counter(Int64)
  case object(node: Identifier, version: UInt64, movedBy: Digest)
  case row(String, JSON)
}

@Canonical
struct SessionEntry: Canonical {
  var isOpen: Bool
  /// The keys that may use the session. If empty, every key may.
  let access: SortedList<PublicKey>
  var head: SessionHead
}

@Canonical
struct KeyEntry: Canonical {
  let addedSlot: UInt64
  var revokedSlot: UInt64?
  /// The receipts of rules 2 and 3 since the last checkpoint.
  var receipts: UInt16 = 0
}

@Canonical
struct LaneEntry: Canonical {
  let last: UInt64
  /// The value of `last` at the last checkpoint.
  var floor: UInt64
  let command: Digest
  let outcome: OutcomeBody
}

/// A command that has an outcome, and its place in the ledger.
@Canonical
struct ExecutedEntry: Canonical {
  let hash: Digest
  let lane: Lane
  let sequence: UInt64
  let slot: UInt64
  let index: UInt32
}

@Canonical
enum OutcomeBody: Canonical {
  case skipped
  case event(Event)
  case receipt(Receipt)

  func hash(_ hasher: ChainHasher) -> OutcomeHash {
    switch self {
    case .skipped: .skipped
    case .event(let event):
      OutcomeHash(kind: .event, hash: hasher.hash(Tag("event")) { $0.encode(event) })
    case .receipt(let receipt):
      OutcomeHash(kind: .receipt, hash: hasher.hash(Tag("receipt")) { $0.encode(receipt) })
    }
  }
}

@Canonical
struct Event: Canonical {
  let epoch: UInt32
  let slot: UInt64
  let index: UInt32
  let session: Identifier
  let sequence: UInt64
  let previous: Digest
  let command: Digest
  let client: PublicKey
  let kind: Request.Kind
  let payload: Digest
  let time: UInt64
}

@Canonical
struct Receipt: Canonical {
  let epoch: UInt32
  let slot: UInt64
  let index: UInt32
  let command: Digest
  let lane: Lane
  let sequence: UInt64
  let session: Identifier
  let refusal: Refusal
  let time: UInt64
}

/// The reason for a receipt.
struct Refusal: Error, Canonical {
  enum Reason: UInt8, Canonical {
    case duplicateSequence = 1
    case outOfOrder, staleHead, invariantViolation, forbidden, unknownSession, sessionClosed
    case expired, keyRevoked, teleportNotOwner, teleportVersion, domainQuarantined, epochSuperseded
    case discarded
  }

  /// The number that the event would have had in its session; nil before rule 8.
  var attempted: UInt64?
  let reason: Reason
  let rule: UInt8
  /// The application's reason; nil unless it has discarded the event.
  var note: String?

  // Written by hand, because the reason decides whether there is a note.
  func encode(into writer: inout CanonicalWriter) {
    writer.encode(all: attempted, reason, rule)
    if let note { writer.encode(note) }
  }
}

extension Refusal {
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    attempted = try reader.decode(UInt64?.self)
    reason = try reader.decode()
    rule = try reader.take()
    if reason == .discarded { note = try reader.decode(String.self) }
  }
}
