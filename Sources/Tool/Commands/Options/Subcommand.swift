/// A subcommand: its help texts, its operands and its implementation.
public struct Subcommand: Sendable {
  /// Performs a command. All output goes to the console.
  package typealias Action = @Sendable (ParsedArguments, any Console, Program) -> ExitCode

  /// One sentence without a full stop, in the imperative.
  public let summary: String
  /// Further help, printed after the summary; may be empty.
  public let details: String
  public let operands: Operands
  /// The options that come with the command, if it is not part of every program.
  let options: [Option]
  let action: Action

  package init(
    summary: String, details: String = "", operands: Operands = .none, options: [Option] = [],
    action: @escaping Action
  ) {
    (self.summary, self.details, self.operands) = (summary, details, operands)
    (self.options, self.action) = (options, action)
  }
}

/// The positional arguments that a command accepts.
public struct Operands: Sendable {
  /// The kind of the operands, for validation and shell completion.
  public enum Kind: Sendable {
    case text
    /// The path of a scenario, or its name under `scenarios/`.
    case scenario
    case command
    /// The first operand is one of these words; the others are any text.
    case verb([String])
    case modelOrScenario
  }

  /// The form in the usage line, such as `SCENARIO…`.
  public let usage: String
  /// The allowed number of operands.
  public let count: ClosedRange<Int>
  public let kind: Kind

  public init(_ usage: String, count: ClosedRange<Int>, kind: Kind = .text) {
    self.usage = usage
    self.count = count
    self.kind = kind
  }

  public static let none = Operands("", count: 0...0)
  public static let many = Int.max
}
