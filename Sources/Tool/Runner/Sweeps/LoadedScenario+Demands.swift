import NocturneDiagnostics
import NocturneKit
import NocturneOutcomes

extension LoadedScenario {
  /// What so many seeds of a case must exercise.
  package func demands(on runs: Int, of scenario: Scenario) -> CaseDemands {
    if let bug { return scenario.demands(ofTestFor: bug) }
    return isWhole(runs, of: scenario) ? scenario.demands : scenario.demandsOnAnySeed
  }

  /// The demands that so few seeds of a case are spared; nil if they are spared none.
  package func demandsOnAllSeeds(beyond runs: Int, of scenario: Scenario) -> CaseDemands? {
    bug != nil || isWhole(runs, of: scenario) ? nil : scenario.demands
  }

  /// One seed out of many only repeats a run.
  private func isWhole(_ runs: Int, of scenario: Scenario) -> Bool {
    runs >= max(seeds.count, min(scenario.seeds.count, 2))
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
    case _ where gap.subject.hasPrefix("success."):
      "look at a run with 'replay --trace text'; send more requests, or give that kind no weight "
        + "under 'mix'"
    case _ where gap.subject.hasPrefix("stage."):
      "raise 'duration', 'commands' or its rate; or remove the stage"
    case _ where gap.subject.hasPrefix("log."):
      "let it log each line at once, to its standard output or error; if it may be silent, write "
        + "'expect: {roles.\(gap.subject.dropFirst(4)): quiet}'"
    case _ where gap.subject.hasPrefix("connection."):
      "check the address and the port; if none need be accepted, write "
        + "'expect: {\(gap.path ?? ""): unconnected}'"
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
