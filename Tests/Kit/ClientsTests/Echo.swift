import NocturneDiagnostics
import NocturneKit
import NocturneOutcomes
import Testing

/// Every replica answers at once: 0 to a read, 1 to a write. A Byzantine replica may answer 9.
enum Echo: ClientSystem {
  typealias Timer = ClientTimer

  @Canonical @Labelled
  enum Message: Labelled {
    case request(id: UInt64, kind: Int, [UInt8])
    case reply(id: UInt64, result: Int)

    var conflictKey: UInt64 { if case .reply(let id, _) = self { id } else { 0 } }
  }

  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case accepted(request: UInt64, result: Int)
  }

  static func entry(_ faultModel: FaultModel = .byzantine) -> SystemEntry {
    SystemEntry(
      replicated: "echo", about: "", implements: [.quorum], faultModel: faultModel,
      replica: { _, _ in EchoReplica() }, workload: { _, _ in EchoWorkload() })
  }

  /// Reads a scenario in which a round trip takes 20 ms.
  static func load(_ fields: String, _ faultModel: FaultModel = .byzantine) -> ScenarioFile {
    let text = "name: echo\nsystem: echo\nlinks: {default: {delay: 10 ms}}\n" + fields
    return ScenarioFile.load(
      SourceText(name: "echo.yaml", text: text), systems: [entry(faultModel).schema])
  }

  static func scenario(_ fields: String, _ faultModel: FaultModel = .byzantine) throws -> Scenario {
    let file = load(fields, faultModel)
    return try #require(file.cases.first, "\(file.diagnostics)").scenario
  }

  static func run(_ fields: String, _ faultModel: FaultModel = .byzantine) throws -> RunRecord {
    try entry(faultModel).run(scenario(fields, faultModel), RunRequest(seed: 1, crypto: .ideal))
      .record
  }
}

@Canonical
struct EchoReplica: Forging {
  mutating func step(_ input: Input<Echo>, _ context: inout Context<Echo>) {
    guard case .received(.request(let id, let kind, _), let client) = input else { return }
    context.send(.reply(id: id, result: kind), to: client)
    context.measure(.count(EchoWorkload.requestKinds[kind]))
  }

  /// Replies to the first two requests of client 0.
  func signableMessages(given _: [Echo.Message], _: inout Context<Echo>) -> [Echo.Message] {
    [1, 2].flatMap { [.reply(id: $0, result: 0), .reply(id: $0, result: 9)] }
  }
}

@Canonical
struct EchoWorkload: Workload {
  static let requestKinds = ["read", "write"]
  static let usesPayload = true

  func makeMessage(for request: ClientRequest, _: inout Context<Echo>) -> Echo.Message {
    .request(id: request.id, kind: request.kind, Array(repeating: 0, count: request.payloadBytes))
  }

  func readReply(
    _ message: Echo.Message, from sender: NodeID, _: inout Context<Echo>
  ) -> ClientReply<Int>? {
    guard case .reply(let id, let result) = message else { return nil }
    return ClientReply(request: id, replica: sender, result: result)
  }

  func didAccept(_ result: Int, for request: UInt64, _ context: inout Context<Echo>) {
    context.observe(.accepted(request: request, result: result))
  }
}
