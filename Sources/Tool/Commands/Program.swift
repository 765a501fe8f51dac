package import Registration
package import Scenarios

/// The systems, models and benchmarks that an executable is built with.
package struct Program: Sendable {
  let systems: Registry<SystemEntry>
  let models: Registry<ModelEntry>
  /// The action of `bench`; nil if the program has no such command.
  let bench: Subcommand.Action?
  /// The action of `audit`; nil if the program has no such command.
  let audit: Subcommand.Action?

  package init(
    systems: Registry<SystemEntry>, models: Registry<ModelEntry> = [],
    bench: Subcommand.Action? = nil,
    audit: Subcommand.Action? = nil
  ) {
    (self.systems, self.models, self.bench, self.audit) = (systems, models, bench, audit)
  }

  /// The commands, in the order of the help.
  var commands: [Command] {
    // The evidence of the claims includes an audit, and needs the shipped systems.
    Command.allCases.filter {
      ($0 != .bench || bench != nil) && (![.audit, .claims].contains($0) || audit != nil)
    }
  }
}
