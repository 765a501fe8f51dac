import NocturneDeterminism
import NocturneDiagnostics
import NocturneTemporalLogic

/// An entry of a role's `facts:`.
package struct LinePattern: Hashable, Sendable {
  package var text = ""
  /// Nil if the scenario does not say how long the fact stays true.
  package var lifetime: Proposition.Lifetime?

  fileprivate static let type = FieldType.mapping("a pattern", Self()) {
    Field("pattern", \.text, ProgramRole.text, .required).about("The text to look for in a line.")
    Field("lifetime", \.lifetime, lifetime, ifNil: "that of the fact")
      .about(
        "`pulsed` lasts for its line, `revocable` until its node crashes, and `latched` for good.",
        "`durable` is as `latched`, but a repeated line means the same fact, also for a `sum`.")
  }.orShort(ProgramRole.text, { Self(text: $0) }) { $0.lifetime == nil ? $0.text : nil }

  private static var lifetime: FieldType<Proposition.Lifetime> {
    let words = [Proposition.Lifetime.latched, .pulsed, .revocable, .durable].map(\.rawValue)
    return FieldType(shape: .words(words)) {
      FieldType<String>.readKeyword($0, $1, words: words, noun: "lifetime")
        .flatMap(Proposition.Lifetime.init)
    } write: { value, _ in
      .scalar(value.rawValue)
    }
  }
}

/// An entry of `roles:`: some nodes that run one program. It never names the executable, so that a
/// scenario from a stranger is safe to run.
package struct ProgramRole: Hashable, Sendable {
  package var count = 1
  package var isClient = false
  /// Whether its program is an altered build.
  package var isByzantine = false
  package var arguments: [String] = []
  package var environment: [Named<String>] = []
  package var files: [Named<String>] = []
  /// For each fact, the pattern of the log lines that emit it.
  package var facts: [Named<LinePattern>] = []
  /// The fact for which the program's start waits.
  package var awaitedFact: String?
  package var restartDelay: Ticks?
  package var exitCodes: [Int] = []

  /// The operator's request that every system of programs has.
  package static let stopRequest = "sigterm"

  fileprivate static let text = FieldType<String>.textWithMaxLength(1 << 20)

  static let all = FieldType<[Named<Self>]>.dictionary(from: "names of roles", to: type)

  private static let type = FieldType.mapping("a role", Self()) {
    Field("count", \.count, .integerInRange(1...100)).about("How many nodes have this role.")
    Field("client", \.isClient, .boolean)
      .about("Whether its nodes are the clients. Those of the other roles are the replicas.")
    Field("byzantine", \.isByzantine, .boolean)
      .about(
        "Whether its program is an altered build. Its nodes are Byzantine. They inherit the",
        "settings of the preceding role, and continue its host names.")
    Field("args", \.arguments, .list(of: text, maxCount: 1_000)).about("The program's arguments.")
    Field("environment", \.environment, .dictionary(from: "names of variables", to: text))
      .about("Its environment variables.")
    Field("files", \.files, .dictionary(from: "paths", to: text) { _, _ in true })
      .about("The texts of the files that each node has at first.")
    Field(
      "facts", \.facts,
      .dictionary(from: "facts", to: LinePattern.type) {
        $1.validateKey($0, "fact", among: $1.system.emittedFacts, .unknownWord)
      }
    )
    .about("Each log line that contains the pattern emits the fact.")
    Field(
      "after", \.awaitedFact,
      .nameDeclaredBySystem("fact", .unknownWord) { $0.system.emittedFacts },
      ifNil: "at once"
    )
    .about("The program starts when some node has emitted this fact.")
    Field("restart", \.restartDelay, .positiveDuration, ifNil: "never")
      .about("After an allowed exit, the program starts again after this delay.")
    Field("exitCodes", \.exitCodes, .list(of: .integerInRange(0...255)))
      .about("The exit codes that do not count as a failure.")
  } check: { role, section in
    if role.isClient { section.reject([\.isByzantine], "in a client") }
  }

  /// Returns the roles of a tree, before the scenario is read. Errors are reported later.
  static func peek(in tree: YAMLNode, _ context: ParseContext) -> [Named<Self>] {
    guard let node = tree["roles"], context.system.implements.contains(.roles) else { return [] }
    return context.withoutReporting { context.parseValue(all, node) } ?? []
  }
}

extension [Named<ProgramRole>] {
  package func nodeCount(ofClients: Bool) -> Int {
    filter { $0.value.isClient == ofClients }.reduce(0) { $0 + $1.value.count }
  }

  /// The correct servers among which a Byzantine role takes its place: those before it, or else
  /// the first ones. It is nil for any other role.
  package func model(of role: Element) -> Element? {
    guard role.value.isByzantine else { return nil }
    func isCorrectServer(_ other: Element) -> Bool {
      !other.value.isClient && !other.value.isByzantine
    }
    return prefix { $0.name != role.name }.last(where: isCorrectServer)
      ?? first(where: isCorrectServer)
  }
}

extension Scenario {
  /// The replicas of the roles with `byzantine: true`.
  package var alteredNodes: NodeSet { servers(where: \.value.isByzantine) }

  /// The replicas of a role, with those of the Byzantine roles that take their place among them.
  func servers(ofRole name: String) -> NodeSet {
    servers { (roles.model(of: $0) ?? $0).name == name }
  }

  private func servers(where isWanted: (Named<ProgramRole>) -> Bool) -> NodeSet {
    let servers = roles.filter { !$0.value.isClient }
    let flags = servers.flatMap { repeatElement(isWanted($0), count: $0.value.count) }
    return NodeSet(flags.prefix(cluster.replicas).indices.filter { flags[$0] }.map(NodeID.init))
  }

  /// Lets `n` and `clients.count` default to the counts of the roles.
  static func countNodesOfRoles(in tree: inout YAMLNode, _ context: ParseContext) {
    let roles = ProgramRole.peek(in: tree, context)
    let countsClients = context.system.hasNodeGroup(.clients) && tree["clients"]?["groups"] == nil
    for path in [["n"]] + (countsClients ? [["clients", "count"]] : []) {
      let total = roles.nodeCount(ofClients: path != ["n"])
      guard total > 0, tree.descendant(path[...]) == nil else { continue }
      var count = YAMLNode.scalar("\(total)")
      count.location = (tree["roles"] ?? tree).location
      try? tree.setValue(count, at: path[...], keyLocation: ParseContext.noLocation)
    }
  }
}

extension ScenarioValidator {
  func checkRoles() {
    let isUsed = !scenario.roles.isEmpty || scenario.disks != nil || !scenario.loadedFiles.isEmpty
    if !isUsed || context.hasErrors || context.system.isUnknown { return }
    guard context.system.implements.contains(.roles) else {
      let reason = "in \(context.system.title), whose nodes are not programs"
      return section.reject([\.roles, \.disks, \.loadedFiles], reason)
    }
    for group in scenario.groups where !scenario.roles.isEmpty {
      let count = scenario.roles.nodeCount(ofClients: group.role != .replicas)
      if count == group.count || count == 0 && group.role == .clients { continue }
      section.report(
        .outOfRange, at: \.roles,
        "the roles have \(count) \(group.plural), but the scenario has \(group.count)",
        hint: count == 0
          ? "add a role without 'client'" : "leave out 'n' and 'clients.count'; the roles set them")
    }
  }
}
