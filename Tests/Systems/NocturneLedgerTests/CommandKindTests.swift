import NocturneCryptography
import NocturneDeterminism
@testable import NocturneLedger
import Testing

@Suite("Kinds of commands")
struct CommandKindTests {
  @Test("A transition puts, deletes and adds")
  func transition() {
    var fixture = StateFixture()
    let k = fixture.name("k")
    let n = fixture.name("n")
    let s = fixture.name("s")
    let first: [StateOperation] = [.put(k, [1]), .add(n, 5), .add(n, -7), .put(k, [2])]
    #expect(fixture.verdict(fixture.command(1, payload: first.canonicalBytes)) == "event")
    #expect(fixture.state.value(of: k, in: s) == [2])
    #expect(fixture.state.counter(n, in: s) == -2)
    let second: [StateOperation] = [.delete(k), .delete(fixture.name("none"))]
    #expect(fixture.verdict(fixture.command(2, payload: second.canonicalBytes)) == "event")
    #expect(fixture.state.value(of: k, in: s) == nil)
  }

  @Test("A malformed operation or an overflow refuses the whole command")
  func noPartialEffect() {
    var fixture = StateFixture()
    let k = fixture.name("k")
    let n = fixture.name("n")
    let s = fixture.name("s")
    let most: [StateOperation] = [.add(n, .max)]
    #expect(fixture.verdict(fixture.command(1, payload: most.canonicalBytes)) == "event")
    let over: [StateOperation] = [.put(k, [1]), .add(n, 1)]
    #expect(
      fixture.verdict(fixture.command(2, payload: over.canonicalBytes)) == "INVARIANT_VIOLATION 9")
    #expect(fixture.state.value(of: k, in: s) == nil)
    #expect(fixture.state.counter(n, in: s) == .max)
    let around: [StateOperation] = [.add(n, -1), .add(n, 1)]
    #expect(fixture.verdict(fixture.command(3, payload: around.canonicalBytes)) == "event")
    let trailing = around.canonicalBytes + [0]
    #expect(fixture.verdict(fixture.command(4, payload: trailing)) == "INVARIANT_VIOLATION 9")
    let least: [StateOperation] = [.add(fixture.name("m"), .min), .add(fixture.name("m"), -1)]
    #expect(
      fixture.verdict(fixture.command(5, payload: least.canonicalBytes)) == "INVARIANT_VIOLATION 9")
  }

  @Test("A teleport moves an object once, and raises its version")
  func teleport() throws {
    var fixture = StateFixture()
    func send(_ sequence: UInt64, _ payload: [UInt8]) -> String {
      fixture.verdict(fixture.command(sequence, kind: .teleport, payload: payload))
    }
    #expect(send(1, fixture.teleport(domain: "e")) == "INVARIANT_VIOLATION 9")
    #expect(send(2, fixture.teleport("o", "a", "a")) == "INVARIANT_VIOLATION 9")
    #expect(send(3, fixture.teleport("o", "a", "zz")) == "INVARIANT_VIOLATION 9")
    #expect(send(4, fixture.teleport("p")) == "INVARIANT_VIOLATION 9")
    #expect(send(5, fixture.teleport("o", "b", "c")) == "TELEPORT_NOT_OWNER 9")
    #expect(send(6, fixture.teleport(version: 1)) == "TELEPORT_VERSION 9")
    #expect(send(7, fixture.teleport("o", "b", "c", version: 1)) == "TELEPORT_NOT_OWNER 9")
    #expect(send(8, fixture.teleport()) == "event")
    let owner = try #require(
      fixture.state.objectPlacement(of: fixture.name("o"), in: fixture.name("d")))
    #expect(owner == (fixture.name("b"), 1))
    #expect(send(9, fixture.teleport()) == "TELEPORT_NOT_OWNER 9")
    #expect(send(10, fixture.teleport("o", "b", "a", version: 1)) == "event")
  }

  @Test("A governor registers a key, which is good from the next slot on")
  func registration() {
    var fixture = StateFixture()
    let fresh = fixture.crypto.makeKey(role: "client", index: 7)
    let governor = fixture.governors[0]
    let payload = fixture.registration(fresh, by: governor)
    let outcomes = fixture.execute(
      fixture.command(1, by: governor, kind: .registerKey, payload: payload),
      fixture.command(1, by: fresh))
    #expect(outcomes[0] != nil)
    #expect(outcomes[1] == nil)
    #expect(fixture.verdict(fixture.command(1, by: fresh)) == "event")
    #expect(
      fixture.verdict(fixture.command(2, by: governor, kind: .registerKey, payload: payload))
        == "INVARIANT_VIOLATION 9", "a known key again")
    #expect(fixture.verdict(fixture.command(3, by: governor)) == "event", "granting costs no key")
  }

  @Test("A client's rotation revokes the old key and needs the new one's consent")
  func rotation() {
    var fixture = StateFixture()
    let old = fixture.clients[0]
    let fresh = fixture.crypto.makeKey(role: "client", index: 7)
    let stolen = fixture.registration(fresh, by: fixture.clients[1])
    #expect(
      fixture.verdict(fixture.command(1, by: old, kind: .registerKey, payload: stolen))
        == "FORBIDDEN 9"
    )
    let payload = fixture.registration(fresh, by: old)
    #expect(
      fixture.verdict(fixture.command(2, by: old, kind: .registerKey, payload: payload)) == "event")
    #expect(fixture.verdict(fixture.command(3, by: old)) == "KEY_REVOKED 4")
    #expect(fixture.verdict(fixture.command(1, by: fresh)) == "event")
  }

  @Test("One key cannot be rotated twice in a slot")
  func doubleRotation() {
    var fixture = StateFixture()
    let old = fixture.clients[0]
    let successors = (0..<2).map { fixture.crypto.makeKey(role: "heir", index: $0) }
    let outcomes = fixture.execute(
      slot: successors.enumerated().map {
        fixture.command(
          1, by: old, lane: UInt16($0.offset), kind: .registerKey,
          payload: fixture.registration($0.element, by: old))
      })
    #expect(outcomes.count { if case .event = $0 { true } else { false } } == 1)
  }

  @Test("A key is revoked by its owner or a governor, once")
  func revocation() {
    var fixture = StateFixture()
    let other = fixture.publicKey(fixture.clients[1]).canonicalBytes
    #expect(fixture.verdict(fixture.command(1, kind: .revokeKey, payload: other)) == "FORBIDDEN 9")
    #expect(
      fixture.verdict(fixture.command(2, kind: .revokeKey, payload: [1])) == "INVARIANT_VIOLATION 9"
    )
    let governor = fixture.governors[1]
    #expect(
      fixture.verdict(fixture.command(1, by: governor, kind: .revokeKey, payload: other)) == "event"
    )
    #expect(
      fixture.verdict(fixture.command(2, by: governor, kind: .revokeKey, payload: other))
        == "INVARIANT_VIOLATION 9")
  }

  @Test("A session opens only once, and only in an existing domain")
  func opening() {
    var fixture = StateFixture()
    let access = [fixture.publicKey(fixture.clients[0])]
    let payload = OpenSessionPayload(domain: fixture.name("e"), access: access).canonicalBytes
    let nowhere = OpenSessionPayload(domain: fixture.name("zz")).canonicalBytes
    func open(_ sequence: UInt64, _ payload: [UInt8]) -> String {
      fixture.verdict(
        fixture.command(sequence, session: "new", kind: .openSession, payload: payload))
    }
    #expect(open(1, nowhere) == "INVARIANT_VIOLATION 9")
    #expect(open(2, [9]) == "INVARIANT_VIOLATION 9")
    #expect(open(3, payload) == "event")
    #expect(open(4, payload) == "INVARIANT_VIOLATION 9")
    #expect(fixture.verdict(fixture.command(5, session: "new")) == "event")
    #expect(
      fixture.verdict(fixture.command(1, by: fixture.clients[1], session: "new")) == "FORBIDDEN 6")
    #expect(
      fixture.verdict(fixture.command(6, session: "new", kind: .closeSession, payload: [1]))
        == "INVARIANT_VIOLATION 9")
  }

  @Test("Quarantine takes the signatures of two governors and the next version")
  func quarantine() {
    var fixture = StateFixture()
    let governor = fixture.governors[0]
    func send(_ sequence: UInt64, _ payload: [UInt8]) -> String {
      fixture.verdict(
        fixture.command(sequence, by: governor, kind: .quarantineDomain, payload: payload))
    }
    #expect(send(1, fixture.quarantine("d", on: true, version: 1, signers: [1])) == "FORBIDDEN 9")
    #expect(
      send(2, fixture.quarantine("d", on: true, version: 2, signers: [0, 1])) == "FORBIDDEN 9")
    #expect(
      send(3, fixture.quarantine("zz", on: true, version: 1, signers: [0, 1])) == "FORBIDDEN 9")
    #expect(send(4, [1]) == "INVARIANT_VIOLATION 9")
    let twice = QuarantinePayload(
      body: .init(domain: fixture.name("d"), isOn: true, version: 1),
      endorsements: [
        ReplicaSignature(
          replica: 0, signature: fixture.crypto.sign([UInt8](), Tag("qd"), with: governor)),
        ReplicaSignature(
          replica: 9, signature: fixture.crypto.sign([UInt8](), Tag("qd"), with: governor)),
      ])
    #expect(send(5, twice.canonicalBytes) == "FORBIDDEN 9")
    let good = fixture.quarantine("d", on: true, version: 1, signers: [0, 1])
    #expect(
      fixture.verdict(fixture.command(1, kind: .quarantineDomain, payload: good)) == "event",
      "anyone may bring the order")
    #expect(send(6, good) == "FORBIDDEN 9", "an order works once")
  }
}
