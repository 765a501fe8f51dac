import NocturneDiagnostics
import NocturneHost
import NocturneRegistration
import NocturneReporting
import NocturneRunner
import NocturneScenarios
import NocturneTracing
import Synchronization

extension Command {
  /// Performs a command line in this process. `words` follow the program's name.
  ///
  /// Only this process's own command line may start a child.
  package static func main(
    _ words: [String], console: any Console, program: Program, isOwnCommandLine: Bool = false
  ) -> ExitCode {
    let code = parseAndRun(words, console, program, isOwnCommandLine: isOwnCommandLine)
    guard let failure = console.failure else { return code }
    return code.combined(with: printFileError(failure, console))
  }

  /// The entry point of a package with its own systems: `Command.main(systems: [.mine]).exit()`.
  ///
  /// Most commands start the program again as a worker process, so code before this call runs
  /// twice.
  public static func main(systems: @autoclosure () -> [SystemEntry]) -> ExitCode {
    main(Program(systems: Registry(systems())))
  }

  /// Runs this process's command line. `program` is lazy, because a supervisor does not need it.
  package static func main(hasShippedSystems: Bool = false, _ program: @autoclosure () -> Program)
    -> ExitCode
  {
    KernelProcess.runIfAsked(by: Array(CommandLine.arguments.dropFirst()))
    ScenarioLocator.offersShipped.store(hasShippedSystems, ordering: .relaxed)
    if let process = SecondProcess() { return repeatRuns(in: process, program()) }
    let words = movingLeadingNodeOption(Array(CommandLine.arguments.dropFirst()))
    let console = TerminalConsole()
    DebugBuildNote.schedule(for: words, on: console, isShipped: hasShippedSystems)
    return runInWorkerProcess(words, console)
      ?? main(words, console: console, program: program(), isOwnCommandLine: true)
  }

  private static func parseAndRun(
    _ words: [String], _ console: any Console, _ program: Program, isOwnCommandLine: Bool
  ) -> ExitCode {
    do throws(ArgumentParser.Failure) {
      let arguments = try ArgumentParser.parse(words, for: program)
      if isOwnCommandLine, arguments.hasPrograms { recordNodeOptions(of: arguments) }
      let unfinished = UnfinishedCommand(arguments)
      unfinished?.begin()
      defer { unfinished?.end() }
      var program = program
      program.hasOwnProcess = isOwnCommandLine
      if arguments.command.runsScenarios {
        do { program = try program.usingEditedModules() } catch {
          return RunFailure.file(error).printError(arguments, console)
        }
      }
      if arguments.hasPrograms {
        return runWithChild(arguments, console, program, isOwnCommandLine: isOwnCommandLine)
      }
      return perform(arguments, console, program)
    } catch {
      console.writeError(error.diagnostics.rendered)
      if words.contains("--\(Option.json.name)") {
        console.writeLine(
          JSONObject().output(
            of: error.command?.rawValue, exit: ExitCode.usage.rawValue,
            diagnostics: error.diagnostics))
      }
      return .usage
    }
  }

  /// Whether the command runs or explores nodes, if only to draw a diagram.
  var runsScenarios: Bool {
    Option.case.commands.contains(self) || [.report, .merge].contains(self)
  }

  static func perform(_ arguments: ParsedArguments, _ console: any Console, _ program: Program)
    -> ExitCode
  {
    Invocation(arguments: arguments, console: console, program: program)
      .perform(arguments.command.subcommand(in: program).action)
  }

  static func printFileError(_ error: FileError, _ console: any Console) -> ExitCode {
    console.writeErrorLine("error: \(error) [\(UsageDiagnostic.fileSystem.rawValue)]")
    return .inputOutput
  }
}
