/// What one command does: its sentence for the help, its operands, and the function behind it.
public struct Subcommand: Sendable {
  /// Performs a command. All output goes to the console.
  package typealias Action = @Sendable (ParsedArguments, any Console, Program) -> ExitCode

  /// One sentence without a full stop, in the imperative.
  public let summary: String
  /// What the help says beyond the summary and the options; may be empty.
  public let details: String
  /// The words that are not options.
  public let operands: Operands
  let action: Action

  init(
    summary: String, details: String = "", operands: Operands = .none, action: @escaping Action
  ) {
    self.summary = summary
    self.details = details
    self.operands = operands
    self.action = action
  }

}

/// The words of a command that are not options.
public struct Operands: Sendable {
  /// What the words stand for; completion offers accordingly.
  public enum Kind: Sendable {
    /// No more is known than the usage line says.
    case text
    /// The path of a scenario, or its name under `scenarios/`.
    case scenario
    /// The name of a command.
    case command
    /// One of these comes first; what follows is free.
    case verb([String])
    /// The name of a model, or a scenario.
    case modelOrScenario
  }

  /// As the usage line shows them, such as `SCENARIO…`.
  public let usage: String
  /// How many there may be.
  public let count: ClosedRange<Int>
  /// What they stand for.
  public let kind: Kind

  /// Operands as a usage line shows them.
  public init(_ usage: String, count: ClosedRange<Int>, kind: Kind = .text) {
    self.usage = usage
    self.count = count
    self.kind = kind
  }

  /// No operands.
  public static let none = Operands("", count: 0...0)
  /// As many as a shell can pass.
  public static let many = Int.max
}
