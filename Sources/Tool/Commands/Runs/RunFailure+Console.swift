import Diagnostics
import Host
import Outcomes
import Runner

extension RunFailure {
  /// A usage error that points to the value of `option`.
  static func option(
    _ option: Option, _ arguments: ParsedArguments, _ code: some DiagnosticCode, _ message: String,
    hint: String
  ) -> RunFailure {
    let value = arguments.text(option).map { [$0] } ?? []
    let words = [arguments.command.rawValue] + arguments.operands + ["--\(option.name)"] + value
    return .usage([
      CommandLineText(words).diagnostic(code, at: words.count - 1, message, hint: hint)
    ])
  }

  /// Prints the error, also as JSON under `--json`, and returns the exit code.
  func refuse(_ arguments: ParsedArguments, _ console: any Console) -> ExitCode {
    let (exit, diagnostics) = tell(console)
    Command.document(diagnostics, exit, arguments, console)
    return exit
  }

  /// Prints the error to standard error.
  func tell(_ console: any Console) -> (exit: ExitCode, diagnostics: [Diagnostic]) {
    switch self {
    case .diagnostics(let diagnostics):
      console.writeError(diagnostics.rendered)
      return (.badInput, diagnostics)
    case .usage(let diagnostics):
      console.writeError(diagnostics.rendered)
      return (.usage, diagnostics)
    case .storage(let diagnostics):
console.writeError(diagnostics.rendered)
return (.inputOutput, diagnostics)
case .internalFault(let diagnostics):
console.writeError(diagnostics.rendered)
return (.internalFault, diagnostics)
case .nothingToShrink(let diagnostic):
      console.writeError([diagnostic].rendered)
      return (.unmet, [diagnostic])
    case .file(let error): return (Command.report(error, console), [error.diagnostic])
    case .trap(let trap):
      console.writeErrorLine("error: \(trap)")
      if let step = trap.event?.step {
        console.writeErrorLine(
          "hint: 'replay --until \(step - 1) --trace text' shows the events and states before it; "
            + "a debug build prints the reason")
      }
      return (.unmet, [])
    case .child(let words):
      console.writeErrorLine("error: the second process failed: \(words) [internal]")
      return (.internalFault, [])
    case .step(let one, let path, let impossible):
      let diagnostic = Self.diagnostic(one, path, impossible)
      console.writeError([diagnostic].rendered)
      return (.badInput, [diagnostic])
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
