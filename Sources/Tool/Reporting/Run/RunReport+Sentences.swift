import NocturneDeterminism
import NocturneOutcomes
import NocturneTemporalLogic

extension RunReport {
  /// The first sentence of a report without violations. It says so if the runs showed nothing.
  var noViolationText: String {
    let verdicts = cases.flatMap { $0.properties.map(\.verdict) }
    if verdicts.isEmpty { return "No property was checked, because the scenario has none." }
    if verdicts.allSatisfy({ $0 == .vacuous }) {
      return "Every property is vacuous, so this shows nothing about them."
    }
    let names = cases.filter(\.checksOnlySafety).map(\.name)
    let gap = cases.flatMap(\.gapsOfFewSeeds).first.map { "; but in this seed, " + $0 } ?? ""
    return "No property is violated\(Text.onlySafety(in: names, of: cases.count))\(gap)."
  }

  /// The first word of the answer. A scenario that also has a case without a failure has passed.
  var word: String {
    outcome.word(showsFailure: !cases.isEmpty && cases.allSatisfy { $0.mainFailure != nil })
  }

  /// The overall result in a few words, such as `PASSED`.
  package var conclusion: String {
    if mismatches > 0 { return "NOT DETERMINISTIC: one seed gave two different runs" }
    let isRefused = isMet && cases.flatMap(\.specs).contains(where: \.isRefused)
    return (isMet ? word : outcomeText)
      + (isRefused ? ", but some runs are NOT checked against a module" : "")
  }

  /// The scenario, its only case, the settings and the seeds.
  var subject: String {
    let name = cases.count == 1 ? cases[0].name : "default"
    let parts =
      [scenario] + (["", "default"].contains(name) ? [] : ["case \(name)"])
      + settings.filter { $0 != name } + [
        (seeds.count == 1 ? "seed " : "seeds ") + seeds.description
      ]
    return parts.joined(separator: ", ")
  }

  /// One sentence and replay command per failure or violation. With several cases, only the first
  /// property of each failed case is listed.
  var headlines: [Headline] { headlines(withAllFailures: false) }

  /// The same. With `withAllFailures`, a failed case lists all its headlines, and expected
  /// violations follow.
  func headlines(withAllFailures: Bool) -> [Headline] {
    let uncaught = canaries.filter { !$0.isCaught }.map {
      (
        "The canary \($0.overrides) should fail and does not, so clean seeds prove nothing.",
        $0.replay
      )
    }
    let general =
      uncaught
      + scaling.filter { $0.status != .met }.map { ("Over the sweep, \($0.sentence).", $0.replay) }
      + gaps.map { ($0.sentence, cases.first?.replay ?? "") }
    if cases.count == 1 { return general + cases[0].headlines }
    return general
      + cases.failedFirst(isMet: \.isMet).filter { withAllFailures || !$0.isMet }.flatMap { item in
        let first = item.notable.first?.bySignature.count ?? 1
        return item.headlines.prefix(withAllFailures && !item.isMet ? .max : first).map {
          ("In case \(item.name), \($0.sentence.asClause)", $0.replay)
        }
      }
  }

  var missedExpectations: MissedExpectations {
    MissedExpectations(cases.map { ($0.name, $0.requirements) })
  }

  /// The first scaling law, or else the systems side by side; empty if there is neither.
  var performanceSummary: String {
    scaling.first { $0.status == .met }.map { $0.sentence + "." }
      ?? SystemComparison(cases)?.summary ?? ""
  }

  /// The modes that nodes reported, earliest first. So a mode has the same colour in all cases.
  var modeNames: [String] {
    let spans = cases.flatMap { $0.modes?.bands ?? [] }.flatMap(\.spans)
    return spans.sorted { $0.from < $1.from }.compactMap { span in
      if case .mode(let name) = span.state { name } else { nil }
    }.withoutDuplicates
  }

  var earlyEndReason: String {
    childFailure == nil ? "enough seeds had failed" : "your program failed"
  }

  /// A description of the signature mode: real or ideal.
  var signaturesText: String {
    guard crypto == "ideal" else { return "real (Ed25519)" }
    let isChecked = cases.allSatisfy { $0.agreesWithRealSignatures == true }
    return isChecked
      ? "ideal, for speed; seed \(seeds.first) gives the same verdicts with real ones" : "ideal"
  }
}

extension String {
  /// This sentence as the second part of another. A property's name keeps its capital letter.
  fileprivate var asClause: String {
    hasPrefix("The ") || hasPrefix("Not ") ? withSmallInitial : self
  }
}
