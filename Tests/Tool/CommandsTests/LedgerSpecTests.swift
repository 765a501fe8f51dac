import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("The ledger's consensus with --spec")
struct LedgerSpecTests {
  private static let holds = "verdict: Spec:XavierPBFT holds"

  @Test(
    "Every run of a small case refines XavierPBFT",
    arguments: TestScale.sample(["one-view", "alone-again"], quick: 1))
  func check(name: String) throws {
    let folder = try TemporaryFolder()
    let answer = nocturne([
      "check", "noc-pipeline", "--case", name, "--spec", "--property", "Spec:XavierPBFT", "--out",
      folder.path,
    ])
    #expect(answer.exit == .met && answer.output.contains(Self.holds), "\(answer.output)")
  }

  /// If the write of a checkpoint fails, recovery starts with the old window. A replica that had
  /// voted beyond that window then voted twice, as in seed 4.
  @Test("A restart forgets no vote when writes to the log fail")
  func failedCheckpoint() throws {
    let crashes = (1...5).map {
      "{node: replicas, at: \($0 * 200) ms, restart: \($0 * 200 + 10) ms}"
    }
    let answer = try TemporaryFolder().run(
      """
      n: 4
      clients: {count: 1, lanes: 4, load: {rate: 40/s, commands: 30}}
      links: {default: {delay: {uniform: [1 ms, 5 ms]}}}
      stores:
        wal: {delay: 1 ms, faults: [{kind: unavailable, nodes: replicas, chance: 20 %, until: 2 s}]}
        ledger: {delay: 2 ms}
      parameters: {window: 2, checkpoint: 2, batch: 1, resend: 50 ms}
      crashes: [\(crashes.joined(separator: ", "))]
      properties: [Spec:XavierPBFT]
      expect: {Spec:XavierPBFT: holds}
      duration: 3 s
      """, "--seeds", TestScale.input("1..10", quick: "4..4"), "--crypto", "ideal", "--quiet")
    #expect(answer.exit == .met && answer.output.contains(Self.holds), "\(answer.output)")
  }
}
