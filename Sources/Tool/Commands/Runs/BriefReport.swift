import TemporalLogic
import Reporting
import Outcomes

/// The output of `run --quiet`: only verdicts, digests and replay commands.
enum BriefReport {
  static func format(_ report: RunReport) -> String {
    var text = ""
    for scenarioCase in report.cases {
      if report.cases.count > 1 { text += "case: \(scenarioCase.name)\n" }
      for trap in scenarioCase.traps { text += "trap: \(trap)\n" }
      for property in scenarioCase.properties {
        text += "verdict: \(property.name) \(property.verdict.rawValue)\n"
      }
      for failure in scenarioCase.properties.flatMap(\.failures) {
        let signature = failure.violation.signature ?? ""
        text += "failure: \(signature): \(failure.count) seeds, first \(failure.firstSeed)\n"
      }
      for spec in scenarioCase.specs where spec.isRefused {
        text += "not checked: \(spec.property): \(spec.refusals.joined(separator: "; "))\n"
      }
      text += "digest: \(scenarioCase.digest)\nreplay: \(scenarioCase.replay)\n"
    }
    return report.isMet ? text : text + "status: \(report.conclusion)\n"
  }
}
