import NocturneKit

/// A message between the two ends of a byte stream.
struct Segment {
  enum Kind: Int, CaseIterable { case open, accept, data, close, ack, reset }

  /// The names of the message types. They are the last of ``Hello/messages``.
  static let labels = Kind.allCases.map { "TCP_" + "\($0)".uppercased() }
  /// The most bytes in one segment.
  static let maxBytes = 1 << 16
  private static let headerBytes = 40

  var kind: Kind
  /// The random names of the two ends. A name that the sender does not know yet is 0.
  var (from, to): (UInt64, UInt64)
  /// The position among the sender's segments. In an `ack`, the first one that has not arrived.
  var number: UInt64 = 0
  var port: UInt64 = 0
  var bytes: [UInt8] = []

  static func kind(of message: External.Message) -> Kind? {
    Kind(rawValue: Int(message.label) - firstLabel)
  }

  private static var firstLabel: Int { Hello.current.messages.count - labels.count }

  var message: External.Message {
    var body: [UInt8] = []
    body.add("{\"from\":", from)
    if kind == .open { body.add(",\"port\":", port) } else { body.add(",\"to\":", to) }
    if number > 0 { body.add(",\"number\":", number) }
    if !bytes.isEmpty { body.add(",\"bytes\":", Payload(hexadecimal: bytes)) }
    body.add("}")
    return External.Message(
      label: UInt8(Self.firstLabel + kind.rawValue), body: Payload(trusting: body),
      size: UInt32(Self.headerBytes + bytes.count))
  }
}

extension Segment {
  /// Throws if a fault has spoiled the body.
  init(_ kind: Kind, _ body: Payload) throws(WireError) {
    enum Key: String, CaseIterable { case from, to, number, port, bytes }
    let field = try body.json.fields("a segment", Key.self)
    self.init(kind: kind, from: field[.from]?.number ?? 0, to: field[.to]?.number ?? 0)
    (number, port) = (field[.number]?.number ?? 0, field[.port]?.number ?? 0)
    bytes = try field[.bytes]?.hexadecimalBytes() ?? []
  }
}
