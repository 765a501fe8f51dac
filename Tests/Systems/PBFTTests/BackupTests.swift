import NocturneKit
import Testing

@testable import NocturnePBFT

@Suite("A single PBFT backup")
struct BackupTests {
  private let crypto = CryptoProvider(mode: .ideal, seed: 1)
  private let keys: [SigningKey]
  private var node: ToyNode

  init() {
    keys = (0..<4).map { [crypto] in crypto.makeKey(role: "replica", index: $0) }
    let configuration = PBFTConfiguration(keys: keys.map(crypto.publicKey), faults: 1)
    node = ToyNode(consensus: PBFTReplica(configuration, id: 3, application: ToyApplication()))
  }

  /// The names of the messages that the backup sends, and of the records that it writes.
  private mutating func step(_ input: Input<Toy>) -> [String] {
    node.effects(of: input, as: NodeID(3), with: crypto, key: keys[3]).compactMap {
      switch $0 {
      case .send(let message, _), .broadcast(let message, _): message.labelText
      case .write(let record, _, _): "write " + record.labelText
      default: nil
      }
    }
  }

  private mutating func receive(_ message: PBFTMessage<Toy>) -> [String] {
    step(.received(.consensus(message), from: NodeID(0)))
  }

  private mutating func supply(item: UInt64) -> [String] {
    step(.received(.gossip(.push(item: item)), from: NodeID(0)))
  }

  private func proposal(item: UInt64, slot: UInt64 = 1) -> Proposal<Toy> {
    let batch = Batch<Toy>(slot: slot, time: 0, epoch: 0, commands: [.init(item: item)])
    let body = ProposalBody(epoch: 0, view: 0, slot: slot, batch: crypto.hash(batch, .batch))
    return Proposal(
      body: body, signature: crypto.sign(body, .prePrepare, with: keys[0]), batch: batch)
  }

  private func commits(for proposal: Proposal<Toy>) -> [PhaseVote] {
    (0..<3).map(proposal.body.voteBody).map {
      PhaseVote(body: $0, signature: crypto.sign($0, .commit, with: keys[Int($0.replica)]))
    }
  }

  @Test("Waiting blocks this slot and later slots until the host resumes")
  mutating func wait() {
    #expect(receive(.prePrepare(proposal(item: 1))) == ["pull"])
    #expect(supply(item: 2) == ["pull"])
    #expect(receive(.prePrepare(proposal(item: 2, slot: 2))) == ["pull"])
    #expect(step(.timerFired(.resend)) == ["pull"])
    #expect(supply(item: 1) == ["write ACCEPTED", "write ACCEPTED"])
    #expect(step(.stored(WriteTicket(0))) == ["PREPARE"])
  }

  @Test("A primary that withholds the data is replaced after the request timeout")
  mutating func waitTimesOut() {
    _ = receive(.prePrepare(proposal(item: 1)))
    #expect(step(.timerFired(.request)) == ["write VIEWCHANGE"])
  }

  @Test("A rejected batch starts a view change")
  mutating func reject() {
    #expect(receive(.prePrepare(proposal(item: 99))) == ["write VIEWCHANGE"])
  }

  @Test("A slot that others decided is executed only with its data", arguments: [false, true])
  mutating func decidedWithoutData(isFetched: Bool) {
    let proposal = proposal(item: 1)
    let votes = commits(for: proposal)
    let record = SlotRecord(
      unexecuted: proposal.batch,
      commits: votes.map { ReplicaSignature(replica: $0.body.replica, signature: $0.signature) })
    let messages: [PBFTMessage<Toy>] =
      isFetched
      ? [.slots(SlotTransfer(records: [record]))]
      : [.prePrepare(proposal)] + votes.map { .commit($0) }
    for message in messages { _ = receive(message) }
    #expect(node.consensus?.log.lastExecuted == 0)
    let retried = step(.timerFired(.resend))
    #expect(retried.contains("pull"))
    #expect(supply(item: 1) == ["write SLOT"])
  }

  @Test("A nested message has its inner name and slot, and a single tag byte")
  func flattening() throws {
    let inner = PBFTMessage.prePrepare(proposal(item: 1, slot: 7))
    let message = Toy.Message.consensus(inner)
    #expect(message.labelText == "PREPREPARE" && message.slot == 7)
    #expect(message.canonicalBytes == [2] + inner.canonicalBytes.dropFirst())
    #expect(try Toy.Message(canonicalBytes: message.canonicalBytes) == message)
    #expect(throws: CanonicalError.unknownTag(16, at: 0)) { try Toy.Message(canonicalBytes: [16]) }
  }
}
