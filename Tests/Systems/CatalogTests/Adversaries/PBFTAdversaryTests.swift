import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneFlatnet
@testable import NocturneLedger
@testable import NocturnePBFT
@testable import NocturneReplicatedCounter

@Suite("The adversary of PBFT lists the honest messages, and more knowledge removes none")
struct PBFTAdversaryTests {
  /// The parts of a SLOTS, with minimal certificates, and offers with the serial number 0.
  private func equivalents<S>(of message: PBFTMessage<S>, _ context: inout Context<S>)
    -> [PBFTMessage<S>]
  {
    func minimal(_ proof: CheckpointProof?) -> CheckpointProof? {
      var proof = proof
      if proof?.endorsements.count == 4 { proof?.endorsements.removeLast() }
      return proof
    }
    func minimal(_ change: ViewChange) -> ViewChange {
      var body = change.body
      guard body.replica == context.me.index else { return change }
      body.checkpoint = minimal(body.checkpoint)
      for index in body.prepared.indices {
        body.prepared[index].endorsements = Array(body.prepared[index].endorsements.prefix(2))
      }
      return context.signed(body, .viewChange)
    }
    switch message {
    case .have(let offer): return [.have(DataOffer(subject: offer.subject, serial: 0))]
    case .want(let offer): return [.want(DataOffer(subject: offer.subject, serial: 0))]
    case .viewChange(let change): return [.viewChange(minimal(change))]
    case .newView(let newView) where newView.body.newView % 4 == context.me.index:
      var body = newView.body
      body.viewChanges = body.viewChanges.map(minimal)
      return [.newView(context.signed(body, .newView))]
    case .slots(let transfer):
      let records = transfer.records.map {
        SlotRecord(
          unexecuted: $0.batch, view: $0.certificate.view,
          commits: Array($0.certificate.endorsements.prefix(3)))
      }
      let rest = [
        SlotTransfer<S>(anchors: Array(transfer.anchors.prefix(3))),
        SlotTransfer(stable: minimal(transfer.stable)),
      ]
      return (records.map { SlotTransfer(records: [$0]) } + rest).map { .slots($0) }
    default: return [message]
    }
  }

  private func ledger(_ fields: String) throws -> AdversaryRun<LedgerNode> {
    var run = try AdversaryRun(.nocturne, fields) {
      try LedgerConfiguration.cluster(LedgerConfiguration($0), cryptographer: $1)
    }
    run.equivalents = { message, context in
      if case .client(.outcome(var report)) = message, case .proof(var proof) = report.backing {
        proof.endorsements = Array(proof.endorsements.prefix(3))
        report.backing = .proof(proof)
        return [.client(.outcome(report))]
      }
      guard case .consensus(let message) = message else { return [message] }
      return equivalents(of: message, &context).map { .consensus($0) }
    }
    return run
  }

  @Test func theLedgerInOneViewAndSlot() throws {
    var run = try ledger(
      """
      clients: {count: 1, load: {model: closed, commands: 1}}
      parameters: {window: 8, checkpoint: 8}
      """)
    run.views = 1
    run.lastSlot = 1
    run.timerRarity = 1_000
    let types = try run.verify(byzantine: [0, 3])
    #expect(types.isSuperset(of: ["PREPREPARE", "PREPARE", "COMMIT", "ANCHOR", "OUTCOME"]))
  }

  @Test(.needsFullScale, arguments: ["0 B", "300 B"])
  func theLedgerWithViewChangesAndCheckpoints(payload: String) throws {
    var run = try ledger(
      """
      clients: {count: 2, payload: \(payload), load: {model: closed, commands: 1}}
      parameters: {window: 2, checkpoint: 1}
      """)
    run.views = 3
    run.timerRarity = 12
    var types = try run.verify(byzantine: [0, 1], seeds: 1...1)
    run.isLost = { $0.labelText == "COMMIT" && $0.view == 0 }
    run.isLate = { Ledger.unwrap(timer: $0) == .resend }
    run.timerRarity = 1_000
    types.formUnion(try run.verify(byzantine: [1, 2], seeds: 1...1))
    #expect(types.isSuperset(of: ["VIEWCHANGE", "NEWVIEW", "CHECKPOINT"]))
  }

  @Test func aReplicatedService() throws {
    typealias Node = ServiceNode<Counter>
    var run = try AdversaryRun<Node>(
      .replicatedCounter, "clients: {count: 2, load: {model: closed, commands: 1}}"
    ) { Node.makeCluster($0, $1, stores: ["wal", "ledger"], initialState: Counter()) }
    run.equivalents = { message, context in
      switch message {
      case .consensus(let message): return equivalents(of: message, &context).map { .consensus($0) }
      case .reply(var reply, _):
        reply.slot = 0  // Only measurements read it.
        return [.signed(reply, &context)]
      case .request: return [message]
      }
    }
    #expect(try run.verify(byzantine: [0, 1]).contains("REPLY"))
  }

  @Test func flatnet() throws {
    var run = try AdversaryRun(
      .flatnet, "n: 4\nf: 1\nparameters: {origins: node 1, intents: 1}",
      cluster: Flatnet.makeCluster)
    run.lastSlot = 1
    run.timerRarity = 10
    run.equivalents = { message, context in
      switch message {
      case .consensus(let message): equivalents(of: message, &context).map { .consensus($0) }
      // Only reports read the number of hops.
      case .gossip(.push(let intent, _)): [.gossip(.push(intent, hops: 1))]
      case .gossip: []
      }
    }
    let types = try run.verify(byzantine: TestScale.sample([0, 1], quick: 1))
    #expect(types.isSuperset(of: ["PUSH", "PREPREPARE", "COMMIT"]))
  }
}
