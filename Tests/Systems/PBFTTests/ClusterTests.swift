import NocturneDiagnostics
import NocturneKit
import NocturneOutcomes
import NocturneTestScale
import Testing

@Suite("PBFT with an application that waits for data")
struct ClusterTests {
  private static let deadPrimary = "crashes: [{node: 0, at: 200 ms}]"
  private static let lateReplica = "crashes: [{node: 3, at: 1 ms, restart: 500 ms}]"

  private static func byzantine(_ node: Int, _ behaviours: String) -> String {
    "\nbyzantine: [{nodes: \(node), behaviours: [\(behaviours)]}]"
  }

  private func run(_ fields: String, loss: Int = 0, seed: UInt64 = 1) throws -> RunRecord {
    let text = """
      name: toy
      system: toy
      duration: \(TestScale.count(10, quick: 1)) min
      settle: 1
      links: {default: {delay: {uniform: [8 ms, 12 ms]}, loss: \(loss) %}}
      stores: {ledger: {delay: 5 ms}}
      parameters: {window: 4, checkpoint: 2}
      formulas:
        Agreement: "forall k: G (count b: decided(slot: k, batch: b) <= 1)"
        SameState: "forall k: G (count d: executed(slot: k, execution: d) <= 1)"
        Progress: "F finished(replica: 2) & F finished(replica: 3)"
      \(fields)
      """
    let file = ScenarioFile.load(
      SourceText(name: "toy.yaml", text: text), systems: [SystemEntry.toy.schema])
    let scenario = try #require(file.cases.first, "\(file.diagnostics)").scenario
    return try SystemEntry.toy.run(scenario, RunRequest(seed: seed, crypto: .ideal)).record
  }

  private func allHold(_ record: RunRecord) -> Bool {
    record.properties.map(\.result.verdict) == [.holds, .holds, .holds]
  }

  private func wasDelivered(_ label: String, in record: RunRecord) -> Bool {
    record.measured.messages.byType.contains { $0.label == label && $0.delivered > 0 }
  }

  @Test("Without faults, waiting causes neither a view change nor a fetch")
  func normalCase() throws {
    let record = try run("")
    #expect(allHold(record) && record.ending == .quiet)
    #expect(["push", "VIEWCHANGE", "FETCH"].filter { wasDelivered($0, in: record) } == ["push"])
  }

  @Test("A replica that missed more than a window installs a snapshot")
  func stateTransfer() throws {
    let record = try run(Self.lateReplica)
    #expect(allHold(record) && wasDelivered("STATE", in: record))
  }

  @Test(
    "Lost messages and a crash of all replicas only delay the items",
    arguments: UInt64(1)...TestScale.count(8, quick: 3))
  func lossAndRecovery(seed: UInt64) throws {
    let crash = "crashes: [{node: replicas, at: \(seed * 70) ms, restart: 1 s}]"
    #expect(allHold(try run(crash, loss: 15, seed: seed)))
  }

  @Test(
    "A fault that the protocol tolerates exposes each mutant",
    arguments: TestScale.sample(
      [
        ("quorumOffByOne", "Agreement", byzantine(0, "equivocatePrePrepare, doubleCommit")),
        ("skipBatchDigest", "SameState", byzantine(0, "{kind: wrongDigest, side: replica 3}")),
        ("slotsUncertified", "Agreement", lateReplica + byzantine(1, "lieState")),
        ("staleCheckpointAccepted", "SameState", byzantine(1, "lieState")),
        ("ownClock", "SameState", ""),
        ("neverViewChange", "Progress", deadPrimary),
        ("neverFetches", "Progress", "crashes: [{node: 3, at: 1 ms, restart: 5 s}]"),
      ], quick: 4))
  func mutants(mutant: String, property: String, fault: String) throws {
    #expect(allHold(try run(fault)))
    let result = try run(fault + "\nmutant: \(mutant)").properties.first { $0.name == property }
    #expect([.violated, .presumablyViolated].contains(result?.result.verdict))
  }
}
