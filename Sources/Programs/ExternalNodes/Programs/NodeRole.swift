import NocturneHost
import NocturneKit
import NocturneOutcomes

/// A role of the scenario, with the values of one of its nodes filled in.
struct NodeRole: Sendable {
  /// The timer that starts a program later than its node.
  static let timerName = "launch"
  /// They reach a process in one variable of its environment, which Linux limits.
  private static let maxArgumentBytes = 60_000

  let name: String
  /// The host name without its number.
  let hostPrefix: String
  let host: String
  let settings: ProgramRole
  /// The field `role` of the input `start`.
  let json: JSON
  /// Each is `NAME=value`.
  let variables: [String]
  let image: [FileChange]
  let patterns: [LogPattern]

  /// A mistake in a role.
  struct Mistake: Error {
    let error: SystemSchema.ValidationError

    init(_ path: String, _ message: String, hint: String) {
      error = .init(path, message, hint: hint)
    }
  }

  /// Returns the role of each node that runs a program, in the order of the nodes.
  static func all(in scenario: Scenario, _ hello: Hello, _ disks: NodeDisks) throws(Mistake)
    -> [NodeRole]
  {
    var all: [NodeRole] = []
    var counts = OrderedMap<String, Int>()
    for role in scenario.roles.filter({ !$0.value.isClient })
      + scenario.roles.filter(\.value.isClient)
    {
      let model = scenario.roles.model(of: role)
      let whole = Named(role.name, role.value.completed(from: model?.value))
      let prefix = model?.name ?? role.name
      for _ in 0..<role.value.count {
        let index = counts[prefix] ?? 0
        counts[prefix] = index + 1
        let next = try NodeRole(
          whole, hostPrefix: prefix, index: index, node: NodeID(all.count), hello, disks)
        if all.contains(where: { $0.host.lowercased() == next.host.lowercased() }) {
          throw Mistake(
            "roles.\(role.name)", "two nodes have the host name '\(next.host)'",
            hint: "rename a role")
        }
        all.append(next)
      }
    }
    return all
  }

  private init(
    _ role: Named<ProgramRole>, hostPrefix: String, index: Int, node: NodeID, _ hello: Hello,
    _ disks: NodeDisks
  ) throws(Mistake) {
    let path = "roles.\(role.name)"
    let host = "\(hostPrefix)\(index)"
    name = role.name
    self.hostPrefix = hostPrefix
    self.host = host
    settings = role.value
    func filled(_ text: String) -> String {
      text.replacing("{host}", with: host).replacing("{index}", with: "\(index)")
        .replacing("{address}", with: "\(IPAddress(of: node))")
    }
    let arguments = ([name] + settings.arguments).map(filled)
    variables = settings.environment.map { "\($0.name)=\(filled($0.value))" }
    let bytes = (arguments + variables).joined(separator: " ").utf8
    guard bytes.count <= Self.maxArgumentBytes, !bytes.contains(0) else {
      throw Mistake(
        path, "'args' and 'environment' must have at most 60 kB, and no zero byte",
        hint: "put such data under 'files'")
    }
    if variables.contains(where: { $0.hasPrefix("NOCTURNE_") }) {
      throw Mistake(
        path + ".environment", "the names 'NOCTURNE_…' are reserved", hint: "take another name")
    }
    json = JSON(object: [("args", JSON(list: arguments.map { JSON($0) }))])
    var image = disks.images[host] ?? DiskImage()
    for file in settings.files {
      do { try image.add(Array(filled(file.value).utf8), at: filled(file.name)) } catch {
        throw Mistake(
          path + ".files", "the file '\(file.name)' cannot be made: \(error.rawValue)",
          hint: "give each file its own path, such as /etc/server.conf")
      }
    }
    self.image = image.log
    patterns = try role.value.facts.map { entry throws(Mistake) in
      try Self.pattern(entry, at: "\(path).facts.\(entry.name)", among: hello.facts)
    }
  }

  private static func pattern(
    _ entry: Named<LinePattern>, at path: String, among facts: [Proposition]
  ) throws(Mistake) -> LogPattern {
    let fact = facts.first { $0.name == entry.name }
    guard let pattern = fact.flatMap({ LogPattern(entry.value, for: $0) }) else {
      throw Mistake(
        path, "a pattern begins with text, and names only its fact's fields",
        hint: "for a fact with the field 'term', write 'became leader at term {term}'")
    }
    let declared = pattern.fact.lifetime
    guard entry.value.lifetime ?? declared == declared else {
      throw Mistake(
        path, "the fact '\(entry.name)' already has the lifetime '\(declared.rawValue)'",
        hint: "give it one lifetime in all patterns and cases, and in the program of '--node'")
    }
    return pattern
  }

