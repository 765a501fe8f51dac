import NocturneKit

/// A node whose facts report PBFT's views and decisions, so that `PBFTMapping` can follow it.
public protocol SpecifiedPBFTNode: PBFTNode {
  /// The event that a fact reports. Only `view` and `decided` are needed; others may give nil.
  static func event(in fact: S.Fact) -> PBFTEvent?
}

extension SpecBinding {
  /// Binds the replicas of a system to the module `XavierPBFT`.
  public static func pbft<N: SpecifiedPBFTNode>(_ node: N.Type) -> SpecBinding {
    SpecBinding(shipped: "XavierPBFT", mapping: PBFTMapping<N>.self)
  }
}

/// The refinement mapping from PBFT's replicas to the module `XavierPBFT`.
///
/// Each slot has its own instance of the module, with `MaxSlot = 1`. A view change is a step in
/// every slot above its checkpoint. Instance 0 stands for all unused slots, and a new slot starts
/// as a copy of it.
@Canonical
struct PBFTMapping<N: SpecifiedPBFTNode>: SpecMapping {
  private let correct: NodeSet
  /// The keys of the running instances, ascending.
  private var slots: [UInt64]

  // MARK: Constants and the initial state

  static func model(of cluster: MappedCluster<N>) throws(SpecRefusal) -> SpecModel {
    let size = cluster.scenario.cluster
    let (byzantine, forgetful) = faultyReplicas(of: cluster)
    return SpecModel(
      constants: [
        "N": .int(size.replicas), "F": .int(size.faults), "Q": .int(size.quorum),
        "Byz": .nodes(byzantine), "Forgetful": .nodes(forgetful),
        "MaxView": .int(Int(Int32.max) - 1), "MaxSlot": 1, "Variant": "longLog",
      ],
      configuration: "INIT Init NEXT Next CONSTANTS Null = Null Free = Free "
        + "Batches <- Digests Submitted <- Digests Ordered <- Certified INVARIANT Agreement",
      omissions: ["checkpoints and snapshots", "the content of batches"]
        + (size.isUnsafe ? ["the epochs after a fork"] : []))
  }

  /// The module's `Byz` and `Forgetful`. A replica that loses acknowledged writes is in `Byz`.
  private static func faultyReplicas(of cluster: MappedCluster<N>) -> (NodeSet, NodeSet) {
    let scenario = cluster.scenario
    var byzantine = cluster.byzantine.subtracting(scenario.byzantineNodes)
      .union(scenario.faultPlan.nodesWithByzantineStores)
    for group in scenario.byzantine where group.behaviours.contains(where: { $0.kind != "amnesia" })
    {
      byzantine = byzantine.union(group.nodes)
    }
    let replicas = scenario.serverNodes
    return (
      byzantine.intersection(replicas),
      cluster.byzantine.intersection(replicas).subtracting(byzantine)
    )
  }

  init(_ cluster: MappedCluster<N>, _ spec: inout SpecSteps) {
    correct = cluster.scenario.serverNodes.subtracting(Self.faultyReplicas(of: cluster).0)
    slots = [0]
    let nothing = TLAValue.perNode(correct) { _ in .set([]) }
    spec.begin([
      "view": .perNode(correct) { _ in 0 }, "active": .perNode(correct) { _ in true },
      "vote": nothing, "commit": nothing, "newView": nothing, "decided": .tuple([.set([])]),
    ])
  }

  // MARK: Steps

  mutating func observe(_ step: NodeStep<N>, _ spec: inout SpecSteps) {
    guard correct.contains(step.node) else { return }
    let acts = step.replicaActs
    guard !acts.isEmpty, let configuration = step.state.consensus?.configuration else { return }
    let r = TLAValue.node(step.node)
    for act in acts {
      switch act {
      case .startInFirstView:
        for slot in slots {
          spec.step("Forget", witnesses: ["r": r], instance: Int(slot), view(0, of: r, true))
        }
      case .leaveView(let change): leaveView(change, r, configuration, &spec)
      case .enterView(let newView): enterView(newView, step.node, configuration, &spec)
      case .vote(let body):
        let isPrimary = configuration.primary(of: body.view) == step.node.index
        send(body, isPrimary ? "PrePrepare" : "Prepare", in: "vote", r, configuration, &spec)
      case .commit(let body): send(body, "Commit", in: "commit", r, configuration, &spec)
      case .decide(let slot, let digest):
        let batch = value(of: digest, in: slot, configuration)
        spec.step(
          "Decide", witnesses: ["batch": batch], instance: instance(of: slot, &spec),
          [.insert("decided", at: [1], batch)])
      }
    }
  }

  private mutating func send(
    _ body: ProposalBody, _ action: String, in variable: String, _ r: TLAValue,
    _ configuration: PBFTConfiguration, _ spec: inout SpecSteps
  ) {
    let batch = value(of: body.batch, in: body.slot, configuration)
    spec.step(
      action, witnesses: ["r": r, "batch": batch], instance: instance(of: body.slot, &spec),
      [.insert(variable, at: [r], .tuple([.int(Int(body.view)), 1, batch]))])
  }

  private mutating func leaveView(
    _ change: ViewChangeBody, _ r: TLAValue, _ configuration: PBFTConfiguration,
    _ spec: inout SpecSteps
  ) {
    let prepared = change.prepared.map(\.body)
    let target = TLAValue.int(Int(change.newView))
    for (slot, body) in instances(above: change.stableSlot, with: prepared, &spec) {
      let report: [TLAValue] =
        body.map { [.int(Int($0.view)), value(of: $0.batch, in: slot, configuration)] }
        ?? [-1, .model("Free")]
      spec.step(
        "Timeout", witnesses: ["r": r, "target": target, "report": .tuple([.tuple(report)])],
        instance: Int(slot), view(change.newView, of: r, false))
    }
  }

