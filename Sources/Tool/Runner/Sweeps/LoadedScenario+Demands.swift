import NocturneDiagnostics
import NocturneKit
import NocturneOutcomes

extension LoadedScenario {
  /// What so many seeds of a case must exercise.
  package func demands(on runs: Int, of scenario: Scenario) -> CaseDemands {
    if let bug { return scenario.demands(ofTestFor: bug) }
    // One seed out of many only repeats a run.
    let isWhole = runs >= max(seeds.count, min(scenario.seeds.count, 2))
    return isWhole ? scenario.demands : scenario.demandsOnAnySeed
  }

  /// Returns a warning for each unchecked requirement that a field of a case has asked for.
  package func warnings(about gaps: [Requirement], in caseName: String) -> [Diagnostic] {
    gaps.compactMap { gap in
      guard let path = gap.path?.split(separator: ".").map(String.init),
        let place = cases.first(where: { $0.name == caseName })?.location(of: path)
      else { return nil }
      return Diagnostic(
        in: place.text, at: place.range, code: ScenarioDiagnostic.noEffect, severity: .warning,
        message: gap.reason, hint: hint(for: gap))
    }
  }

  private func hint(for gap: Requirement) -> String {
    let wayOut = bug == nil ? "set 'requireCoverage: false'" : "hunt and save the bug again"
    return switch gap.subject {
    case "completed":
      "look at a run with 'replay --trace text'; if no request can complete, expect 'completed: 0'"
    case "bug.needs":
      "give the file a fault of this kind that acts on your present code; or \(wayOut)"
    case "faults.twin":
      "give both copies their set-up, and a way to a correct replica; or \(wayOut)"
    case "faults." + ListedFault.alteredBuild:
      "check its log, and that 'forge.Protobuf' gets a protocol buffer without its frame; "
        + "or \(wayOut)"
    case _ where gap.path?.hasPrefix("triggers") == true:
      "check that its event occurs at those nodes, at least 'nth' times; or \(wayOut)"
    default:
      "check its nodes and times, and that the system, 'liveness' and 'assumes' allow it; "
        + "or \(wayOut)"
    }
  }
}
