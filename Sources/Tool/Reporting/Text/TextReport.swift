import Determinism
public import Outcomes
import TemporalLogic

/// The full text report: `report.txt`, and the output of `run --verbose`.
///
/// Lines are wrapped at 100 columns. The lines that begin with `verdict:`, `digest:` or `replay:`
/// are never wrapped, so that scripts can search for them.
public struct TextReport: Sendable {
  public var text: String { lines.joined(separator: "\n") + "\n" }

  let report: RunReport
  private(set) var lines: [String] = []

  public init(_ report: RunReport) {
    self.report = report
    appendHeader()
    if report.cases.count > 1 {
      let (title, table) = CaseOverviewTable.make(report.cases)
      appendTable(title, table.fitted)
    }
    appendScalingSection()
    for index in report.cases.indices { appendCaseSection(index) }
    appendClosingSummary()
  }

  mutating func appendLines(_ line: String = "") { lines.append(line) }
  mutating func appendLines(_ more: [String]) { lines += more }

  mutating func appendTable(_ title: String, _ table: TextTable) {
    appendLines()
    appendLines(title)
    appendLines(table.renderLines())
  }

  private mutating func appendHeader() {
    appendLines(Text.printable(report.scenario))
    appendLines(Text.wrapped(report.about))
    appendLines()
    var table = TextTable([.left(""), .left("")])
    table.rows = [["variant", Text.printable(report.variant)]]
    if !report.settings.isEmpty {
      table.rows.append(["set", Text.printable(report.settings.joined(separator: ", "))])
    }
    table.rows.append(["crypto", report.crypto == "ideal" ? report.signaturesText : report.crypto])
    table.rows.append(["seeds", seeds])
    if report.verified > 0 { table.rows.append(["verified", verification]) }
    table.rows.append(["scenario", report.scenarioDigest])
    table.rows.append(["nocturne", ProductVersion.text])
    appendLines(table.renderLines())
  }

  private var seeds: String {
    let seeds = report.seeds
    if seeds.first == seeds.last { return String(seeds.first) }
    let each = report.cases.count > 1 ? " of each case" : ""
    return "\(seeds.first) to \(seeds.last), \(formatRunsPerCase("run"))\(each)"
  }

  /// The range of the number of runs per case. The numbers differ if the sweep ended early.
  private var runs: ClosedRange<UInt64> {
    let runs = report.cases.map(\.runs)
    let maximum = runs.max() ?? report.runs
    return (runs.min() ?? maximum)...maximum
  }

  /// Formats the number of runs per case, such as `3 to 5 runs`.
  private func formatRunsPerCase(_ noun: String) -> String {
    let maximum = NumberFormat.pluralised(runs.upperBound, noun)
    return runs.count == 1 ? maximum : "\(NumberFormat.withCommas(runs.lowerBound)) to \(maximum)"
  }

  private var verification: String {
    let repeated =
      NumberFormat.pluralised(report.verified, "run") + " repeated in another process: "
    let mismatches = report.mismatches
    return repeated
      + (mismatches == 0
        ? "no difference" : "\(NumberFormat.withCommas(mismatches)) CAME OUT DIFFERENTLY")
  }

  // MARK: Closing summary

  private mutating func appendClosingSummary() {
    appendLines()
    appendLines(String(repeating: "─", count: Text.width))
    if report.mismatches > 0 {
      appendLines(
        "NOT DETERMINISTIC: the second run of some seeds differs from the first; trust no figure.")
    }
    appendCanaryResults()
    let unmet =
      report.cases.flatMap(unmetExpectations) + report.failedCurves.map(\.sentence)
      + report.gaps.map(\.reason)
    if report.isMet {
      appendLines(Text.wrapped("All expectations are met: \(expectations)."))
    } else {
      let answer = report.outcome == .unmet ? "NOT all expectations are met" : report.conclusion
      appendLines(Text.wrapped(answer + (unmet.isEmpty ? "." : ":")))
      for line in unmet.prefix(Self.maxListLength) {
        appendLines(Text.wrapped(line, indent: 2, hanging: 4))
      }
      if unmet.count > Self.maxListLength {
        appendLines("  … and \(NumberFormat.withCommas(unmet.count - Self.maxListLength)) more")
      }
    }
    if report.hasFailedFast {
      appendLines(
        "ENDED EARLY, because \(report.earlyEndReason); the report covers those that ran.")
    } else if report.isInterrupted {
      appendLines("STOPPED before all runs were made; the report covers the finished ones.")
    }
    appendLines()
    appendLines(Text.wrapped(caveats))
  }

  private mutating func appendCanaryResults() {
    for canary in report.canaries {
      let prefix = report.cases.count > 1 ? "\(canary.caseName): " : ""
      let words = Text.printable(canary.overrides)
      guard let seed = canary.seed, let property = canary.property else {
        appendLines(
          Text.wrapped(
            "CANARY NOT CAUGHT: \(prefix)\(words) should fail and did not; "
              + "the clean seeds of this sweep prove nothing."))
        continue
      }
      appendLines(
        Text.wrapped("Canary caught: \(prefix)\(words) fails by \(property) with seed \(seed)."))
    }
  }

  /// Longer lists are truncated.
  static let maxListLength = 20

  private var expectations: String {
    let verdicts = report.cases.reduce(0) { $0 + $1.properties.count }
    let figures = report.cases.reduce(0) { $0 + $1.figureChecks.count }
    var text = NumberFormat.pluralised(verdicts, "verdict")
    if figures > 0 { text += " and " + NumberFormat.pluralised(figures, "figure") }
    let exponents = report.scaling.count { $0.status == .met }
    if exponents > 0 { text += " and " + NumberFormat.pluralised(exponents, "exponent") }
    return report.cases.count > 1
      ? text + " in \(NumberFormat.withCommas(report.cases.count)) cases" : text
  }

  private func unmetExpectations(of item: CaseReport) -> [String] {
    let prefix = report.cases.count > 1 ? "\(item.name): " : ""
    let properties = item.properties.filter { !$0.isExpected }.map {
      "\(prefix)\($0.name) \($0.verdict.rawValue), expected \(Self.describe($0.expectation))"
    }
    let figures = item.figures.filter { !$0.isMet }.map {
      "\(prefix)\($0.name) \(Self.formatMetricValue($0))\($0.seedText), expected \(Self.formatExpectedRange($0))"
    }
    let real =
      item.agreesWithRealSignatures == false ? [prefix + "other verdicts with real signatures"] : []
    return item.traps.map { "\(prefix)\($0)" } + real + properties + figures
      + (item.unconfirmedMarkTexts + item.gaps.map(\.reason)).map { prefix + $0 }
      + (item.measured.standstill.map { [prefix + $0] } ?? [])
  }

  /// The closing paragraph on the limits of the results.
  private var caveats: String {
    let each = runs.count == 1 ? "" : " of each case"
    let samples =
      runs.upperBound == 1
      ? "one seed is one sample; nothing is proved about others."
      : "\(formatRunsPerCase("seed"))\(each) are samples; nothing is proved about others."
    let ideal =
      report.crypto == "ideal" ? " Signatures are ideal: they are assumed to be unforgeable." : ""
    return "Limits: \(samples) Times are computed from the delays, costs and faults that the "
      + "scenario names, not measured on hardware.\(ideal)"
  }
}
