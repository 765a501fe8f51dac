import NocturneCryptography
import NocturneDeterminism
import NocturneMachine
@testable import NocturneLedger
@testable import NocturnePBFT
import NocturneQuorums
import Testing

@Suite("A replica by itself")
struct ReplicaTests {
  static func harness(_ replicas: Int, _ change: (inout LedgerConfiguration) -> Void = { _ in })
    throws -> NodeHarness
  {
    var configuration = LedgerConfiguration()
    configuration.replicas = replicas
    configuration.faults = (replicas - 1) / 3
    change(&configuration)
    return try NodeHarness(configuration)
  }

  static let log = StoreID(0)
  static let ledger = StoreID(1)
  static let armed = Effect<Ledger>.setTimer(.resend, after: .milliseconds(500))

  static func voted(_ replica: UInt16, _ proposal: Proposal<Ledger>) -> Effect<Ledger> {
    .observe(.voted(replica: replica, view: 0, slot: 1, batch: proposal.body.batch), .latch)
  }

  static func prepared(_ replica: UInt16, _ proposal: Proposal<Ledger>) -> Effect<Ledger> {
    .observe(.prepared(replica: replica, view: 0, slot: 1, batch: proposal.body.batch), .latch)
  }

  @Test("Alone, it goes from request to finality, one durable write after the other")
  func alone() throws {
    var harness = try Self.harness(1)
    let signed = harness.request(1)
    let proposal = harness.proposal([signed])
    let ticket = WriteTicket(0)
    let client = NodeID(1)
    #expect(
      harness.effects(0, .received(.client(.request(signed)), from: client))
        == [Self.armed, .write(.consensus(.accepted(proposal)), to: Self.log, ticket: ticket)])
    let prepared = PreparedCertificate(
      body: proposal.body, signature: proposal.signature, endorsements: [])
    #expect(
      harness.effects(0, .stored(ticket))
        == [
          Self.voted(0, proposal), Self.prepared(0, proposal),
          .write(.consensus(.prepared(prepared)), to: Self.log, ticket: ticket),
        ])
    let decided = harness.effects(0, .stored(ticket))
    let commit = harness.ballot(proposal, Tag("c"), by: 0)
    guard decided.count == 3, case .write(.consensus(.slot(let record)), _, _) = decided[2],
      case .observe(.executed(0, 1, let execution), .latch) = decided[1]
    else {
      Issue.record("\(decided)")
      return
    }
    #expect(
      decided[0]
        == .observe(.ordered(replica: 0, slot: 1, batch: proposal.body.batch), .latch))
    #expect(decided[2] == .write(.consensus(.slot(record)), to: Self.ledger, ticket: ticket))
    #expect(record.batch == proposal.batch)
    #expect(
      record.certificate
        == CommitCertificate(
          view: 0, endorsements: [ReplicaSignature(replica: 0, signature: commit.signature)]))
    Self.checkDurable(&harness, signed, record.outcomes[0].hash, execution)
  }

  /// The second half: the slot is durable, and one replica is a quorum.
  static func checkDurable(
    _ harness: inout NodeHarness, _ signed: SignedCommand, _ hash: Digest, _ execution: Digest
  ) {
    let client = NodeID(1)
    let durable = harness.effects(0, .stored(WriteTicket(0)))
    let anchor = harness.anchor(1, execution, by: 0)
    let own = ReplicaSignature(replica: 0, signature: anchor.signature)
    guard durable.count == 7,
      case .send(.client(.outcome(let committed)), client) = durable[3],
      case .event(let event) = committed.outcome
    else {
      Issue.record("\(durable)")
      return
    }
    #expect(committed.backing == .anchor(own))
    #expect(committed.level == .committed)
    var final = committed
    final.backing = .proof(FinalityProof(chain: [], kind: .anchors, endorsements: [own]))
    #expect(
      durable == [
        .observe(.durable(replica: 0, slot: 1, execution: execution), .latch),
        .observe(
          .bound(.init(replica: 0, event: event, hash: hash, lane: 0, clientSequence: 1)), .latch),
        .observe(.anchored(replica: 0, slot: 1, execution: execution), .latch),
        .send(.client(.outcome(committed)), to: client),
        .observe(.finalised(replica: 0, command: harness.hash(signed), event: hash), .latch),
        .send(.client(.outcome(final)), to: client),
        .observe(.height(replica: 0, slot: 1, lag: 16), .latch),
      ])
    #expect(
      harness.effects(0, .received(.client(.request(signed)), from: client))
        == [.send(.client(.outcome(final)), to: client)],
      "an exact retransmission gets the stored outcome")
    #expect(harness.effects(0, .timerFired(.resend)) == [])
  }

  @Test("A backup logs before it votes, and votes once")
  func backup() throws {
    var harness = try Self.harness(4)
    let proposal = harness.proposal([harness.request(4)])
    let ticket = WriteTicket(0)
    let peers: NodeSet = [NodeID(0), NodeID(2), NodeID(3)]
    #expect(
      harness.effects(1, .received(.consensus(.prePrepare(proposal)), from: NodeID(0)))
        == [Self.armed, .write(.consensus(.accepted(proposal)), to: Self.log, ticket: ticket)])
    #expect(harness.effects(1, .received(.consensus(.prePrepare(proposal)), from: NodeID(0))) == [])
    let own = harness.ballot(proposal, Tag("p"), by: 1)
    #expect(
      harness.effects(1, .stored(ticket)) == [
        Self.voted(1, proposal), .broadcast(.consensus(.prepare(own)), to: peers),
      ])
    // The proposal stands for the primary's PREPARE: with the own one and another there are three.
    let second = harness.ballot(proposal, Tag("p"), by: 2)
    let prepared = PreparedCertificate(
      body: proposal.body, signature: proposal.signature,
      endorsements: [
        ReplicaSignature(replica: 1, signature: own.signature),
        ReplicaSignature(replica: 2, signature: second.signature),
      ])
    #expect(
      harness.effects(1, .received(.consensus(.prepare(second)), from: NodeID(2)))
        == [
          Self.prepared(1, proposal),
          .write(.consensus(.prepared(prepared)), to: Self.log, ticket: ticket),
        ])
    #expect(harness.effects(1, .received(.consensus(.prepare(second)), from: NodeID(2))) == [])
    let commit = harness.ballot(proposal, Tag("c"), by: 1)
    #expect(
      harness.effects(1, .stored(ticket)) == [.broadcast(.consensus(.commit(commit)), to: peers)])
    let other = harness.ballot(proposal, Tag("c"), by: 2)
    #expect(harness.effects(1, .received(.consensus(.commit(other)), from: NodeID(2))) == [])
    #expect(
      harness.effects(1, .received(.consensus(.commit(other)), from: NodeID(2))) == [],
      "one vote each")
    let third = harness.ballot(proposal, Tag("c"), by: 0)
    let decided = harness.effects(1, .received(.consensus(.commit(third)), from: NodeID(0)))
    #expect(
      decided.first
        == .observe(.ordered(replica: 1, slot: 1, batch: proposal.body.batch), .latch))
    #expect(decided.count == 3)
  }

  @Test("A primary's PREPARE, a stranger's vote and a forged one count for nothing")
  func badVotes() throws {
    var harness = try Self.harness(4)
    let proposal = harness.proposal([harness.request(4)])
    _ = harness.effects(1, .received(.consensus(.prePrepare(proposal)), from: NodeID(0)))
    _ = harness.effects(1, .stored(WriteTicket(0)))
    var forged = harness.ballot(proposal, Tag("p"), by: 2)
    forged.signature = harness.ballot(proposal, Tag("c"), by: 2).signature
    var stranger = harness.ballot(proposal, Tag("p"), by: 3)
    stranger.body.replica = 9
    var later = harness.ballot(proposal, Tag("p"), by: 3)
    later.body.view = 1
    for ballot in [harness.ballot(proposal, Tag("p"), by: 0), forged, stranger, later] {
      #expect(harness.effects(1, .received(.consensus(.prepare(ballot)), from: NodeID(2))) == [])
    }
  }

  @Test("A proposal with a wrong signer, slot or digest gets no vote")
  func badProposals() throws {
    var harness = try Self.harness(4)
    let good = harness.request(4)
    var swapped = harness.proposal([good])
    swapped.batch.time = .max
    for proposal in [
      harness.proposal([good], by: 2), harness.proposal([good], slot: 65), swapped,
    ] {
      #expect(
        harness.effects(1, .received(.consensus(.prePrepare(proposal)), from: NodeID(0))) == [])
    }
    let right = harness.proposal([good])
    #expect(
      harness.effects(1, .received(.consensus(.prePrepare(right)), from: NodeID(0)))
        == [
          Self.armed, .write(.consensus(.accepted(right)), to: Self.log, ticket: WriteTicket(0)),
        ],
      "nothing bad was kept in its place")
  }

  @Test("A correctly signed but invalid proposal starts a view change", arguments: 0..<3)
  func invalidProposal(kind: Int) throws {
    var harness = try Self.harness(4) { $0.parameters.batchLimit = 1 }
    let good = harness.request(4)
    let two = [good, harness.request(4, lane: 1)].sorted { harness.hash($0) < harness.hash($1) }
    var unsigned = good
    unsigned.signature = Signature(bytes: Array(repeating: 0, count: 64))
    let proposal = harness.proposal([[], two, [unsigned]][kind])
    let change = harness.viewChange(1, by: 1)
    #expect(
      harness.effects(1, .received(.consensus(.prePrepare(proposal)), from: NodeID(0))) == [
        Self.armed, .write(.consensus(.viewChange(change)), to: Self.log, ticket: WriteTicket(0)),
      ])
    #expect(
      harness.effects(1, .stored(WriteTicket(0))) == [
        .observe(.view(replica: 1, view: 1), .latch),
        .broadcast(.consensus(.viewChange(change)), to: [NodeID(0), NodeID(2), NodeID(3)]),
      ])
    #expect(
      harness.effects(
        1, .received(.consensus(.prePrepare(harness.proposal([good]))), from: NodeID(0))) == [],
      "it votes in the view no more")
  }

  @Test("An accepted batch can still be fetched after views without a proposal")
  func keptBatch() throws {
    var harness = try Self.harness(4)
    let proposal = harness.proposal([harness.request(4)])
    let name = BatchID(slot: 1, batch: proposal.body.batch)
    let peer = NodeID(2)
    _ = harness.effects(3, .received(.consensus(.prePrepare(proposal)), from: NodeID(0)))
    for view in UInt32(1)...2 {
      for replica in 1...2 {
        let change = harness.viewChange(view, by: replica)
        _ = harness.effects(3, .received(.consensus(.viewChange(change)), from: NodeID(replica)))
      }
      _ = harness.effects(3, .stored(WriteTicket(0)))
      #expect(harness.nodes[3].consensus?.view == view)
      #expect(
        harness.effects(3, .received(.consensus(.fetchBatch(name)), from: peer))
          == [.send(.consensus(.batch(proposal.batch)), to: peer)])
    }
  }

  @Test("A proposal that is too late is not voted on")
  func lateProposal() throws {
    var harness = try Self.harness(4)
    let late = harness.proposal([harness.request(4)], time: 1)
    #expect(
      harness.effects(1, .received(.consensus(.prePrepare(late)), from: NodeID(0)), at: 2_000_002)
        == [Self.armed])
  }

  @Test("A proposal that is too early waits for the clock")
  func earlyProposal() throws {
    var harness = try Self.harness(4)
    let early = harness.proposal([harness.request(4)], time: 3_000_000)
    #expect(
      harness.effects(1, .received(.consensus(.prePrepare(early)), from: NodeID(0)), at: 999_999)
        == [Self.armed])
    #expect(
      harness.effects(1, .timerFired(.resend), at: 1_499_999) == [
        Self.armed, .write(.consensus(.accepted(early)), to: Self.log, ticket: WriteTicket(0)),
      ])
  }

  @Test("Proposals are accepted in the order of slots")
  func slotOrder() throws {
    var harness = try Self.harness(4)
    let first = harness.proposal([harness.request(4)])
    let second = harness.proposal([harness.request(4, lane: 1)], slot: 2)
    #expect(harness.effects(1, .received(.consensus(.prePrepare(second)), from: NodeID(0))) == [])
    #expect(
      harness.effects(1, .received(.consensus(.prePrepare(first)), from: NodeID(0))) == [
        Self.armed, .write(.consensus(.accepted(first)), to: Self.log, ticket: WriteTicket(0)),
        .write(.consensus(.accepted(second)), to: Self.log, ticket: WriteTicket(1)),
      ])
  }

  @Test("Requests that cannot be taken are refused, with the reason")
  func refusals() throws {
    var harness = try Self.harness(4)
    func refused(_ signed: SignedCommand, _ reason: RequestNack.Reason, at node: Int = 0) {
      let effects = harness.effects(node, .received(.client(.request(signed)), from: NodeID(4)))
        .filter { if case .setTimer(.summary, _) = $0 { false } else { true } }
      let expected: [Effect<Ledger>] = [
        .observe(
          .rejected(replica: UInt16(node), command: harness.hash(signed), reason: reason), .latch),
        .send(.client(.refusal(harness.refusal(signed, reason, by: node))), to: NodeID(4)),
      ]
      #expect(effects == expected)
    }
    var bad = harness.request(4)
    bad.signature = Signature(bytes: Array(repeating: 0, count: 64))
    refused(bad, .badSignature)
    refused(bad, .badSignature, at: 1)
    refused(harness.request(4, lane: 16), .malformed)
    var long = harness.request(4)
    long.command.payload = Array(repeating: 0, count: Command.payloadLimit + 1)
    refused(long, .malformed)
    refused(harness.request(3), .unknownKey)
    for sequence in UInt64(1)...4 {
      _ = harness.effects(
        0, .received(.client(.request(harness.request(4, sequence: sequence))), from: NodeID(4)))
    }
    refused(harness.request(4, sequence: 5), .busy)
    let relayed = harness.effects(
      0, .received(.client(.request(harness.request(4, sequence: 6))), from: NodeID(2)))
    #expect(relayed.count == 1, "a relay gets no refusal")
  }

  @Test("A backup relays a client's request to the primary, and a peer's to nobody")
  func relay() throws {
    var harness = try Self.harness(4)
    let signed = harness.request(4)
    #expect(
      harness.effects(2, .received(.client(.request(signed)), from: NodeID(4)))
        == [
          .send(.client(.request(signed)), to: NodeID(0)),
          .setTimer(.request, after: .milliseconds(500)),
        ])
    #expect(harness.effects(2, .received(.client(.request(signed)), from: NodeID(3))) == [])
  }

  @Test("A logged vote is restored and resent after a crash")
  func recovery() throws {
    var harness = try Self.harness(4)
    let proposal = harness.proposal([harness.request(4)])
    let own = harness.ballot(proposal, Tag("p"), by: 1)
    let peers: NodeSet = [NodeID(0), NodeID(2), NodeID(3)]
    #expect(
      harness.effects(1, .start(durable: [.consensus(.accepted(proposal))])) == [
        .observe(.view(replica: 1, view: 0), .latch),
        .observe(.height(replica: 1, slot: 0, lag: 16), .latch),
        .broadcast(.consensus(.prepare(own)), to: peers),
        .broadcast(.consensus(.fetch(SlotRange(first: 1, last: 16))), to: peers), Self.armed,
      ])
    let other = harness.proposal([harness.request(4, lane: 3)])
    #expect(
      harness.effects(1, .received(.consensus(.prePrepare(other)), from: NodeID(0))) == [],
      "it accepts no other batch for the slot")
  }

  @Test("A failed write is retried, and the vote waits for it")
  func failedWrite() throws {
    var harness = try Self.harness(4)
    let proposal = harness.proposal([harness.request(4)])
    _ = harness.effects(1, .received(.consensus(.prePrepare(proposal)), from: NodeID(0)))
    #expect(harness.effects(1, .storeFailed(WriteTicket(0))) == [])
    let again = harness.effects(1, .timerFired(.resend))
    #expect(
      again == [
        .write(.consensus(.accepted(proposal)), to: Self.log, ticket: WriteTicket(0)),
        .setTimer(.resend, after: .milliseconds(1_000)),
      ])
    let own = harness.ballot(proposal, Tag("p"), by: 1)
    #expect(
      harness.effects(1, .stored(WriteTicket(0)))
        == [
          Self.voted(1, proposal),
          .broadcast(.consensus(.prepare(own)), to: [NodeID(0), NodeID(2), NodeID(3)]),
        ])
  }
}
