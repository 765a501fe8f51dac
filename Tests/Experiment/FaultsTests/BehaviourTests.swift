import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import Testing

@testable import NocturneFaults

/// A node that sends nothing and has no protocol-specific attacks.
private struct Mute: Node, Forging {
  typealias S = Nothing

  init() {}
  mutating func step(_ input: Input<Nothing>, _ context: inout Context<Nothing>) {}
  func encode(into writer: inout CanonicalWriter) { writer.put(UInt8(9)) }
  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    _ = try reader.take(UInt8.self)
  }

  func signableMessages(given _: [S.Message], _: inout Context<S>) -> [S.Message] { [] }
}

private enum Nothing: System {
  typealias Message = NoTimerOrRecord
  typealias Timer = NoTimerOrRecord
  typealias Record = NoTimerOrRecord
  typealias Fact = NoTimerOrRecord
}

@Suite("Behaviours")
struct BehaviourTests {
  @Test("A node with every behaviour round-trips through its encoding")
  func encoding() throws {
    let nodes = NodeSet([NodeID(2), NodeID(5)])
    var replay = ReplayBuffer<Nothing>(last: 2)
    for _ in 0..<5 { replay.storeForReplay(NoTimerOrRecord()) }
    #expect(replay.remembered.count == 2)
    let acts: [Behaviour<Mute>.Attack] = [
      .silent(to: nodes), .delay(to: nodes, by: Ticks(7)), .replay(replay),
      .badSignature(as: nodes), .amnesia, .censor(nodes), .equivocate(OverheardMessages()),
    ]
    let behaviours = acts.enumerated().map {
      Behaviour($0.element, number: BehaviourSet($0.offset), from: Ticks(1), until: Ticks(9))
    }
    for member: NocturneFaults.ByzantineWrapper<Mute> in [
      NocturneFaults.ByzantineWrapper(Mute()),
      NocturneFaults.ByzantineWrapper(Mute(), behaviours: behaviours, colluders: nodes),
    ] {
      let bytes = member.canonicalBytes
      #expect(try NocturneFaults.ByzantineWrapper<Mute>(canonicalBytes: bytes) == member)
      #expect(
        try NocturneFaults.ByzantineWrapper<Mute>(canonicalBytes: bytes).canonicalBytes == bytes)
    }
    for bytes: [UInt8] in [[0], [0, 0, 0, 1, 0, 0, 0, 1, 7]] {
      #expect(throws: CanonicalError.self) {
        try NocturneFaults.ByzantineWrapper<Mute>(canonicalBytes: bytes)
      }
    }
  }

  @Test("A time window includes its start and excludes its end")
  func windows() {
    let behaviour = Behaviour<Mute>(
      .amnesia, number: BehaviourSet(0), from: Ticks(5), until: Ticks(8))
    #expect([4, 5, 7, 8].map { behaviour.isActive(at: Ticks($0)) } == [false, true, true, false])
    #expect(Behaviour<Mute>(.amnesia, number: BehaviourSet(0)).isActive(at: .zero))
  }

  @Test("Only a time window makes the wrapper read the clock", arguments: [Ticks.never, Ticks(9)])
  func clock(until: Ticks) {
    var node = ByzantineWrapper(
      Mute(), behaviours: [Behaviour(.amnesia, number: BehaviourSet(0), until: until)])
    var context = Context<Nothing>(
      cryptographer: CryptoProvider(mode: .ideal, seed: 0), costs: CostModel(),
      choices: .scripted(answers: [], alternatives: []))
    context.beginExploring()
    node.step(.start(durable: []), &context)
    let hasRead = context.hasReadClock
    #expect(hasRead == (until != .never))
  }

  @Test("Twins and coalitions are Byzantine, and a coalition shares its keys")
  func coalitions() {
    var plan = FaultPlan()
    plan.twins = [Twin(NodeID(0), side: [])]
    plan.coalitions = [[NodeID(1), NodeID(2)], [NodeID(2), NodeID(3)], [NodeID(5)]]
    #expect(plan.byzantine == NodeSet([0, 1, 2, 3, 5].map { NodeID($0) }))
    #expect(plan.colluders(of: NodeID(1)) == NodeSet([NodeID(1), NodeID(2)]))
    #expect(plan.colluders(of: NodeID(2)) == NodeSet([NodeID(1), NodeID(2), NodeID(3)]))
    #expect(plan.colluders(of: NodeID(0)) == [NodeID(0)])
  }

  @Test("Sets of behaviours hold each number once")
  func numbers() {
    let set: BehaviourSet = [BehaviourSet(3), BehaviourSet(63), BehaviourSet(3)]
    #expect(set.numbers == [3, 63])
  }
}
