import NocturneKit
import NocturneOutcomes

/// Notices a twin or an altered build that does nothing, such as one that has missed a client's
/// set-up. Its run would pass without an attack.
struct Attackers {
  /// A node, or the second copy of one.
  struct Copy: Hashable {
    let node: NodeID
    let isSecond: Bool
  }

  /// The package `forge` logs this when its program starts.
  private static let forgerMark = "can forge messages"
  static let forgeryOfCorrectNode = ChildFailure(
    .invalid, "a correct node has forged a message",
    details: ["hint: give the altered build to a role with 'byzantine: true'"])

  private let twins: [NodeID]
  private let altered: NodeSet
  private let correct: NodeSet
  private var starts = OrderedMap<NodeID, Int>()
  /// The copies that have sent data to a correct node.
  private var senders: Set<Copy> = []
  /// The labels of the facts that each copy has emitted.
  private var facts: [Copy: Set<UInt8>] = [:]
  /// The nodes that can forge messages, and those that have.
  private var forgers: (able: NodeSet, active: NodeSet) = ([], [])
  /// The first panic of an altered build.
  private var panic: (node: NodeID, text: String)?

  /// Returns nil if there is nothing to watch.
  init?(_ scenario: Scenario, _ hello: Hello) {
    let plan = scenario.faultPlan
    twins = plan.twins.map(\.node)
    altered = scenario.alteredNodes
    correct = scenario.serverNodes.subtracting(plan.byzantine)
    if !hello.isProgram || twins.isEmpty && altered.isEmpty { return nil }
  }

  /// Returns the copy that starts now. The second starts right after the first, and never again.
  mutating func start(_ node: NodeID) -> Copy {
    starts[node, default: 0] += 1
    return Copy(node: node, isSecond: twins.contains(node) && starts[node] == 2)
  }

  mutating func note(_ effects: some Sequence<Effect<External>>, of copy: Copy) {
    for effect in effects {
      if case .observe(let fact, _) = effect, fact.values != nil {
        facts[copy, default: []].insert(fact.label)
      }
      guard !correct.contains(copy.node), !senders.contains(copy),
        let outgoing = OutgoingMessage(effect), !outgoing.receivers.intersection(correct).isEmpty
      else { continue }
      // The sockets of an idle program still accept and acknowledge.
      if Packet(outgoing.message)?.bytes.isEmpty != true { senders.insert(copy) }
    }
  }

  mutating func note(logged bytes: ArraySlice<UInt8>, by node: NodeID) {
    guard altered.contains(node), !forgers.active.contains(node) else { return }
    let line = String(decoding: bytes, as: UTF8.self)
    if line == Self.forgerMark { forgers.able.insert(node) }
    if line.contains(TraceEntry.forgeryPrefix) { forgers.active.insert(node) }
  }

  /// Returns whether the node runs an altered build, whose panics show no bug.
  mutating func excuse(_ report: PanicReport, of node: NodeID) -> Bool {
    guard altered.contains(node) else { return false }
    panic = panic ?? (node, report.text)
    return true
  }

  /// Both copies must send data. And neither may lack a kind of fact that the other copy and all
  /// correct replicas have emitted.
  private func tookPart(twin node: NodeID) -> Bool {
    let copies = [false, true].map { Copy(node: node, isSecond: $0) }
    let ofCopies = copies.map { facts[$0] ?? [] }
    let missing = correct.reduce(ofCopies[0].symmetricDifference(ofCopies[1])) {
      $0.intersection(facts[Copy(node: $1, isSecond: false)] ?? [])
    }
    return copies.allSatisfy(senders.contains) && missing.isEmpty
  }

  func complete(_ measured: inout RunRecord, of scenario: Scenario) {
    func count(
      _ nodes: [NodeID], as kind: String, _ noun: String, in field: String,
      _ isActive: (NodeID) -> Bool
    ) {
      if nodes.isEmpty { return }
      let total = UInt64(nodes.count)
      measured.faults.removeAll { $0.kind == kind }
      measured.faults.append(
        FaultStatistics(
          kind: kind, requested: total, injected: total,
          effective: UInt64(nodes.count(where: isActive))))
      measured.listedFaults += nodes.map {
        ListedFault(
          "\(noun) of \(scenario.name(of: $0))", kind: kind, path: field, isInjected: isActive($0))
      }
    }
    count(twins, as: FaultKind.twin.name, "the twin", in: "byzantine", tookPart)
    count(Array(altered), as: ListedFault.alteredBuild, "the altered build", in: "roles") { node in
      senders.contains { $0.node == node }
        && (forgers.active.contains(node) || !forgers.able.contains(node))
    }
    measured.excusedPanic = panic.map {
      "\(scenario.name(of: $0.node)): \(PanicReport.line($0.text))"
    }
  }
}
