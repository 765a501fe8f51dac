import NocturneKit

/// The refinement mapping from the replicas' modes to the module `Hysteresis` (`TheLedger.md`,
/// "Checking steps against the specifications").
@Canonical
struct HysteresisMapping: SpecMapping {
  /// The mapping's record of one replica.
  @Canonical
  struct Tracked: Canonical {
    /// The variables as the module has them now.
    var variables: ModeVariables
    /// The controller after the replica's last step.
    var controller: ModeController
    /// For each correct peer, its votes that have not arrived, oldest first.
    var inbox = OrderedMap<NodeID, [ModeVote]>()
  }

  private let settings: ModeSettings
  private let replicas: NodeSet
  private let sound: NodeSet
  /// The correct replicas that are in the first epoch.
  private var tracked = OrderedMap<NodeID, Tracked>()

  static func applies(to scenario: Scenario) -> Bool {
    LedgerFeature.modes.isEnabled(scenario.parameters)
  }

  static func model(of cluster: MappedCluster<LedgerNode>) throws(SpecRefusal) -> SpecModel {
    let setup = cluster.setup
    let sound = cluster.soundReplicas
    guard let settings = setup.operators.modes else { throw SpecRefusal("'modes' is off") }
    return SpecModel(
      constants: [
        "Correct": .nodes(sound), "Byzantine": .nodes(setup.allReplicas.subtracting(sound)),
        "Q": .int(setup.quorum), "Weights": .set((1...settings.degradeAt).map { .clamping($0) }),
        "Up": .clamping(settings.degradeAt), "Down": .clamping(settings.recoverAt),
        "Window": .clamping(settings.window), "Hold": .clamping(settings.hold),
        "Recovery": .clamping(settings.recoverAfter), "Stable": .clamping(settings.normalAfter),
        "Fresh": .clamping(ModeSettings.voteLifetime), "Variant": "repaired",
      ],
      configuration: "INIT Init NEXT Next INVARIANT ModeAuthority",
      omissions: ["the weights of local failures"]
        + (setup.operators.halts ? ["a replica's steps after its RESUME"] : []))
  }

  init(_ cluster: MappedCluster<LedgerNode>, _ spec: inout SpecSteps) {
    settings = cluster.setup.operators.modes ?? ModeSettings()
    replicas = cluster.setup.allReplicas
    sound = cluster.soundReplicas
    for replica in sound {
      tracked[replica] = Tracked(
        variables: fresh(replica, in: .normal), controller: ModeController(settings))
    }
    let rows = tracked.map { (replica: TLAValue.node($0.key), values: $0.value.variables.values) }
    let variables = (rows.first?.values ?? []).enumerated().map { index, variable in
      (
        name: variable.name,
        value: TLAValue.function(rows.map { ($0.replica, $0.values[index].value) })
      )
    }
    let inbox = TLAValue.perNode(sound) { .perNode(sound.subtracting([$0])) { _ in .tuple([]) } }
    spec.begin(
      SpecValues(variables + [("inbox", inbox), ("unordered", .perNode(sound) { _ in .set([]) })]))
  }

  private func fresh(_ replica: NodeID, in mode: ReplicaMode?) -> ModeVariables {
    ModeVariables(ModeController(settings), in: mode, peers: replicas.subtracting([replica]))
  }

  /// Adds a step that changes the variables of one replica, and perhaps some links.
  private mutating func take(
    _ action: String?, at replica: NodeID, witnesses: SpecValues = [:],
    links: [SpecUpdate] = [], _ spec: inout SpecSteps, _ change: (inout ModeVariables) -> Void
  ) {
    guard let old = tracked[replica]?.variables else { return }
    var new = old
    change(&new)
    if new == old, links.isEmpty { return }
    tracked[replica]?.variables = new
    spec.step(
      action, witnesses: SpecValues([("r", .node(replica))] + witnesses.pairs),
      new.values(differingFrom: old).map { .assign($0.name, at: [.node(replica)], $0.value) }
        + links
    )
  }

  private mutating func reset(
    _ replica: NodeID, to mode: ReplicaMode?, by action: String, links: [SpecUpdate] = [],
    _ spec: inout SpecSteps
  ) {
    let new = fresh(replica, in: mode)
    take(action, at: replica, links: links, &spec) {
      let isStoreUp = $0.isStoreUp
      $0 = new
      $0.isStoreUp = isStoreUp
    }
  }

  mutating func observeCrash(of node: NodeID, _ spec: inout SpecSteps) {
    reset(node, to: nil, by: "Crash", &spec)
    tracked[node]?.controller = ModeController(settings)
  }

  mutating func observe(_ step: NodeStep<LedgerNode>, _ spec: inout SpecSteps) {
    let node = step.node
    guard let before = tracked[node]?.variables, let replica = step.state.replica,
      let controller = replica.modes
    else { return }
    if before.mode == nil {
      let links = sound.subtracting([node]).flatMap { peer -> [SpecUpdate] in
        [(node, peer), (peer, node)].map { .insert("unordered", at: [.node($0)], .node($1)) }
      }
      reset(
        node, to: replica.halt == nil ? replica.mode : .normal, by: "Restart", links: links, &spec)
    } else if replica.epoch > 0 {
      reset(node, to: replica.mode, by: "Resume", &spec)
    }
    // A new epoch has other members and another quorum.
    if replica.epoch > 0 { return tracked[node] = nil }
    if replica.mode != .halted {
      observeRunning(replica, controller, step, &spec)
    } else if before.mode != .halted {
      reset(node, to: .halted, by: "Halt", &spec)
    }
    for case .operators(.served(_, _, let service)) in step.facts {
      take(service == .vote ? "Prepare" : "Show", at: node, &spec) { $0.output = service }
    }
    tracked[node]?.controller = controller
  }

