import Outcomes
import TemporalLogic

// Prints one `verdict:` line per property, with the details indented below it.
extension TextReport {
  mutating func appendVerdictSection(_ item: CaseReport) {
    if item.properties.isEmpty { return }
    appendLines()
    if let text = item.measured.ignoredFactsText { appendLines(Text.wrapped("Note: \(text).")) }
    for property in item.properties {
      appendLines("verdict: \(Text.printable(property.name)) \(property.verdict.rawValue)")
      appendLines(Text.wrapped(Self.describeExpectation(property), indent: 4, hanging: 6))
      for failure in property.bySignature { appendEvidence(for: failure, in: item) }
      if let past = property.past { appendLines(past) }
    }
  }

  private mutating func appendEvidence(for property: PropertySummary, in item: CaseReport) {
    appendLines(
      explainVerdict(property, in: item).flatMap { Text.wrapped($0, indent: 4, hanging: 6) })
    appendLines((property.result.violation?.drawing ?? []).map { Text.spaces(6) + $0 })
    if !property.isExpected || property.verdict == .violated, let replay = property.replay,
      replay != item.replay
    {
      // The command is not wrapped, so that it can be copied.
      appendLines("    " + Text.printable(replay))
    }
  }

  private mutating func appendLines(_ past: CausalPast) {
    let whole = UInt64(past.steps.count) + past.noEffectCount + past.truncatedCount
    var head =
      "causal history: \(NumberFormat.withCommas(whole)) of the \(NumberFormat.withCommas(past.events)) events until then"
    let hidden = [
      (past.noEffectCount, "that changed nothing"), (past.truncatedCount, "that came earlier"),
    ]
    .filter { $0.0 > 0 }.map { "\(NumberFormat.withCommas($0.0)) \($0.1)" }
    if !hidden.isEmpty { head += "; not shown: " + hidden.joined(separator: ", ") }
    appendLines(Text.wrapped(head, indent: 4, hanging: 6))
    let list = TraceEventPrinter(past.steps, violating: past.violating, hasTimes: true, indent: 4)
    for event in list.events { appendLines([list.headingLine(event)] + list.detailLines(event)) }
  }

  private static func describeExpectation(_ property: PropertySummary) -> String {
    var text = "expected \(describe(property.expectation)): "
    text += property.isExpected ? "met" : "NOT MET"
    if let tla = property.tla { text += " · TLA+ \(tla)" }
    return text
  }

  /// Describes the expected verdicts and, if given, the expected step of the violation.
  static func describe(_ expectation: VerdictExpectation) -> String {
    guard expectation.isExplicit else { return "\(expectation.text) by default" }
    let verdicts = expectation.verdicts.map(\.rawValue).joined(separator: " or ")
    guard let steps = expectation.steps else { return verdicts }
    return "\(verdicts) at step \(formatExpectedRange(steps, unit: "count"))"
  }

  private func explainVerdict(_ property: PropertySummary, in item: CaseReport) -> [String] {
    let runs = item.runs
    let seed = property.firstSeed.map { "seed \($0)" } ?? "no seed"
    let isOne = runs <= 1
    switch property.verdict {
    case .holds: return []
    case .presumablyHolds: return ["pending, not violated so far"]
    case .vacuous: return ["not exercised"]
    case .inconclusive, .notFound:
      let open = property.result.obligation.map { ": \($0)" } ?? ""
      return runs == 0
        ? ["not checked"] : [item.cause + (isOne ? "" : " in \(seed)") + open]
    case .presumablyViolated:
      return [
        "open at the end" + (isOne ? "" : " of \(seed)") + ": "
          + (property.result.obligation ?? "an obligation")
      ]
    case .violated:
      return [property.result.violation?.headline].compactMap(\.self)
        + describeViolation(property, seed: seed, runs: runs)
    }
  }

  private func describeViolation(_ property: PropertySummary, seed: String, runs: UInt64)
    -> [String]
  {
    var place = ""
    if let violation = property.result.violation {
      place = "at step \(NumberFormat.withCommas(violation.step)), "
      place += "\(NumberFormat.milliseconds(violation.microseconds)): \(violation.sentence)"
    }
    if runs <= 1 { return [place.isEmpty ? "violated" : place] }
    let share =
      "in \(NumberFormat.withCommas(property.violations)) of \(NumberFormat.withCommas(runs)) runs, first by \(seed)"
    return [place.isEmpty ? share : "\(share) \(place)"]
  }
}
