import Cryptography
import Determinism
import Diagnostics
import Registration
import Reporting
import Scenarios

/// A scenario that is ready to run: its cases, and what the command line has chosen of them.
struct RunInput {
  /// What replay lines call it.
  let reference: String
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
  let settings: [Setting]
  /// The mode that takes the place of the scenario's, if one does.
  let crypto: CryptoMode?
  /// Whether signatures are ideal because many seeds are run and nobody chose a mode.
  let isIdealByDefault: Bool
  /// The text of which the command line was read, if that is a file.
  private let record: CommandLineText?
  /// What is worth knowing although the scenario runs.
  let warnings: [Finding]

  /// Reads the scenario that a word of the command line means.
  ///
  /// - Parameter more: Overrides besides those of the command line, which come after them.
  init(
    _ word: String, at position: Int, _ arguments: ParsedArguments, _ systems: [SystemEntry],
    with more: [Setting] = []
  ) throws(RunFailure) {
    let line =
      arguments.record ?? CommandLineText([arguments.command.rawValue] + arguments.operands)
    let place = arguments.record?.words.lastIndex(of: word) ?? position + 1
    record = arguments.record
    guard let found = ScenarioLocator.find(word) else {
      throw .findings([
        ScenarioLocator.missing(word, line, at: place)
      ])
    }
    reference = found.reference
    path = found.path
    settings = arguments.settings + Self.implied(arguments) + more
    let bytes: [UInt8]
    do throws(FileError) {
      // Of a file that is too large one byte too many is enough to say so.
      bytes = try FileSystem.beginning(of: path, bytes: ScenarioFile.mostBytes + 1)
    } catch {
      throw .file(error)
    }
    let file = ScenarioFile.load(
      SourceText(name: path, bytes: bytes),
      overrides: settings.map { Override(key: $0.key, value: $0.value) },
      only: arguments.text(.case), systems: systems.map(\.schema),
      readFile: ScenarioLocator.reader(beside: found.path))
    guard !file.findings.contains(where: { $0.severity == .error }) else {
      throw .findings(file.findings.map { arguments.record?.moved($0) ?? $0 })
    }
    if let name = arguments.text(.case), !file.caseNames.contains(name) {
      throw .findings([
        line.finding(
          RunFinding.unknownCase, at: place, "'\(word)' has no case '\(name)'",
          hint: DidYouMean.hint(for: name, among: file.caseNames, kind: "cases"))
      ])
    }
    warnings = file.findings
    digest = Hashing.blake2b(Array(file.canonicalText.utf8))
    cases = file.cases
    caseNames = file.caseNames
    let chosen = arguments.text(.crypto).flatMap(CryptoMode.init)
    let isSweep =
      arguments.command == .run && (arguments.seeds ?? file.cases[0].scenario.seeds).count > 1
    isIdealByDefault =
      isSweep && chosen == nil && !file.cases.contains(where: \.scenario.hasChosenCrypto)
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
    let line = record ?? CommandLineText([command, reference])
    let finding = line.finding(
      RunFinding.manyCases, at: line.words.count,
      "'\(reference)' has \(cases.count) cases: say which with --case",
      hint: cases.map(\.name).joined(separator: ", "))
    throw record == nil ? .usage([finding]) : .findings([finding])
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
