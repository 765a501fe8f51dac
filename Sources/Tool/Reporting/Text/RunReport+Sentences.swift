import Determinism
public import Outcomes
import TemporalLogic

extension RunReport {
  /// The first sentence of a report without violations. It says so if the runs showed nothing.
  var noViolationText: String {
    let verdicts = cases.flatMap { $0.properties.map(\.verdict) }
    return !verdicts.isEmpty && verdicts.allSatisfy { $0 == .vacuous }
      ? "No property was exercised, so this shows nothing about them." : "No property is violated."
  }

  /// The overall result in a few words, such as `all expectations are met`.
  public var conclusion: String {
    if mismatches > 0 { return "NOT DETERMINISTIC: a second process gave other runs" }
    return switch outcome {
    case .met where cases.flatMap(\.specs).contains(where: \.isRefused):
      "all expectations are met, but a module is NOT checked"
    case .met: "all expectations are met"
    case .unmet: "NOT as expected"
    case .inconclusive: "UNDECIDED, because " + (unchecked.first?.reason ?? "")
    }
  }

  /// One sentence and replay command per failure or violation. With several cases, only each case's
  /// first property is listed, and failed cases come first.
  var headlines: [(sentence: String, replay: String)] {
    let uncaught = canaries.filter { !$0.isCaught }.map {
      (
        "The canary \($0.overrides) should fail and does not, so clean seeds prove nothing.",
        $0.replay
      )
    }
    let general =
      uncaught + failedCurves.map { ("Over the sweep, \($0.sentence).", $0.replay) }
      + gaps.map { ($0.sentence, cases.first?.replay ?? "") }
    if cases.count == 1 { return general + cases[0].headlines }
    return general
      + (cases.filter { !$0.isMet } + cases.filter(\.isMet)).flatMap { item in
        item.headlines.prefix(item.notable.first?.bySignature.count ?? 1).map {
          ("In case \(item.name), \($0.sentence.asClause)", $0.replay)
        }
      }
  }

  var earlyEndReason: String {
    childFailure == nil ? "enough seeds had failed" : "the child failed"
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
    hasPrefix("The ") || hasPrefix("Not ") ? prefix(1).lowercased() + dropFirst() : self
  }
}
