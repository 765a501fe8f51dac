import NocturneKit
import NocturnePBFT

/// The refinement mapping from the nodes to `specs/flatnet/MtorOrder`.
///
/// The module's variables keep their values across a crash. A restarted node assigns the same
/// values again, which is a stutter.
@Canonical
struct OrderMapping: SpecMapping {
  /// The subject of a COMMIT.
  @Canonical
  struct Ballot: Comparable, Canonical {
    let slot: UInt64
    let view: UInt32
    let batch: Digest

    static func < (left: Self, right: Self) -> Bool {
      (left.slot, left.view, left.batch) < (right.slot, right.view, right.batch)
    }
  }

  /// A cut that a node is applying.
  private struct Application {
    let slot: UInt64
    let batch: Digest
    var intents: [TLAValue] = []
    var updates: [SpecUpdate] = []
  }

  typealias N = FlatnetNode

  private let byzantine: NodeSet
  /// The length of `chosen`.
  private var chosenCount: UInt64 = 0
  /// The correct members that have sent each COMMIT, for the slots that are not in `chosen`.
  private var commits = OrderedMap<Ballot, NodeSet>()

  static func model(of cluster: MappedCluster<N>) throws(SpecRefusal) -> SpecModel {
    guard cluster.scenario.duration.microseconds <= 1_800_000_000 else {
      throw SpecRefusal("'duration' is above 30 minutes, and the module's times have 32 bits")
    }
    return SpecModel(
      constants: [
        "Correct": .nodes(cluster.correct), "Byzantine": .nodes(cluster.byzantine),
        "MaxEmpty": .clamping(Int32.max), "Variant": "repaired",
      ],
      configuration: "INIT Init NEXT Next CONSTANT Intents <- AnyIntent INVARIANTS M1 M6 M7",
      omissions: ["PBFT's phases", "proofs and quarantine", "effects that are not irrevocable"])
  }

  init(_ cluster: MappedCluster<N>, _ spec: inout SpecSteps) {
    byzantine = cluster.byzantine
    let empty = TLAValue.perNode(cluster.correct) { _ in .tuple([]) }
    spec.begin([
      "store": .perNode(cluster.correct) { _ in .set([]) }, "chosen": .tuple([]), "cuts": empty,
      "log": empty, "fired": empty,
    ])
  }

  mutating func observe(_ step: NodeStep<N>, _ spec: inout SpecSteps) {
    if step.isByzantine { return }
    for case .broadcast(.consensus(.commit(let vote)), _) in step.effects
    where vote.body.slot > chosenCount {
      let ballot = Ballot(slot: vote.body.slot, view: vote.body.view, batch: vote.body.batch)
      commits[ballot, default: NodeSet()].insert(step.node)
    }
    let node = TLAValue.node(step.node)
    var cut: Application?
    for fact in step.facts {
      switch fact {
      case .issued(_, let id):
        let intent = step.intent(id)
        spec.step("Issue", witnesses: ["i": intent], [.insert("store", at: [node], intent)])
      case .stored(_, let origin, _, let id):
        let intent = step.intent(id)
        if cut?.updates.append(.insert("store", at: [node], intent)) != nil { continue }
        spec.step(
          byzantine.contains(origin) ? "Inject" : "Receive", witnesses: ["v": node, "i": intent],
          [.insert("store", at: [node], intent)])
      case .cut(_, let slot, let batch): cut = Application(slot: slot, batch: batch)
      case .stable(_, let id, _, let position):
        let intent = step.intent(id)
        let update = SpecUpdate.assign("log", at: [node, .int(position)], intent)
        cut?.intents.append(intent)
        if cut?.updates.append(update) == nil {
          spec.step("Learn", witnesses: ["v": node], [update])
        }
      case .state: if let cut = cut.take() { learn(cut, in: step, &spec) }
      case .fired(_, let id, .irrevocable):
        let intent = step.intent(id)
        spec.step(
          "Fire", witnesses: ["v": node, "i": intent], [.append("fired", at: [node], intent)])
      default: break
      }
    }
  }

  /// Translates a cut. The first node that applies a decided batch also takes the step `Choose`.
  private mutating func learn(_ cut: Application, in step: NodeStep<N>, _ spec: inout SpecSteps) {
    let node = TLAValue.node(step.node)
    let intents = TLAValue.set(cut.intents)
    if cut.slot == chosenCount + 1, isDecided(cut, in: step) {
      chosenCount += 1
      commits.removeAll { $0.key.slot == cut.slot }
      spec.step("Choose", witnesses: ["c": intents], [.append("chosen", intents)])
    }
    spec.step(
      "Learn", witnesses: ["v": node],
      cut.updates + [.assign("cuts", at: [node, .int(Int(cut.slot))], intents)])
  }

  /// Whether a quorum certificate can exist for the batch, if all Byzantine members sign it.
  private func isDecided(_ cut: Application, in step: NodeStep<N>) -> Bool {
    let committee = step.state.peer.settings.committee
    // A committee of one sends no messages.
    if committee.replicaCount == 1, step.node.index == 0 { return true }
    let needed = committee.quorum - byzantine.count { $0.index < committee.replicaCount }
    return needed <= 0
      || commits.contains {
        $0.key.slot == cut.slot && $0.key.batch == cut.batch && $0.value.count >= needed
      }
  }
}

extension NodeStep<FlatnetNode> {
  /// The module's record of a stored intent. Its ID is the hash's first 31 bits, so that IDs sort
  /// as the hashes do.
  fileprivate func intent(_ id: Digest) -> TLAValue {
    guard let stored = state.peer.store.intents.last(where: { $0.id == id }) else {
      preconditionFailure("node \(node) has not stored intent \(id)")
    }
    let body = stored.intent.body
    return .record([
      "id": .int(Int(id.raw.word0 >> 33)),
      "origin": .node(body.origin), "number": .clamping(body.sequence),
      "time": .clamping(body.time.microseconds),
      "irrevocable": .bool(body.effect == .irrevocable),
    ])
  }
}
