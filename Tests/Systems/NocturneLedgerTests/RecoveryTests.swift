import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
@testable import NocturneLedger
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@Suite("Crash recovery")
struct RecoveryTests {
  @Test("A slot that was never acknowledged is durable and bound, and its chain is known")
  func unacknowledged() throws {
    var harness = try ReplicaTests.harness(1)
    let client = NodeID(1)
    let signed = harness.request(1)
    _ = harness.effects(0, .received(.client(.request(signed)), from: client))
    var slot: LedgerRecord?
    for _ in 0..<2 {
      for case .write(let record, let store, _) in harness.effects(0, .stored(WriteTicket(0)))
      where store == ReplicaTests.ledger {
        slot = record
      }
    }
    let record = try #require(slot)
    let fresh = try ReplicaTests.harness(1)
    harness.nodes = fresh.nodes
    let facts = harness.effects(0, .start(durable: [record])).compactMap { effect -> LedgerFact? in
      if case .observe(let fact, .latch) = effect { fact } else { nil }
    }
    let bound = facts.compactMap { fact -> LedgerFact.DurableEvent? in
      if case .bound(let binding) = fact { binding } else { nil }
    }
    #expect(bound.map(\.event.command) == [harness.hash(signed)])
    #expect(facts.contains { if case .durable(0, 1, _) = $0 { true } else { false } })
    #expect(facts.contains(.view(replica: 0, view: 0)))
    #expect(facts.contains(.height(replica: 0, slot: 1, lag: 16)))
    var monitor = try #require(Ledger.properties.first { $0.name == "S3" }).makeMonitor()
    let hash = try #require(bound.first).hash
    let delivered = LedgerFact.delivered(
      client: 0, session: Name(known: "main"), sequence: 1, event: hash)
    for (step, fact) in (facts + [delivered]).enumerated() {
      let moment = RunPosition(step: UInt64(step + 1), microseconds: 1, node: 0)
      #expect(monitor.observe(fact, .latch, at: moment) == nil)
    }
  }

  /// The model checker sorts stored records in this order.
  @Test(
    "Recovery gives the same result if records are sorted by slot and view",
    arguments: 1...TestScale.count(4, quick: 1))
  func order(seed: UInt64) throws {
    let configuration = ViewChangeTests.configuration(replicas: 4, commands: 40)
    let run = try ClusterRun(configuration, seed: seed)
    run.crash(0, at: 100 + seed * 2, restart: 1_000)
    run.crash(1, at: 1_100 + seed * 2)
    var samples: [(replica: Int, records: [LedgerRecord])] = []
    run.admits = { [unowned run] _, _, context in
      let me = Int(context.me.index)
      if me < 4, context.choose(TestScale.count(20, quick: 80)) == 0 {
        samples.append(
          (me, run.written[me].sorted { $0.store.index < $1.store.index }.map(\.record)))
      }
      return true
    }
    try run.finish()
    var reordered = 0
    for (replica, records) in samples {
      let sorted = records.sorted { ($0.slot, $0.view, $0.label) < ($1.slot, $1.view, $1.label) }
      var harness = try NodeHarness(configuration)
      var other = try NodeHarness(configuration)
      let effects = harness.effects(replica, .start(durable: records))
      #expect(other.effects(replica, .start(durable: sorted)) == effects)
      #expect(other.nodes[replica].canonicalBytes == harness.nodes[replica].canonicalBytes)
      if sorted != records { reordered += 1 }
    }
    #expect(reordered > TestScale.count(20, quick: 5))
  }
}
