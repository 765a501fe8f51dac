import NocturneHost
import NocturneKit
import NocturneRunner

/// The folder into which `run` or `replay` writes a system's `RunExport`.
struct ExportFolder {
  let option: Option
  let path: String
  private let input: LoadedScenario
  private let arguments: ParsedArguments
  private let export: RunExport

  /// Checks, before the run, that the scenario gives one export and that the folder is free.
  init(_ option: Option, _ input: LoadedScenario, _ arguments: ParsedArguments) throws(RunFailure) {
    var path = arguments.stringValue(option) ?? ""
    while path.count > 1, path.hasSuffix("/") { path.removeLast() }
    self.option = option
    self.path = path
    self.input = input
    self.arguments = arguments
    let name = option.name
    func refuse(_ code: some DiagnosticCode, _ message: String, hint: String) -> RunFailure {
      .optionError(option, arguments, code, message, hint: hint)
    }
    let scenario = try input.requireSingleCase("run").scenario
    guard let export = input.system(of: scenario).variant(for: scenario).export, export.name == name
    else {
      throw refuse(
        OptionDiagnostic.idle,
        "the system '\(scenario.system)' has no \(name) to write in its variant "
          + "'\(scenario.variant.text)'", hint: "leave out '--\(name)'")
    }
    self.export = export
    guard input.seeds.count == 1 || arguments.command == .replay else {
      throw refuse(
        OptionDiagnostic.idle,
        "'--\(name)' needs one seed, but '\(input.reference)' runs \(input.seeds)",
        hint: "choose one with '--seed \(input.seeds.first)'")
    }
    let kind = FileSystem.kind(of: path, followsLink: false)
    guard kind == nil || kind == .folder && (try? FileSystem.entryNames(in: path)) == [] else {
      throw refuse(
        UsageDiagnostic.occupied, "'\(path)' exists, and is not an empty folder",
        hint: "'--\(name)' replaces nothing; name a new folder")
    }
    do { try AtomicFile.checkWritable(folder: path) } catch { throw .file(error) }
  }

  /// Runs the seed again, and writes the folder whole or not at all.
  func write(seed: UInt64? = nil) throws(RunFailure) {
    var request = RunRequest(
      seed: seed ?? input.seeds.first, crypto: input.cryptoMode(of: input.cases[0].scenario))
    request.until = arguments.uint64Value(.until)
    request.export = export
    switch try input.run(input.cases[0], request).exported {
    case .files(let files):
      unsafe rmdir(path)  // Safe: it borrows the path, and removes only an empty folder.
      do { try AtomicFile.writeFolder(files, to: path, existing: .refuse) } catch {
        throw .file(error)
      }
    case .unavailable(let reason, let hint):
      let failure = RunFailure.optionError(
        option, arguments, UsageDiagnostic.noExport, reason, hint: hint)
      throw .diagnostics(failure.diagnostics)
    case nil: preconditionFailure("the system has ignored the request for its export")
    }
  }
}
