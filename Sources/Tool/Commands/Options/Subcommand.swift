import NocturneRunner

/// A subcommand: its help texts, its operands and its implementation.
package struct Subcommand: Sendable {
  /// Performs a command. All output goes to the console; the caller prints an error.
  package typealias Action = @Sendable (Invocation) throws(RunFailure) -> ExitCode

  /// One sentence without a full stop, in the imperative.
  package let summary: String
  /// Further help, printed after the summary; may be empty.
  package let details: String
  package let operands: Operands
  /// The options that come with the command, if it is not part of every program.
  let options: [Option]
  let action: Action

  package init(
    summary: String, details: String = "", operands: Operands = .none, options: [Option] = [],
    action: @escaping Action
  ) {
    self.summary = summary
    self.details = details
    self.operands = operands
    self.options = options
    self.action = action
  }
}

/// One execution of a command. Each subcommand's file extends it with that subcommand's steps.
package struct Invocation {
  package let arguments: ParsedArguments
  package let console: any Console
  let program: Program

  /// The command and its operands, for diagnostics that point to one of them.
  package var line: CommandLineText {
    CommandLineText([arguments.command.rawValue] + arguments.operands)
  }

  /// Performs an action. Prints its error, also as JSON under `--json`.
  func perform(_ action: (Invocation) throws(RunFailure) -> ExitCode) -> ExitCode {
    do { return try action(self) } catch { return error.printError(arguments, console) }
  }
}

/// The positional arguments that a command accepts.
package struct Operands: Sendable {
  /// The kind of the operands, for validation and shell completion.
  package enum Kind: Sendable {
    case text
    /// The path of a scenario, or its name under `scenarios/`.
    case scenario
    case command
    /// The first operand is one of these words; the others are any text.
    case verb([String])
    case modelOrScenario
  }

  /// The form in the usage line, such as `SCENARIO…`.
  package let usage: String
  /// The allowed number of operands.
  package let count: ClosedRange<Int>
  package let kind: Kind

  package init(_ usage: String, count: ClosedRange<Int>, kind: Kind = .text) {
    self.usage = usage
    self.count = count
    self.kind = kind
  }

  package static let none = Operands("", count: 0...0)
  package static let many = Int.max
}
