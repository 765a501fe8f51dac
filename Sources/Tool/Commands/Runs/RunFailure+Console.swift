import NocturneDiagnostics
import NocturneHost
import NocturneOutcomes
import NocturneReporting
import NocturneRunner

extension RunFailure {
  /// A usage error that points to the value of `option`.
  static func optionError(
    _ option: Option, _ arguments: ParsedArguments, _ code: some DiagnosticCode, _ message: String,
    hint: String
  ) -> RunFailure {
    let value = arguments.stringValue(option).map { [$0] } ?? []
    let words = [arguments.command.rawValue] + arguments.operands + ["--\(option.name)"] + value
    return CommandLineText(words).usageError(code, at: words.count - 1, message, hint: hint)
  }

  /// Prints the error, also as JSON under `--json`, and returns the exit code.
  func printError(_ arguments: ParsedArguments, _ console: any Console) -> ExitCode {
    let (exit, diagnostics) = record(arguments, console)
    if arguments.has(.json) {
      let command = arguments.command.rawValue
      console.writeLine(
        JSONObject().output(of: command, exit: exit.rawValue, diagnostics: diagnostics))
    }
    return exit
  }

  /// Prints the error to standard error, and records it among the command's results.
  func record(_ arguments: ParsedArguments, _ console: any Console) -> (
    exit: ExitCode, diagnostics: [Diagnostic]
  ) {
    let printed = writeDiagnostics(console)
    // The work of another version stays as it is, and cannot pass until that version finishes it.
    if printed.diagnostics.first?.code != StoredResultDiagnostic.otherVersion.rawValue {
      UnfinishedCommand(arguments)?.fail(description, printed.exit)
    }
    return printed
  }

  /// Prints the error to standard error.
  func writeDiagnostics(_ console: any Console) -> (exit: ExitCode, diagnostics: [Diagnostic]) {
    if case .file(let error) = self {
      return (Command.printFileError(error, console), [error.diagnostic])
    }
    console.writeError(description)
    return (exit, diagnostics)
  }

  package var exit: ExitCode {
    switch self {
    case .diagnostics, .step: .badInput
    case .usage: .usage
    case .trap(let trap): trap.child.map(ExitCode.init) ?? .unmet
    case .childFailed(let failure): ExitCode(failure)
    case .searchTrap, .nothingToShrink: .unmet
    case .file, .storage: .inputOutput
    case .secondProcess, .internalFault: .internalFault
    }
  }
}

extension FileError {
  var diagnostic: Diagnostic {
    Diagnostic(
      file: path, position: SourcePosition(line: 1, column: 1), code: UsageDiagnostic.fileSystem,
      message: "cannot \(action) it: \(reason)")
  }
}
