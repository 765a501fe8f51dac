import NocturneKit

/// The record of an accepted command: a link in its session's hash chain.
@Canonical
package struct LedgerEvent: Hashable, Canonical {
  package var epoch: UInt32
  package var slot: UInt64
  /// The index of the command in its batch.
  package var index: UInt32
  package var session: Name
  /// The sequence number within the session, from 1.
  package var sequence: UInt64
  /// The hash of the session's previous event; for the first event, `H("session", session)`.
  package var previous: Digest
  /// The hash of the command.
  package var command: Digest
  package var client: PublicKey
  package var kind: CommandKind
  /// The hash of the command's payload.
  package var payload: Digest
  /// The slot's timestamp in microseconds, plus ``index`` to make it unique.
  package var time: UInt64

  func validate() throws(InvalidValue) {
    guard sequence > 0 else { throw InvalidValue("an event numbered 0") }
  }
}
