import NocturneKit

/// The requests of a generic client, for the model that the child's hello names.
struct ExternalWorkload: Workload {
  typealias S = External

  static var requestKinds: [String] { Hello.current.clients?.operations ?? [] }
  static var usesPayload: Bool { Hello.current.declared.settings.contains(.payload) }

  let session: Session
  private let clientCount: UInt64
  /// The number of keys of the model `kv`.
  private let keyCount: Int
  /// The value that the client last saw for each key. A compare-and-set expects it.
  private var lastSeen = OrderedMap<String, Payload>()
  /// The operations of the open requests, by number.
  private var open = OrderedMap<UInt64, Payload>()

  init(_ session: Session, _ scenario: Scenario) {
    self.session = session
    clientCount = UInt64(scenario.clientNodes.count)
    keyCount = scenario.parameters.count("keys") ?? 1
  }

  /// Converts a request's ID to a small unique number. A write uses that number as its value.
  private func number(of id: UInt64) -> UInt64 {
    let client = ClientLoad.clientIndex(ofRequest: id)
    return (id - (client << 40) - 1) * clientCount + client + 1
  }

  mutating func makeMessage(for request: ClientRequest, _ context: inout Context<S>) -> S.Message {
    let number = number(of: request.id)
    let name = Self.requestKinds[request.kind]
    var line: [UInt8] = []
    let operation: Payload
    if session.hello.clients?.model == .own {
      line = WireInput.generate(name: name, number: number).fields(session.hello)
      let generated = session.ask(at: nil, line) { reply throws(WireError) in
        Payload(try reply.require(reply.operation, "operation"))
      }
      operation = generated ?? .null
    } else {
      let key = session.hello.clients?.model == .kv ? "k\(context.choose(keyCount))" : ""
      line.add("{\"op\":", name: name)
      if !key.isEmpty { line.add(",\"key\":", name: key) }
      if name == "cas" { line.add(",\"expected\":", lastSeen[key] ?? .null) }
      if name != "read" { line.add(",\"value\":", number) }
      if Self.usesPayload {
        line.add(",\"payload\":", name: String(repeating: "x", count: request.payloadBytes))
      }
      operation = Payload(trusting: line + [0x7D])
    }
    open[number] = operation
    context.observe(.invoked(request: number, operation: operation))
    return .request(number, from: context.me, operation)
  }

  func readReply(_ message: S.Message, from sender: NodeID, _ context: inout Context<S>)
    -> ClientReply<Payload>?
  {
    let parts = message.body.json.parts
    guard message.isReply, parts.count == 2, let request = parts[0].number.flatMap(id) else {
      return nil
    }
    return ClientReply(
      request: request, replica: sender, result: Payload(parts[1]), slot: message.slot)
  }

  /// The ID of the request that a reply answers with an error; nil if it has a result.
  func request(ofError reply: S.Message) -> UInt64? {
    let parts = reply.body.json.parts
    guard parts.count > 2 else { return nil }
    return parts[0].number.flatMap { id(of: $0 % AttemptingClient.stride) }
  }

  /// The inverse of ``number(of:)``.
  private func id(of number: UInt64) -> UInt64? {
    guard number > 0 else { return nil }
    let (count, client) = (number - 1).quotientAndRemainder(dividingBy: clientCount)
    return count + 1 < 1 << 40 ? client << 40 | (count + 1) : nil
  }

  mutating func didAccept(_ result: Payload, for request: UInt64, _ context: inout Context<S>) {
    let number = number(of: request)
    guard let operation = open.remove(number) else { return }
    context.observe(.answered(request: number, operation: operation, result: result))
    if session.hello.clients?.model == .own { return }
    let access = KeyValueModel.Operation(operation)
    if access.action == .read {
      lastSeen[access.key] = result.json.number == nil ? nil : result
    } else if result.json.boolean != false {
      lastSeen[access.key] = Payload(trusting: Array("\(number)".utf8))
    }
  }

  func abandonedFact(of request: UInt64) -> S.Fact? { .abandoned(request: number(of: request)) }

  static func == (left: Self, right: Self) -> Bool {
    left.lastSeen == right.lastSeen && left.open == right.open
  }

  // Written by hand, because the session has no encoding.
  func encode(into writer: inout CanonicalWriter) {
    writer.encode(lastSeen)
    writer.encode(open)
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    throw .notCanonical("a client of a child process", at: reader.offset)
  }
}

extension ExternalWorkload: CustomReflectable {
  var customMirror: Mirror { Mirror(self, children: ["lastSeen": lastSeen], displayStyle: .struct) }
}
