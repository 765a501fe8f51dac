import NocturneKit
import NocturneTestScale
import Testing

/// A system whose replicas are given as a closure, with or without generic clients.
enum ToyService: ClientSystem {
  @Canonical @Labelled enum Message: Labelled {
    case request(id: UInt64, kind: Int)
    case reply(id: UInt64)
    case failure(id: UInt64)
    case hello, ask, state
  }
  @Canonical @Labelled enum Timer: Labelled {
    case client(ClientTimer)
    case alarm(UInt64)
  }
  typealias Record = Toy.Record

  @Canonical @Labelled @Facts enum Fact: Facts {
    case good, bad, blink, leads
    case chose(value: UInt64)
    case turn(node: Int)
    case owns(node: Int)
    case heard(node: NodeID)
    case recovered(node: NodeID)
    case invoked(request: UInt64, kind: Int)
    case answered(request: UInt64)

    static let pulsed = ["blink", "turn"]
    static let revocable = ["leads", "owns"]
  }

  /// One step of a replica. Its whole state is a list of numbers, which starts empty.
  typealias Step =
    @Sendable (Input<Self>, _ memory: inout [UInt64], inout Context<Self>) -> Void

  static func wrap(_ timer: ClientTimer) -> Timer { .client(timer) }

  static func clientTimer(in timer: Timer) -> ClientTimer? {
    if case .client(let timer) = timer { timer } else { nil }
  }

  /// The system `toy`, whose replicas have the store `disk`.
  static func replicas(
    _ faultModel: FaultModel = .byzantine, properties: String = "", step: @escaping Step
  ) -> SystemEntry {
    .toy(Replica(step), faultModel: faultModel, properties: properties)
  }

  /// The same with clients that read and write. The replicas can only crash.
  static func servers(properties: String = "", step: @escaping Step) -> SystemEntry {
    SystemEntry(
      replicated: "toy", about: "A small server", stores: ["disk"], faultModel: .crash,
      properties: properties, replica: { _, _ in Replica(step) }, workload: { _, _ in Requests() })
  }

  /// A limit on shrinking, which a debug build keeps low.
  static let budget = "--budget=\(TestScale.count(6000, quick: 15))"

  /// Returns the report of the scenario's first seed, whatever its verdict.
  static func report(_ bench: borrowing Workbench) throws -> JSON {
    let answer = bench.answer(["replay", bench.scenario, "--json"])
    let json = try JSON(parsing: Array(answer.output.utf8.dropLast()))
    return try #require(json.values(at: "cases.0").first, "\(answer)")
  }

  /// Answers a request, if there is only one replica.
  static func answer(_ request: UInt64, _ context: inout Context<Self>) {
    let client = NodeID(1 + Int(ClientLoad.clientIndex(ofRequest: request)))
    context.send(.reply(id: request), to: client)
  }

  private struct Replica: ToyNode, CustomReflectable {
    typealias S = ToyService
    private let body: Step
    private var memory: [UInt64] = []

    init(_ body: @escaping Step) { self.body = body }

    mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
      body(input, &memory, &context)
    }

    var customMirror: Mirror { Mirror(self, children: ["memory": memory], displayStyle: .struct) }

    static func == (left: Self, right: Self) -> Bool { left.memory == right.memory }

    // A closure has no encoding, and all replicas of a system have the same one.
    func encode(into writer: inout CanonicalWriter) { writer.encode(memory) }

    init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
      throw .notCanonical("a replica with a closure", at: reader.offset)
    }
  }

  @Canonical fileprivate struct Requests: Workload {
    typealias S = ToyService
    static let requestKinds = ["read", "write"]

    func makeMessage(for request: ClientRequest, _ context: inout Context<S>) -> Message {
      context.observe(.invoked(request: request.id, kind: request.kind))
      return .request(id: request.id, kind: request.kind)
    }

    func readReply(_ message: Message, from sender: NodeID, _ context: inout Context<S>)
      -> ClientReply<Bool>?
    {
      if case .failure(let id) = message { context.measure(.errorAnswer(request: id)) }
      guard case .reply(let id) = message else { return nil }
      return ClientReply(request: id, replica: sender, result: true)
    }

    func didAccept(_ result: Bool, for request: UInt64, _ context: inout Context<S>) {
      context.observe(.answered(request: request))
    }
  }
}
