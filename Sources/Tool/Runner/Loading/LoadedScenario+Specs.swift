import NocturneHost
import NocturneKit
import NocturneOutcomes

extension SystemEntry {
  /// The hint for a `--property` that is not among the `known` ones.
  func hint(forUnknownProperty name: String, among known: [String]) -> String {
    if schema.tuning.lemmas.contains(name) {
      return "only a hunt checks it by default; use 'hunt', or list it under 'properties:'"
    }
    return schema.specProperties.contains(name)
      ? "add '--spec' to check the steps against this module"
      : DidYouMean.hint(for: name, among: known, kind: "properties")
  }
}

extension LoadedScenario {
  /// The number of seeds whose random draws a mapping may refuse before the whole case is refused.
  private static let maxRefusedSeeds = 20

  /// The texts of the modules against which the cases are checked, as in `SpecResult.texts`.
  var specTexts: [String] {
    SpecLibrary.origins(of: checkedSpecs.flatMap(\.files)).withoutDuplicates
  }

  private var checkedSpecs: [SpecBinding] {
    cases.flatMap { system(of: $0.scenario).checkedSpecs(for: $0.scenario) }
  }

  /// Throws if the user has edited a copy of a checked module, and another text would be used.
  ///
  /// A copy beside the scenario cannot count, because a saved failure is in another folder.
  func refuseUnusedCopies(of specs: [SpecBinding]) throws(RunFailure) {
    let used = specs.flatMap(\.files)
    if used.isEmpty { return }
    let copies = UnusedCopies(besides: SpecCopies(), alsoIn: [Path.parent(of: path)])
    if let error = copies.error(beside: used) ?? copies.errorInConfigurations(beside: used) {
      throw .diagnostics([error])
    }
  }

  /// Throws if a case is to be checked against modules, but none covers it or one has an error.
  func validateSpecs(command: String) throws(RunFailure) {
    try refuseUnusedCopies(of: checkedSpecs)
    for scenarioCase in cases {
      let system = system(of: scenarioCase.scenario)
      // A module that has only an expectation may refuse the case. It is then unchecked.
      let listed = system.checkedSpecs(for: scenarioCase.scenario, expectations: [])
      if !system.checksSpecs, listed.isEmpty { continue }
      var refusal: RunFailure?
      var isCovered = false
      for seed in seeds.first..<seeds.first + UInt64(min(seeds.count, Self.maxRefusedSeeds)) {
        // The run reports an invalid draw.
        guard let drawn = try? scenarioCase.samplingRandomFields(seed: seed) else { break }
        do throws(RunFailure) {
          _ = try prepareSpecs(of: system, drawn.scenario, scenarioCase.name, command: command)
          isCovered = true
        } catch {
          // Another draw excuses a mapping's refusal, but not a false assumption.
          if error.diagnostics.first?.code != RunDiagnostic.noMapping.rawValue { throw error }
          refusal = error
        }
        if drawn.drawn.isEmpty { break }
      }
      if let refusal, !isCovered { throw refusal }
    }
  }

  /// Compiles the modules that a case is checked against.
  ///
  /// - Returns: One empty result per module, with the reason if its mapping refuses the case.
  /// - Throws: If no mapping covers the case, a listed one does not, or a module has an error.
  func prepareSpecs(
    of system: SystemEntry, _ scenario: Scenario, _ caseName: String, command: String,
    expectations: [ScenarioExpectation]? = nil, adversary: NodeSet = NodeSet()
  ) throws(RunFailure) -> [SpecResult] {
    let specs: [(name: String, refusal: String?)]
    let bindings = system.checkedSpecs(for: scenario, expectations: expectations)
    do {
      specs = try system.prepare(bindings, for: scenario, adversary: adversary)
    } catch {
      throw .diagnostics(error.diagnostics)
    }
    let refusesListed = specs.contains {
      $0.refusal != nil && scenario.properties.contains(SpecResult.propertyPrefix + $0.name)
    }
    if !refusesListed, specs.contains(where: { $0.refusal == nil }) {
      return specs.map { SpecResult($0.name, refusal: $0.refusal) }
    }
    let subject = (hasSingleCase ? "" : "case '\(caseName)' of ") + "'\(reference)'"
    let variant =
      system.otherVariants.isEmpty ? "" : "the variant '\(scenario.variant.base.rawValue)' of "
    let reasons =
      specs.isEmpty
      ? ["\(variant)the system '\(scenario.system)' has no refinement mapping"]
      : specs.compactMap { spec in spec.refusal.map { "\(spec.name): \($0)" } }
    throw CommandLineText([command, reference, "--spec"]).inputError(
      RunDiagnostic.noMapping, at: 2,
      "the steps of \(subject) cannot be checked: " + reasons.joined(separator: "; "),
      hint: "leave out '--spec'" + (cases.count > 1 ? ", or choose another case with --case" : ""))
  }
}
