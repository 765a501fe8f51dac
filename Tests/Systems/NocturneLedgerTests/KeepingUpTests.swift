import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
import NocturneQuorums
import NocturneTestScale
import Testing

@testable import NocturneLedger
@testable import NocturnePBFT

/// The details behind the scenario `noc-keeping-up`.
@Suite("Keeping up")
struct KeepingUpTests {
  @Test("With a full window every replica votes for every slot, and nobody fetches")
  func fullWindow() throws {
    let commands = TestScale.count(150, quick: 64)
    var configuration = ViewChangeTests.configuration(
      replicas: 4, commands: UInt64(commands), outstanding: 16)
    configuration.parameters.window = 4
    let run = try ClusterRun(configuration, delay: 1...20, ledger: 60)
    try run.complete(commands)
    #expect(run.count("voted") == run.count("ordered"))
    #expect(run.deliveries("FETCH") == 0)
  }

  @Test("A peer that floods the slots above the window displaces only its own messages")
  func flood() throws {
    var harness = try NodeHarness(ViewChangeTests.configuration(replicas: 4, commands: 1))
    for (peer, slot) in [(2, 17), (2, 17)] + (17..<300).map({ (3, $0) }) {
      let anchor = Anchor(
        body: .init(epoch: 0, slot: UInt64(slot), execution: .zero, replica: 0), signature: .zero)
      _ = harness.effects(1, .received(.consensus(.anchor(anchor)), from: NodeID(peer)))
    }
    guard let replica = harness.nodes[1].replica else { preconditionFailure("no replica") }
    #expect(replica.xavier.futureMessages.byPeer.map(\.count) == [0, 0, 1, 128])
  }

  @Test("A new cluster without requests asks once, and is then quiet")
  func idle() throws {
    let run = try ClusterRun(NormalCaseTests.configuration(replicas: 4, commands: 0))
    try run.finish()
    #expect(run.deliveries("FETCH") == 12 && run.delivered.count == 24)
  }

  @Test("A client's request starts the timer, also if a peer's copy came first")
  func relayedFirst() throws {
    var harness = try ReplicaTests.harness(4)
    let request = LedgerMessage.client(.request(harness.request(4)))
    #expect(harness.effects(1, .received(request, from: NodeID(2))) == [])
    let effects = harness.effects(1, .received(request, from: NodeID(4)))
    #expect(effects.contains(.setTimer(.request, after: .milliseconds(500))))
  }

  @Test("One copy of a body answers all earlier offers, and a lost copy is sent again")
  func offers() {
    var served = ServedOffers()
    let answers = [(0, 1), (0, 1), (0, 2), (2, 1)].map { serial, peer in
      served.markServedIfNew(
        DataOffer(subject: .slots(SlotRange(first: 1, last: 1)), serial: UInt64(serial)),
        from: NodeID(peer))
    }
    #expect(answers == [true, false, true, true])
  }

  @Test("A replica that missed the NEWVIEW gets it while it fetches")
  func missedNewView() throws {
    let commands: UInt64 = TestScale.count(80, quick: 36)
    let run = try ClusterRun(ViewChangeTests.configuration(replicas: 7, commands: commands))
    run.crash(0, at: 0)
    run.admits = { input, _, context in
      guard case .received(.consensus(.newView), _) = input else { return true }
      return context.me != NodeID(6) || context.now > .seconds(1)
    }
    try run.complete(Int(commands), from: 1)
    #expect(
      run.facts.contains { if case .voted(6, 1, commands / 2, _) = $0.fact { true } else { false } }
    )
  }

  @Test(
    "Timeouts shrink after a period, to four times its longest wait",
    arguments: [(0, 0), (125, 0), (126, 1), (900, 3)] as [(UInt64, UInt32)])
  func shrinks(wait: UInt64, doublings: UInt32) {
    var backoff = TimeoutBackoff()
    backoff.doubleTimeouts(views: 3, at: .zero)
    for slot in 1...UInt64(16) {
      #expect(backoff.doublings == 3)
      let now = Ticks.seconds(slot)
      backoff.shrinkTimeoutsIfFast(
        timerStart: slot == 2 ? now - .milliseconds(wait) : nil, at: now, PBFTTimeouts())
    }
    #expect(backoff.doublings == doublings)
  }
}
