import NocturneDeterminism
import NocturneTemporalLogic

/// The result for one property over all seeds of a case.
@Canonical
public struct PropertySummary: Canonical {
  public var name: String
  /// The description or the formula of the property; empty if it has none.
  public var meaning = ""
  /// The equivalent TLA+ operator.
  public var tla: String?
  /// The worst verdict over the seeds.
  public var verdict: Verdict
  package var expectation: VerdictExpectation
  /// The number of seeds that violate the property.
  public var violations: UInt64 = 0
  /// The first seed with the reported verdict, if that is not `holds`.
  public var firstSeed: UInt64?
  /// The detailed result of the first seed with the worst verdict.
  package var result: MonitorResult
  /// The violations by signature, in the order of their first seeds. Empty if they have none.
  package var failures: [DistinctFailure] = []
  /// The causal history of the violation, if it was computed.
  package var past: CausalPast?
  /// The command that replays ``firstSeed``, or else the first seed of the case.
  public var replay: String?

  package init(name: String, tla: String?, expectation: VerdictExpectation, result: MonitorResult) {
    self.name = name
    self.tla = tla
    verdict = result.verdict
    self.expectation = expectation
    self.result = result
  }

  /// Whether it is violated or has stalled, expected or not.
  package var hasFailed: Bool { verdict == .violated || verdict == .presumablyViolated }

  /// Whether the verdict is what the scenario expects.
  package var isExpected: Bool { expectation.isMet(by: result) }
}

/// The violations of a property that have the same `Violation.signature`.
@Canonical
package struct DistinctFailure: Canonical {
  /// The violation in ``firstSeed``.
  package var violation: Violation
  package var firstSeed: UInt64
  /// The number of seeds.
  package var count: UInt64 = 1
  /// The command that replays ``firstSeed``.
  package var replay = ""
}
