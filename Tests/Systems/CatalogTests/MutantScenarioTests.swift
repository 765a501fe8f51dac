import NocturneDiagnostics
import FoundationEssentials
import NocturneLedger
import NocturneOutcomes
import NocturneScenarios
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneRegistration

/// The shipped scenarios have one case for each mutant.
@Suite("Scenarios of mutants")
struct MutantScenarioTests {
  struct Case: Sendable, CustomTestStringConvertible {
    let file: String
    let scenario: ScenarioCase
    var testDescription: String { "\(file) \(scenario.name)" }
  }

  static let files = ["", "-views", "-reads", "-operators"].map { "noc-mutants" + $0 }

  /// Many mutants stall, and a debug build does not wait as long as the files do.
  static let cases: [Case] = cases(with: TestScale.input([:], quick: ["settle": "2"]))
  static let honest: [Case] = cases(in: TestScale.sample(files, quick: 1), with: ["mutant": "none"])

  /// The cases of the files, with some fields replaced.
  static func cases(in files: [String] = files, with fields: KeyValuePairs<String, String>)
    -> [Case]
  {
    let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
    return files.flatMap { name -> [Case] in
      let path = "/\(root)/scenarios/ledger/\(name).yaml"
      guard let bytes = try? Data(contentsOf: URL(filePath: path)) else { return [] }
      let file = ScenarioFile.load(
        SourceText(name: path, bytes: Array(bytes)),
        overrides: fields.map { CommandLineOverride(key: $0, value: $1) },
        systems: [SystemEntry.nocturne.schema])
      return file.cases.map { Case(file: name, scenario: $0) }
    }
  }

  /// The verdicts that a case expects for a property.
  static func allowed(_ property: String, in scenario: Scenario) -> [Verdict] {
    for expectation in scenario.expectations where expectation.subject == property {
      if case .verdict(let verdicts, _) = expectation.content { return verdicts }
    }
    return VerdictExpectation.implicit.verdicts
  }

  static func isViolation(_ verdict: Verdict) -> Bool {
    verdict == .violated || verdict == .presumablyViolated
  }

  @Test("Every mutant has one case, which expects its property to be violated")
  func coverage() {
    // Only `check` finds these bugs. In a timed run, they are too rare or resending hides them.
    let needModelChecking: [PlantedBug] = [
      .consensus(.countRepeatedCommits), .consensus(.changeBeforeLog),
      .consensus(.forgetEarlyPrepares), .consensus(.forgetEarlyCommits),
      .consensus(.lateChangeStopsView),
    ]
    let mutants = PlantedBug.allCases.filter { !needModelChecking.contains($0) }
    #expect(Self.cases.map(\.scenario.name).sorted() == mutants.map(\.name).sorted())
    for one in Self.cases {
      let scenario = one.scenario.scenario
      #expect(scenario.mutant == one.scenario.name)
      guard let mutant = PlantedBug(named: one.scenario.name) else { continue }
      let allowed = Self.allowed(mutant.breaks, in: scenario)
      #expect(allowed.allSatisfy(Self.isViolation), "\(mutant.name): \(mutant.breaks)")
      #expect(scenario.properties.contains(mutant.breaks))
      // A real fork violates most properties, so the operators' cases choose theirs.
      if one.file == "noc-mutants-operators" { continue }
      // Every property is checked and has an expectation.
      let lemmas = SystemEntry.nocturne.schema.tuning.lemmas
      let demanded = Ledger.properties.filter { $0.published == nil && !lemmas.contains($0.name) }
      let applicable = demanded.map(\.name).filter {
        SystemEntry.nocturne.schema.isPropertyApplicable($0, scenario.parameters, scenario.cluster)
      }
      #expect(scenario.properties == applicable)
      for property in scenario.properties {
        #expect(scenario.expectations.contains { $0.subject == property }, "\(property)")
      }
    }
  }

  @Test(
    "A mutant violates only the properties that its case expects",
    arguments: TestScale.sample(cases, quick: 4))
  func breaks(one: Case) throws {
    let scenario = one.scenario.scenario
    for property in try ByzantineBehaviourTests.run(scenario, seed: 1).properties {
      let verdict = property.result.verdict
      #expect(Self.allowed(property.name, in: scenario).contains(verdict), "\(property.name)")
    }
  }

  @Test(
    "With the mutant switched off, nothing is broken in the same setting",
    arguments: TestScale.sample(honest, quick: 2))
  func holds(one: Case) throws {
    #expect(one.scenario.scenario.mutant == nil)
    for seed in UInt64(1)...TestScale.count(2, quick: 1) {
      let broken = try ByzantineBehaviourTests.run(one.scenario.scenario, seed: seed).properties
        .filter { Self.isViolation($0.result.verdict) }.map(\.name)
      #expect(broken == [], "seed \(seed)")
    }
  }
}
