public import NocturneKit

/// The record of an accepted command: a link in its session's hash chain.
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

  /// The identifier of the event: the first 16 bytes of its hash, marked as a version 8 UUID.
  ///
  /// - Source: RFC 9562, §5.8.
  public static func uuidBytes(of hash: Digest) -> [UInt8] {
    var bytes = Array(hash.bytes[..<16])
    bytes[6] = bytes[6] & 0x0F | 0x80
    bytes[8] = bytes[8] & 0x3F | 0x80
    return bytes
  }

  public func encode(into writer: inout CanonicalWriter) {
    writer.put(epoch)
    writer.put(slot)
    writer.put(index)
    writer.encode(session)
    writer.put(sequence)
    writer.encode(previous)
    writer.encode(command)
    writer.encode(client)
    writer.encode(kind)
    writer.encode(payload)
    writer.put(time)
  }
}

extension LedgerEvent {
  /// - Throws: `CanonicalError`, also for sequence number 0.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    epoch = try reader.take()
    slot = try reader.take()
    index = try reader.take()
    session = try reader.decode()
    sequence = try reader.take()
    guard sequence > 0 else { throw .notCanonical("an event numbered 0", at: reader.offset - 8) }
    previous = try reader.decode()
    command = try reader.decode()
    client = try reader.decode()
    kind = try reader.decode()
    payload = try reader.decode()
    time = try reader.take()
  }
}
