public import NocturneKit

/// The record of an accepted command: a link in its session's hash chain.
@Canonical
public struct LedgerEvent: Hashable, Canonical {
  public var epoch: UInt32
  public var slot: UInt64
  /// The index of the command in its batch.
  public var index: UInt32
  public var session: Name
  /// The sequence number within the session, from 1.
  public var sequence: UInt64
  /// The hash of the session's previous event; for the first event, `H("session", session)`.
  public var previous: Digest
  /// The hash of the command.
  public var command: Digest
  public var client: PublicKey
  public var kind: CommandKind
  /// The hash of the command's payload.
  public var payload: Digest
  /// The slot's timestamp in microseconds, plus ``index`` to make it unique.
  public var time: UInt64

  func validate() throws(InvalidValue) {
    guard sequence > 0 else { throw InvalidValue("an event numbered 0") }
  }
}
