import NocturneExternalNodes
import NocturneHost
import NocturneKit
import NocturneOutcomes
import NocturneRunner

/// The systems, models and benchmarks that an executable is built with.
package struct Program: Sendable {
  private(set) var systems: Registry<SystemEntry>
  let models: Registry<ModelEntry>
  /// The action of `bench`; nil if the program has no such command.
  let bench: Subcommand.Action?
  /// The commands that read a ledger's files; nil if the program lacks them.
  let audit: AuditCommands?
  /// Nil if the program has no ledger for the application of `--node`.
  private(set) var ledger: ApplicationProgram.Ledger?
  /// The application that an audit executes.
  package var application: (any LedgerApplication.Type)?
  /// The child that runs the application, if there is one.
  var applicationHost: ApplicationProgram?
  /// Whether a new process of this executable has the same systems, and so can repeat runs.
  var hasOwnProcess = false
  /// False in tests. They run in the checkout, where each command would read all of `specs/`.
  var looksForEditedModules = true

  package init(
    systems: Registry<SystemEntry>, models: Registry<ModelEntry> = [],
    bench: Subcommand.Action? = nil,
    audit: AuditCommands? = nil, ledger: ApplicationProgram.Ledger? = nil
  ) {
    self.ledger = ledger
    self.systems = systems
    self.models = models
    self.bench = bench
    self.audit = audit
  }

  /// Returns the program whose systems check their steps against the user's copies of `specs/`.
  func usingEditedModules() throws(FileError) -> Program {
    guard looksForEditedModules else { return self }
    let copies = SpecCopies()
    let edited = try copies.editedFiles()
    if edited.isEmpty { return self }
    // An edit may import a further module of the user's.
    let find: @Sendable (String) -> SourceText? = { name in
      edited.first { Path.name(of: $0.name) == name + ".tla" } ?? (try? copies.file(name + ".tla"))
    }
    let configurations = edited.filter { $0.name.hasSuffix(".cfg") }
    var program = self
    program.systems = Registry(
      systems.map { $0.replacingShippedModules(using: find, configurations: configurations) })
    if let ledger {
      program.ledger = {
        try ledger($0).replacingShippedModules(using: find, configurations: configurations)
      }
    }
    return program
  }

  /// All options, in the order of the help. This makes the entry of every system, which takes time.
  var options: [Option] {
    var added: [Option] = []
    for export in systems.flatMap({ [$0] + $0.otherVariants }).compactMap(\.export)
    where !added.contains(where: { $0.name == export.name }) {
      added.append(.export(export.name, about: export.about))
    }
    added += audit?.audit.options ?? []
    return OptionTable.all.flatMap { $0.name == Option.out.name ? [$0] + added : [$0] }
  }

  /// The options that a command takes, in the order of the help.
  func options(of command: Command) -> [Option] { options.filter { $0.commands.contains(command) } }

  /// The commands, in the order of the help.
  var commands: [Command] {
    // The evidence of the claims includes an audit, and needs the shipped systems.
    Command.allCases.filter {
      ($0 != .bench || bench != nil) && (![.audit, .ledger, .claims].contains($0) || audit != nil)
        && ($0 != .claims || application == nil)
    }
  }
}

/// The commands `audit` and `ledger`.
package struct AuditCommands: Sendable {
  let audit, ledger: Subcommand
  /// The audit that `hunt` applies to some runs.
  let auditor: HuntOptions.Auditor

  package init(audit: Subcommand, ledger: Subcommand, auditor: HuntOptions.Auditor) {
    self.audit = audit
    self.ledger = ledger
    self.auditor = auditor
  }
}

extension Invocation {
  package var application: (any LedgerApplication.Type)? { program.application }
  package var applicationFailure: ChildFailure? { program.applicationHost?.failure?.child }
}
