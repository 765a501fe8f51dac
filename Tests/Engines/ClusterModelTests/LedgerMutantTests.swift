import Determinism
import Machine
import ModelChecking
import TemporalLogic
import Testing

@testable import ClusterModel
@testable import NocturneLedger

@Suite("Ledger mutants under partial-order reduction")
struct LedgerMutantTests {
  // The hints do not account for these mutants, so the nodes' real steps must expose them.
  @Test(
    "The search catches mutants that the hints do not account for",
    arguments: [
      ("forgetEarlyPrepares", "L1", 4), ("forgetEarlyCommits", "L1", 4),
      ("lateChangeStopsView", "L1", 4), ("changeBeforeLog", "ViewMonotone", 2),
    ])
  func mutants(mutant: String, property: String, replicas: Int) throws {
    var explored = LedgerPipeline.Case(
      replicas: replicas, timers: [(.request, 1)], sendsToAllReplicas: true)
    if replicas == 4 { explored.silent = NodeID(3) }
    if property == "ViewMonotone" { explored.crashing = NodeID(1) }
    #expect(try Self.verdict(of: property, in: explored) == .notFound)
    explored.mutant = mutant
    #expect(try Self.verdict(of: property, in: explored) == .violated)
  }

  private static func verdict(
    of property: String, in explored: LedgerPipeline.Case
  ) throws -> Verdict? {
    let system = try LedgerPipeline.system(explored, [property])
    var options = SearchOptions()
    (options.usesPartialOrderReduction, options.checksDeadlock) = (true, false)
    if property != "L1" {
      return try ModelChecker(system).explore(system.stateProperties, options)[property]?.verdict
    }
    let runs = system.properties.compactMap(\.asTemporalProperty)
    return try ModelChecker(system).checkTemporal(runs, stuttering: .everywhere, options)["L1"]?
      .verdict
  }
}
