import NocturneClusterModel
import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneModelChecking
import NocturneTemporalLogic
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

/// When a Byzantine node can sign the secret.
private enum Skill: UInt8, Canonical {
  case never, always, onceHeard, untilHeard
}

private struct SecretNode: Forging {
  typealias S = SecretSharing
  let skill: Skill
  var hasSent = false
  /// Whether the node has received the secret from the Byzantine node.
  var isDeceived = false

  init(_ skill: Skill) { self.skill = skill }

  mutating func step(_ input: Input<SecretSharing>, _ context: inout Context<SecretSharing>) {
    switch input {
    case .start where context.me == NodeID(1): context.send(.question, to: NodeID(0))
    case .received(.question, NodeID(1)):
      hasSent = true
      context.broadcast(.secret, to: [NodeID(1), NodeID(2)])
    case .received(.secret, NodeID(2)): isDeceived = true
    default: break
    }
  }

  func signableMessages(given observed: [SecretMessage], _ context: inout Context<SecretSharing>)
    -> [SecretMessage]
  {
    [.always, observed.contains(.secret) ? .onceHeard : .untilHeard].contains(skill)
      ? [.secret] : []
  }

  func encode(into writer: inout CanonicalWriter) {
    writer.encode(skill)
    for flag in [hasSent, isDeceived] { writer.encode(flag) }
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    skill = try reader.decode()
    hasSent = try reader.decode()
    isDeceived = try reader.decode()
  }
}

/// Sends the secret if it receives a question later than it started.
private struct LateNode: Forging {
  typealias S = SecretSharing
  var started = Ticks.zero

  mutating func step(_ input: Input<S>, _ context: inout Context<S>) {
    if case .start = input { started = context.now }
    if context.now > started { context.send(.secret, to: NodeID(0)) }
  }

  func signableMessages(given observed: [SecretMessage], _ context: inout Context<S>)
    -> [SecretMessage]
  { [] }

  func encode(into writer: inout CanonicalWriter) { writer.encode(started) }
  init() {}
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    started = try reader.decode()
  }
}

@Suite("Forgeries built from overheard messages")
struct OverhearingTests {
  private static func model(_ skill: Skill, relays: Bool = false) -> ClusterSystem {
    var bounds = ClusterBounds(network: .bag)
    bounds.adversary.nodes = [NodeID(2)]
    bounds.adversary.relays = relays
    var setting = ClusterSetting(
      Cluster((0..<3).map { .init(group: "node", index: $0, node: SecretNode(skill)) }),
      CryptoProvider(mode: .ideal, seed: 0), bounds
    ) { "\($0)" }
    setting.addAdversary(Adversary(setting.cluster, setting.cryptographer, bounds))
    setting.propositions = [
      .init("sent") { _, node in node.hasSent }, .init("deceived") { _, node in node.isDeceived },
    ]
    setting.modelProperties = [
      ModelProperty("Late", .always, "deceived -> sent", about: "no forgery precedes the secret"),
      ModelProperty("Deceived", .sometimes, "deceived", about: "the forgery arrives"),
    ]
    return ClusterSystem(setting)
  }

  @Test("A message is relayed or reused once it is sent, and not before", arguments: [false, true])
  func order(relays: Bool) throws {
    var model = Self.model(relays ? .never : .onceHeard, relays: relays)
    let both = try CompoundClusterTests.Comparison(model)
    both.expectAgreement()
    #expect(both.single["Late"]?.verdict == .holds)
    let path = try #require(both.single["Deceived"]?.path)
    try #require(path.steps.count == 2)
    #expect(
      model.schedule(for: path).steps.map { Schedule([$0]).injectsMessages } == [false, true])
    let first = path.initial
    let second = path.steps[0].row
    let changes = model.changedVariables(from: first.span, to: second.span)
    #expect(changes.contains { $0.name == "overheard" && $0.value == "SECRET of node 0" })
  }

  @Test("A forgery that needs no knowledge can come first")
  func early() throws {
    let both = try CompoundClusterTests.Comparison(Self.model(.always))
    both.expectAgreement()
    #expect(both.single["Late"]?.path?.steps.count == 1)
  }

  @Test("Time passes between the steps of a Byzantine node's honest code", arguments: 0...1)
  func timePasses(milliseconds: UInt64) {
    var bounds = ClusterBounds(network: .bag)
    bounds.adversary.nodes = [NodeID(1)]
    bounds.clock = SteppedClock(step: .milliseconds(1), until: .milliseconds(2))
    let adversary = Adversary(
      Cluster((0..<2).map { .init(group: "node", index: $0, node: LateNode()) }),
      CryptoProvider(mode: .ideal, seed: 0), bounds)
    let canSend = adversary.canSend(
      Envelope(.secret, from: NodeID(1)), given: [Envelope(.question, from: NodeID(0))],
      at: .milliseconds(milliseconds))
    #expect(canSend == (milliseconds > 0))
  }

  @Test("A withheld relay is reported")
  func withheld() throws {
    let model = Self.model(.never)
    #expect(try CompoundClusterTests.Comparison(model).single["Deceived"]?.verdict == .violated)
    #expect(model.record.limits == [ReachedLimit(.relay)])
  }

  @Test("A forgery that more knowledge takes away is reported")
  func forgetful() throws {
    for skill in [Skill.onceHeard, .untilHeard] {
      let model = Self.model(skill)
      _ = try SymmetryTests.count(model)
      #expect(model.record.limits.contains { $0.kind == .forge } == (skill == .untilHeard))
    }
  }
}