  private mutating func observeRunning(
    _ replica: Replica, _ controller: ModeController, _ step: NodeStep<LedgerNode>,
    _ spec: inout SpecSteps
  ) {
    let node = step.node
    let isStoreUp = !replica.xavier.hasFailedWrites
    var replay = ModeVariables.ReplayStatus.pending
    if replica.mode == .verifying, controller.isLogVerified {
      replay = replica.xavier.isBehindCheckpoint ? .behind : .done
    }
    // Most steps change none of this.
    if let old = tracked[node], old.controller == controller, old.variables.mode == replica.mode,
      old.variables.isStoreUp == isStoreUp, old.variables.replay == replay
    {
      return
    }
    var now = ModeVariables(controller, in: replica.mode, peers: replica.xavier.peers)
    now.isStoreUp = isStoreUp
    now.replay = replay
    take("SetStore", at: node, &spec) { $0.isStoreUp = now.isStoreUp }
    var cause = "Fail"
    switch step.input {
    case .timerFired(.tick): tick(replica, to: now, step, &spec)
    case .received(let message, _):
      cause = "BadMessage"
      guard case .operators(.modeVote(let vote, _)) = message else { break }
      hear(vote.body, at: node, controller, now, &spec)
    default: break
    }
    take(cause, at: node, &spec) { $0.health.window[0] = now.health.window[0] }
    take(now.replay == .done ? "Replay" : "FallBehind", at: node, &spec) { $0.replay = now.replay }
    // Any other change has no action in the module, and is reported as a mismatch.
    now.output = tracked[node]?.variables.output
    take(nil, at: node, &spec) { $0 = now }
  }

  /// One tick of a replica also verifies its log and reads its stopwatch. Those steps come first.
  private mutating func tick(
    _ replica: Replica, to now: ModeVariables, _ step: NodeStep<LedgerNode>,
    _ spec: inout SpecSteps
  ) {
    let node = step.node
    guard var before = tracked[node], let own = replica.modes?.votes[node.index] else { return }
    var weight = before.controller.stopwatch.takeSpike() ? HealthFailure.latencySpike.weight : 0
    // A tick changes the durable height only if it discards the log.
    for case .height in step.facts { weight += HealthFailure.chainBreak.weight }
    let limit = settings.degradeAt
    take("Fail", at: node, &spec) { $0.health.window[0] = min($0.health.window[0] + weight, limit) }
    // One tick can verify the log and return to SYNC_WS, which clears `isLogVerified` again.
    let hasReturned = before.variables.mode == .verifying && now.mode == .normal
    if before.variables.replay == .pending,
      now.replay != .pending || hasReturned && !replica.xavier.isBehindCheckpoint
    {
      take("Replay", at: node, &spec) { $0.replay = .done }
    }
    let vote = ModeVote(epoch: 0, kind: own.kind, tick: own.tick, replica: node.index)
    var links: [SpecUpdate] = []
    for peer in sound where peer != node {
      tracked[peer]?.inbox[node, default: []].append(vote)
      links.append(.append("inbox", at: [.node(peer), .node(node)], .clamping(vote.kind.rank)))
    }
    take("Tick", at: node, links: links, &spec) {
      if $0.mode != now.mode {
        $0.replay = .pending
        $0.output = nil
      }
      $0.mode = now.mode
      $0.dwell = now.dwell
      $0.health = now.health
      $0.heard = now.heard
      $0.health.window[0] = 0
    }
  }

  private mutating func hear(
    _ vote: ModeVote, at node: NodeID, _ controller: ModeController, _ now: ModeVariables,
    _ spec: inout SpecSteps
  ) {
    let peer = NodeID(Int(vote.replica))
    guard let before = tracked[node],
      before.controller.votes[vote.replica] != controller.votes[vote.replica]
    else { return }
    let link: [TLAValue] = [.node(node), .node(peer)]
    let sender: SpecValues = ["p": .node(peer)]
    var action = "ByzantineVote"
    var links = [SpecUpdate]()
    if let votes = before.inbox[peer], let position = votes.firstIndex(of: vote) {
      func inbox(from first: Int) -> [SpecUpdate] {
        [.assign("inbox", at: link, .tuple(votes[first...].map { .clamping($0.kind.rank) }))]
      }
      for lost in 0..<position {
        take("Lose", at: node, witnesses: sender, links: inbox(from: lost + 1), &spec) { _ in }
      }
      tracked[node]?.inbox[peer]?.removeFirst(position + 1)
      action = "Receive"
      links = inbox(from: position + 1)
    } else if sound.contains(peer) {
      action = "Repeat"
      links = [.insert("unordered", at: [.node(node)], .node(peer))]
    }
    take(action, at: node, witnesses: sender, links: links, &spec) { $0.heard = now.heard }
  }
}
