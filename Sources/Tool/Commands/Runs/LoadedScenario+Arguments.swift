import NocturneOutcomes
import NocturneKit
import NocturneHost
import NocturneReporting
import NocturneRunner

extension ParsedArguments {
  /// Combines a scenario's name with the case, seeds and overrides on this command line.
  func scenarioSelection(_ scenario: String) -> ScenarioSelection {
    let variant = stringValue(.variant).map { [Setting(key: "variant", value: $0)] } ?? []
    var selection = ScenarioSelection(
      scenario, caseName: stringValue(.case), settings: settings + variant,
      crypto: stringValue(.crypto).flatMap(CryptoMode.init), seeds: seeds)
    selection.checksSpecs = has(.spec)
    return selection
  }
}

extension LoadedScenario {
  init(
    _ word: String, _ arguments: ParsedArguments, _ systems: Registry<SystemEntry>
  ) throws(RunFailure) {
    var selection = arguments.scenarioSelection(word)
    var input = try LoadedScenario(selection, systems, command: arguments.command.rawValue)
    // Nobody could verify exported files with ideal signatures.
    if !arguments.exports.isEmpty, input.cryptoMode(of: input.cases[0].scenario) == .ideal {
      selection.crypto = .memo
      input = try LoadedScenario(selection, systems, command: arguments.command.rawValue)
    }
    self = input
  }

  /// Loads the scenario of a stored plan, and verifies that it gives the same plan.
  ///
  /// Another version may have other digests of scenarios, so only its cases are compared.
  init(
    _ plan: RunPlan, in folder: String, _ systems: Registry<SystemEntry>, command: String = "run",
    otherVersion: String? = nil
  ) throws(RunFailure) {
    let path = Path.join(folder, ResultFolder.recordFile)
    do {
      try self.init(
        stored: plan.source, path: path, seeds: plan.outline.seeds, systems, command: command)
    } catch {
      guard let otherVersion, case .diagnostics(let reasons) = error else { throw error }
      let advice = RunFailure.otherVersionError(
        folder, "Nocturne \(otherVersion) made this result, and its scenario does not load here",
        hint: "use Nocturne \(otherVersion), or correct the scenario's own file and run that")
      throw .diagnostics(reasons + advice.diagnostics)
    }
    var own = RunPlan(self)
    own.outline.furtherSeeds = plan.outline.furtherSeeds
    if otherVersion == nil ? own == plan : cases.count == plan.caseCount { return }
    guard host != nil else { throw .damagedResultError(folder) }
    throw .storedResultError(
      folder, "the result was made with another program, or with other '--disks'",
      hint: "give the same '--node', '--role' and '--disks' as the command that made it")
  }
}

extension ParsedArguments {
  /// A command line for another command, with the same scenario, case and overrides.
  func sameScenario(for command: Command, reference: String? = nil, _ more: [String]) -> String {
    let kept =
      [Option.case, .variant, .crypto, .spec].flatMap(words)
      + settings.flatMap { ["--set", $0.argument] }
    return CommandLineText.shellLine([command.rawValue, reference ?? operands[0]] + kept + more)
  }
}
