public import Registration

/// A subcommand: its help texts, its operands and its implementation.
public struct Subcommand: Sendable {
  /// From what the user said, and the systems there are, to what the shell sees; all output goes to
  /// the console.
  public typealias Action = @Sendable (ParsedArguments, any Console, [SystemEntry]) -> ExitCode

  /// One sentence without a full stop, in the imperative.
  public let summary: String
  /// Further help, printed after the summary; may be empty.
  public let details: String
  public let operands: Operands
  /// The work; nil for a word that this version knows but cannot do.
  public let action: Action?

  /// A command; without an action this version knows the word but answers that it cannot do it.
  public init(
    summary: String, details: String = "", operands: Operands = .none, action: Action?
  ) {
    self.summary = summary
    self.details = details
    self.operands = operands
    self.action = action
  }

  /// A word of the command line's contract that this version cannot do yet, and says so.
  static let unavailable = Subcommand(summary: "", action: nil)
}

/// The words of a command that are not options.
public struct Operands: Sendable {
  /// The kind of the operands, for validation and shell completion.
  public enum Kind: Sendable {
    /// Any text.
    case text
    /// The path of a scenario, or its name under `scenarios/`.
    case scenario
    /// The name of a command.
    case command
    /// The first operand is one of these words; the others are any text.
    case verb([String])
    /// One of these model names, or a scenario.
    case scenarioOr([String])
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
