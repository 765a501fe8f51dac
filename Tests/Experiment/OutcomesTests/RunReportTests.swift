import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic
import Testing

@Suite("Outcomes")
struct RunReportTests {
  private static func report(_ verdicts: [(Verdict, VerdictExpectation)]) -> RunReport {
    var report = CaseReport(name: "", parameters: [])
    report.properties = verdicts.map {
      PropertySummary(name: "S1", tla: nil, expectation: $0.1, result: MonitorResult($0.0))
    }
    return RunReport(
      scenario: "s", reference: "s", scenarioDigest: "", variant: "repaired", crypto: "memo",
      seeds: SeedRange(1, 1), cases: [report])
  }

  @Test("By default, a property must hold or be vacuous", arguments: Verdict.allCases)
  func defaultExpectation(verdict: Verdict) {
    let outcome = Self.report([(verdict, .implicit)]).outcome
    switch verdict {
    case .holds, .presumablyHolds, .vacuous: #expect(outcome == .met)
    case .violated, .presumablyViolated: #expect(outcome == .unmet)
    case .inconclusive, .notFound: #expect(outcome == .inconclusive)
    }
  }

  @Test("An explicit expectation must match exactly", arguments: Verdict.allCases)
  func explicitExpectation(verdict: Verdict) {
    for expected in Verdict.allCases {
      let report = Self.report([(verdict, VerdictExpectation([expected]))])
      #expect(report.isMet == (verdict == expected))
    }
    let either = VerdictExpectation([.holds, .vacuous])
    #expect(Self.report([(verdict, either)]).isMet == [.holds, .vacuous].contains(verdict))
    #expect(either.text == "holds|vacuous")
    #expect(VerdictExpectation.implicit.text == "holds")
  }

  @Test("A failure takes priority over an undecided property")
  func mixed() {
    let report = Self.report([
      (.inconclusive, .implicit), (.violated, .implicit), (.holds, .implicit),
    ])
    #expect(report.outcome == .unmet)
    #expect(report.unchecked.count == 1)
  }

  @Test("An interrupted seed sweep is inconclusive")
  func interrupted() {
    var report = Self.report([(.holds, .implicit)])
    report.isInterrupted = true
    #expect(report.outcome == .inconclusive)
  }

  @Test("A figure outside its limit fails the run")
  func figure() {
    var report = Self.report([(.inconclusive, .implicit)])
    report.cases[0].figures = [
      MetricCheckResult(
        name: "completed", unit: "count", limit: .equal(3, tolerance: 0), in: report.cases[0])
    ]
    #expect(report.outcome == .unmet)
  }

  @Test(
    "Figures are undecided if the run reached a limit", arguments: RunRecord.EndReason.allCases
  )
  func figureAfterLimit(ending: RunRecord.EndReason) {
    var report = Self.report([(.holds, .implicit)])
    report.cases[0].endings = [
      .init(ending: .quiet, runs: 3), .init(ending: ending, runs: 1),
    ]
    #expect(report.outcome == .met)
    report.cases[0].figures = [
      MetricCheckResult(
        name: "completed", unit: "count", limit: .equal(3, tolerance: 0), in: report.cases[0])
    ]
    #expect(report.outcome == (ending.limit != nil ? .inconclusive : .unmet))
    #expect(!report.isMet)
    #expect(report.cases[0].limit == ending.limit)
    report.cases[0].properties[0].result = MonitorResult(.violated)
    #expect(report.outcome == .unmet)
  }

  @Test("A run without expectations is inconclusive if it reached a limit")
  func limitWithoutExpectations() {
    var report = Self.report([])
    #expect(report.outcome == .met)
    report.cases[0].endings = [.init(ending: .memoryLimit, runs: 1)]
    #expect(report.outcome == .inconclusive)
  }

  @Test("A violation must occur at the expected step")
  func steps() {
    var result = MonitorResult(.violated)
    result.violation = Violation(at: RunPosition(step: 6, microseconds: 0, node: 0), "fork")
    #expect(VerdictExpectation([.violated], steps: .equal(6, tolerance: 0)).isMet(by: result))
    #expect(!VerdictExpectation([.violated], steps: .below(6)).isMet(by: result))
  }
}
