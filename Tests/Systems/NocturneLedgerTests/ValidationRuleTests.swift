import NocturneCryptography
import NocturneDeterminism
@testable import NocturneLedger
import Testing

@Suite("The validation rules for commands")
struct ValidationRuleTests {
  @Test("Rule 1: duplicates, old sequence numbers, invalid lanes and unknown keys are skipped")
  func rule1() {
    var fixture = StateFixture()
    let command = fixture.command()
    #expect(fixture.verdict(command) == "event")
    #expect(fixture.verdict(command) == "none")
    #expect(fixture.verdict(fixture.command(0)) == "none")
    #expect(fixture.verdict(fixture.command(1, lane: 16)) == "none")
    #expect(fixture.verdict(fixture.command(lane: 15)) == "event")
    let stranger = fixture.crypto.makeKey(role: "stranger", index: 0)
    #expect(fixture.verdict(fixture.command(1, by: stranger)) == "none")
  }

  @Test("Rule 2: a reused sequence number")
  func rule2() {
    var fixture = StateFixture()
    #expect(fixture.verdict(fixture.command(1)) == "event")
    #expect(fixture.verdict(fixture.command(1, expire: 99)) == "DUPLICATE_SEQ 2")
    #expect(fixture.verdict(fixture.command(2)) == "event", "the lane did not move")
  }

  @Test("Rule 3: a gap in sequence numbers")
  func rule3() {
    var fixture = StateFixture()
    #expect(fixture.verdict(fixture.command(2)) == "OUT_OF_ORDER 3")
    #expect(fixture.verdict(fixture.command(1)) == "event", "the lane did not move")
    #expect(fixture.verdict(fixture.command(.max)) == "OUT_OF_ORDER 3")
  }

  @Test("Rules 2 and 3 give a client at most 64 receipts per checkpoint interval")
  func receiptLimit() {
    var fixture = StateFixture()
    let floods = (0..<65).map { fixture.command(100, expire: UInt64(1_000 + $0)) }
    let outcomes = fixture.execute(slot: floods)
    #expect(outcomes.count { $0 != nil } == 64)
    #expect(fixture.verdict(fixture.command(100)) == "none")
    #expect(fixture.verdict(fixture.command(100, by: fixture.clients[1])) == "OUT_OF_ORDER 3")
    fixture.pass(16)
    #expect(fixture.verdict(fixture.command(200)) == "OUT_OF_ORDER 3", "a checkpoint forgives")
  }

  @Test("Rule 4: a key revoked in an earlier slot; the lane advances")
  func rule4() {
    var fixture = StateFixture()
    let own = fixture.publicKey(fixture.clients[0]).canonicalBytes
    let outcomes = fixture.execute(
      fixture.command(1, kind: .revokeKey, payload: own), fixture.command(1, lane: 1))
    #expect(outcomes.allSatisfy { if case .event = $0 { true } else { false } }, "still valid")
    #expect(fixture.verdict(fixture.command(2)) == "KEY_REVOKED 4")
    #expect(fixture.verdict(fixture.command(2, expire: 99)) == "DUPLICATE_SEQ 2")
  }

  @Test("Rule 5: an expired command")
  func rule5() {
    var fixture = StateFixture()
    #expect(fixture.verdict(fixture.command(1, expire: 1)) == "event", "its last slot is good")
    #expect(fixture.verdict(fixture.command(2, expire: 1)) == "EXPIRED 5")
  }

