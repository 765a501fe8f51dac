import NocturneKit
import NocturneModelChecking
import NocturneDiagnostics
import NocturneOutcomes

/// One case of a scenario, with the overrides of its `check:` section applied.
package struct ScenarioCheckTarget: CheckTarget, Sendable {
  package let input: LoadedScenario
  package let arguments: [String]
  /// The command that hunts in the same case; nil if it follows a schedule.
  package let huntCommand: String?
  package private(set) var properties: [String] = []
  package let reductions: [CheckSettings.Reduction]
  package var warnings: [Diagnostic]
  private let check: CheckSettings
  private let usesSets: ModelCheckRequest.SetSearchUse
  private let settings: [String]
  /// The expected counts that do not apply, because an option changed the search.
  private var skippedFigures: [String] = []
  /// The properties of the modules whose mappings cover the scenario.
  private var specProperties: [String] = []
  /// Those that `--spec` or `properties:` asks for. The others only have an expectation.
  private var leadingSpecs: [String] = []
  /// The properties that `--property` names.
  private let chosenProperties: [String]
  /// The modules that are not checked, each with the reason.
  private var skippedSpecs: [SpecResult] = []

  /// Set if the search runs only a ledger's application.
  private let assumed: AssumedConsensus?

  private var scenario: Scenario { input.cases[0].scenario }
  private var system: SystemEntry { input.system(of: scenario).variant(for: scenario) }

  /// - Parameter input: The case, from `LoadedScenario.loadForCheck`.
  /// - Parameter overrides: The caller's own overrides, which `input` already includes.
  init(_ input: LoadedScenario, overrides: [Setting], _ options: CheckOptions) throws(RunFailure) {
    let scenarioCase = input.cases[0]
    guard let check = scenarioCase.scenario.check else {
      preconditionFailure("loadForCheck adds a 'check:' section")
    }
    var arguments = [input.reference] + (input.hasSingleCase ? [] : ["--case", scenarioCase.name])
    let hunted =
      overrides.filter { !$0.key.hasPrefix("check") }.flatMap { ["--set", $0.argument] }
      + (options.variant.map { ["--variant", $0] } ?? [])
    huntCommand =
      scenarioCase.scenario.schedule == nil
      ? CommandLineText.shellLine(["hunt"] + arguments + hunted) : nil
    if !options.bounds.isEmpty { arguments += ["--bounds", options.boundsArgument] }
    arguments += overrides.flatMap { ["--set", $0.argument] }
    if let variant = options.variant { arguments += ["--variant", variant] }
    if options.checksSpecs { arguments.append("--spec") }
    let ignored = scenarioCase.diagnoseFieldsIgnored(by: check, overrides: overrides)
    if ignored.hasErrors { throw .diagnostics(ignored) }
    assumed =
      check.consensus == .assumed
      ? input.system(of: scenarioCase.scenario).consensusNames.map(AssumedConsensus.init) : nil
    if let subject = assumed?.obstacle(scenarioCase.scenario, check, options) {
      throw AssumedConsensus.refusal(of: subject, arguments)
    }
    self.input = input
    self.check = check
    self.arguments = arguments
    warnings = input.warnings + ignored + (assumed?.warnings(check, arguments) ?? [])
    chosenProperties = options.properties
    settings = overrides.map(\.argument) + (options.variant.map { ["variant \($0)"] } ?? [])
    reductions = options.reductions?.strongest ?? check.reduction.map { [$0] } ?? []
    // An expected count or length is that of the plain search.
    let expectsOnlyVerdicts = check.expectations.allSatisfy {
      if case .verdict(_, nil) = $0.content { true } else { false }
    }
    let mayChoose =
      options.reductions == nil && reductions.isEmpty && options.optionAgainstSets == nil
      && expectsOnlyVerdicts
    usesSets = reductions == [.sets] ? .always : mayChoose ? .ifLarge : .never
    if usesSets == .always, let option = options.optionAgainstSets {
      throw .checkCommandError(
        [input.reference, "--\(option)"], CheckDiagnostic.unsupportedReduction,
        "the set search does not support '--\(option)'", hint: "add '--reduce none'")
    }
    if reductions == [.symmetry], check.symmetry.isEmpty {
      throw .checkCommandError(
        [input.reference, "--reduce", reductions.argument], CheckDiagnostic.unsupportedReduction,
        "'\(input.reference)' lists no interchangeable nodes",
        hint: "list them under 'check:', as in 'symmetry: [replicas 1..3]'")
    }
    if assumed == nil { try chooseSpecs(options) }
    properties = try chooseProperties(options)
    if !options.ignoresExpectations { try validateExpectations(options) }
  }

  /// Compiles the modules against which the steps are checked.
  private mutating func chooseSpecs(_ options: CheckOptions) throws(RunFailure) {
    let entry =
      options.checksSpecs ? input.system(of: scenario).checkingSpecs() : input.system(of: scenario)
    var specs: [SpecResult] = []
    leadingSpecs = entry.checkedSpecs(for: scenario, expectations: []).map(\.property)
    let isSaved = options.checkpoint != nil || options.spillFolder != nil
    let expectations = options.ignoresExpectations || isSaved ? [] : check.expectations
    let checked = entry.checkedSpecs(for: scenario, expectations: expectations)
    try input.refuseUnusedCopies(of: checked)
    if entry.checksSpecs || !checked.isEmpty {
      specs = try input.prepareSpecs(
        of: entry, scenario, input.cases[0].name, command: "check", expectations: expectations,
        adversary: check.byzantine.nodes)
    }
    specProperties = specs.filter(\.refusals.isEmpty).map(\.property)
    skippedSpecs = specs.filter { !$0.refusals.isEmpty }
    let expected = check.expectations.map(\.subject)
    if let refused = skippedSpecs.first(where: { expected.contains($0.property) }) {
      throw .checkInputError(
        arguments, RunDiagnostic.noMapping,
        "'check.expect' names '\(refused.property)', but \(refused.refusals[0])",
        hint: "remove it from 'check.expect'")
    }
    if !specs.isEmpty, isSaved {
      throw .checkCommandError(
        arguments, CheckDiagnostic.unsupportedField,
        "a search that checks steps cannot be saved or spilled",
        hint: "leave out '--checkpoint', '--resume' and '--spill'")
    }
  }

  /// The properties that `--property` can name.
  private var knownProperties: [String] {
    scenario.properties.filter {
      !(system.schema.specProperties + (assumed?.names ?? [])).contains($0)
    } + specProperties
  }

  /// Reports each entry of `check.expect` that this search would skip.
  private mutating func validateExpectations(_ options: CheckOptions) throws(RunFailure) {
    for expectation in check.expectations {
      let name = expectation.subject
      if case .figure = expectation.content {
        let lacksDepth = name == "depth" && options.search != .bfs
        // The counts of a search that checks steps include the mapping's history.
        let onlyChecksSteps = !properties.isEmpty && properties.allSatisfy(specProperties.contains)
        guard lacksDepth || onlyChecksSteps || reductions.first != check.reduction else { continue }
        skippedFigures.append(name)
      } else if !system.schema.specProperties.contains(name), !scenario.properties.contains(name) {
        let text = "'check.expect' names '\(name)', which is not under 'properties'"
        throw .checkInputError(arguments, RunDiagnostic.unknownProperty, text, hint: "add it there")
      }
    }
  }

  /// Returns the properties to check. By default, these are all of the scenario.
  private func chooseProperties(_ options: CheckOptions) throws(RunFailure) -> [String] {
    if let name = options.properties.first(where: { !knownProperties.contains($0) }) {
      throw .checkInputError(
        arguments + ["--property", name], RunDiagnostic.unknownProperty,
        "'\(input.reference)' checks no property '\(name)'",
        hint: skippedSpecs.first { $0.property == name && $0.isRefused }?.refusals[0]
          ?? system.hint(forUnknownProperty: name, among: knownProperties))
    }
    if !options.properties.isEmpty {
      guard options.checksSpecs, !options.properties.contains(where: specProperties.contains) else {
        return options.properties
      }
      throw .checkInputError(
        arguments, ScenarioDiagnostic.noEffect,
        "'--spec' would check no step, because '--property' names no module",
        hint: "add '--property \(specProperties[0])', or leave out '--spec'")
    }
    // The modules come first, so that reports show the wrong step and not the later damage.
    let leading = specProperties.filter(leadingSpecs.contains)
    return leading + knownProperties.filter { !leading.contains($0) }
  }

  package func configure(_ request: inout ModelCheckRequest) {
    request.variant = scenario.variant.base.rawValue
    request.usesSets = usesSets
    request.options.limits.states = Int(clamping: check.limits.states)
    request.options.limits.bytes = Int(clamping: check.limits.memory)
    request.options.subject += " (\(input.digest.hex))"
    request.expectedViolations = check.expectations.filter { $0.verdicts == [.violated] }.map(
      \.subject)
    // A further duplicate could exercise the property.
    request.keepsToDuplicateBudget = check.expectations.contains { $0.verdicts == [.vacuous] }
    // An expected state count needs the whole state space.
    request.options.stopsAtViolation = check.expectations.allSatisfy { $0.verdicts != nil }
    request.skipsLivenessAfterViolation = check.expectations.allSatisfy {
      $0.verdicts?.contains(.violated) == false
    }
  }

  package func search(_ request: ModelCheckRequest) throws(ModelCheckError) -> CheckOutcome {
    try system.explore(scenario, check, request)
  }

  package func startWalk() throws(ModelCheckError) -> any SteppableModel {
    if assumed != nil {
      throw .unsupported(
        "check.consensus", "a walk needs the replicas", hint: AssumedConsensus.hint)
    }
    return try system.walk(scenario, check, properties.filter { !specProperties.contains($0) })
  }

  package func addNameAndSettings(_ record: inout ModelCheckResult) {
    record.model = scenario.name
    record.variant = scenario.variant.base.rawValue
    record.caseName = input.hasSingleCase ? nil : input.cases[0].name
    record.settings = settings
    record.parameters = scenario.writtenParameters.map { ($0.name, $0.value) }
    record.stake = scenario.cluster.stake
    let named = chosenProperties + scenario.namedProperties
    for index in record.properties.indices {
      record.properties[index].isNamed = named.contains(record.properties[index].name)
    }
    if scenario.properties.isEmpty, record.properties.isEmpty, check.expectations.isEmpty {
      let reason = "it checks no property; add one under 'formulas:'"
      record.gaps.append(Requirement("a property", uncheckedBecause: reason))
    }
    record.gaps += input.unusedProgram
    record.checksOnlySafety = CaseAccount(record).checksOnlySafety {
      system.demand(scenario, $0).isProgress
    }
    if let assumed { return assumed.addScope(of: scenario, check, to: &record) }
    record.faultScope = scenario.faultScope(of: check)
    if record.coversAnyDelivery {
      // A message that the prefix has delivered does not come again.
      record.faultScope.untried.removeAll {
        $0 == "loss" || $0 == "duplication" && check.prefix.isEmpty
      }
    }
    record.addLimits(scenario.unexploredFaults(in: check, reached: record.withheld))
    let stalls = record.properties.filter { $0.verdict == .violated && $0.example?.stem != nil }
    if scenario.faultModel.links == .fairLossy,
      stalls.contains(where: {
        $0.example?.steps.contains { $0.action?.hasPrefix("drop ") == true } == true
      }
      )
    {
      record.faultScope.causeOfStall = "This run loses a message. " + FaultScope.reliableLinksHint
    }
    if !stalls.isEmpty, record.faultScope.beyond.contains(where: { $0.contains("dead") }) {
      record.faultScope.causeOfStall =
        "The budgets leave more nodes dead than the model allows. Raise 'restart', or lower 'crash'."
    }
    record.specs += skippedSpecs
    let account = record.isComplete ? CaseAccount(record) : CaseAccount()
    var demands = scenario.demandsOnSearch(check)
    demands.requiresModules = chosenProperties.isEmpty
    record.gaps += account.gaps(against: demands)
  }

  /// Adds `check.expect` to the record. Trace lengths are compared only if they are the shortest.
  package func addExpectations(to record: inout ModelCheckResult) {
    func skip(_ name: String) {
      let reason = "'check.expect.\(name)' needs another search; '--no-expect' leaves it out"
      record.gaps.append(Requirement(name, uncheckedBecause: reason))
    }
    for expectation in check.expectations {
      switch expectation.content {
      case .absence: continue  // A search has no roles.
      case .verdict(let verdicts, let steps):
        guard
          let index = record.properties.firstIndex(where: { $0.name == expectation.subject })
        else {
          if chosenProperties.isEmpty { skip(expectation.subject) }
          continue
        }
        if record.specs.contains(where: { $0.hasError && $0.property == expectation.subject }) {
          record.properties[index].premise = "an error in the module meets no expectation"
          continue
        }
        let verdict = record.properties[index].verdict
        record.properties[index].expected = verdicts.contains(verdict) ? verdict : verdicts.first
        guard let steps, let example = record.properties[index].example else { continue }
        if record.hasShortestTraces {
          record.recordMetricCheck("\(expectation.subject).steps", steps, of: example.steps.count)
        } else {
          skip("\(expectation.subject).steps")
        }
      case .figure(_, let bound):
        if skippedFigures.contains(expectation.subject) {
          if chosenProperties.isEmpty { skip(expectation.subject) }
          continue
        }
        let counts = record.counts
        let value =
          switch expectation.subject {
          case "distinct": counts.distinct
          case "generated": counts.generated
          case "depth": counts.depth
          default: counts.deadlocks
          }
        record.recordMetricCheck(expectation.subject, bound, of: record.isComplete ? value : nil)
      }
    }
  }
}
