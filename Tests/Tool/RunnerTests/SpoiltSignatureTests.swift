import NocturneKit
import NocturneOutcomes
import NocturneSimulation
import NocturneTestScale
import Testing

@testable import NocturneRunner

@Canonical
private struct Ballot: Signable {
  static let tag = Tag("ballot")
  let motion: UInt32
}

private enum Polling: System {
  @Canonical @Labelled
  enum Message: Labelled {
    case vote(Signed<Ballot>)
    case seen(hops: UInt8, [Signed<Ballot>])
    case loose(Ballot, Signature?)
    case proof(QuorumCertificate<Ballot>)
  }

  @Canonical @Labelled @Facts
  enum Fact: Facts {
    case certifiedSpoilt(voter: NodeID)
  }
}

/// Passes on the votes that it gets. Its fact says when it has done what the property forbids.
@Canonical
private struct Teller: Forging {
  let keys: [PublicKey]
  let verifies: Bool
  /// The types of message in which it passes a vote on.
  let outputs: [UInt8]

  func step(_ input: Input<Polling>, _ context: inout Context<Polling>) {
    let others = NodeSet(keys.indices).subtracting([context.me])
    switch input {
    case .start: context.broadcast(.vote(context.signed(Ballot(motion: 77))), to: others)
    case .received(.vote(let vote), let voter) where vote.body.motion == 77:
      let key = keys[Int(voter.index)]
      if verifies, !context.verify(vote.signature, of: vote.body, Ballot.tag, by: key) { return }
      var proof = QuorumCertificate(vote.body)
      proof.signatures[voter] = vote.signature
      proof.signatures[context.me] = context.signed(vote.body).signature
      let messages: [Polling.Message] = [
        .seen(hops: 1, [vote, vote]), .loose(vote.body, vote.signature), .proof(proof),
      ]
      for output in outputs { context.broadcast(messages[Int(output)], to: others) }
      if outputs.contains(2), vote.signature.bytes.starts(with: SpoiltSignature.mark) {
        context.observe(.certifiedSpoilt(voter: voter))
      }
    default: break
    }
  }

  func signableMessages(given _: [Polling.Message], _: inout Context<Polling>) -> [Polling.Message]
  { [] }
}

@Suite("Nodes that meet spoilt signatures")
struct SpoiltSignatureTests {
  private func record(seed: UInt64, verifies: Bool, outputs: [UInt8], attack: String) throws
    -> RunRecord
  {
    let system = SystemEntry(replicated: "poll", about: "A poll") { _, keys in
      Teller(keys: keys, verifies: verifies, outputs: outputs)
    }
    let poll = try TextScenario(
      """
      name: poll
      system: poll
      n: 4
      formulas: {Oracle: "G !(exists v: certifiedSpoilt(voter: v))"}
      properties: [SignaturesVerified, Oracle]
      links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
      byzantine: [{nodes: replica 3, behaviours: [\(attack)]}]
      """, Registry([system]))
    var request = RunRequest(seed: seed, crypto: .ideal)
    request.goal = .allVerdicts
    return try poll.system.run(poll.scenario, request).record
  }

  @Test("The property fails exactly if a node says that it has certified one")
  func oracle() throws {
    var coverage = Coverage()
    for seed in 1...UInt64(TestScale.count(1_000, quick: 25)) {
      var dice = Dice(seed)
      let run = try record(
        seed: seed, verifies: dice.chance(25), outputs: [0, 1, 2].filter { _ in dice.chance(60) },
        attack: "{kind: tamper, type: vote, chance: 100 %, keep: \(dice.chance(75))}")
      let result = try #require(run.result(of: SignaturesVerified.property))
      let isViolated = run.result(of: "Oracle")?.verdict == .violated
      #expect((result.verdict == .violated) == isViolated, "seed \(seed)")
      if isViolated {
        #expect(result.explanation.contains("in vote from replica 3, and built it into proof"))
      }
      coverage.count("runs")
      coverage.count(result.verdict.rawValue)
    }
    coverage.expect(percentOf: "runs", ["violated": 5, "holds": 5, "vacuous": 5])
  }
}
