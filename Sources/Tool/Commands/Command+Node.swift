import ExternalNodes
import Host
import NocturneKit
import Outcomes
import Runner

extension Command {
  /// Moves a leading `--node COMMAND` after the subcommand, or drops it if the subcommand has no
  /// such option. So a launcher script can always put it first.
  static func movingLeadingNodeOption(_ words: [String]) -> [String] {
    guard words.count >= 2, words[0] == "--\(Option.node.name)" else { return words }
    var rest = Array(words[2...])
    if let command = rest.first.flatMap(Command.init), Option.node.commands.contains(command) {
      rest.insert(contentsOf: words[..<2], at: rest.firstIndex(of: "--") ?? rest.count)
    }
    return rest
  }

  /// Performs a command with the child's system in place of the program's own.
  static func runWithChild(
    _ arguments: ParsedArguments, _ console: any Console, _ program: Program, isOwnCommandLine: Bool
  ) -> ExitCode {
    let (text, timeout) = (arguments.stringValue(.node) ?? "", arguments.uint64Value(.nodeTimeout))
    guard isOwnCommandLine, let command = NodeCommand(text, timeoutMilliseconds: timeout ?? 10_000)
    else {
      return RunFailure.optionError(
        .node, arguments, OptionDiagnostic.badValue,
        isOwnCommandLine
          ? "the command is empty, or a quote does not end"
          : "only a command line can start a program",
        hint: "write, for example, --node 'python3 protocol.py'"
      ).printError(arguments, console)
    }
    CommandLineText.setNodeOptions(
      ["--node", text] + (timeout.map { ["--node-timeout", "\($0)ms"] } ?? []),
      isAddedByLauncher: CommandLine.arguments[1] == "--node"
        && CommandLineText.program != "nocturne")
    let external: any NodeHost
    var hosted: Program
    do throws(ChildFailure) {
      let started = try StartedChild(command)
      if started.isApplication {
        let child = try ApplicationProgram(started, ledger: program.ledger)
        (external, hosted) = (child, Program(systems: [child.system], audit: program.audit))
        (hosted.application, hosted.applicationHost) = (child.application, child)
      } else if [.audit, .ledger].contains(arguments.command) {
        throw ChildFailure(.invalid, "your program has nodes, and is not a ledger's application")
      } else {
        let child = try ExternalProgram(started, verifiesEveryRun: arguments.has(.verify)) {
          RunFailure.childFailed($0).printError(arguments, console).exit()
        }
        (external, hosted) = (child, Program(systems: [child.system]))
      }
    } catch {
      return RunFailure.childFailed(error).printError(arguments, console)
    }
    let exit = perform(arguments, console, hosted)
    let gaps = external.endChildren()
    guard exit == .met else { return exit }
    // A run whose result was optional, such as one for a diagram, must not hide a broken child.
    if let failure = external.failure,
      failure.isHangOrNondeterminism || arguments.command != .shrink
    {
      return RunFailure.trap(failure).writeDiagnostics(console).exit
    }
    for gap in gaps { console.writeErrorLine("warning: \(gap.reason)") }
    return gaps.isEmpty ? .met : .inconclusive
  }
}
