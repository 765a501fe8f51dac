import NocturneKit
import NocturneHost
import NocturneOutcomes

/// Runs a scenario's canaries: variants with a known bug, which the properties must catch.
struct CanaryCheck {
  let input: LoadedScenario
  let jobs: Int

  func runAllCanaries() throws(RunFailure) -> [PlantedBugReport] {
    var reports: [PlantedBugReport] = []
    for scenarioCase in input.cases {
      for canary in scenarioCase.canaries {
        do {
          let report = try runCanary(scenarioCase, canary)
          if Interrupt.isRequested { return reports }
          reports.append(report)
        } catch {
          // The step's location is the one in the case as it is written.
          guard case .step(_, let path, let step) = error else { throw error }
          throw .step(scenarioCase, path: path, step)
        }
      }
    }
    return reports
  }

  private func runCanary(
    _ scenarioCase: ScenarioCase, _ canary: PlantedBugCase
  ) throws(RunFailure) -> PlantedBugReport {
    let system = input.system(of: canary.scenarioCase.scenario)
    var aggregator = CaseAggregator(canary.scenarioCase, system, keepsEverySeed: false)
    var caught: (seed: UInt64, property: String)?
    let settings = canary.values.map { Setting(key: $0.name, value: $0.value) }
    let sweep = SeedSweep(
      canary.scenarioCase, of: input, with: settings, seeds: canary.seeds, jobs: jobs, failFast: 1)
    func catches(_ record: RunRecord) -> Bool {
      guard aggregator.addRun(record),
        let property = violatedProperty(record, canary, aggregator.expectations)
      else { return false }
      caught = (record.seed, property)
      return true
    }
    let traps = try sweep.runSeeds(catches)
    if caught == nil, let record = traps.first.flatMap(sweep.record) { _ = catches(record) }
    if var failure = traps.first(where: { $0.child != nil }) {
      failure.replay = input.replayCommand(scenarioCase, seed: failure.seed, with: settings)
      throw .trap(failure)
    }
    return PlantedBugReport(
      caseName: scenarioCase.name, overrides: Self.describeOverrides(canary), seed: caught?.seed,
      property: caught?.property,
      replay: input.replayCommand(
        scenarioCase, seed: caught?.seed ?? canary.seeds.first, with: settings))
  }

  /// The first unexpectedly violated property among those that the canary should break.
  private func violatedProperty(
    _ record: RunRecord, _ canary: PlantedBugCase, _ expectations: CaseExpectations
  ) -> String? {
    record.properties.first { property in
      let isAgainst =
        property.result.verdict == .violated || property.result.verdict == .presumablyViolated
      return isAgainst && !expectations.expectedVerdict(property.name).isMet(by: property.result)
        && (canary.breaks.isEmpty || canary.breaks.contains(property.name))
    }?.name
  }

  private static func describeOverrides(_ canary: PlantedBugCase) -> String {
    let values = canary.values.map { "\($0.name)=\($0.value)" }.joined(separator: ", ")
    return values.isEmpty ? "seeds \(canary.seeds)" : values
  }
}
