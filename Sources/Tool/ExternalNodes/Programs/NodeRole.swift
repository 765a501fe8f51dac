import NocturneKit
import NocturneOutcomes

/// A role of the scenario, with the values of one of its nodes filled in.
struct NodeRole: Sendable {
  /// The timer that starts a program later than its node.
  static let timerName = "launch"
  /// They reach a process in one variable of its environment, which Linux limits.
  private static let maxArgumentBytes = 60_000

  let name: String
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
  static func all(in scenario: Scenario, _ hello: Hello) throws(Mistake) -> [NodeRole] {
    var all: [NodeRole] = []
    for role in scenario.roles.filter({ !$0.value.isClient })
      + scenario.roles.filter(\.value.isClient)
    {
      for index in 0..<role.value.count {
        let next = try NodeRole(role, index: index, node: NodeID(all.count), hello)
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

  private init(_ role: Named<ProgramRole>, index: Int, node: NodeID, _ hello: Hello) throws(Mistake)
  {
    let path = "roles.\(role.name)"
    let host = "\(role.name)\(index)"
    name = role.name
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
    var image = DiskImage()
    for file in settings.files {
      do { try image.add(Array(filled(file.value).utf8), at: filled(file.name)) } catch {
        throw Mistake(
          path + ".files", "the file '\(file.name)' cannot be made: \(error.rawValue)",
          hint: "give each file its own path, such as /etc/server.conf")
      }
    }
    self.image = image.changes
    patterns = try role.value.facts.map { fact throws(Mistake) in
      if let pattern = LogPattern(fact.value, for: fact.name, among: hello.facts) { return pattern }
      throw Mistake(
        "\(path).facts.\(fact.name)",
        "a pattern begins with text, and names only its fact's fields",
        hint: "for a fact with the field 'term', write 'became leader at term {term}'")
    }
  }

  /// Checks a scenario's roles against the system, and against the names in `--role`.
  static func validate(_ scenario: Scenario, _ hello: Hello, commands: [String]) throws(Mistake) {
    let names = scenario.roles.map(\.name)
    if let name = commands.first(where: { !names.contains($0) }) {
      throw Mistake(
        "roles", "'--role' names '\(name)', but the scenario has no such role",
        hint: names.isEmpty
          ? "add it under 'roles:'" : DidYouMean.hint(for: name, among: names, kind: "roles"))
    }
    if names.isEmpty, scenario.operatorRequests.contains(where: hello.isStop) {
      throw Mistake("operator", "only the program of a role gets a signal", hint: "add 'roles:'")
    }
    for role in try all(in: scenario, hello) {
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
}

extension Scenario {
  /// Adds the signals that a run has delivered, and the facts for which its roles have waited.
  func addRoles(to measured: inout Measurements, signals: UInt64, hasSeen: (String) -> Bool) {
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
