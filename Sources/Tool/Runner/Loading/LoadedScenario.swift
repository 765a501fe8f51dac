import NocturneKit
import NocturneReporting
import NocturneDiagnostics
import NocturneHost
import NocturneOutcomes

/// A loaded and validated scenario, with its selected cases and seeds.
package struct LoadedScenario: Sendable {
  /// The file contents and overrides that were loaded.
  package let source: ScenarioSource
  /// The scenario's name in replay commands.
  package var reference: String { source.reference }
  /// The selected seeds, by default those in the file.
  package internal(set) var seeds: SeedRange
  /// The violations of known bugs. Its runs go on after them.
  var known: [Symptom] = []
  /// Whether another scenario of the command uses the program of `--node`.
  package var sharesProgram = false
  package let path: String
  /// The chosen cases, at least one, in the order of the file.
  package let cases: [ScenarioCase]
  /// Whether the file has only one case, so that commands need no `--case`.
  package var hasSingleCase: Bool { caseNames.count == 1 }
  /// The names of all cases of the file, in order.
  package let caseNames: [String]
  let systems: Registry<SystemEntry>
  /// The digest of the file with its overrides.
  package let digest: Digest
  /// The overrides in the order of the command line.
  package var settings: [Setting] { source.settings }
  /// Overrides the scenario's signature mode, if set.
  package let crypto: CryptoMode?
  /// Whether simulated signatures replaced real ones automatically, to speed up a seed sweep.
  package let isIdealByDefault: Bool
  package let warnings: [Diagnostic]

  /// Finds and loads a scenario. `command` is the subcommand that diagnostics quote.
  package init(_ selection: ScenarioSelection, _ systems: Registry<SystemEntry>, command: String)
    throws(RunFailure)
  {
    let word = selection.scenario
    let line = CommandLineText([command, word])
    guard let path = ScenarioLocator.resolvePath(word) else {
      let (message, hint) = ScenarioLocator.explainMissing(word)
      throw line.inputError(RunDiagnostic.unknownScenario, at: 1, message, hint: hint)
    }
    let text: SourceText
    do { text = try ScenarioLocator.read(path) } catch { throw .file(error) }
    let source = ScenarioSource(
      reference: word, text: text.bytes, settings: selection.settings,
      caseName: selection.caseName, crypto: selection.crypto?.rawValue,
      checksSpecs: selection.checksSpecs)
    try self.init(
      source, text, seeds: selection.seeds, command: command, systems,
      readFile: ScenarioLocator.makeFileReader(beside: path))
    if let name = source.caseName, !caseNames.contains(name) {
      throw line.inputError(
        RunDiagnostic.unknownCase, at: 1, "'\(word)' has no case '\(name)'",
        hint: DidYouMean.hint(for: name, among: caseNames, kind: "cases"))
    }
    // A saved failure may be from a shipped case of a file that uses the program.
    if !unusedProgram.isEmpty, !["replay", "shrink"].contains(command),
      cases[0].scenario.bug == nil, cases[0].scenario.schedule == nil, !hasCaseWithProgram
    {
      throw line.inputError(
        ScenarioDiagnostic.unknownSystem, at: 1,
        "'\(word)' uses the shipped system '\(cases[0].scenario.system)', and not your program",
        hint: "write 'system: \(systems.names[0])', or leave out '--node'")
    }
    // A model check has its own Byzantine nodes, so it validates later.
    if command != "check" { try validateSpecs(command: command) }
  }

  /// Says so if no case of the command uses the program of `--node`. A pass would only seem to be
  /// about that program.
  var unusedProgram: [Requirement] {
    guard !CommandLineText.nodeOptions.isEmpty, host == nil, !sharesProgram else { return [] }
    let reason = "it uses the shipped system '\(cases[0].scenario.system)', and not your program"
    return [Requirement("--node", uncheckedBecause: reason)]
  }

  /// Whether any case of the file uses the program of `--node`, selected or not.
  package var hasCaseWithProgram: Bool {
    var whole = source
    whole.caseName = nil
    return (try? LoadedScenario(stored: whole, path: path, seeds: seeds, systems))?.host != nil
  }

  /// Loads a stored scenario. No file is opened: `path` appears only in diagnostics.
  package init(
    stored source: ScenarioSource, path: String, seeds: SeedRange, _ systems: Registry<SystemEntry>,
    command: String = "run"
  ) throws(RunFailure) {
    let text = SourceText(name: path, bytes: source.text)
    try self.init(source, text, seeds: seeds, command: command, systems) { name in
      source.tables.first { $0.name == name }.map { SourceText(name: path, bytes: $0.bytes) }
    }
  }

  private init(
    _ source: ScenarioSource, _ text: SourceText, seeds: SeedRange?, command: String,
    _ systems: Registry<SystemEntry>, readFile: @escaping (String) -> SourceText?
  ) throws(RunFailure) {
    let path = text.name
    var complete = source
    let (file, notes) = try source.loadCases(path: path) { settings, subset in
      ScenarioFile.load(
        text,
        overrides: settings.map { CommandLineOverride(key: $0.key, value: $0.value) },
        only: source.caseName, subset: subset,
        validatesDraws: command != "replay" && seeds?.count != 1, systems: systems.schemas
      ) { name in
        let table = readFile(name)
        if let table, !complete.tables.contains(where: { $0.name == name }) {
          complete.tables.append(.init(name: name, bytes: table.bytes))
        }
        return table
      }
    }
    self.source = complete
    self.path = path
    let seeds = seeds ?? file.cases[0].scenario.seeds
    self.seeds = seeds
    warnings = file.diagnostics + notes
    let schemas = file.cases.map(\.scenario.system).withoutDuplicates.compactMap {
      systems[named: $0]?.schema
    }
    let text = file.canonicalText + (file.cases.first?.scenario.disks?.digest ?? "")
    digest = Hashing.blake2b(Array(text.utf8) + schemas.flatMap(\.hello))
    cases = file.cases
    caseNames = file.caseNames
    let chosen = source.crypto.flatMap(CryptoMode.init)
    isIdealByDefault =
      (["hunt", "capacity"].contains(command) || command == "run" && seeds.count > 1)
      && chosen == nil
      && !file.cases.contains(where: \.scenario.hasChosenCrypto)
      && schemas.contains(where: \.usesCryptography)
    crypto = isIdealByDefault ? .ideal : chosen
    self.systems = systems
  }

  /// The system of a case, with all its variants. Cases may differ in both.
  package func system(of scenario: Scenario) -> SystemEntry {
    source.checksSpecs ? plainSystem(of: scenario).checkingSpecs() : plainSystem(of: scenario)
  }

  /// The same, without the modules of `--spec`.
  func plainSystem(of scenario: Scenario) -> SystemEntry {
    guard let entry = systems[named: scenario.system] else {
      preconditionFailure("validation has let the unknown system '\(scenario.system)' through")
    }
    return entry
  }

  /// Returns the selected case. Throws if there are several.
  package func requireSingleCase(_ command: String) throws(RunFailure) -> ScenarioCase {
    if cases.count == 1 { return cases[0] }
    throw CommandLineText([command, reference]).usageError(
      RunDiagnostic.manyCases, at: 2,
      "'\(reference)' has \(cases.count) cases: choose one with --case",
      hint: cases.map(\.name).joined(separator: ", "))
  }

  /// The description or the formula of a property; empty if it has none.
  func meaning(of property: String, in scenarioCase: ScenarioCase) -> String {
    let scenario = scenarioCase.scenario
    return system(of: scenario).describe(property, scenario.formulas)?.meaning ?? ""
  }

  package func cryptoMode(of scenario: Scenario) -> CryptoMode { crypto ?? scenario.crypto }

  /// The overrides, as they appear in result paths.
  package var changes: [String] {
    (crypto.map { isIdealByDefault ? [] : ["crypto=\($0.rawValue)"] } ?? [])
      + (source.checksSpecs ? ["spec"] : []) + settings.map(\.argument)
  }

  /// The command that replays one seed of a case. `more` holds additional overrides.
  package func replayCommand(
    _ case: ScenarioCase, seed: UInt64?, with more: [Setting] = []
  ) -> String {
    var words = ["replay", reference]
    if let seed { words += ["--seed", "\(seed)"] }
    if !hasSingleCase { words += ["--case", `case`.name] }
    if let crypto { words += ["--crypto", crypto.rawValue] }
    if source.checksSpecs { words.append("--spec") }
    for setting in settings + more { words += ["--set", setting.argument] }
    return CommandLineText.shellLine(words)
  }
}
