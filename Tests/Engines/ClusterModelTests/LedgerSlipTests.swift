import Determinism
import Machine
import ModelChecking
import TemporalLogic
import Testing

@testable import ClusterModel
@testable import NocturneLedger

@Suite("Slips in the ledger, with orders of steps left out")
struct LedgerSlipTests {
  // What the ledger says of its nodes does not know of these mutants: steps have to show them.
  @Test(
    "Slips are found that nobody has told the search of",
    arguments: [
      ("forgetEarlyPrepares", "L1", 4), ("forgetEarlyCommits", "L1", 4),
      ("lateChangeStopsView", "L1", 4), ("changeBeforeLog", "ViewMonotone", 2),
    ])
  func slips(mutant: String, property: String, replicas: Int) throws {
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
    (options.usesPartialOrderReduction, options.refusesDeadlock) = (true, false)
    if property != "L1" {
      return try ModelChecker(system).explore(system.letterProperties, options)[property]?.verdict
    }
    let runs = system.properties.compactMap(\.ofRuns)
    return try ModelChecker(system).judge(runs, stuttering: .everywhere, options)["L1"]?.verdict
  }
}