  private mutating func enterView(
    _ newView: NewViewBody, _ node: NodeID, _ configuration: PBFTConfiguration,
    _ spec: inout SpecSteps
  ) {
    let r = TLAValue.node(node)
    let target = TLAValue.int(Int(newView.newView))
    let isPrimary = configuration.primary(of: newView.newView) == node.index
    let senders = NodeSet(newView.viewChanges.map { NodeID(Int($0.body.replica)) })
    let checkpoint = newView.viewChanges.highestCheckpoint?.slot ?? 0
    for (slot, body) in instances(above: checkpoint, with: newView.proposals.map(\.body), &spec) {
      let batch = body.map { value(of: $0.batch, in: slot, configuration) }
      let plan = TLAValue.tuple([batch ?? .model("Free")])
      var updates = view(newView.newView, of: r, true)
      if let batch { updates.append(.insert("vote", at: [r], .tuple([target, 1, batch]))) }
      if isPrimary { updates.append(.insert("newView", at: [r], .tuple([target, plan]))) }
      spec.step(
        isPrimary ? "NewView" : "FollowNewView",
        witnesses: [
          "r": r, "target": target, "senders": .nodes(senders.intersection(correct)), "plan": plan,
        ], instance: Int(slot), updates)
    }
  }

  private func view(_ view: UInt32, of r: TLAValue, _ isActive: Bool) -> [SpecUpdate] {
    [.assign("view", at: [r], .int(Int(view))), .assign("active", at: [r], .bool(isActive))]
  }

  /// A batch in the module: `Null`, or the first 64 bits of its digest.
  private func value(of digest: Digest, in slot: UInt64, _ configuration: PBFTConfiguration)
    -> TLAValue
  {
    let null = Batch<N.S>.null(slot: slot, epoch: 0)
    if DomainSeparator(chain: configuration.chain).hash(null, .batch) == digest {
      return .model("Null")
    }
    return .string(String(digest.description.prefix(16)))
  }

  // MARK: Instances

  private mutating func instance(of slot: UInt64, _ spec: inout SpecSteps) -> Int {
    let index = slots.prefixCount { $0 < slot }
    if index == slots.count || slots[index] != slot {
      slots.insert(slot, at: index)
      spec.begin(instance: Int(slot), copying: 0)
    }
    return Int(slot)
  }

  /// The instances in which a VIEWCHANGE or NEWVIEW is a step, each with the message's entry.
  private mutating func instances(
    above checkpoint: UInt64, with entries: [ProposalBody], _ spec: inout SpecSteps
  ) -> [(slot: UInt64, entry: ProposalBody?)] {
    for entry in entries { _ = instance(of: entry.slot, &spec) }
    return (slots[slots.prefixCount { $0 <= checkpoint }...] + [0]).map { slot in
      (slot, entries.first { $0.slot == slot })
    }
  }
}

/// A part of a replica's step that corresponds to an action of the module.
private enum ReplicaAct {
  case startInFirstView
  case leaveView(ViewChangeBody)
  case enterView(NewViewBody)
  case vote(ProposalBody)
  case commit(ProposalBody)
  case decide(slot: UInt64, Digest)

  var enteredView: UInt32? { if case .enterView(let body) = self { body.newView } else { nil } }
}

extension NodeStep where N: SpecifiedPBFTNode {
  /// The acts of this step in the first epoch, in order. A repeated act is a stutter.
  fileprivate var replicaActs: [ReplicaAct] {
    var acts: [ReplicaAct] = []
    for effect in effects {
      switch effect {
      case .send(let message, _), .broadcast(let message, _):
        switch N.S.unwrap(message: message) {
        case .prePrepare(let proposal): acts.append(.vote(proposal.body))
        case .prepare(let ballot): acts.append(.vote(ballot.body.proposal))
        case .commit(let ballot): acts.append(.commit(ballot.body.proposal))
        case .viewChange(let change): acts.append(.leaveView(change.body))
        default: break
        }
      case .observe(let fact, _):
        guard let event = N.event(in: fact), let replica = state.consensus else { continue }
        // Without a log, one step can report a view twice: for its VIEWCHANGE, then its NEWVIEW.
        if case .view(let view) = event { acts.removeAll { $0.enteredView == view } }
        acts += replica.acts(of: event, after: input)
      default: break
      }
    }
    return acts.isEmpty || state.consensus?.epoch == 0 ? acts : []
  }
}

extension PBFTReplica {
  fileprivate func acts(of event: PBFTEvent, after input: Input<S>) -> [ReplicaAct] {
    switch event {
    case .view(let view):
      var acts: [ReplicaAct] = view == 0 ? [.startInFirstView] : []
      if let body = views.lastNewView?.body, body.newView == view { acts = [.enterView(body)] }
      // After a restart, a logged vote counts as sent.
      if case .start = input { acts += window.slots.flatMap(\.votes) }
      return acts
    case .decided(let slot, let batch):
      // A replica without peers sends no votes.
      return (peers.isEmpty ? window[slot]?.votes ?? [] : []) + [.decide(slot: slot, batch)]
    default: return []
    }
  }
}

extension SlotState {
  fileprivate var votes: [ReplicaAct] {
    guard let body = proposal?.body, stage >= .voted else { return [] }
    return stage == .committed ? [.vote(body), .commit(body)] : [.vote(body)]
  }
}
