import NocturneKit
import Testing

@testable import NocturneHotStuff

/// Replica 1 of four, with one client. Replica 0 leads the first 100 views.
final class ReplicaTests {
  typealias Message = HotStuff.Message

  let crypto = CryptoProvider(mode: .ideal, seed: 1)
  let keys: [SigningKey]
  let initial: Replica
  var replica: Replica
  var records: [HotStuff.Record] = []
  var committed: [Digest] = []

  init() throws {
    let text = "name: test\nsystem: hotstuff\nparameters: {tenure: 100}\nclients: {count: 1}"
    let file = ScenarioFile.load(
      SourceText(name: "test.yaml", text: text), systems: [SystemEntry.hotStuff.schema])
    let scenario = try #require(file.cases.first, "\(file.diagnostics)").scenario
    let cluster = Cluster<ReplicaOrClient<Replica, HotStuffWorkload>>(
      scenario, crypto, replicaStores: ["wal"],
      replicas: { Array(repeating: .replica(Replica(Settings(scenario, $0))), count: 4) },
      client: { configuration, _ in
        .client(Client(configuration, workload: HotStuffWorkload(signs: true)))
      })
    guard case .replica(let node) = cluster.members[1].node else { throw CancellationError() }
    keys = cluster.members.compactMap(\.key)
    initial = node
    replica = node
    _ = step(.start(durable: []))
  }

  /// Runs a step, and returns the messages sent. Writes complete at once if `stores` is true.
  func step(_ input: Input<HotStuff>, stores: Bool = true) -> [Message] {
    replica.effects(of: input, as: NodeID(1), with: crypto, key: keys[1]).flatMap {
      (effect) -> [Message] in
      switch effect {
      case .send(let message, _), .broadcast(let message, _): return [message]
      case .observe(.committed(_, let block), _): committed.append(block)
      case .write(let record, _, let ticket) where stores:
        records.append(record)
        return step(.stored(ticket))
      default: break
      }
      return []
    }
  }

  func signed<Body: Signable>(_ body: Body, by node: Int) -> Signed<Body> {
    Signed(body: body, signature: crypto.sign(body, Body.tag, with: keys[node]))
  }

  func certify(_ block: Block, by signers: [Int] = [0, 2, 3]) -> Certificate {
    var context = Context<HotStuff>(
      cryptographer: crypto, costs: CostModel(), choices: .scripted(answers: [], alternatives: []))
    var certificate = Certificate(Ballot(view: block.view, block: block.digest(&context)))
    for signer in signers {
      certificate.signatures[NodeID(signer)] = signed(certificate.body, by: signer).signature
    }
    return certificate
  }

  func chain(_ views: [UInt32]) -> [Block] {
    views.reduce(into: []) { blocks, view in
      blocks.append(Block(view: view, justify: blocks.last.map { certify($0) } ?? .init(.genesis)))
    }
  }

  /// Returns the names of the messages that answer a proposal.
  @discardableResult
  func propose(_ block: Block, signer: Int = 0, sender: Int = 0, stores: Bool = true) -> [String] {
    step(.received(.propose(signed(block, by: signer)), from: NodeID(sender)), stores: stores)
      .map(\.labelText)
  }

  @Test func aCommitNeedsThreeCertificatesOfConsecutiveViews() {
    let blocks = chain([1, 3, 4, 5, 6])
    for block in blocks.dropLast() { propose(block) }
    #expect(committed.isEmpty)
    propose(blocks[4])
    #expect(committed == blocks.prefix(2).map { certify($0).body.block })
  }

  @Test func invalidProposalsGetNoVote() {
    let blocks = chain([1, 2])
    #expect(propose(blocks[0], signer: 2).isEmpty)
    #expect(propose(blocks[0], signer: 2, sender: 2).isEmpty)
    #expect(propose(blocks[0]) == ["VOTE"])
    #expect(propose(Block(view: 1, value: 1)).isEmpty)
    #expect(propose(Block(view: 2, justify: certify(blocks[0], by: [0, 2]))).isEmpty)
    #expect(propose(Block(view: 2, justify: certify(blocks[1]))).isEmpty)
    #expect(propose(Block(view: 50)).isEmpty)
    #expect(propose(Block(view: .max)).isEmpty)
    #expect(propose(blocks[1]) == ["VOTE"])
  }

