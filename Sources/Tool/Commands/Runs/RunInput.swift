import Cryptography
import Determinism
import Diagnostics
import Outcomes
import Registration
import Reporting
import Scenarios

/// A scenario that is ready to run: its cases, and what the command line has chosen of them.
struct RunInput {
  /// The texts and choices that it was read from.
  let source: ScenarioSource
  /// Its name in replay lines.
  var reference: String { source.reference }
  /// The seeds of the command line, or else of the scenario.
  let seeds: SeedRange
  /// The file's path.
  let path: String
  /// The chosen cases, at least one, in the order of the file.
  let cases: [ScenarioCase]
  /// Whether the file has one case only, so that its name need not be said.
  var isSingle: Bool { caseNames.count == 1 }
  /// The names of all cases of the file, in order.
  let caseNames: [String]
  /// The system under test.
  let system: SystemEntry
  /// The digest of the file with its overrides.
  let digest: Digest
  /// The overrides in the order of the command line.
  var settings: [Setting] { source.settings }
  /// The mode that takes the place of the scenario's, if one does.
  let crypto: CryptoMode?
  /// Whether signatures are ideal because many seeds are run and nobody chose a mode.
  let isIdealByDefault: Bool
  /// What is worth knowing although the scenario runs.
  let warnings: [Diagnostic]

  /// Reads the scenario that a word of the command line means.
  ///
  /// - Parameter more: Overrides besides those of the command line, which come after them.
  init(
    _ word: String, at position: Int, _ arguments: ParsedArguments, _ systems: [SystemEntry],
    with more: [Setting] = []
  ) throws(RunFailure) {
    let line = CommandLineText([arguments.command.rawValue] + arguments.operands)
    guard let path = ScenarioLocator.find(word) else {
      throw .diagnostics([ScenarioLocator.missing(word, line, at: position + 1)])
    }
    let bytes: [UInt8]
    do throws(FileError) {
      // Of a file that is too large one byte too many is enough to say so.
      bytes = try FileSystem.beginning(of: path, bytes: ScenarioFile.maxBytes + 1)
    } catch {
      throw .file(error)
    }
    let source = ScenarioSource(
      reference: word, text: bytes, settings: arguments.settings + Self.implied(arguments) + more,
      caseName: arguments.text(.case), crypto: arguments.text(.crypto))
    try self.init(
      source, path: path, seeds: arguments.seeds, isRun: arguments.command == .run, systems,
      readFile: ScenarioLocator.reader(beside: path))
    if let name = source.caseName, !caseNames.contains(name) {
      throw .diagnostics([
        line.diagnostic(
          RunDiagnostic.unknownCase, at: position + 1, "'\(word)' has no case '\(name)'",
          hint: DidYouMean.hint(for: name, among: caseNames, kind: "cases"))
      ])
    }
  }

  /// Reads the scenario of a stored plan. No file is opened: the folder only names the place in diagnostics.
  init(_ plan: RunPlan, in folder: String, _ systems: [SystemEntry]) throws(RunFailure) {
    let path = Path.join(folder, ResultFolder.recordFile)
    try self.init(plan.source, path: path, seeds: plan.outline.seeds, isRun: true, systems) {
      name in
      plan.source.tables.first { $0.name == name }.map { SourceText(name: path, bytes: $0.bytes) }
    }
    guard RunPlan(self) == plan else { throw .damaged(folder) }
  }

  private init(
    _ source: ScenarioSource, path: String, seeds: SeedRange?, isRun: Bool,
    _ systems: [SystemEntry],
    readFile: @escaping (String) -> SourceText?
  ) throws(RunFailure) {
    var complete = source
    let file = ScenarioFile.load(
      SourceText(name: path, bytes: source.text),
      overrides: source.settings.map { Override(key: $0.key, value: $0.value) },
      only: source.caseName, systems: systems.map(\.schema)
    ) { name in
      let table = readFile(name)
      if let table, !complete.tables.contains(where: { $0.name == name }) {
        complete.tables.append(.init(name: name, bytes: table.bytes))
      }
      return table
    }
    if file.diagnostics.hasErrors { throw .diagnostics(file.diagnostics) }
    (self.source, self.path) = (complete, path)
    let seeds = seeds ?? file.cases[0].scenario.seeds
    self.seeds = seeds
    warnings = file.diagnostics
    digest = Hashing.blake2b(Array(file.canonicalText.utf8))
    cases = file.cases
    caseNames = file.caseNames
    let chosen = source.crypto.flatMap(CryptoMode.init)
    isIdealByDefault =
      isRun && seeds.count > 1 && chosen == nil
      && !file.cases.contains(where: \.scenario.hasChosenCrypto)
    crypto = isIdealByDefault ? .ideal : chosen
    let name = cases[0].scenario.system
    guard let entry = systems.first(where: { $0.schema.name == name }) else {
      preconditionFailure("validation has let the unknown system '\(name)' through")
    }
    system = entry
  }

  /// Options that are short forms of an override.
  private static func implied(_ arguments: ParsedArguments) -> [Setting] {
    arguments.text(.variant).map { [Setting(key: "variant", value: $0)] } ?? []
  }

  /// The one case that a command looks at.
  func onlyCase(_ command: String) throws(RunFailure) -> ScenarioCase {
    if cases.count == 1 { return cases[0] }
    let line = CommandLineText([command, reference])
    let diagnostic = line.diagnostic(
      RunDiagnostic.manyCases, at: line.words.count,
      "'\(reference)' has \(cases.count) cases: say which with --case",
      hint: cases.map(\.name).joined(separator: ", "))
    throw .usage([diagnostic])
  }

  /// The mode in which a case runs.
  func mode(of scenario: Scenario) -> CryptoMode { crypto ?? scenario.crypto }

  /// What the command line has changed about the scenario, as result paths have it.
  var changes: [String] {
    (crypto.map { isIdealByDefault ? [] : ["crypto=\($0.rawValue)"] } ?? [])
      + settings.map(\.words)
  }

  /// The command that runs one seed of a case again.
  ///
  /// - Parameter more: Values besides those of the command line.
  func replayLine(
    _ case: ScenarioCase, seed: UInt64, with more: [Setting] = []
  ) -> String {
    var words = [Command.program, "replay", reference, "--seed", "\(seed)"]
    if !isSingle { words += ["--case", `case`.name] }
    if let crypto { words += ["--crypto", crypto.rawValue] }
    for setting in settings + more { words += ["--set", setting.words] }
    return ShellWord.line(words)
  }
}
