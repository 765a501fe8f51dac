import NocturneKit
import NocturneOutcomes
import NocturneReporting

extension CaseAggregator {
  /// Prepares to collect the results of a case's seeds, and to compare them with its expectations.
  ///
  /// With `excusesAll`, the run only shows known bugs, and so any verdict is expected.
  package init(
    _ scenarioCase: ScenarioCase, _ system: SystemEntry, keepsEverySeed: Bool,
    demands: CaseDemands = CaseDemands(), excusesAll: Bool = false
  ) {
    var expectations = CaseExpectations()
    expectations.demands = demands
    for expectation in scenarioCase.scenario.expectations {
      switch expectation.content {
      case .verdict(let verdicts, let steps):
        let verdict = VerdictExpectation(verdicts, steps: steps)
        expectations.properties.append((expectation.subject, verdict))
      case .figure(let unit, let bound):
        expectations.figures.append((expectation.subject, unit.rawValue, bound))
      case .absence: break  // The demands have it.
      }
    }
    if excusesAll {
      let any = VerdictExpectation(Verdict.allCases.filter { $0 != .notFound })
      expectations.properties += scenarioCase.scenario.properties.map { ($0, any) }
    }
    expectations.paper = scenarioCase.scenario.paper
    self.init(
      name: scenarioCase.name, parameters: scenarioCase.parameters.map { ($0.name, $0.value) },
      expectations: expectations)
    meaning = { system.describe($0, scenarioCase.scenario.formulas)?.meaning }
    demandsProgress = {
      system.variant(for: scenarioCase.scenario).demand(scenarioCase.scenario, $0).isProgress
    }
    loadModel = scenarioCase.scenario.loadModelName
    faultScope = scenarioCase.scenario.faultScope
    setup = scenarioCase.scenario.setup
    defaults = scenarioCase.defaultTimes.map { ScenarioFieldValue(path: $0.name, value: $0.value) }
    point = scenarioCase.point
    leadsWithMismatch = !system.checkedSpecs(for: scenarioCase.scenario, expectations: []).isEmpty
    self.keepsEverySeed = keepsEverySeed
    messageTypes = system.variant(for: scenarioCase.scenario).schema.messages
  }
}

extension RunReport {
  package init(
    _ input: LoadedScenario, _ seeds: SeedRange, _ cases: [CaseReport], retest: RetestResult? = nil
  ) {
    let scenario = input.cases[0].scenario
    let variants = input.cases.map(\.scenario.variant.text).withoutDuplicates
    self.init(
      scenario: scenario.name, reference: input.reference, scenarioDigest: input.digest.hex,
      variant: variants.joined(separator: ", "), crypto: input.cryptoMode(of: scenario).rawValue,
      seeds: seeds, cases: cases)
    about = scenario.about
    furtherSeeds = retest?.furtherSeeds
    settings = input.settings.filter { $0.key != "variant" }.map(\.argument)
    for item in cases { addScalingPoints(of: item, input) }
  }

  /// Adds the figures of a case to the curves of `scaling:`.
  mutating func addScalingPoints(of item: CaseReport, _ input: LoadedScenario) {
    guard let scenarioCase = input.cases.first(where: { $0.name == item.name }),
      let settings = scenarioCase.scenario.scaling, let position = scenarioCase.scalingPosition
    else { return }
    var source = input.source
    source.caseName = nil
    addScalingPoints(
      of: settings.laws.map { law in
        var curve = ScalingCurve(
          name: position.curve, against: settings.against, law: law, size: position.size, in: item)
        curve.replay = CommandLineText.shellLine(source.runArguments(seeds))
        return curve
      })
  }
}

extension ProtocolVariantChoice {
  /// The name in reports and result paths, such as `repaired,xavier=published`.
  package var text: String {
    ([base.rawValue] + operators.map { "\($0.name)=\($0.value.rawValue)" }).joined(separator: ",")
  }
}
