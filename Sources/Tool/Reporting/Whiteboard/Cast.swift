import NocturneOutcomes

/// The nodes of a run, and what a whiteboard cannot see of them in a trace.
package struct Cast {
  /// The names of the nodes that are no clients.
  package var servers: [String] = []
  /// The names of the clients, by the numbers of their nodes.
  package var clients: [Int: String] = [:]
  package var byzantine: [String] = []
  package var quorum = 0
  /// The weights of the replicas by name, and the stake of a quorum; nil if each has one vote.
  package var stake: (weights: [String: Int], quorum: Int)?
  /// The faults that have no event, such as `has a clock that is 5 ms ahead`, by node.
  package var conditions: [(node: String, text: String)] = []
  /// The types of message that the system declares.
  package var messageTypes: [String] = []
  /// Whether the servers are programs. A trace has neither their states nor their own timers.
  package var hasPrograms: Bool = false
  private var groups: [Substring] = []
  /// The nodes whose states the trace has. A program need not report its own.
  private var transparent: Set<String> = []

  package init() {}

  /// Completes it by the nodes that these events name.
  func adding(_ events: [TraceEntry]) -> Self {
    var cast = self
    let nodes = Set(events.flatMap { [$0.node, $0.from ?? $0.node] }).subtracting(["network"])
    cast.groups = (servers + nodes.sorted()).map(Self.group).withoutDuplicates
    cast.transparent = Set(events.filter { !$0.changes.isEmpty || $0.state.count > 1 }.map(\.node))
    if hasPrograms { cast.transparent.subtract(servers) }
    cast.byzantine =
      (byzantine + events.filter(\.isFromByzantineNode).compactMap(\.from))
      .withoutDuplicates
    return cast
  }

  /// The node of which this may be the twin.
  static func identity(of node: String) -> String { node.filter { $0 != "′" } }

  func isByzantine(_ node: String) -> Bool { byzantine.contains(Self.identity(of: node)) }

  /// Whether the step is known to have no effect at all.
  func ignores(_ event: TraceEntry) -> Bool {
    transparent.contains(event.node) && event.changes.isEmpty && event.sends.isEmpty
      && event.facts.isEmpty && event.writes.isEmpty && event.timers.isEmpty
      && event.cancelledTimers.isEmpty
  }

  /// Such as `r1` for `replica 1`.
  func short(_ node: String) -> String {
    let group = Self.group(of: node)
    let isAmbiguous = groups.count { $0.first == group.first } > 1
    return isAmbiguous || group == node
      ? node : String(group.prefix(1) + node.dropFirst(group.count + 1))
  }

  /// The short names in order, such as `r0, r1, r1`.
  func list(_ nodes: some Sequence<String>, within columns: Int = 60) -> String {
    let sorted = nodes.sorted {
      (Self.group(of: $1), $0.count { $0.isNumber }, $0) < (
        Self.group(of: $0), $1.count { $0.isNumber }, $1
      )
    }
    return Text.list(sorted.map(short), within: columns)
  }

  /// Such as `r0, r2 (stake 55, quorum 67)`. Only a replica is held to the quorum.
  func list(voters: [String], at node: String) -> String {
    let names: String = list(voters, within: 200)
    let weights: [Int] = Set(voters.map(Self.identity)).compactMap { stake?.weights[$0] }
    guard let stake, weights.count > 1 else { return names }
    let need: String =
      stake.weights[Self.identity(of: node)] == nil ? "" : ", quorum \(stake.quorum)"
    return "\(names) (stake \(weights.reduce(0, +))\(need))"
  }

  /// The short names of the clients by their nodes' numbers, if they call themselves by those.
  func clientNames(in events: [TraceEntry]) -> [String: String] {
    var matches: [Bool] = []
    for event in events {
      guard let number = clients.first(where: { $0.value == event.node })?.key else { continue }
      let own = event.sends.flatMap(\.message).filter { $0.key.unquoted == "client" }
      matches += own.map { $0.text == String(number) }
    }
    guard !matches.isEmpty, !matches.contains(false) else { return [:] }
    return Dictionary(uniqueKeysWithValues: clients.map { (String($0), short($1)) })
  }

  /// Explains the short names, and names the Byzantine nodes.
  func legend(of events: [TraceEntry], hasHashes: Bool) -> String {
    let examples = groups.compactMap { group in
      events.first { Self.group(of: $0.node) == group }?.node
    }
    .map(Self.identity).filter { short($0) != $0 }.map { "\(short($0)) is \($0)" }
    let twins = Set(events.map(\.node).filter { $0.hasSuffix("′") })
    var parts = examples + (hasHashes ? ["A, B2 are hashes"] : [])
    if !byzantine.isEmpty {
      parts.append(
        "\(list(byzantine)) \(byzantine.count == 1 ? "is" : "are") Byzantine"
          + (twins.isEmpty ? "" : ", with the twin \(list(twins))"))
    }
    return parts.isEmpty ? "" : " (\(parts.joined(separator: "; ")))"
  }

  private static func group(of node: String) -> Substring {
    node.lastIndex(of: " ").map { node[..<$0] } ?? node[...]
  }
}
