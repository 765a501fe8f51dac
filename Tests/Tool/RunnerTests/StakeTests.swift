import NocturneCatalog
import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneRunner

@Suite("Faults that are bounded by stake")
struct StakeTests {
  private func scenario(_ stake: [Int], _ fields: String = "") throws -> TextScenario {
    try TextScenario(
      """
      name: s
      system: tendermint
      n: \(stake.count)
      stake: \(stake)
      duration: 400 ms
      clients: {load: {model: closed, commands: 2}}
      links: {default: {delay: {uniform: [1 ms, 10 ms]}}}
      \(fields)
      """, Systems.all)
  }

  /// The Byzantine replicas and the dead ones of each run that a hunt might draw.
  private func faultyReplicas(_ stake: [Int], turns: Int) throws -> [Set<Int>] {
    let plain = try scenario(stake)
    let outcome = try plain.system.run(plain.scenario, RunProfile.request(seed: 1))
    let profile = RunProfile(outcome, plain.scenario, plain.system.schema)
    return (0..<turns * HuntRecipe.table.count).map { index in
      var generator = FaultGenerator(
        plain.scenario, plain.system.schema, profile, drawnFields: [],
        random: RandomStream(seed: UInt64(index), name: "\(stake)", index: 0))
      generator.turn = index / HuntRecipe.table.count
      generator.addFaults(of: HuntRecipe.table[index % HuntRecipe.table.count])
      let faults = generator.edited.faults.filter { $0.stopsForGood || !$0.behaviours.isEmpty }
      return Set(faults.flatMap(\.nodes).map { Int($0.index) }.filter(stake.indices.contains))
    }
  }

  @Test("No hunt gives a third of the stake to its faulty replicas")
  func bound() throws {
    for seed in 1...UInt64(TestScale.count(60, quick: 2)) {
      var dice = Dice(seed)
      let stake = [1 + dice.below(50)] + (0..<3 + dice.below(5)).map { _ in dice.below(50) }
      for faulty in try faultyReplicas(stake, turns: TestScale.count(10, quick: 3)) {
        let share: Int = faulty.map { stake[$0] }.reduce(0, +)
        let total: Int = stake.reduce(0, +)
        #expect(3 * share < total, "\(stake)")
      }
    }
  }

  @Test("A hunt tries many small attackers, and one large one")
  func variety() throws {
    let drawn = try faultyReplicas([30, 6, 6, 6, 6, 6, 40], turns: 3)
    #expect(drawn.contains([0]) && drawn.contains([1, 2, 3, 4, 5]))
  }

  @Test(
    "A scenario outside the bound, or with a wrong list, is refused",
    arguments: [
      "byzantine: [{nodes: replica 0, behaviours: [silent]}]",
      "check: {byzantine: {nodes: replicas 1..3}}", "f: 1", "quorum: 3",
      "assumes: {replicas: {byzantine: 1}}", "assumes: {replicas: {dead: 33}}",
      "assumes: {replicas: {down: f}}", "check: {symmetry: [replicas 2..3]}",
    ])
  func refused(field: String) throws {
    _ = try scenario(
      [40, 15, 15, 10, 10, 10], "byzantine: [{nodes: replicas 3..5, behaviours: [silent]}]")
    let text = "name: s\nsystem: tendermint\nn: 6\nstake: [40, 15, 15, 10, 10, 10]\n"
    #expect(errors(in: text + field) == 1)
  }

  @Test(
    "The list must fit the replicas, and the system must use it",
    arguments: [
      "system: tendermint\nstake: [1, 2, 3]", "system: tendermint\nstake: [0, 0, 0, 0]",
      "system: hotstuff\nstake: [1, 2, 3, 4]", "system: tendermint\nstake: [-1, 2, 3, 4]",
      "system: tendermint\nstake: [0.5, 1, 1, 1]\nbyzantine: [{nodes: replica 0, behaviours: []}]",
    ])
  func wrongList(fields: String) { #expect(errors(in: "name: s\n" + fields) == 1) }

  private func errors(in text: String) -> Int {
    ScenarioFile.load(
      SourceText(name: "s", text: text), systems: Registry(Systems.all.map(\.schema))
    )
    .diagnostics.count { $0.severity == .error }
  }
}
