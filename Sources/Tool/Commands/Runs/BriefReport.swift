import Outcomes
import Reporting
import TemporalLogic

/// The output of `run --quiet`: only verdicts, digests and replay commands.
enum BriefReport {
  static func text(_ report: RunReport) -> String {
    var text = ""
    for one in report.cases {
      if report.cases.count > 1 { text += "case: \(one.name)\n" }
      for trap in one.traps { text += "trap: \(trap)\n" }
      for property in one.properties {
        text += "verdict: \(property.name) \(property.verdict.rawValue)\n"
      }
      text += "digest: \(one.digest)\nreplay: \(one.replay)\n"
    }
    return report.isMet ? text : text + "status: \(report.conclusion)\n"
  }
}
