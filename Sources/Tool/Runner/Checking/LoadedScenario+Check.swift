import NocturneKit
import NocturneDiagnostics

extension LoadedScenario {
  /// Loads one case again, with the overrides of its `check.with` and of `--bounds`.
  func loadForCheck(
    _ scenarioCase: ScenarioCase, _ options: CheckOptions, _ systems: Registry<SystemEntry>
  ) throws(RunFailure) -> LoadedScenario {
    let bounds = try overridesForBounds(options)
    let fileOverrides = (scenarioCase.scenario.check?.overrides ?? []).map {
      Setting(key: $0.name, value: $0.value)
    }
    var overrides = settings
    if scenarioCase.scenario.check == nil { overrides.append(Setting(key: "check", value: "{}")) }
    if !fileOverrides.isEmpty {
      // The caller's overrides win over `check.with`, so they are applied again.
      overrides += [Setting(key: "check.with", value: "{}")] + fileOverrides
      overrides += settings.filter { !$0.key.hasPrefix("check") }
    }
    func load(_ overrides: [Setting]) throws(RunFailure) -> LoadedScenario {
      if cases.count == 1, overrides + bounds == settings { return self }
      let selection = ScenarioSelection(
        reference, caseName: hasSingleCase ? nil : scenarioCase.name, settings: overrides + bounds)
      return try LoadedScenario(selection, systems, command: "check")
    }
    do throws(RunFailure) {
      var input = try load(overrides)
      input.sharesProgram = host != nil
      _ = try input.requireSingleCase("check")
      return input
    } catch {
      guard case .diagnostics(var diagnostics) = error else { throw error }
      // These overrides come from `--bounds` or `check.with`, so point the errors there.
      for (index, diagnostic) in diagnostics.enumerated() {
        func causedDiagnostic(_ setting: Setting) -> Bool {
          diagnostic.file == "--set \(setting.argument)"
        }
        if bounds.contains(where: causedDiagnostic) {
          throw invalidBoundError(options, diagnostic.message, hint: diagnostic.hint)
        }
        if let setting = fileOverrides.first(where: causedDiagnostic),
          let source = scenarioCase.location(of: ["check", "with", setting.key])
        {
          diagnostics[index].setSourceRange(to: source.range, in: source.text)
        }
      }
      throw .diagnostics(diagnostics)
    }
  }

  /// Converts `--bounds` to overrides of the fields under `check:`.
  private func overridesForBounds(_ options: CheckOptions) throws(RunFailure) -> [Setting] {
    let budgets = ["drop", "duplicate", "crash", "restart", "store"]
    let known = ["commands", "timers", "views"] + budgets
    let hint =
      "bounds: \(known.joined(separator: ", ")), each a count; '--set' changes others, such as n or clients.lanes"
    return try options.bounds.map { bound throws(RunFailure) in
      guard known.contains(bound.key), UInt(bound.value) != nil else {
        throw invalidBoundError(
          options, "'\(bound.argument)' is not a bound of a scenario", hint: hint)
      }
      if options.bounds.count(where: { $0.key == bound.key }) > 1 {
        throw invalidBoundError(options, "'\(bound.key)' is given twice", hint: hint)
      }
      let section = budgets.contains(bound.key) ? "check.budgets" : "check"
      return Setting(key: "\(section).\(bound.key)", value: bound.value)
    }
  }

  private func invalidBoundError(_ options: CheckOptions, _ message: String, hint: String?)
    -> RunFailure
  {
    .checkCommandError(
      [reference, "--bounds", options.boundsArgument], CheckDiagnostic.badBound, message,
      hint: hint)
  }
}
