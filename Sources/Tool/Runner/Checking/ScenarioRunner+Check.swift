import NocturneKit
import NocturneDiagnostics
import NocturneOutcomes
import NocturneReporting

/// The error of a check whose expectations are unmet or undecided.
public struct UnmetCheck: Error, CustomStringConvertible {
  /// One record for each case, including those that passed.
  public let records: [ModelCheckResult]
  /// The verdicts, a counterexample, and the command that reproduces it.
  public let description: String
}

extension ScenarioRunner {
  /// Model checks a model or a scenario, as `nocturne check` does. It writes no results.
  ///
  /// Without a case, all cases of the scenario are checked.
  ///
  /// - Returns: One record for each case.
  /// - Throws: ``UnmetCheck`` unless every expectation is met; ``RunFailure`` for bad input.
  @discardableResult
  public func check(
    _ modelOrScenario: String, case caseName: String? = nil,
    set overrides: KeyValuePairs<String, String> = [:], options: CheckOptions = .init()
  ) throws -> [ModelCheckResult] {
    let jobs = try makeCheckJobs(
      modelOrScenario, caseName: caseName, overrides: overrides.map { Setting(key: $0, value: $1) },
      options)
    if !jobs.warnings.isEmpty { onWarnings(jobs.warnings) }
    let documents = try jobs.map { job in
      try job.reportingTraps { () throws(RunFailure) in
        try job.search(onStates: { progress?(UInt64($0), 0) }).document
      }
    }
    let records = documents.map(\.record)
    if records.allSatisfy({ $0.outcome == .met }) { return records }
    throw UnmetCheck(records: records, description: CheckSummary(documents).text)
  }

  /// Loads and validates every case, so that bad input is refused before the first search.
  ///
  /// `singleCaseOption` names a given option that applies to one case only.
  package func makeCheckJobs(
    _ name: String, caseName: String?, overrides: [Setting], _ options: CheckOptions,
    singleCaseOption: String? = nil
  ) throws(RunFailure) -> [CheckJob] {
    if let model = models[named: name] {
      try refuseScenarioOptions(forModel: name, caseName, overrides, options)
      return [try CheckJob(ModelCheckTarget(model, options), options)]
    }
    guard ScenarioLocator.resolvePath(name) != nil || !ScenarioLocator.paths(named: name).isEmpty
    else {
      if let module = SpecLibrary.checkedModule(spelled: name) {
        throw .checkInputError(
          [name], CheckDiagnostic.unknownSubject, "'\(module)' is a TLA+ module",
          hint: "check it with 'nocturne spec check \(module)'")
      }
      let known = models.names + ScenarioLocator.names
      throw .checkInputError(
        [name], CheckDiagnostic.unknownSubject, "there is no model and no scenario '\(name)'",
        hint: DidYouMean.hint(for: name, among: known, kind: "models and scenarios"))
    }
    let variant = options.variant.map { [Setting(key: "variant", value: $0)] } ?? []
    let input = try LoadedScenario(
      ScenarioSelection(name, caseName: caseName, settings: overrides + variant), systems,
      command: "check")
    if input.cases.count > 1, let option = singleCaseOption ?? options.checkpoint?.optionName {
      throw .checkCommandError(
        [name, "--\(option)"], RunDiagnostic.manyCases,
        "'--\(option)' needs a single case, but '\(name)' has \(input.cases.count)",
        hint: "choose one with --case: " + input.cases.map(\.name).joined(separator: ", "))
    }
    let loaded = try input.cases.map { scenarioCase throws(RunFailure) in
      try input.loadForCheck(scenarioCase, options, systems)
    }
    let cases = loaded.map { $0.cases[0] }
    let known = options.properties.filter(cases.flatMap(\.scenario.properties).contains)
    let fields = cases.map {
      $0.settings.filter { !["expect", "paper", "scaling"].contains(where: $0.name.hasPrefix) }
    }
    var warnings = input.warnings.filter { $0.code == RunDiagnostic.otherVariant.rawValue }
    var planned: [(ScenarioCheckTarget, CheckOptions)] = []
    for (index, current) in cases.enumerated() {
      var own = options
      // A property that no case has is kept, so that the subject refuses it.
      for absent in known where !current.scenario.properties.contains(absent) {
        own.properties.removeAll { $0 == absent }
        warnings += .noEffect(
          [name], "case '\(current.name)' is skipped for '\(absent)': not listed")
      }
      if own.properties.isEmpty, !options.properties.isEmpty { continue }
      let hasOverrides = input.cases[index].scenario.check?.overrides.isEmpty == false
      if hasOverrides, let first = fields[..<index].firstIndex(of: fields[index]) {
        warnings += .noEffect(
          [input.reference], "cases '\(cases[first].name)' and '\(current.name)' are identical",
          hint: "'check.with' overrides a case's 'set'; set 'check.with.FIELD' in the case")
      }
      planned.append((try ScenarioCheckTarget(loaded[index], overrides: overrides, own), own))
    }
    planned[0].0.warnings += warnings
    return try planned.map(CheckJob.init)
  }

  private func refuseScenarioOptions(
    forModel name: String, _ caseName: String?, _ overrides: [Setting], _ options: CheckOptions
  ) throws(RunFailure) {
    guard caseName == nil, overrides.isEmpty else {
      throw .checkCommandError(
        [name], RunDiagnostic.unknownCase, "a model has no fields or cases",
        hint: "choose its bounds or its variant")
    }
    if options.checksSpecs {
      throw .checkInputError(
        [name, "--spec"], RunDiagnostic.noMapping,
        "the model '\(name)' has no refinement mapping",
        hint: "'--spec' checks the steps of a scenario's nodes")
    }
  }
}
