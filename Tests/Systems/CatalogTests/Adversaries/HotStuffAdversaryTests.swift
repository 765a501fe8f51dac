import NocturneKit
import Testing

@testable import NocturneHotStuff

@Test("The adversary of HotStuff lists the honest messages, and more knowledge removes none")
func hotStuffAdversary() throws {
  var run = try AdversaryRun<ReplicaOrClient<Replica, HotStuffWorkload>>(
    .hotStuff,
    "parameters: {lastView: 5, tenure: 1}\nclients: {count: 1, load: {model: closed, commands: 1}}"
  ) { scenario, crypto in
    Cluster(
      scenario, crypto, replicaStores: ["wal"],
      replicas: { Array(repeating: .replica(Replica(Settings(scenario, $0))), count: 4) },
      client: { configuration, _ in
        .client(Client(configuration, workload: HotStuffWorkload(signs: false)))
      })
  }
  run.views = 6
  run.equivalents = { message, _ in
    switch message {
    case .fetch(_, let block): [.fetch(view: 1, block)]
    // The answer is a request that its client has sent to the same replica.
    case .want: []
    default: [message]
    }
  }
  #expect(try run.verify(byzantine: [0, 1]).contains("NEWVIEW"))
  run.isLate = { $0 == .replica(.timeout) }
  run.timerRarity = 1_000
  #expect(try run.verify(byzantine: [0, 1]).isSuperset(of: ["PROPOSE", "VOTE", "REPLY"]))
}
