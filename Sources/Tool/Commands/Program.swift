package import Registration

/// The systems, models and benchmarks that an executable is built with.
package struct Program: Sendable {
  let systems: [SystemEntry]
  let models: [ModelEntry]
  /// The action of `bench`; nil if the program has no such command.
  let bench: Subcommand.Action?

  package init(systems: [SystemEntry], models: [ModelEntry] = [], bench: Subcommand.Action? = nil) {
    (self.systems, self.models, self.bench) = (systems, models, bench)
  }

  /// The commands, in the order of the help.
  var commands: [Command] { Command.allCases.filter { $0 != .bench || bench != nil } }
}
