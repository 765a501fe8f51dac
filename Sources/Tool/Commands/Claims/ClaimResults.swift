import NocturneHost

/// The verdicts that experiments have given to claims. Predictions have no part in them.
struct ClaimResults {
  /// The combined verdict of a claim's designs.
  enum Summary: String, CaseIterable {
    case holds = "holds as published"
    case holdsRepaired = "holds, tested on the repaired design only"
    case repaired = "refuted, and repaired"
    case refuted = "refuted as published"
    case refutedRepaired = "refuted, tested on the repaired design only"
    case undecided
  }

  private var outcomes: [ClaimExperiment: ClaimExperiment.Outcome] = [:]

  /// The number of experiments that have run.
  var experimentCount: Int { outcomes.count }

  /// Runs each distinct experiment of the claims once, until Ctrl-C.
  mutating func obtain(
    _ claims: [Claim], _ console: any Console, perform: (ClaimExperiment) -> ClaimExperiment.Outcome
  ) {
    let experiments = claims.flatMap(\.evidence).map(\.experiment)
    let progress = ProgressBar(
      on: console, total: UInt64(Set(experiments).count), unit: "experiments")
    defer { progress.finish() }
    for experiment in experiments where outcomes[experiment] == nil {
      let outcome = perform(experiment)
      if Interrupt.isRequested { return }
      outcomes[experiment] = outcome
      progress.setProgress(UInt64(outcomes.count))
    }
  }

  /// The verdict that one piece of evidence gives its claim; nil if it has not run.
  func result(of evidence: ClaimEvidence) -> (verdict: Claim.Verdict, text: String)? {
    guard let outcome = outcomes[evidence.experiment] else { return nil }
    let seen = outcome.observe(evidence.subject)
    if let problem = outcome.problem { return (.undecided, "\(seen.text); \(problem)") }
    return (
      seen.isTrue.map { $0 != evidence.isNegated ? .holds : .refuted } ?? .undecided, seen.text
    )
  }

  /// The verdict on which all evidence about a design agrees; nil unless all of it has run.
  func verdict(of side: Claim.Side?) -> Claim.Verdict? {
    let verdicts = (side?.evidence ?? []).map { result(of: $0)?.verdict }
    guard let first = verdicts.first, !verdicts.contains(nil) else { return nil }
    return verdicts.allSatisfy { $0 == first } ? first : .undecided
  }

  /// Whether every verdict is the predicted one; nil without evidence, or unless all of it has run.
  func agrees(_ claim: Claim) -> Bool? {
    let verdicts = claim.sides.map(verdict)
    if verdicts.isEmpty || verdicts.contains(nil) { return nil }
    return verdicts == claim.sides.map(\.predicted)
  }

  /// The combined verdict, in the words of the claim's kind; nil unless all evidence has run.
  func summary(of claim: Claim) -> String? {
    agrees(claim) == nil ? nil : claim.kind.word(combinedVerdict(of: claim))
  }

  private func combinedVerdict(of claim: Claim) -> Summary {
    switch (verdict(of: claim[.published]), verdict(of: claim[.repaired])) {
    case (.undecided, _), (_, .undecided): .undecided
    case (.refuted, .holds): .repaired
    case (.refuted, _): .refuted
    case (.holds, _): .holds
    case (nil, .refuted): .refutedRepaired
    case (nil, _): .holdsRepaired
    }
  }
}
