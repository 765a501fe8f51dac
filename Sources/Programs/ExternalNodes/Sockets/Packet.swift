import NocturneKit

/// A message between the sockets of two programs: a TCP segment, a datagram, or an ICMP error.
struct Packet {
  enum Kind: Int, CaseIterable {
    case open, accept, data, close, ack, reset, datagram, unreachable
  }

  /// The message type of each kind. They are the last of ``Hello/messages``.
  static let labels = [
    "TCP_OPEN", "TCP_ACCEPT", "TCP_DATA", "TCP_CLOSE", "TCP_ACK", "TCP_RESET", "UDP", "ICMP",
  ]

  var kind: Kind
  /// The random names of a stream's two ends. A name that the sender does not know yet is 0.
  var from = 0
  var to = 0
  /// Nil in the segments after `open`.
  var route: (source: Endpoint, destination: Endpoint)?
  /// The position in the sender's stream, in bytes. `open`, `accept` and `close` count as one.
  var offset = 0
  var bytes: [UInt8] = []
  /// The first position that the sender has not received.
  var ack = 0
  /// The next position after `ack` that it has received; 0 if there is none.
  var gapEnd = 0
  /// The position up to which it has room.
  var limit = 0
  /// The number of its timeouts so far.
  var round = 0
  /// The highest round that it has seen from the other end.
  var echo = 0

  var end: Int { offset + ([.open, .accept, .close].contains(kind) ? 1 : bytes.count) }

  static func kind(of message: External.Message) -> Kind? {
    Hello.current.isProgram ? Kind(rawValue: Int(message.label) - firstLabel) : nil
  }

  private static var firstLabel: Int { Hello.current.messages.count - labels.count }

  private var numbers: [Int] { [from, to, offset, ack, gapEnd, limit, round, echo] }

  /// With this, a flipped bit can change the bytes that a program reads, but not TCP's own state.
  private var checksum: Int { numbers.reduce(0, +) % 9_973 }

  var message: External.Message {
    var body: [UInt8] = []
    body.add("{\"bytes\":", Payload(hexadecimal: bytes))
    if let route {
      body.add(",\"source\":", Payload(route.source.json))
      body.add(",\"destination\":", Payload(route.destination.json))
    }
    body.add(",\"header\":[", checksum)
    for number in numbers { body.add(",", number) }
    body.add("]}")
    return External.Message(
      label: UInt8(Self.firstLabel + kind.rawValue), body: Payload(trusting: body),
      size: UInt32((kind == .datagram ? 28 : 40) + bytes.count))
  }

  /// The result of `recv` for a datagram: its bytes and its sender.
  func json(withDestination: Bool) -> JSON {
    let addresses = [route?.source, withDestination ? route?.destination : nil].compactMap(\.self)
    return JSON(list: [Payload(hexadecimal: bytes).json] + addresses.map(\.json))
  }

  /// The port and the start of the bytes, for traces.
  var summary: String {
    let port = route.map { ["port \($0.destination.port)"] } ?? []
    let start = bytes.prefix(40).map { (0x20..<0x7F).contains($0) ? $0 : UInt8(ascii: ".") }
    let text = "'\(String(decoding: start, as: UTF8.self))\(start.count < bytes.count ? "…" : "")'"
    return (port + (bytes.isEmpty ? [] : ["\(bytes.count) B", text])).joined(separator: " ")
  }
}

extension Packet {
  /// Returns nil if the message is no packet, or if a fault has spoiled it.
  init?(_ message: External.Message) {
    enum Key: String, CaseIterable { case bytes, source, destination, header }
    guard let kind = Self.kind(of: message),
      let field = try? message.body.json.fields("a packet", Key.self),
      let bytes = try? field[.bytes]?.hexadecimalBytes()
    else { return nil }
    self.init(kind: kind, bytes: bytes)
    var header = (field[.header]?.parts ?? [])[...]
    func next() -> Int { Int(header.popFirst()?.number ?? 0) }
    let sum = next()
    from = next()
    to = next()
    offset = next()
    ack = next()
    gapEnd = next()
    limit = next()
    round = next()
    echo = next()
    guard sum == checksum else { return nil }
    if let source = try? field[.source].map(Endpoint.init),
      let destination = try? field[.destination].map(Endpoint.init)
    {
      route = (source, destination)
    }
  }
}