  /// Checks a scenario's roles against the system, and against `--role` and `--disks`.
  static func validate(
    _ scenario: Scenario, _ hello: Hello, _ command: NodeCommand?, _ disks: NodeDisks
  ) throws(Mistake) {
    let commands = command?.roles.map(\.name) ?? []
    let names = scenario.roles.map(\.name)
    if let name = commands.first(where: { !names.contains($0) }) {
      let option: String = command?.own(of: name)?.binary == nil ? "--role" : "--binary"
      throw Mistake(
        "roles", "'\(option)' names '\(name)', but the scenario has no such role",
        hint: names.isEmpty
          ? "add it under 'roles:'" : DidYouMean.hint(for: name, among: names, kind: "roles"))
    }
    if command?.onlyDeclares == true, let name = names.first(where: { !commands.contains($0) }) {
      throw Mistake(
        "roles.\(name)", "the role '\(name)' has no program",
        hint: "add '--binary \(name)=PATH', or give a client in Python or Go to '--node'")
    }
    if names.isEmpty, scenario.operatorRequests.contains(where: hello.isStop) {
      throw Mistake("operator", "only the program of a role gets a signal", hint: "add 'roles:'")
    }
    for role in scenario.roles where role.value.isByzantine {
      try requireAttack(of: role, among: scenario.roles, command)
    }
    let roles = try all(in: scenario, hello, disks)
    try disks.validate(scenario, hello, roles: roles)
    for role in roles {
      let path = "roles.\(role.name)"
      let settings = role.settings
      if !settings.files.isEmpty, !hello.hasFiles {
        throw Mistake(
          path + ".files", "the system has no files",
          hint: "declare them in the program of '--node'")
      }
      if !hello.stores.isEmpty,
        settings.isClient || settings.restartDelay != nil || settings.awaitedFact != nil
      {
        throw Mistake(
          path, "'client', 'after' and 'restart' need a system without stores of records",
          hint: "let the programs use files")
      }
      if settings.isClient, settings.awaitedFact != nil,
        scenario.activeClientGroups.contains(where: { $0.load.model == .open })
      {
        throw Mistake(
          path + ".after", "an open load does not wait",
          hint: "write 'clients.load: {model: closed}', or give it a 'start' in place of 'after'")
      }
    }
  }

  /// Refuses a Byzantine role that would act as a correct node, and so pass without an attack.
  private static func requireAttack(
    of role: Named<ProgramRole>, among roles: [Named<ProgramRole>], _ command: NodeCommand?
  ) throws(Mistake) {
    guard let model = roles.model(of: role) else { return }
    let hint = "name its altered build, as in '--role \(role.name)=./altered'"
    // It would run the client's program.
    if command?.own(of: role.name) == nil, command?.own(of: model.name) != nil {
      throw Mistake(
        "roles.\(role.name)", "the Byzantine role '\(role.name)' has no program", hint: hint)
    }
    func words(of name: String) -> [String]? {
      (command?.own(of: name) ?? command)?.words.map { FileSystem.realPath(of: $0) ?? $0 }
    }
    let settings = role.value.completed(from: model.value)
    let correct = roles.first {
      !$0.value.isByzantine && !$0.value.isClient && words(of: $0.name) == words(of: role.name)
        && $0.value.hasSameInputs(as: settings)
    }
    guard let correct else { return }
    throw Mistake(
      "roles.\(role.name)",
      "the Byzantine role '\(role.name)' has the program and the settings of '\(correct.name)'",
      hint: hint + ", or turn its attack on by its own 'args', 'environment' or 'files'")
  }
}

extension ProgramRole {
  /// Whether a program gets the same arguments, variables and files in both roles.
  fileprivate func hasSameInputs(as other: Self) -> Bool {
    arguments == other.arguments && Set(environment) == Set(other.environment)
      && Set(files) == Set(other.files)
  }

  /// Takes from another role what this one does not write. It needs no facts, which are ignored.
  fileprivate func completed(from model: Self?) -> Self {
    guard let model else { return self }
    func merged(_ path: KeyPath<Self, [Named<String>]>) -> [Named<String>] {
      let own = self[keyPath: path]
      return model[keyPath: path].filter { !own.map(\.name).contains($0.name) } + own
    }
    var role = self
    role.arguments = arguments.isEmpty ? model.arguments : arguments
    role.environment = merged(\.environment)
    role.files = merged(\.files)
    role.awaitedFact = awaitedFact ?? model.awaitedFact
    role.restartDelay = restartDelay ?? model.restartDelay
    role.exitCodes = exitCodes.isEmpty ? model.exitCodes : exitCodes
    return role
  }
}

extension Scenario {
  /// Adds the signals that a run has delivered, and the facts for which its roles have waited.
  func addRoles(to measured: inout RunRecord, signals: UInt64, hasSeen: (String) -> Bool) {
    for role in roles {
      guard let fact = role.value.awaitedFact else { continue }
      measured.listedFaults.append(
        ListedFault(
          "the fact '\(fact)', which starts the role '\(role.name)',",
          kind: ListedFault.awaitedFact,
          path: "roles.\(role.name).after", isInjected: hasSeen(fact)))
    }
    let sent = UInt64(operatorRequests.count(where: Hello.current.isStop))
    if sent == 0 { return }
    let kind = ProgramRole.stopRequest
    measured.faults.append(
      FaultStatistics(kind: kind, requested: sent, injected: sent, effective: signals))
    measured.listedFaults.append(
      ListedFault("SIGTERM", kind: kind, path: "operator", isInjected: signals > 0))
  }
}
