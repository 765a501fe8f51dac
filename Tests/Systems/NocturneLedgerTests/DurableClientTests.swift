import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import Testing

@testable import NocturneLedger

@Suite("A client with a log")
struct DurableClientTests {
  private static func harness(commands: UInt64 = 2) throws -> NodeHarness {
    var configuration = NormalCaseTests.configuration(replicas: 4, commands: commands)
    configuration.hasDurableClients = true
    return try NodeHarness(configuration)
  }

  /// Starts the client. Returns its first log write, and the command that waits for the write.
  private static func startClient(_ harness: inout NodeHarness) throws -> (
    record: LedgerRecord, sent: SignedCommand
  ) {
    let effects = harness.effects(4, .start(durable: []))
    let writes = effects.compactMap { effect -> LedgerRecord? in
      if case .write(let record, StoreID(0), _) = effect { record } else { nil }
    }
    #expect(
      !effects.contains { if case .send = $0 { true } else { false } }, "nothing leaves before that"
    )
    let sent = harness.effects(4, .stored(WriteTicket(0)))
    let record = try #require(writes.first)
    guard case .broadcast(.client(.request(let signed)), [NodeID(0)])? = sent.last else {
      throw CanonicalError.notCanonical("no request leaves: \(sent)", at: 0)
    }
    #expect(
      sent.dropLast() == [
        .observe(.submitted(request: 1, command: harness.hash(signed)), .latch),
        .observe(.admitted(request: 1), .latch),
      ])
    return (record, signed)
  }

  @Test("A command is sent only after its sequence number is logged")
  func order() throws {
    var harness = try Self.harness()
    _ = try Self.startClient(&harness)
  }

  @Test("After a crash it resends the same command to all replicas")
  func again() throws {
    var harness = try Self.harness()
    let (record, signed) = try Self.startClient(&harness)
    harness.nodes[4] = harness.members[4].node
    let effects = harness.effects(4, .start(durable: [record]))
    let everyone: NodeSet = [NodeID(0), NodeID(1), NodeID(2), NodeID(3)]
    // It may have crashed before emitting the fact, so it emits it again.
    #expect(
      effects == [
        .observe(.submitted(request: 1, command: harness.hash(signed), again: true), .latch),
        .observe(.admitted(request: 1), .latch),
        .broadcast(.client(.request(signed)), to: everyone),
        .setTimer(.retry(lane: 0), after: .milliseconds(800)),
      ])
    // A crash before the write loses the command, which no other node has seen.
    harness.nodes[4] = harness.members[4].node
    let anew = harness.effects(4, .start(durable: []))
    #expect(anew.contains(.observe(.offered(request: 1), .latch)))
  }

  @Test("After a restart it emits the deliveries that it had logged but not emitted")
  func pendingFacts() throws {
    var harness = try Self.harness()
    let (record, _) = try Self.startClient(&harness)
    guard case .local(.client(var snapshot)) = record else {
      throw CanonicalError.notCanonical("", at: 0)
    }
    let taken = LedgerFact.delivered(
      client: 0, session: Name(known: "main"), sequence: 1, event: .zero)
    snapshot.pendingFacts = [taken]
    harness.nodes[4] = harness.members[4].node
    let effects = harness.effects(4, .start(durable: [.local(.client(snapshot))]))
    guard case .observe(.delivered(0, _, 1, .zero, again: true), .latch)? = effects.first else {
      Issue.record("\(effects)")
      return
    }
    #expect(!effects.contains { if case .write = $0 { true } else { false } })
  }

  @Test("A failed write is retried, and the output keeps waiting")
  func failure() throws {
    var harness = try Self.harness()
    _ = harness.effects(4, .start(durable: []))
    let effects = harness.effects(4, .storeFailed(WriteTicket(0)))
    #expect(effects.count == 1)
    guard case .write(.local(.client), StoreID(0), _)? = effects.first else {
      Issue.record("\(effects)")
      return
    }
  }

  @Test("Its encoding round-trips with pending writes")
  func encoding() throws {
    var harness = try Self.harness()
    _ = harness.effects(4, .start(durable: []))
    let bytes = harness.nodes[4].canonicalBytes
    #expect(bytes.first == 2)
    let other = try LedgerNode(canonicalBytes: bytes)
    #expect(other == harness.nodes[4])
    #expect(other.canonicalBytes == bytes)
  }

  @Test("Without a log it behaves like the plain client")
  func plain() throws {
    let harness = try NodeHarness(NormalCaseTests.configuration(replicas: 4, commands: 1))
    #expect(harness.members[4].stores == [])
    #expect(harness.nodes[4].canonicalBytes.first == 1)
  }
}
