import NocturneKit
import NocturneOutcomes

/// Turns the log lines of a run into facts, and notices the facts for which a role waits.
struct LogWatcher {
  /// A fact that a pattern has read.
  struct Finding {
    let effect: JSON
    /// Whether it is the first of its line.
    let beginsLine: Bool
    let isSaidToLast: Bool
  }

  /// The last line of a process, until it is complete.
  private struct OpenLine {
    let node: NodeID
    let text: [UInt8]
    /// The indices of the patterns that have had their match already.
    var matched: [Int] = []
    /// The facts whose last value may still grow.
    var pending: [String] = []
  }

  /// Each step reads an open line again, so only so much of its end is kept.
  private static let maxOpenBytes: Int = 1 << 16

  private let roles: [NodeRole]
  private(set) var awaited: [String]
  /// By the instance of the process.
  private var openLines: OrderedMap<Int, OpenLine> = OrderedMap()
  /// The facts of which a value has gone on beyond its line.
  private var cutFacts: [(name: String, node: NodeID)] = []
  /// The nodes that have logged a line of their own.
  private var loggers: NodeSet = NodeSet()
  /// For each node, whether each of its patterns has matched.
  private var hasMatched: [[Bool]]

  init(_ roles: [NodeRole]) {
    self.roles = roles
    awaited = roles.compactMap(\.settings.awaitedFact)
    hasMatched = roles.map { $0.patterns.map { _ in false } }
  }

  /// Reads what a process has logged in a step.
  ///
  /// - Parameter hasEnded: Whether the process is gone, which ends its last line.
  mutating func read(_ log: [UInt8], of node: NodeID, instance: Int, hasEnded: Bool) -> [Finding] {
    guard hasMatched.dropFirst(Int(node.index)).first?.isEmpty == false, !log.isEmpty || hasEnded
    else { return [] }
    let earlier: OpenLine? = openLines.remove(instance)
    let lines: [ArraySlice<UInt8>] = ((earlier?.text ?? []) + log).split(
      separator: 0x0A, omittingEmptySubsequences: false)
    var findings: [Finding] = []
    for (index, text) in lines.enumerated() where !text.isEmpty {
      var line: OpenLine = OpenLine(node: node, text: LogPattern.withoutPadding(text))
      if index == 0 { line.matched = earlier?.matched ?? [] }
      let isComplete: Bool = hasEnded || index + 1 < lines.count
      findings += match(&line, isComplete: isComplete)
      if isComplete { continue }
      openLines[instance] = OpenLine(
        node: node, text: line.text.suffix(Self.maxOpenBytes), matched: line.matched,
        pending: line.pending)
    }
    note(findings.map(\.effect))
    return findings
  }

  private mutating func match(_ line: inout OpenLine, isComplete: Bool) -> [Finding] {
    let node: Int = Int(line.node.index)
    if !line.text.starts(with: TraceEntry.processPrefix.utf8) { loggers.insert(line.node) }
    var findings: [Finding] = []
    for (index, pattern) in roles[node].patterns.enumerated() where !line.matched.contains(index) {
      guard let match = pattern.match(in: line.text, at: line.node) else { continue }
      guard isComplete || match.isFinal else {
        line.pending.append(pattern.fact.name)
        continue
      }
      if match.isCut, !cutFacts.contains(where: { $0 == (pattern.fact.name, line.node) }) {
        cutFacts.append((pattern.fact.name, line.node))
      }
      findings.append(
        Finding(
          effect: match.effect, beginsLine: findings.isEmpty, isSaidToLast: pattern.isSaidToLast))
      line.matched.append(index)
      hasMatched[node][index] = true
      loggers.insert(line.node)
    }
    return findings
  }

  /// Notes the facts among some effects.
  mutating func note(_ effects: @autoclosure () -> [JSON]) {
    if awaited.isEmpty { return }
    for parts in effects().map(\.parts) where parts.count > 1 && parts[0].isString("fact") {
      awaited.removeAll { $0 == parts[1].stringValue }
    }
  }

  /// The facts whose value was not read whole, because it had no end on its line.
  var pendingFacts: [(name: String, node: NodeID)] {
    cutFacts
      + openLines.elements.flatMap { line in line.value.pending.map { ($0, line.value.node) } }
  }

  /// For each role with patterns, whether it has logged, and whether each pattern has matched.
  var sightings: [Sighting] {
    roles.enumerated().flatMap { node, role -> [Sighting] in
      if role.patterns.isEmpty || role.settings.isByzantine { return [] }
      let path: String = "roles.\(role.name).facts"
      return [Sighting(.log, role.name, path: path, isSeen: loggers.contains(NodeID(node)))]
        + zip(role.patterns.map(\.fact.name), hasMatched[node]).map {
          Sighting(.pattern, $0, path: "\(path).\($0)", isSeen: $1)
        }
    }
  }
}
