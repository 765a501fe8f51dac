import Determinism
import Machine
import TemporalLogic

/// Accumulates the results of one property over seeds, in any order.
@Canonical
struct PropertyTally: Canonical {
  let name: String
  let tla: String?
  /// The worst result so far.
  private(set) var judgement: Judgement
  /// The lowest seed with the worst verdict.
  private(set) var seed: UInt64
  private(set) var violations: UInt64

  init(_ record: PropertyRecord, seed: UInt64) {
    name = record.name
    tla = record.tla
    judgement = record.judgement
    self.seed = seed
    violations = record.judgement.verdict == .violated ? 1 : 0
  }

  mutating func merge(_ other: PropertyTally) {
    violations &+= other.violations
    let (mine, theirs) = (judgement.verdict.severity, other.judgement.verdict.severity)
    guard theirs > mine || theirs == mine && other.seed < seed else { return }
    judgement = other.judgement
    seed = other.seed
  }
}
