package import Registration
package import Scenarios

/// The systems, models and benchmarks that an executable is built with.
package struct Program: Sendable {
  let systems: Registry<SystemEntry>
  let models: Registry<ModelEntry>
  /// The action of `bench`; nil if the program has no such command.
  let bench: Subcommand.Action?
  /// The command `audit`; nil if the program has no such command.
  let audit: Subcommand?

  package init(
    systems: Registry<SystemEntry>, models: Registry<ModelEntry> = [],
    bench: Subcommand.Action? = nil,
    audit: Subcommand? = nil
  ) {
    (self.systems, self.models, self.bench, self.audit) = (systems, models, bench, audit)
  }

  /// All options, in the order of the help. This makes the entry of every system, which takes time.
  var options: [Option] {
    var added: [Option] = []
    for export in systems.flatMap({ [$0] + $0.otherVariants }).compactMap(\.export)
    where !added.contains(where: { $0.name == export.name }) {
      added.append(.export(export.name, about: export.about))
    }
    added += audit?.options ?? []
    return OptionTable.all.flatMap { $0.name == Option.out.name ? [$0] + added : [$0] }
  }

  /// The options that a command takes, in the order of the help.
  func options(of command: Command) -> [Option] { options.filter { $0.commands.contains(command) } }

  /// The commands, in the order of the help.
  var commands: [Command] {
    // The evidence of the claims includes an audit, and needs the shipped systems.
    Command.allCases.filter {
      ($0 != .bench || bench != nil) && (![.audit, .claims].contains($0) || audit != nil)
    }
  }
}
