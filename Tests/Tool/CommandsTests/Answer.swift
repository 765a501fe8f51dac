import NocturneAudit
import NocturneCatalog
import NocturneScenarios
import NocturneRegistration

@testable import NocturneCommands
@testable import NocturneHost

extension Program {
  static let shipped = Program(systems: Systems.all, models: Models.all, audit: .all)
}

extension Command {
  /// Performs a command line of the shipped program, or of a program with other systems.
  static func main(_ words: [String], console: any Console, systems: Registry<SystemEntry>? = nil)
    -> ExitCode
  {
    var program = systems.map { Program(systems: $0) } ?? .shipped
    program.looksForEditedModules = false
    return main(words, console: console, program: program)
  }
}

extension ArgumentParser {
  static func parse(_ words: [String]) throws(Failure) -> ParsedArguments {
    try parse(words, for: .shipped)
  }
}

/// The exit code and the output of a command.
typealias Answer = (exit: ExitCode, output: String, errors: String)

/// Runs a command line, given the words after `nocturne`.
func nocturne(_ words: [String]) -> Answer {
  let console = CapturedConsole()
  let exit = Command.main(words, console: console)
  return (exit, console.output, console.errors)
}

extension TemporaryFolder {
  /// Writes a file into the folder, and gives its path.
  func file(_ name: String, _ text: String) throws -> String {
    try AtomicFile.write(text, to: Path.join(path, name))
    return Path.join(path, name)
  }

  /// Runs a scenario of the ledger, given without its name and system.
  func run(_ scenario: String, _ options: String...) throws -> Answer {
    let file = try file("trial.yaml", "name: trial\nsystem: nocturne\n" + scenario)
    return nocturne(["run", file] + options + (options.contains("--out") ? [] : ["--out", path]))
  }
}

func fileText(_ path: String) throws -> String {
  String(decoding: try FileSystem.content(of: path), as: UTF8.self)
}

/// The path of the program with deliberately broken systems. It is built beside the tests.
func fixtureProgram() throws -> String {
  Path.join(Path.parent(of: try Subprocess.ownExecutable()), "NocturneImpureProgram")
}

/// Runs that program. The backtrace of a trap takes a second in debug, so a test can omit it.
func runFixtureProgram(_ words: [String], backtrace: Bool = true) throws -> Subprocess.Outcome {
  let environment = backtrace ? [] : ["SWIFT_BACKTRACE=enable=no"]
  let arguments = try environment + [fixtureProgram()] + words
  return try Subprocess(executable: "/usr/bin/env", arguments: arguments).run()
}
