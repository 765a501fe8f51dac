import NocturneKit

/// The reason why a command was rejected. The labels are the names that the protocol gives them.
@Labelled(
  "DUPLICATE_SEQ", "OUT_OF_ORDER", "STALE_HEAD", "INVARIANT_VIOLATION", "FORBIDDEN",
  "UNKNOWN_SESSION", "SESSION_CLOSED", "EXPIRED", "KEY_REVOKED", "TELEPORT_NOT_OWNER",
  "TELEPORT_VERSION", "DOMAIN_QUARANTINED", "EPOCH_SUPERSEDED", "DISCARDED")
package enum RejectionReason: UInt8, CaseIterable, Labelled {
  /// The client has already used this sequence number in this lane.
  case duplicateSequence = 1
  /// A command with a lower sequence number is missing.
  case outOfOrder
  /// The session's head differs from the command's `expectedHead`.
  case staleHead
  /// The payload is malformed or violates a precondition of the operation.
  case invariantViolation
  /// The client is not authorised.
  case forbidden
  case unknownSession
  case sessionClosed
  /// The command's `expireSlot` has passed.
  case expired
  case keyRevoked
  /// The object is not on the teleport's source node.
  case teleportNotOwner
  /// The object's version differs from the expected version.
  case teleportVersion
  case domainQuarantined
  /// The slot was discarded when a new epoch began.
  case epochSuperseded
  /// The application has discarded the event.
  case discarded
}

/// The record of a rejected command.
package struct RejectionReceipt: Hashable, Canonical {
  package var epoch: UInt32
  package var slot: UInt64
  /// The index of the command in its batch.
  package var index: UInt32
  /// The hash of the command.
  package var command: Digest
  package var client: PublicKey
  package var lane: UInt16
  /// The command's sequence number within its lane.
  package var clientSequence: UInt64
  package var session: Name
  /// The session sequence number that the command would have had; nil if validation failed before
  /// it reached the session's head.
  package var attemptedSequence: UInt64?
  package var reason: RejectionReason
  /// The number of the validation rule that failed; 0 if the epoch ended.
  package var failedRule: UInt8
  /// The slot's timestamp in microseconds, plus ``index`` to make it unique.
  package var time: UInt64
  /// The application's reason, if it has discarded the event.
  package var note = ""

  package static var untrustedType: Any.Type? { nil }

  // Written by hand, because only a receipt of the application has a note.
  package func encode(into writer: inout CanonicalWriter) {
    writer.put(epoch)
    writer.put(slot)
    writer.put(index)
    writer.encode(command)
    writer.encode(client)
    writer.put(lane)
    writer.put(clientSequence)
    writer.encode(session)
    writer.encode(attemptedSequence)
    writer.encode(reason)
    writer.put(failedRule)
    if reason == .discarded { writer.encode(note) }
    writer.put(time)
  }
}

extension RejectionReceipt {
  package init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    let start = reader.offset
    epoch = try reader.take()
    slot = try reader.take()
    index = try reader.take()
    command = try reader.decode()
    client = try reader.decode()
    lane = try reader.take()
    clientSequence = try reader.take()
    session = try reader.decode()
    attemptedSequence = try reader.decode(UInt64?.self)
    reason = try reader.decode()
    failedRule = try reader.take()
    if reason == .discarded { note = try reader.decode() }
    time = try reader.take()
    guard failedRule == 0 ? reason == .epochSuperseded : (2...9).contains(failedRule),
      (attemptedSequence != nil) == (failedRule >= 8)
    else { throw .notCanonical("a receipt of rule \(failedRule)", at: start) }
  }
}
