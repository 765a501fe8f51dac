import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneQuorums
import NocturneSimulation
import Testing

@testable import NocturneLedger
@testable import NocturnePBFT

/// Drives replica 0 tick by tick. The defaults are T_w = T_rec = T_ws = 10 and T_hold = 5.
@Suite("Modes")
struct ModeTests {
  var harness: NodeHarness
  var ticks: UInt64 = 0

  init() throws {
    var configuration = LedgerConfiguration()
    configuration.operators.modes = ModeSettings()
    harness = try NodeHarness(configuration)
    _ = harness.effects(0, .start(durable: []))
  }

  var mode: ReplicaMode? { harness.nodes[0].consensus?.application.phoenix.mode }

  mutating func vote(
    _ kind: ModeVote.Kind, by peer: Int, tick: UInt64, signer: Int? = nil, via link: Int? = nil
  ) {
    let body = ModeVote(epoch: 0, kind: kind, tick: tick, replica: UInt16(peer))
    let signed = Signed(body: body, signature: harness.sign(body, .modeVote, by: signer ?? peer))
    _ = harness.effects(
      0, .received(.operators(.modeVote(signed, stable: nil)), from: NodeID(link ?? peer)))
  }

  /// Runs ticks, each after these votes of replicas 1, 2, …. Returns the changes of mode.
  mutating func run(_ count: Int, votes: [ModeVote.Kind]) -> [String] {
    (0..<count).compactMap { _ in
      ticks += 1
      for (index, kind) in votes.enumerated() { vote(kind, by: index + 1, tick: ticks) }
      let before = mode
      _ = harness.effects(0, .timerFired(.tick))
      return mode == before ? nil : mode.map { "\(ticks) \($0)" }
    }
  }

  /// Two failed writes weigh 6.
  mutating func fail() {
    for _ in 0..<2 { _ = harness.effects(0, .storeFailed(WriteTicket(99))) }
  }

  // The failures leave the window after tick 10, so ticks 11 to 20 are calm.
  @Test("A burst degrades the replica after the hold time, and it returns in two stages")
  mutating func roundTrip() {
    fail()
    #expect(
      run(40, votes: [.readyForNormal, .readyForNormal]) == [
        "5 DEGRADED_SOFT", "20 SYNC_FV", "25 SYNC_WS",
      ])
  }

  @Test("Each stage of the return needs a quorum of votes")
  mutating func quorums() {
    fail()
    #expect(run(30, votes: [.readyForNormal, .alive, .alive]) == ["5 DEGRADED_SOFT"])
    #expect(run(30, votes: [.readyForNormal, .readyToVerify, .alive]) == ["31 SYNC_FV"])
    #expect(run(5, votes: [.readyForNormal, .readyForNormal]) == ["61 SYNC_WS"])
  }

  @Test("New failures in SYNC_FV degrade the replica again, after the hold time")
  mutating func relapse() {
    fail()
    #expect(run(20, votes: [.readyForNormal, .readyForNormal]).last == "20 SYNC_FV")
    fail()
    #expect(run(10, votes: [.readyForNormal, .readyForNormal]) == ["25 DEGRADED_SOFT"])
  }

  // The first three ticks do not count, and each later one weighs 1.
  @Test("Replayed and forged votes do not make up a quorum")
  mutating func silence() {
    vote(.readyForNormal, by: 2, tick: 1)
    var changes: [String] = []
    for tick in UInt64(2)...12 {
      vote(.readyForNormal, by: 2, tick: 1, via: 1)
      vote(.readyForNormal, by: 3, tick: tick, signer: 1)
      changes += run(1, votes: [.readyForNormal])
    }
    #expect(changes == ["8 DEGRADED_SOFT"])
  }

  @Test("A peer's votes count again after its clock has stepped back")
  mutating func earlierClock() {
    vote(.readyForNormal, by: 2, tick: 3_600)
    #expect(run(20, votes: [.readyForNormal, .readyForNormal]) == [])
  }

  @Test("A degraded replica refuses requests")
  mutating func refusal() {
    fail()
    _ = run(5, votes: [])
    let effects = harness.effects(
      0, .received(.client(.request(harness.request(4))), from: NodeID(4)))
    guard case .send(.client(.refusal(let nack)), to: NodeID(4)) = effects.last else {
      Issue.record("\(effects)")
      return
    }
    #expect(nack.body.reason == .modeBlocked && nack.body.mode == ReplicaMode.degraded.rawValue)
  }

  @Test("A replica whose stored log is damaged fetches the peers' log, and agrees with them again")
  func damagedLog() throws {
    var configuration = NormalCaseTests.configuration(replicas: 4, commands: 60)
    var settings = ModeSettings()
    settings.tick = .milliseconds(100)
    configuration.operators.modes = settings
    let run = try ClusterRun(configuration)
    run.plan.duration = .seconds(12)
    run.plan.faults.coalitions = [[NodeID(3)]]
    run.crash(3, at: 300, restart: 400)
    run.replaces = { input in
      guard case .start(var durable) = input else { return input }
      for index in durable.indices {
        guard case .consensus(.slot(var record)) = durable[index], record.batch.slot == 2 else {
          continue
        }
        record.batch.time += 1
        durable[index] = .consensus(.slot(record))
      }
      return .start(durable: durable)
    }
    try run.finish()
    var anchors = [[UInt64: Digest]](repeating: [:], count: 4)
    var hasDiffered = false
    for case .consensus(.anchor(let anchor)) in run.delivered {
      let body = anchor.body
      anchors[Int(body.replica)][body.slot] = body.execution
      if let other = anchors[0][body.slot], other != body.execution { hasDiffered = true }
    }
    #expect(hasDiffered && anchors[3][60] != nil && anchors[3][60] == anchors[0][60])
  }
}
