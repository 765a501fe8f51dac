import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneTendermint

@Test("The adversary of Tendermint lists the honest messages, and more knowledge removes none")
func tendermintAdversary() throws {
  var run = try AdversaryRun<ReplicaOrClient<Replica, Requests>>(
    .tendermint, "clients: {count: 2, load: {model: closed, commands: 1}}"
  ) { scenario, crypto in
    Cluster(
      scenario, crypto, replicaStores: ["wal"],
      replicas: { Array(repeating: .replica(Replica(scenario, $0)), count: 4) },
      client: { .client(Client($0, workload: Requests(replicaKeys: $1.replicas))) })
  }
  func minimal(_ certificate: QuorumCertificate<Vote>) -> QuorumCertificate<Vote> {
    var certificate = certificate
    if certificate.signatures.count == 4 { certificate.signatures[NodeID(3)] = nil }
    return certificate
  }
  func minimal(_ value: CertifiedBlock) -> CertifiedBlock {
    CertifiedBlock(block: value.block, certificate: minimal(value.certificate))
  }
  run.views = 3
  run.timerRarity = 10
  run.equivalents = { message, context in
    switch message {
    case .polka(let polka): return [.polka(minimal(polka))]
    case .decisions(let all, _, _):
      return all.map { .decisions([minimal($0)], round: $0.vote.round, hasMore: false) }
    // The answer has only decisions, which the adversary can also get by a WISH.
    case .fetch: return []
    case .proposal(var proposal):
      proposal.body.prevotes = proposal.body.prevotes.map(minimal)
      return [.proposal(context.signed(proposal.body))]
    default: return [message]
    }
  }
  let types = try run.verify(byzantine: TestScale.sample([0, 1], quick: 1))
  #expect(types.isSuperset(of: ["PROPOSAL", "PREVOTE", "PRECOMMIT", "REPLY"]))
}
