import NocturneKit
import NocturneOutcomes

/// The system of the child process. Its names come from ``Hello/current``.
enum External: ClientSystem {
  struct Message: Labelled {
    var label: UInt8
    var view: UInt32 = 0
    var slot: UInt64 = 0
    var body: Payload
    /// The size that the child has declared, or 0.
    var size: UInt32 = 0

    static var labels: [String] { Hello.current.messageLabels }

    /// Detects a flipped bit in the label, the view or the slot. For a request or a reply it also
    /// covers the body, because those messages count as authenticated.
    private var checksum: UInt64 {
      Fingerprint.hash64(
        isOwn ? [label] : body.bytes + [label], seed: slot ^ UInt64(view) << 32)
    }

    // Written by hand for the checksum. Only a message with a size spends bytes on it.
    func encode(into writer: inout CanonicalWriter) {
      writer.put(label)
      writer.put(view)
      writer.put(slot)
      writer.encode(body)
      writer.put(checksum ^ UInt64(size))
      if size > 0 { writer.put(size) }
    }
  }

  @Canonical
  enum Timer: Labelled {
    case node(label: UInt8, key: UInt64)
    case client(ClientTimer)
    /// A blocking write has failed, and is tried again.
    case retryWrite
    case request(OperatorRequest)
    case taskPause(TaskPause)

    static let retryWriteName = "retryWrite"
    static let taskPauseName = "taskPause"

    static var labels: [String] {
      let hello = Hello.current
      return hello.timers + hello.operatorRequests.map(\.name)
        + (hello.clients == nil ? [] : ClientTimer.labels)
        + (hello.declared.settings.contains(.tasks) ? [taskPauseName] : [])
        + (hello.storeLabels.isEmpty ? [] : [retryWriteName])
    }

    var label: UInt8 {
      switch self {
      case .node(let label, _): label
      case .request(let request): UInt8(Hello.current.timers.count) + request.kind
      case .client(let timer):
        UInt8(Hello.current.timers.count + Hello.current.operatorRequests.count) + timer.label
      case .taskPause: UInt8(Self.labels.firstIndex(of: Self.taskPauseName) ?? 0)
      case .retryWrite: UInt8(Self.labels.count - 1)
      }
    }

    var slot: UInt64 {
      switch self {
      case .node(_, let key): key
      case .request(let request): UInt64(request.member?.index ?? 0)
      case .taskPause(let pause): UInt64(pause.id)
      case .client, .retryWrite: 0
      }
    }
  }

  /// A record of a store. Its label is the store's index.
  struct Record: Labelled {
    let label: UInt8
    let body: Payload

    static var labels: [String] { Hello.current.storeLabels }

    // The label is encoded twice, so that a flipped bit cannot move the record to another store.
    func encode(into writer: inout CanonicalWriter) {
      writer.put(label)
      writer.put(~label)
      writer.encode(body)
    }
  }

  @Canonical
  enum Fact: Labelled, CustomStringConvertible {
    case declared(label: UInt8, values: [FactDatum])
    /// `endsRun` is true if the child has exited or hung.
    case panicked(PanicReport, endsRun: Bool)
    /// A client has sent a request.
    case invoked(request: UInt64, operation: Payload)
    case answered(request: UInt64, operation: Payload, result: Payload)
    case abandoned(request: UInt64)
    /// An attempt has had no effect. Formulas do not see this.
    case failed(attempt: UInt64)
    /// A declared fact that a pattern has read from a log.
    case logged(label: UInt8, values: [FactDatum], beginsLine: Bool, isSaidToLast: Bool)

    static let ownNames = ["panicked", "invoked", "answered", "abandoned"]
    static var labels: [String] { Hello.current.facts.map(\.name) + ownNames }

    var label: UInt8 {
      switch self {
      case .declared(let label, _), .logged(let label, _, _, _): label
      case .panicked: UInt8(Hello.current.facts.count)
      case .invoked, .failed: UInt8(Hello.current.facts.count + 1)
      case .answered: UInt8(Hello.current.facts.count + 2)
      case .abandoned: UInt8(Hello.current.facts.count + 3)
      }
    }

    /// Nil unless the child has declared the fact.
    var values: [FactDatum]? {
      switch self {
      case .declared(_, let values), .logged(_, let values, _, _): values
      case .panicked, .invoked, .answered, .abandoned, .failed: nil
      }
    }

    var description: String {
      switch self {
      case .declared(let label, let values), .logged(let label, let values, _, _):
        let fields = zip(Hello.current.facts[Int(label)].fields, values).map { "\($0.name): \($1)" }
        return labelText + (fields.isEmpty ? "" : "(\(fields.joined(separator: ", ")))")
      case .panicked(let panic, _): return "panicked(\(panic.text))"
      case .failed(let attempt): return "failed(request: \(attempt))"
      case .abandoned(let request): return "abandoned(request: \(request))"
      case .invoked(let request, let value), .answered(let request, _, let value):
        return "\(labelText)(request: \(request), \(value.fieldsText))"
      }
    }
  }

  static var stages: [String] { Hello.current.clients == nil ? [] : ["reply"] }
  static var phases: [String] { Hello.current.declared.phases }
  static var decisionStage: String? { phases.count > 2 ? "consensus" : nil }

  static func declaredSize(of message: Message) -> UInt32 { message.size }

  static func isForKernel(_ message: Message) -> Bool { Packet.kind(of: message) != nil }

  static func endsRun(_ fact: Fact) -> Bool {
    if case .panicked(_, let endsRun) = fact { endsRun } else { false }
  }

  static func message(for event: ConnectionEvent) -> Message? {
    guard Hello.current.hasConnections else { return nil }
    let label = Message.labels.count - (event == .connected ? 2 : 1)
    return Message(label: UInt8(label), body: .null)
  }

