import NocturneClusterModel
import NocturneModelChecking
import NocturneOutcomes
import NocturneTemporalLogic

extension ClusterSystem {
  /// Tests the states that a search has merged, and adds the premise to its verdicts.
  ///
  /// It also tests a search that has ended with an error, because a wrong merge can be the cause.
  @inline(never)
  func testingMergedStates(
    of result: Result<CheckOutcome, ExplorationError>, _ request: ModelCheckRequest
  ) throws(ModelCheckError) -> Result<CheckOutcome, ExplorationError> {
    switch testMergedStates(shouldStop: request.options.limits.shouldStop) {
    case .notRepeatable: throw .engine(.notRepeatable)
    case .incomplete(let reason, let hint): throw .unsupported("system", reason, hint: hint)
    case .agrees(nil): return result
    case .agrees(let premise?):
      return result.map { outcome in
        var record = outcome.record
        for index in record.properties.indices where record.properties[index].verdict != .violated {
          record.properties[index].addPremise(premise)
        }
        return CheckOutcome(record: record, scripts: outcome.scripts)
      }
    }
  }
}