  @Test func aVoteWaitsForItsRecord() {
    #expect(propose(Block(view: 1), stores: false).isEmpty)
    #expect(step(.stored(WriteTicket(0))).map(\.labelText) == ["VOTE"])
  }

  @Test func aVoteWaitsForTheClientsOwnRequest() {
    let command = Command(id: 1, lane: 0)
    #expect(propose(Block(view: 1, batch: [command])).isEmpty)
    #expect(step(.received(.request(command, payload: [], nil), from: NodeID(0))).isEmpty)
    #expect(step(.received(.request(command, payload: [], nil), from: NodeID(4))).count == 1)
  }

  @Test func theLeaderForwardsOnlySignedRequests() {
    let command = Command(id: 1, lane: 0)
    #expect(propose(Block(view: 1, batch: [command])).isEmpty)
    #expect(step(.timerFired(.replica(.want))) == [.want(view: 1, [command])])
    for (signer, votes) in [(0, 0), (4, 1)] {
      let signature = crypto.sign(command, Command.tag, with: keys[signer])
      let request = Message.request(command, payload: [], signature)
      #expect(step(.received(request, from: NodeID(0))).count == votes)
    }
  }

  @Test func aMissingParentIsFetched() {
    let blocks = chain([1, 2])
    #expect(propose(blocks[1]) == ["FETCH"])
    #expect(step(.received(.block(view: 2, Block(view: 1, value: 1)), from: NodeID(0))).isEmpty)
    #expect(
      step(.received(.block(view: 2, blocks[0]), from: NodeID(2))).map(\.labelText) == ["VOTE"])
  }

  @Test func theLockAndTheLastVoteSurviveARestart() {
    let blocks = chain([1, 2, 3, 4])
    for block in blocks.dropLast() { propose(block) }
    replica = initial
    _ = step(.start(durable: records))
    #expect(propose(Block(view: 4)).isEmpty)
    #expect(propose(Block(view: 3, justify: blocks[2].justify, value: 1)).isEmpty)
    #expect(propose(blocks[3]) == ["VOTE"])
  }

  @Test func aReplicaFollowsMoreThanFReplicasToALaterTerm() {
    let message = Message.newView(leaving: 250, Certificate(.genesis))
    for sender in [0, 0, 4] { #expect(step(.received(message, from: NodeID(sender))).isEmpty) }
    #expect(step(.received(message, from: NodeID(2))) == [message])
    #expect(replica.pacemaker.view == 301)
  }

  @Test("With the longest timeout, a term's time begins when a quorum has reached it")
  func staysNotAhead() {
    replica.pacemaker.view = 1_000
    for node in 0..<3 { replica.pacemaker.wishes[NodeID(node)] = 901 }
    _ = step(.timerFired(.replica(.timeout)))
    let restartsTimer = (0..<4).map { sender in
      let wish = Message.newView(leaving: 1_000, Certificate(.genesis))
      return replica.effects(
        of: .received(wish, from: NodeID(sender)), as: NodeID(1), with: crypto, key: keys[1]
      ).contains { if case .setTimer(.replica(.timeout), _) = $0 { true } else { false } }
    }
    #expect(replica.pacemaker.view == 1_001 && restartsTimer == [false, false, true, false])
  }

  @Test("A lane's next request takes the place of one that is still queued")
  func replacesRequest() {
    for id in [1, 2] as [UInt64] {
      let request = Message.request(Command(id: id, lane: 0), payload: [], nil)
      _ = step(.received(request, from: NodeID(4)))
    }
    #expect(replica.pool.queue == [Command(id: 2, lane: 0)])
  }
}
