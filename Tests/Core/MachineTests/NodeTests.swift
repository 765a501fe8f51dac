import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import Testing

@Suite("Nodes without an engine")
struct NodeTests {
  @Test("All effects of an input, in order")
  func effects() {
    var node = BellNode()
    #expect(node.effects(of: .start(durable: [BellMessage(1), BellMessage(2)])) == [])
    #expect(node.rung == 2)
    #expect(
      node.effects(of: .received(BellMessage(3), from: NodeID(7))) == [
        .send(BellMessage(3), to: NodeID(7)),
        .broadcast(BellMessage(3), to: [NodeID(0), NodeID(2)]),
      ])
    #expect(
      node.effects(of: .timerFired(BellMessage(8))) == [
        .setTimer(BellMessage(8), after: Ticks(5)), .cancelTimer(BellMessage(9)),
      ])
    #expect(node.effects(of: .stored(WriteTicket(6))) == [.observe(BellMessage(6), .latch)])
    #expect(
      node.effects(of: .storeFailed(WriteTicket(0))) == [
        .write(BellMessage(5), to: StoreID(1), ticket: WriteTicket(0))
      ])
  }

  @Test("Nodes are named by group and index, and wrapping keeps names, keys and stores")
  func cluster() {
    let key = CryptoProvider(mode: .ideal, seed: 1).makeKey(role: "bell", index: 0)
    let cluster = Cluster([
      .init(group: "bell", index: 0, node: BellNode(), key: key, stores: ["log"]),
      .init(group: "tower", index: 4, node: BellNode()),
    ])
    #expect(cluster.members.map(\.name) == ["bell 0", "tower 4"])
    let wrapped = cluster.map { node, inner in Loud(position: node.index, inner: inner) }
    #expect(wrapped.members.map(\.name) == ["bell 0", "tower 4"])
    #expect(wrapped.members.map(\.node.position) == [0, 1])
    #expect(wrapped.members[0].key == key && wrapped.members[1].key == nil)
    #expect(wrapped.members.map(\.stores) == [["log"], []])
  }

  @Test("Store names, tickets and unused values are canonical")
  func values() throws {
    #expect(StoreID(9).canonicalBytes == [9])
    #expect(WriteTicket(258).canonicalBytes == [0, 0, 1, 2])
    #expect(NoTimerOrRecord().canonicalBytes == [])
    #expect(try StoreID(canonicalBytes: [9]) == StoreID(9))
    #expect(try WriteTicket(canonicalBytes: [0, 0, 1, 2]) == WriteTicket(258))
    #expect(try NoTimerOrRecord(canonicalBytes: []) == NoTimerOrRecord())
    #expect(throws: CanonicalError.trailingBytes(1)) { try NoTimerOrRecord(canonicalBytes: [0]) }
    #expect(throws: CanonicalError.truncated(at: 3)) { try WriteTicket(canonicalBytes: [0, 0, 1]) }
    #expect(WriteTicket(1) < WriteTicket(2))
  }

  @Test("Labels name cases; views and slots are 0 unless a type has them")
  func labels() {
    #expect([BellMessage(2), BellMessage(3)].map(\.labelText) == ["ding", "dong"])
    #expect(BellMessage(2).view == 0 && BellMessage(2).slot == 0)
    #expect(NoTimerOrRecord().labelText == "unused")
    #expect(Bell.stages == [] && Bell.milestone(of: BellMessage(1)) == nil)
  }
}

/// A wrapper of another type around the same system.
private struct Loud: Node {
  typealias S = Bell

  var position: UInt16
  var inner: BellNode

  init(position: UInt16, inner: BellNode) {
    self.position = position
    self.inner = inner
  }

  mutating func step(_ input: Input<Bell>, _ context: inout Context<Bell>) {
    inner.step(input, &context)
  }

  func encode(into writer: inout CanonicalWriter) {
    writer.put(position)
    writer.encode(inner)
  }

  init(decoding reader: inout CanonicalReader) throws(CanonicalError) {
    position = try reader.take()
    inner = try reader.decode()
  }
}