  static var operatorRequests: [OperatorRequest.Kind] { Hello.current.operatorRequests }
  static func timer(for request: OperatorRequest) -> Timer? { .request(request) }
  static func timer(pausing pause: TaskPause) -> Timer? { .taskPause(pause) }

  static func wrap(_ timer: ClientTimer) -> Timer { .client(timer) }

  static func clientTimer(in timer: Timer) -> ClientTimer? {
    if case .client(let timer) = timer { timer } else { nil }
  }
}

extension External.Message: TraceDescribable, SelfMutatingMessage {
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    let start = reader.offset
    label = try reader.take()
    view = try reader.take()
    slot = try reader.take()
    body = try reader.decode()
    let stored: UInt64 = try reader.take()
    if stored != checksum { size = try reader.take() }
    guard label < Self.labels.count, stored == checksum ^ UInt64(size) else {
      throw .notCanonical("a damaged message", at: start)
    }
  }

  /// A client's request. Its body lists the client, the request's number and the operation.
  static func request(_ number: UInt64, from client: NodeID, _ operation: Payload) -> Self {
    var body: [UInt8] = []
    body.add("[", client.index)
    body.add(",", number)
    body.add(",", operation)
    return Self(label: UInt8(Hello.current.messages.count), body: Payload(trusting: body + [0x5D]))
  }

  /// A reply to a client. Its body lists the request's number, the result and any bad outcome.
  static func reply(to number: UInt64, _ result: Payload, outcome: Payload? = nil) -> Self {
    var body: [UInt8] = []
    body.add("[", number)
    body.add(",", result)
    if let outcome { body.add(",", outcome) }
    return Self(
      label: UInt8(Hello.current.messages.count + 1), body: Payload(trusting: body + [0x5D]))
  }

  /// Whether the child has declared the type. Nocturne makes all other messages.
  var isOwn: Bool { label < Hello.current.messages.count }
  var isRequest: Bool { label == Hello.current.messages.count && Hello.current.clients != nil }
  var isReply: Bool { label == Hello.current.messages.count + 1 && Hello.current.clients != nil }

  var spoiltSignaturesOfBody: [SpoiltSignature] { isOwn ? body.spoiltSignatures : [] }

  var traceDescription: String? {
    if let packet = Packet(self) { return packet.summary }
    guard isRequest || isReply else { return isOwn ? body.fieldsText : "" }
    let parts = body.json.parts.dropFirst(isRequest ? 1 : 0)
    return (parts.prefix(1) + parts.dropFirst().suffix(1)).map { Payload($0).fieldsText }.joined(
      separator: ": ")
  }

  func mutated(
    field: Int?, signs: Bool, using earlier: [any Labelled], forgeries: () -> [any Labelled],
    _ random: inout RandomStream
  ) -> (bytes: [UInt8], field: String?, how: String)? {
    let others = earlier.compactMap { $0 as? Self }
    let alike = others.filter { $0.label == label }
    guard isOwn && !External.isForKernel(self) || isReply,
      let change = (signs || field != nil ? nil : body.sometimesSpoilt(&random))
        ?? body.mutated(
          field: field, integers: Hello.current.declared.integers, using: others.map(\.body),
          alike: alike.map(\.body),
          forgeries: { signs ? forgeries().compactMap { ($0 as? Self)?.body } : [] },
          &random)
    else { return nil }
    var changed = self
    changed.body = change.payload
    return (changed.canonicalBytes, change.field, change.how)
  }
}

extension External.Record {
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    label = try reader.take()
    guard try reader.take(UInt8.self) == ~label, label < Self.labels.count else {
      throw .notCanonical("a damaged record", at: reader.offset)
    }
    body = try reader.decode()
  }
}

/// Lets formulas name the child's facts, panics, and the clients' requests.
struct ExternalProjection: FactProjection {
  static let keepsNames = true
  static let isStateless = true

  static var schema: FactSchema {
    let hello = Hello.current
    let request = [Proposition.Field("request", .number)]
    let ofClients = [
      Proposition("invoked", request, "A client has sent this request."),
      Proposition("answered", request, "A client has accepted an answer to this request."),
      Proposition("abandoned", request, "A client has stopped for good with this request open."),
    ]
    return FactSchema(
      hello.facts + [Proposition("panicked", [], "The code of a correct node has panicked.")]
        + (hello.clients == nil ? [] : ofClients)
        + [Proposition("healed", [], "The liveness phase has begun.")],
      parameters: hello.declared.deadline == nil ? [] : ["within"])
  }

  mutating func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition, _ base: inout FactBase
  ) {
    if Hello.current.declared.deadline != nil { base.set(parameter: 0, to: bound) }
    if let healed = base.schema.propositionIndex(of: "healed") { base.insert(healed, FactValues()) }
  }

  mutating func project(
    _ fact: External.Fact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    if case .failed = fact { return }
    if case .logged(let label, let values, let beginsLine, let lasts) = fact {
      return base.insertLogged(Int(label), values, beginsLine: beginsLine, isSaidToLast: lasts)
    }
    let values: [FactDatum] =
      switch fact {
      case .declared(_, let values), .logged(_, let values, _, _): values
      case .panicked, .failed: []
      case .invoked(let request, _), .answered(let request, _, _), .abandoned(let request):
        [.number(request % AttemptingClient.stride)]
      }
    if change == .unlatch {
      base.revoke(Int(fact.label), values)
    } else {
      base.insert(Int(fact.label), values)
    }
  }

  func isRelevant(_ fact: External.Fact, _ base: FactBase) -> Bool {
    if case .failed = fact { false } else { base.isUsedByFormula(Int(fact.label)) }
  }

  func encodeState(into writer: inout CanonicalWriter) -> Bool { true }
}
