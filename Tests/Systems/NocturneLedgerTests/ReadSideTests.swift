import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import NocturneQuorums
import Testing

@testable import NocturneLedger
@testable import NocturnePBFT

@Suite("Subscribers and reads")
struct ReadSideTests {
  static let main = Name(known: "main")
  static let counter = Item(kind: .counter, scope: main, name: Name(known: "n"))

  /// One replica, and two clients that the test plays. Only the first may use the session.
  struct Fixture {
    var harness: NodeHarness
    var written: [LedgerRecord] = []

    init() throws {
      var configuration = NormalCaseTests.configuration(replicas: 1, commands: 0)
      configuration.clients = 2
      configuration.enableReads()
      configuration.subscriptions = [LedgerSubscription(session: main, client: 0)]
      configuration.sessions[0].access = [try NodeHarness(configuration).publicKey(1)]
      harness = try NodeHarness(configuration)
      step(.start(durable: []))
    }

    /// Gives the replica an input and completes its writes. Returns the messages that it sends.
    @discardableResult
    mutating func step(_ input: Input<Ledger>) -> [(message: LedgerMessage, to: NodeID)] {
      harness.effects(0, input).flatMap { effect -> [(LedgerMessage, NodeID)] in
        if case .send(let message, let receiver) = effect { return [(message, receiver)] }
        guard case .write(let record, _, let ticket) = effect else { return [] }
        written.append(record)
        return step(.stored(ticket))
      }
    }

    @discardableResult
    mutating func add(_ sequence: UInt64) -> [LedgerMessage] {
      let request = harness.request(1, sequence: sequence)
      return step(.received(.client(.request(request)), from: NodeID(1))).map(\.message)
    }

    /// Sends a SUBSCRIBE and a QUERY in a client's name, over the second client's link.
    mutating func ask(as client: Int, signer: Int, minSlot: UInt64 = 1) -> [(
      message: LedgerMessage, to: NodeID
    )] {
      let key = harness.publicKey(client)
      let join = SubscribeBody(client: key, session: main, after: 0)
      let query = QueryBody(
        client: key, read: 1, session: main, item: counter, minSlot: minSlot, level: .local)
      let messages: [ReadMessage] = [
        .subscribe(Signed(body: join, signature: harness.sign(join, .subscribe, by: signer))),
        .query(Signed(body: query, signature: harness.sign(query, .query, by: signer))),
      ]
      return messages.flatMap { step(.received(.reads($0), from: NodeID(2))) }
    }
  }

  static func values(_ messages: [LedgerMessage]) -> [DomainValue?] {
    var values: [DomainValue?] = []
    for case .reads(.answer(let answer, _)) in messages { values.append(answer.body.row?.value) }
    return values
  }

  @Test("Only a signer on the access list gets history, answers and live events")
  func access() throws {
    var fixture = try Fixture()
    fixture.add(1)
    #expect(fixture.ask(as: 2, signer: 2).isEmpty)
    #expect(fixture.ask(as: 1, signer: 2).isEmpty)
    #expect(!fixture.add(2).contains { $0.labelText == "DELIVER" })
    let replies = fixture.ask(as: 1, signer: 1)
    #expect(replies.map(\.message.labelText) == ["HISTORY", "ANSWER"])
    #expect(replies.allSatisfy { $0.to == NodeID(1) }, "not to the node that replayed the request")
    #expect(fixture.add(3).contains { $0.labelText == "DELIVER" })
  }

  @Test("A query that is ahead of the view waits for it, or gets 'not yet'")
  func waits() throws {
    var fixture = try Fixture()
    #expect(fixture.ask(as: 1, signer: 1).isEmpty)
    #expect(Self.values(fixture.add(1)) == [.counter(1)])
    #expect(Self.values(fixture.ask(as: 1, signer: 1, minSlot: 2).map(\.message)) == [])
    let query = QueryBody(
      client: fixture.harness.publicKey(1), read: 1, session: Self.main, item: Self.counter,
      minSlot: 2, level: .local)
    let hash = fixture.harness.cryptographer.hash(query, .query)
    #expect(Self.values(fixture.step(.timerFired(.notYet(query: hash))).map(\.message)) == [nil])
    #expect(Self.values(fixture.add(2)) == [])
  }

  @Test("A stored view is used only if the log has its execution digest", arguments: [true, false])
  func restores(isOfThisLog: Bool) throws {
    var before = try Fixture()
    var after = try Fixture()
    before.add(1)
    let records = before.written.map { record -> LedgerRecord in
      guard case .reads(.view(var view)) = record else { return record }
      view.rows[Self.counter]?.value = .counter(7)
      if !isOfThisLog { view.execution.corrupt() }
      return .reads(.view(view))
    }
    after.harness.nodes = after.harness.members.map(\.node)
    after.step(.start(durable: records))
    let values = Self.values(after.ask(as: 1, signer: 1).map(\.message))
    #expect(values == [.counter(isOfThisLog ? 7 : 1)])
  }

  @Test("A subscriber does not deliver a final event that names another predecessor")
  func verifiesLinks() throws {
    var fixture = try Fixture()
    var fork = try Fixture()
    fixture.add(1)
    fork.step(.received(.client(.request(fork.harness.request(1, lane: 1))), from: NodeID(1)))
    let first = fixture.ask(as: 1, signer: 1)[0].message
    _ = fork.ask(as: 1, signer: 1)
    func deliveries(_ messages: [LedgerMessage]) -> Int {
      messages.flatMap { fixture.harness.effects(1, .received($0, from: NodeID(0))) }
        .count { if case .observe(.delivered, _) = $0 { true } else { false } }
    }
    let rival = fork.add(1)
    let second = fixture.add(2)
    #expect([[first], rival, second].map(deliveries) == [1, 0, 1])
  }

  @Test("Every entry of a Merkle map has a path to its root", arguments: 1...9)
  func paths(count: Int) {
    var crypto = CryptoProvider(mode: .ideal, seed: 1)
    var map = MerkleMap<UInt64, UInt64>()
    for key in 0..<UInt64(count + 3) { map[key] = key }
    _ = map.computeRootHash(&crypto, empty: .zero)
    for key in UInt64(count)..<UInt64(count + 3) { map[key] = nil }
    let root = map.computeRootHash(&crypto, empty: .zero)
    for key in 0..<UInt64(count) {
      let entry = crypto.hash(MapEntry(key: key, value: key), .entry)
      #expect(map.inclusionProof(at: Int(key)).verify(entry, root: root, count: count))
    }
  }
}
