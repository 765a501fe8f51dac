public import Catalog
import Diagnostics
public import Registration
import Reporting

extension Command {
  /// Does what a command line says: the whole program but for the process's end.
  ///
  /// - Parameters:
  ///   - words: What follows the program's name.
  ///   - console: Where results, progress and errors go.
  ///   - systems: What scenarios can run.
  @inline(never)
  public static func main(
    _ words: [String], console: any Console, systems: [SystemEntry] = Systems.all
  ) -> ExitCode {
    let code = perform(words, console, systems)
    guard let failure = console.failure else { return code }
    return code.combined(with: report(failure, console))
  }

  /// The whole program of a package with systems of its own: its arguments, its terminal.
  @inline(never)
  public static func main(systems: [SystemEntry]) -> ExitCode {
    main(Array(CommandLine.arguments.dropFirst()), console: TerminalConsole(), systems: systems)
  }

  private static func perform(
    _ words: [String], _ console: any Console, _ systems: [SystemEntry]
  ) -> ExitCode {
    do throws(ArgumentParser.Failure) {
      let arguments = try ArgumentParser.parse(words)
      guard let action = arguments.command.subcommand.action else {
        preconditionFailure("the parser lets no unavailable command through")
      }
      return action(arguments, console, systems)
    } catch {
      console.writeError(error.diagnostics.rendered)
      if words.contains("--\(Option.json.name)") {
        var json = JSONWriter()
        json.envelope(
          command: error.command?.rawValue, exit: Int(ExitCode.usage.rawValue),
          diagnostics: error.diagnostics)
        console.writeLine(json.text)
      }
      return .usage
    }
  }

  /// Prints the diagnostics, also as JSON under `--json`, and returns `exit`.
  static func refuse(
    _ diagnostics: [Diagnostic], _ exit: ExitCode, _ arguments: ParsedArguments,
    _ console: any Console
  ) -> ExitCode {
    console.writeError(diagnostics.rendered)
    document(diagnostics, exit, arguments, console)
    return exit
  }

  /// Prints the file error, also as JSON under `--json`.
  static func refuse(
    _ error: FileError, _ arguments: ParsedArguments, _ console: any Console
  ) -> ExitCode {
    let exit = report(error, console)
    document([error.diagnostic], exit, arguments, console)
    return exit
  }

  static func document(
    _ diagnostics: [Diagnostic], _ exit: ExitCode, _ arguments: ParsedArguments,
    _ console: any Console
  ) {
    guard arguments.has(.json) else { return }
    var json = JSONWriter()
    json.envelope(
      command: arguments.command.rawValue, exit: Int(exit.rawValue), diagnostics: diagnostics)
    console.writeLine(json.text)
  }

  static func report(_ error: FileError, _ console: any Console) -> ExitCode {
    console.writeErrorLine("error: \(error) [\(UsageDiagnostic.fileSystem.rawValue)]")
    return .inputOutput
  }
}
