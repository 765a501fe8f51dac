import Determinism
import Machine
import TemporalLogic

/// Accumulates the results of one property over seeds, in any order.
@Canonical
struct VerdictAccumulator: Canonical {
  let name: String
  let tla: String?
  /// The worst result so far.
  private(set) var result: MonitorResult
  /// The lowest seed with the worst verdict.
  private(set) var seed: UInt64
  private(set) var violations: UInt64

  init(_ record: PropertyRunResult, seed: UInt64) {
    name = record.name
    tla = record.tla
    result = record.result
    self.seed = seed
    violations = record.result.verdict == .violated ? 1 : 0
  }

  mutating func merge(_ other: VerdictAccumulator) {
    violations &+= other.violations
    let (mine, theirs) = (result.verdict.severity, other.result.verdict.severity)
    guard theirs > mine || theirs == mine && other.seed < seed else { return }
    result = other.result
    seed = other.seed
  }
}
