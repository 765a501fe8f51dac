import NocturneExternalNodes
import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneRunner

extension Command {
  /// Moves a leading `--node` or `--binary` and their options after the subcommand, or drops them
  /// if that has no such option. So a launcher script can always put them first.
  static func movingLeadingNodeOption(_ words: [String]) -> [String] {
    let end = leadingNodeWords(of: words)
    var rest = Array(words[end...])
    if let command = rest.first.flatMap(Command.init), Option.node.commands.contains(command) {
      rest.insert(contentsOf: words[..<end], at: rest.firstIndex(of: "--") ?? rest.count)
    }
    return rest
  }

  private static func leadingNodeWords(of words: [String]) -> Int {
    var end = 0
    while end + 1 < words.count,
      (end == 0 ? [Option.node, .binary] : Option.ofPrograms).contains(where: {
        words[end] == "--" + $0.name
      })
    {
      end += 2
    }
    return end
  }

  /// Call it before any scenario is looked up, because a child has its own scenarios.
  static func recordNodeOptions(of arguments: ParsedArguments) {
    let typed = Array(CommandLine.arguments.dropFirst())
    let ofLauncher =
      CommandLineText.program == "nocturne" ? [] : Array(typed[..<leadingNodeWords(of: typed)])
    let given = Option.ofPrograms.flatMap { option in
      arguments.stringValues(option).map { ["--" + option.name, $0] }
    }
    // The user may add a role to those of the launcher.
    let added = given.filter { !ofLauncher.contains($0) }
    let timeout = arguments.uint64Value(.nodeTimeout).map { ["--node-timeout", "\($0)ms"] } ?? []
    CommandLineText.setNodeOptions(
      given.isEmpty ? [] : ofLauncher + added.joined() + timeout, launcherWords: ofLauncher.count)
  }

  /// Performs a command with the child's system. A scenario may use the program's own beside it.
  static func runWithChild(
    _ arguments: ParsedArguments, _ console: any Console, _ program: Program, isOwnCommandLine: Bool
  ) -> ExitCode {
    let command: NodeCommand
    do { command = try NodeCommand(arguments, isOwnCommandLine: isOwnCommandLine) } catch {
      return error.printError(arguments, console)
    }
    func systems(beside own: SystemEntry) -> Registry<SystemEntry> {
      let others = arguments.command.runsScenarios ? program.systems : []
      return others.indices.filter { others.names[$0] != own.name }.reduce([own]) { all, index in
        all.adding(others.names[index], others[index])
      }
    }
    defer { if let text = AdapterAge.warning { console.writeErrorLine("note: " + text) } }
    let external: any NodeHost
    var hosted: Program
    do throws(ChildFailure) {
      let started = try StartedChild(command)
      if arguments.has(.disks), !started.isProgram {
        throw ChildFailure(.invalid, "'--disks' needs programs with roles, and not step functions")
      } else if arguments.has(.real) || arguments.has(.gdb), !arguments.has(.binary),
        !started.needsKernel
      {
        throw ChildFailure(
          .invalid, "'--real' and '--gdb' need '--binary', or nodes in async Swift")
      } else if started.isApplication {
        let child = try ApplicationProgram(started, ledger: program.ledger)
        external = child
        hosted = Program(systems: systems(beside: child.system), audit: program.audit)
        hosted.application = child.application
        hosted.applicationHost = child
      } else if [.audit, .ledger].contains(arguments.command) {
        throw ChildFailure(.invalid, "your program has nodes, and is not a ledger's application")
      } else {
        let child = try ExternalProgram(started, verifiesEveryRun: arguments.has(.verify)) {
          RunFailure.childFailed($0).printError(arguments, console).exit()
        }
        external = child
        hosted = Program(systems: systems(beside: child.system))
      }
    } catch {
      return RunFailure.childFailed(error).printError(arguments, console)
    }
    hosted.hasOwnProcess = program.hasOwnProcess
    let exit = perform(arguments, console, hosted)
    let gaps = external.endChildren()
    printNotes(of: external, console)
    guard exit == .met else { return exit }
    // A run whose result was optional, such as one for a diagram, must not hide a broken child.
    if let failure = external.failure,
      failure.isHangOrNondeterminism || arguments.command != .shrink
    {
      return RunFailure.trap(failure).record(arguments, console).exit
    }
    for gap in gaps {
      console.writeErrorLine("warning: \(gap.reason)")
      UnfinishedCommand(arguments)?.fail(gap.reason, .inconclusive)
    }
    return gaps.isEmpty ? .met : .inconclusive
  }

  private static func printNotes(of external: any NodeHost, _ console: any Console) {
    if external.lostProcesses > 0 {
      console.writeErrorLine(
        "note: the machine has killed or frozen \(external.lostProcesses) of your program's processes; they were replaced"
      )
    }
    if let files = (external as? ExternalProgram)?.changedFiles, !files.isEmpty {
      console.writeErrorLine(
        "note: this run was saved with another build of \(files.joined(separator: ", ")), so its seed may give another run"
      )
    }
  }
}
