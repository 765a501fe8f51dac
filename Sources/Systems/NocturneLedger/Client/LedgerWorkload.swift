public import Determinism
import Machine

/// What a client asks for, and when.
public struct LedgerWorkload: Hashable, Canonical {
  /// When requests become due.
  @Canonical
  public enum Arrivals: Hashable, Canonical {
    /// When the engine says so, whatever becomes of those before.
    case open
    /// `outstanding` at once, each followed by the next one `think` after its final outcome, up to
    /// `commands` in all.
    case closed(outstanding: UInt16, think: Ticks, commands: UInt64)
  }

  /// What a request does.
  public enum Operation: UInt8, CaseIterable, Canonical {
    /// Adds 1 to a counter.
    case add
    /// Sets a value.
    case put
  }

  /// When requests become due.
  public var arrivals = Arrivals.closed(outstanding: 1, think: .zero, commands: 1)
  /// The sessions that take turns.
  public var sessions = [Name(known: "main")]
  /// What a request does.
  public var operation = Operation.add
  /// The number of keys that requests spread over, at least 1.
  public var keys: UInt32 = 16
  /// Whether keys are drawn, and not taken in turn.
  public var drawsKeys = false
  /// The length of a value that is set, in bytes.
  public var valueBytes: UInt32 = 16
  /// The lanes that the client uses, at least 1.
  public var lanes: UInt16 = 16
  /// How many requests the client has under way in one lane. More than 1 breaks the rule for clients,
  /// which the judge's lanes are there for.
  public var perLane: UInt16 = 1
  /// Whether the client asks all replicas from the first, and not one that passes the request on.
  public var asksEveryone = false

  /// One request, adding 1 to a counter.
  public init() {}

  /// Appends the fields.
  public func encode(into writer: inout CanonicalWriter) {
    writer.encode(arrivals)
    writer.encode(sessions)
    writer.encode(operation)
    writer.put(keys)
    writer.put((drawsKeys ? 1 : 0) | (asksEveryone ? 2 : 0) as UInt8)
    writer.put(valueBytes)
    writer.put(lanes)
    writer.put(perLane)
  }

  /// Reads the fields.
  public init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    arrivals = try reader.decode()
    sessions = try reader.decode()
    operation = try reader.decode()
    keys = try reader.take()
    let start = reader.offset
    let choices = try reader.take(UInt8.self)
    guard choices < 4 else { throw .unknownTag(UInt64(choices), at: start) }
    (drawsKeys, asksEveryone) = (choices & 1 == 1, choices & 2 == 2)
    valueBytes = try reader.take()
    lanes = try reader.take()
    perLane = try reader.take()
  }
}
