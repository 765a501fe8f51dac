import ClusterModel
import Cryptography
import Determinism
import Faults
import Machine
import ModelChecking
import TemporalLogic
import Testing

/// One node sends a secret when another node asks for it.
private enum SecretSharing: System {
  typealias Message = SecretMessage
  typealias Timer = NoTimerOrRecord
  typealias Record = NoTimerOrRecord
  typealias Fact = NoTimerOrRecord
}

private enum SecretMessage: UInt8, Labelled, Canonical {
  case question, secret

  static let labels = ["QUESTION", "SECRET"]
  var label: UInt8 { rawValue }
}

private struct SecretNode: Node {
  typealias S = SecretSharing
  let hasSecret: Bool
  var hasSent = false
  /// Whether the node has received the secret from the Byzantine node.
  var isDeceived = false

  init(hasSecret: Bool) { self.hasSecret = hasSecret }

  mutating func step(_ input: Input<SecretSharing>, _ context: inout Context<SecretSharing>) {
    switch input {
    case .start where !hasSecret: context.send(.question, to: NodeID(0))
    case .received(.question, NodeID(1)) where hasSecret:
      hasSent = true
      context.broadcast(.secret, to: [NodeID(1), NodeID(2)])
    case .received(.secret, NodeID(2)): isDeceived = true
    default: break
    }
  }

  func encode(into writer: inout CanonicalWriter) {
    for flag in [hasSecret, hasSent, isDeceived] { writer.encode(flag) }
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    hasSecret = try reader.decode()
    hasSent = try reader.decode()
    isDeceived = try reader.decode()
  }
}

@Suite("Forgeries built from overheard messages")
struct OverhearingTests {
  private static func model(
    _ constructions: [[SecretMessage]], schemes: ClusterSetting<SecretNode>.SignatureReuse? = nil
  ) -> ClusterSystem {
    var setting = ClusterSetting(
      Cluster(
        (0..<3).map { .init(group: "node", index: $0, node: SecretNode(hasSecret: $0 == 0)) }),
      CryptoProvider(mode: .ideal, seed: 0), ClusterBounds(network: .bag)
    ) { "\($0)" }
    setting.adversary = [NodeID(2)]
    setting.overheard = [(.secret, NodeID(0))]
    setting.signableMessages = { _ in constructions }
    setting.signatureReuse = schemes
    setting.propositions = [
      .init("sent") { _, node in node.hasSent }, .init("deceived") { _, node in node.isDeceived },
    ]
    setting.modelProperties = [
      ModelProperty("Late", .always, "deceived -> sent", about: "no forgery precedes the secret"),
      ModelProperty("Deceived", .sometimes, "deceived", about: "the forgery arrives"),
    ]
    return ClusterSystem(setting)
  }

  @Test(
    "The adversary can reuse a message only after receiving it"
  )
  func schemes() throws {
    let schemes = ClusterSetting<SecretNode>.SignatureReuse(
      [NodeID(2)], canForge: { _, message in message == .secret },
      intercept: { _, message, context in context.send(message, to: NodeID(1)) },
      certificateKind: { _ in nil })
    var model = Self.model([[.question]], schemes: schemes)
    let both = try CompoundClusterTests.Comparison(model)
    both.expectAgreement()
    #expect(both.single["Late"]?.verdict == .holds)
    // Three deliveries: the question, the secret to the adversary, and the forwarded secret.
    let path = try #require(both.single["Deceived"]?.path)
    #expect(path.steps.count == 3)
    #expect(model.schedule(for: path)?.map { Schedule([$0]).injectsMessages } == [false, true])
  }

  @Test("A forgery is enabled once its prerequisite is sent, and not before")
  func order() throws {
    let model = Self.model([[.question], [.secret]])
    let late = try CompoundClusterTests.Comparison(model)
    late.expectAgreement()
    #expect(late.single["Late"]?.verdict == .holds)
    let path = try #require(late.single["Deceived"]?.path)
    try #require(path.steps.count == 2)
    // The trace shows that the message was overheard.
    let (first, second) = (path.initial, path.steps[0].row)
    let changes = model.changedVariables(from: first.span, to: second.span)
    #expect(changes.contains { $0.name == "overheard" && $0.value == "1" })
    let early = try CompoundClusterTests.Comparison(Self.model([[.question, .secret]]))
    early.expectAgreement()
    #expect(early.single["Late"]?.path?.steps.count == 1)
  }
}