  @Test("Rule 6: an unknown, closed or forbidden session")
  func rule6() {
    var fixture = StateFixture()
    #expect(fixture.verdict(fixture.command(1, session: "zz")) == "UNKNOWN_SESSION 6")
    #expect(
      fixture.verdict(fixture.command(1, by: fixture.clients[1], session: "r")) == "FORBIDDEN 6")
    #expect(fixture.verdict(fixture.command(2, session: "r")) == "event")
    #expect(fixture.verdict(fixture.command(3, kind: .closeSession, payload: [])) == "event")
    #expect(fixture.verdict(fixture.command(4)) == "SESSION_CLOSED 6")
  }

  @Test("Rule 7: quarantine blocks a domain's sessions, but not key changes or other domains")
  func rule7() {
    var fixture = StateFixture()
    let governor = fixture.governors[0]
    let on = fixture.quarantine("d", on: true, version: 1, signers: [0, 2])
    let order = fixture.command(1, by: governor, kind: .quarantineDomain, payload: on)
    #expect(fixture.verdict(order) == "event")
    #expect(fixture.verdict(fixture.command(1)) == "DOMAIN_QUARANTINED 7")
    #expect(fixture.verdict(fixture.command(2, session: "t")) == "event")
    let opening = OpenSessionPayload(domain: fixture.name("d")).canonicalBytes
    #expect(
      fixture.verdict(fixture.command(3, session: "new", kind: .openSession, payload: opening))
        == "DOMAIN_QUARANTINED 7")
    let own = fixture.publicKey(fixture.clients[1]).canonicalBytes
    #expect(
      fixture.verdict(fixture.command(1, by: fixture.clients[1], kind: .revokeKey, payload: own))
        == "event")
    let off = fixture.quarantine("d", on: false, version: 2, signers: [0, 1])
    #expect(
      fixture.verdict(fixture.command(2, by: governor, kind: .quarantineDomain, payload: off))
        == "event")
    #expect(fixture.verdict(fixture.command(4)) == "event")
  }

  @Test("Rule 8: the session's head is not the expected one")
  func rule8() throws {
    var fixture = StateFixture()
    let first = try #require(fixture.state.latestEvent(of: fixture.name("s")))
    #expect(first.sequence == 0)
    #expect(fixture.verdict(fixture.command(1, head: first)) == "event")
    guard case .receipt(let receipt) = fixture.execute(fixture.command(2, head: first))[0] else {
      Issue.record("a stale head passed")
      return
    }
    #expect(receipt.reason == .staleHead)
    #expect(receipt.attemptedSequence == 2)
    let head = try #require(fixture.state.latestEvent(of: fixture.name("s")))
    #expect(fixture.verdict(fixture.command(3, head: head)) == "event")
  }

  @Test("Receipts from before rule 8 have no attempted sequence number")
  func attempted() {
    var fixture = StateFixture()
    guard case .receipt(let receipt) = fixture.execute(fixture.command(1, session: "zz"))[0] else {
      Issue.record("an unknown session passed")
      return
    }
    #expect(receipt.attemptedSequence == nil)
  }

  /// Each command breaks two rules; the receipt must name the earlier rule.
  @Test("The first rule that fails decides")
  func firstMatch() {
    var fixture = StateFixture()
    let malformed: [UInt8] = [1]
    let stale = LatestSessionEvent(sequence: 7, hash: .zero)
    let governor = fixture.governors[0]
    #expect(fixture.verdict(fixture.command(1, kind: .closeSession, payload: [])) == "event")
    // 2 before 5, 3 before 5, 5 before 6, 6 (unknown) before 9, 6 (closed) before 8.
    #expect(fixture.verdict(fixture.command(1, expire: 0)) == "DUPLICATE_SEQ 2")
    #expect(fixture.verdict(fixture.command(9, expire: 0)) == "OUT_OF_ORDER 3")
    #expect(fixture.verdict(fixture.command(2, session: "zz", expire: 0)) == "EXPIRED 5")
    #expect(
      fixture.verdict(fixture.command(3, session: "zz", payload: malformed)) == "UNKNOWN_SESSION 6")
    #expect(fixture.verdict(fixture.command(4, head: stale)) == "SESSION_CLOSED 6")
    // 6 before 7, 7 before 8, 8 before 9.
    let on = fixture.quarantine("d", on: true, version: 1, signers: [0, 1])
    #expect(
      fixture.verdict(
        fixture.command(1, by: governor, session: "t", kind: .quarantineDomain, payload: on))
        == "event")
    #expect(
      fixture.verdict(fixture.command(1, by: fixture.clients[1], session: "r")) == "FORBIDDEN 6")
    #expect(
      fixture.verdict(fixture.command(5, session: "r", head: stale)) == "DOMAIN_QUARANTINED 7")
    #expect(
      fixture.verdict(fixture.command(6, session: "t", payload: malformed, head: stale))
        == "STALE_HEAD 8")
    // 1 before 2, 4 before 5.
    let revocation = fixture.command(
      7, session: "t", kind: .revokeKey,
      payload: fixture.publicKey(fixture.clients[0]).canonicalBytes)
    #expect(fixture.verdict(revocation) == "event")
    #expect(fixture.verdict(revocation) == "none")
    #expect(fixture.verdict(fixture.command(8, expire: 0)) == "KEY_REVOKED 4")
    #expect(fixture.verdict(fixture.command(8, expire: 1)) == "DUPLICATE_SEQ 2", "2 before 4")
  }
}
