import NocturneExternalNodes
import NocturneHost
import NocturneKit
import NocturneRunner

extension NodeCommand {
  /// Reads `--node` and the options that go with it.
  init(_ arguments: ParsedArguments, isOwnCommandLine: Bool) throws(RunFailure) {
    let timeout: UInt64 = arguments.uint64Value(.nodeTimeout) ?? 10_000
    let command: NodeCommand? =
      arguments.has(.node)
      ? NodeCommand(arguments.stringValue(.node) ?? "", timeoutMilliseconds: timeout)
      : NodeCommand(declaring: arguments.roleOutline, timeoutMilliseconds: timeout)
    guard isOwnCommandLine, let command else {
      throw .optionError(
        arguments.has(.node) ? .node : .binary, arguments, OptionDiagnostic.badValue,
        isOwnCommandLine
          ? "the command is empty, or a quote does not end"
          : "only a command line can start a program",
        hint: "write, for example, --node 'python3 protocol.py'")
    }
    self = command
    try addRoles(of: .role, arguments, example: "--role etcd=./etcd") {
      NodeCommand($0, timeoutMilliseconds: timeout)
    }
    var folders: [String] = []
    for name in arguments.stringValues(.real) {
      do { folders += try LinuxBinary.paths(ofReal: name) } catch {
        throw arguments.failure(
          error, of: .real,
          hint: "name a folder that the binaries need, such as that of their libraries")
      }
    }
    realFolders = folders
    try addRoles(of: .binary, arguments, example: "--binary db=/usr/bin/dqlite-demo") {
      name throws(FileError) in
      try NodeCommand(LinuxBinary(name, realFolders: folders), timeoutMilliseconds: timeout)
    }
    guard let folder = arguments.stringValue(.disks) else { return }
    do { disks = try NodeDisks(reading: folder) } catch {
      throw arguments.failure(
        error, of: .disks,
        hint: "name a folder that has one folder for each node, such as 'node0' and 'node1'")
    }
  }

  private mutating func addRoles(
    of option: Option, _ arguments: ParsedArguments, example: String,
    make: (String) throws(FileError) -> NodeCommand?
  ) throws(RunFailure) {
    for text in arguments.stringValues(option) {
      let parts: [String] = text.split(separator: "=", maxSplits: 1).map(String.init)
      let own: NodeCommand?
      do { own = parts.count == 2 ? try make(parts[1]) : nil } catch {
        throw arguments.failure(
          error, of: option,
          hint: "name an executable or a script; its arguments go under 'args' in its role")
      }
      guard let own, !roles.contains(where: { $0.name == parts[0] }) else {
        throw .optionError(
          option, arguments, OptionDiagnostic.badValue, "each role needs its name and one command",
          hint: "write, for example, \(example)")
      }
      roles.append((parts[0], own))
    }
  }
}

extension ParsedArguments {
  /// Whether the nodes are a user's programs.
  var hasPrograms: Bool { has(.node) || has(.binary) }

  fileprivate func failure(_ error: FileError, of option: Option, hint: String) -> RunFailure {
    let failure: RunFailure = .optionError(
      option, self, OptionDiagnostic.badValue, "'\(error.path)': \(error.reason)", hint: hint)
    return .diagnostics(failure.diagnostics)
  }

  /// That of all scenarios which the operands name, or whose results they name.
  fileprivate var roleOutline: RoleOutline {
    var outline: RoleOutline = RoleOutline()
    for word in operands {
      let files: [String] =
        ScenarioLocator.resolvePath(word).map { [$0] } ?? Self.yamlFiles(below: word)
      for path in files {
        guard let text = try? ScenarioLocator.read(path) else { continue }
        outline.add(
          text, overrides: settings.map { CommandLineOverride(key: $0.key, value: $0.value) })
      }
      for result in StoredResult.loadAll(below: word) {
        result.record?.plan.source.addRoles(to: &outline)
      }
    }
    return outline
  }

  private static func yamlFiles(below folder: String) -> [String] {
    ((try? FileSystem.entryNames(in: folder)) ?? []).flatMap { name -> [String] in
      let path: String = Path.join(folder, name)
      if FileSystem.kind(of: path, followsLink: false) == .folder { return yamlFiles(below: path) }
      return name.contains(/\.ya?ml$/) ? [path] : []
    }
  }
}
