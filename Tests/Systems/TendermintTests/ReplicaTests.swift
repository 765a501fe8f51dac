import NocturneKit
import Testing

@testable import NocturneClients
@testable import NocturneTendermint

/// Replica 3 of four, whose writes complete at once.
private struct Fixture {
  let crypto = CryptoProvider(mode: .ideal, seed: 1)
  let keys: [SigningKey]
  let initial: Replica
  var replica: Replica
  var durable: [Consensus.Record] = []
  var sent: [Consensus.Message] = []
  var ticket: UInt32 = 0

  init(_ mutant: Mutant? = nil) {
    keys = (0..<4).map { [crypto] in crypto.makeKey(role: "replica", index: $0) }
    let all = keys.map(crypto.publicKey)
    let file = ScenarioFile.load(
      SourceText(
        name: "t.yaml",
        text: "name: t\nsystem: tendermint\nmutant: \(mutant.map { "\($0)" } ?? "none")"),
      systems: [SystemEntry.tendermint.schema])
    initial = Replica(file.cases[0].scenario, ClusterKeys(replicas: all, clients: []))
    replica = initial
    take(.start(durable: []))
  }

  mutating func take(_ input: Input<Consensus>) {
    var context = Context<Consensus>(
      cryptographer: crypto, costs: CostModel(), choices: .scripted(answers: [], alternatives: []))
    context.beginStep(as: NodeID(3), at: .zero, key: keys[3], nextTicket: ticket)
    replica.step(input, &context)
    ticket = context.nextTicketNumber
    for effect in context.effects {
      if case .broadcast(let message, _) = effect { sent.append(message) }
      guard case .write(let record, _, let ticket) = effect else { continue }
      durable.append(record)
      take(.stored(ticket))
    }
  }

  mutating func restart() {
    replica = initial
    take(.start(durable: durable))
  }

  func signed<Body: Signable>(_ body: Body, by signer: Int) -> Signed<Body> {
    Signed(body: body, signature: crypto.sign(body, Body.tag, with: keys[signer]))
  }

  func block(_ nonce: UInt32) -> Block { Block(author: NodeID(0), nonce: nonce, requests: []) }
  func id(_ nonce: UInt32) -> Digest { crypto.hash(block(nonce), Tag("block")) }

  func certificate(_ kind: Vote.Kind, _ round: UInt32, _ nonce: UInt32, by signers: [Int])
    -> QuorumCertificate<Vote>
  {
    var certificate = QuorumCertificate(Vote(kind: kind, height: 1, round: round, value: id(nonce)))
    for signer in signers {
      certificate.signatures[NodeID(signer)] = signed(certificate.body, by: signer).signature
    }
    return certificate
  }

  mutating func propose(
    _ nonce: UInt32, round: UInt32, validRound: UInt32 = 0, prevotes: QuorumCertificate<Vote>? = nil
  ) {
    let proposal = Proposal(
      height: 1, round: round, block: block(nonce), validRound: validRound, prevotes: prevotes)
    take(.received(.proposal(signed(proposal, by: Int(round) - 1)), from: NodeID(Int(round) - 1)))
  }

  mutating func vote(_ kind: Vote.Kind, _ value: Digest?, round: UInt32, by voters: [Int]) {
    let vote = Vote(kind: kind, height: 1, round: round, value: value)
    for voter in voters { take(.received(.vote(signed(vote, by: voter)), from: NodeID(voter))) }
  }

  /// Locks on block 1 in round 1.
  mutating func lock() {
    propose(1, round: 1)
    vote(.prevote, id(1), round: 1, by: [0, 1])
  }

  /// The values of the replica's prevotes in a round.
  func prevotes(in round: UInt32) -> [Digest?] {
    var values: [Digest?] = []
    for case .vote(let vote) in sent where vote.body.kind == .prevote && vote.body.round == round {
      if !values.contains(vote.body.value) { values.append(vote.body.value) }
    }
    return values
  }
}

@Suite("A replica of Tendermint")
struct ReplicaTests {
  @Test("A restarted replica does not prevote for a second proposal", arguments: [false, true])
  func votesOnce(forgets: Bool) {
    var fixture = Fixture(forgets ? .forgetsVote : nil)
    fixture.propose(1, round: 1)
    fixture.restart()
    fixture.propose(2, round: 1)
    #expect(fixture.prevotes(in: 1) == (forgets ? [1, 2] : [1]).map(fixture.id))
  }

  @Test("Only a full polka, for the proposed block and the stated round, releases a lock")
  func lock() {
    let cases: [(round: UInt32, nonce: UInt32, signers: [Int], releases: Bool)] = [
      (2, 2, [0, 1, 2], true), (2, 2, [0, 1], false), (2, 3, [0, 1, 2], false),
      (1, 2, [0, 1, 2], false),
    ]
    for (round, nonce, signers, releases) in cases {
      var fixture = Fixture()
      fixture.lock()
      fixture.restart()
      fixture.vote(.prevote, nil, round: 3, by: [0, 1])
      let prevotes = fixture.certificate(.prevote, round, nonce, by: signers)
      fixture.propose(2, round: 3, validRound: 2, prevotes: prevotes)
      #expect(fixture.prevotes(in: 3) == (releases ? [fixture.id(2)] : []))
    }
  }

  @Test("A locked replica passes its polka on, if the precommits decide nothing")
  func polka() {
    var fixture = Fixture()
    fixture.lock()
    #expect(fixture.sent.map(\.labelText) == ["PREVOTE", "PRECOMMIT"])
    fixture.vote(.precommit, nil, round: 1, by: [0, 1, 2])
    #expect(fixture.sent.map(\.labelText) == ["PREVOTE", "PRECOMMIT", "POLKA"])
  }

  @Test("A proposer proposes the block of a polka that it was sent")
  func validValue() {
    var fixture = Fixture()
    let prevotes = fixture.certificate(.prevote, 1, 5, by: [0, 1, 2])
    let polka = CertifiedBlock(block: fixture.block(5), certificate: prevotes)
    fixture.take(.received(.polka(polka), from: NodeID(1)))
    fixture.vote(.prevote, nil, round: 4, by: [0, 1])
    let proposal = Proposal(
      height: 1, round: 4, block: polka.block, validRound: 1, prevotes: prevotes)
    #expect(fixture.sent.first == .proposal(fixture.signed(proposal, by: 3)))
  }

  @Test("A decision needs a quorum of precommits for its own block")
  func decisions() {
    let cases: [(Vote.Kind, nonce: UInt32, signers: [Int], height: UInt64)] = [
      (.precommit, 1, [0, 1, 2], 2), (.prevote, 1, [0, 1, 2], 1), (.precommit, 2, [0, 1, 2], 1),
      (.precommit, 1, [0, 1], 1),
    ]
    for (kind, nonce, signers, height) in cases {
      var fixture = Fixture()
      let decision = CertifiedBlock(
        block: fixture.block(1), certificate: fixture.certificate(kind, 1, nonce, by: signers))
      fixture.take(.received(.decisions([decision], round: 2, hasMore: false), from: NodeID(0)))
      #expect(fixture.replica.height == height)
    }
  }

  @Test("One replica cannot move another to a later round, but two can")
  func wishes() {
    var fixture = Fixture()
    for (sender, wished, round) in [(0, 9, 1), (0, 10, 1), (1, 3, 3)] as [(Int, UInt32, UInt32)] {
      let wish = fixture.signed(Wish(height: 1, round: wished), by: sender)
      fixture.take(.received(.wish(wish), from: NodeID(sender)))
      #expect(fixture.replica.round == round)
    }
  }
}
