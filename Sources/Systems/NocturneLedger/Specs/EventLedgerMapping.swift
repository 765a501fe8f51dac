import NocturneKit

/// The refinement mapping from clients and replicas to the module `EventLedger` (`TheLedger.md`,
/// "Checking steps against the specifications").
@Canonical
struct EventLedgerMapping: SpecMapping {
  /// The maximum number of commands in a run. Each state of the module holds the whole ledger.
  static let commandLimit = 500
  /// The longest run whose times, in microseconds, fit TLA+ integers.
  static let durationLimit = Ticks.seconds(1_800)

  @Canonical
  enum Stage: Canonical {
    case submitted, nacked, ordered
  }

  /// The lengths of a replica's `ledger`, and of its durable part.
  @Canonical
  struct Heights: Canonical {
    var executed = 0
    var durable = 0
  }

  private let sound: NodeSet
  private var history = LedgerHistory()
  private var stages = OrderedMap<Digest, Stage>()
  private var heights = OrderedMap<NodeID, Heights>()
  private var finalHeight = 0
  /// The sequence number of each subscriber's last event.
  private var cursors = OrderedMap<LedgerSubscription, UInt64>()

  /// The module begins where consensus holds.
  static func applies(to scenario: Scenario) -> Bool { !scenario.cluster.isUnsafe }

  static func model(of cluster: MappedCluster<LedgerNode>) throws(SpecRefusal) -> SpecModel {
    let scenario = cluster.scenario
    let setup = cluster.setup
    if scenario.cluster.isUnsafe {
      throw SpecRefusal("the scenario is 'unsafe', and the module assumes that consensus holds")
    }
    let commands = scenario.clientGroups.reduce(0) {
      $0 + $1.count * min($1.load.commands ?? .max, commandLimit + 1)
    }
    if commands > commandLimit {
      throw SpecRefusal("the clients' 'commands' allow more than \(commandLimit) in total")
    }
    if scenario.duration > durationLimit { throw SpecRefusal("'duration' is above 30 minutes") }
    let parameters = setup.genesis.parameters
    return SpecModel(
      constants: [
        "Correct": .nodes(cluster.soundReplicas),
        "ByzCount": .int(setup.replicas - cluster.soundReplicas.count), "Q": .int(setup.quorum),
        "Subscribers": .set(subscribers(cluster)), "MaxBatch": .clamping(parameters.batchLimit),
        "MaxIdle": .int(Int(Int32.max)), "Interval": .clamping(parameters.checkpointInterval),
        "ReceiptLimit": .clamping(parameters.receiptLimit), "Variant": "repaired",
      ],
      configuration: "INIT Init NEXT Next CONSTANTS Commands <- AnyCommand Times <- AnyTime "
        + "INVARIANTS S3 S4",
      omissions: ["the application's state", "the replies that clients accept"])
  }

  private static func subscribers(_ cluster: MappedCluster<LedgerNode>) -> [TLAValue] {
    let setup = cluster.setup
    return setup.subscriptions.map { subscriber(setup.node(ofClient: Int($0.client)), $0.session) }
  }

  private static func subscriber(_ client: NodeID, _ session: Name) -> TLAValue {
    .record(["client": .node(client), "session": .string(session.text)])
  }

  init(_ cluster: MappedCluster<LedgerNode>, _ spec: inout SpecSteps) {
    sound = cluster.sound
    let replicas = cluster.soundReplicas
    for replica in replicas { heights[replica] = Heights() }
    spec.begin([
      "submitted": .set([]), "nacked": .set([]), "log": .tuple([]), "final": .tuple([]),
      "ledger": .perNode(replicas) { _ in .tuple([]) }, "durable": .perNode(replicas) { _ in 0 },
      "delivered": .function(Self.subscribers(cluster).map { ($0, .tuple([])) }),
    ])
  }

  mutating func observe(_ step: NodeStep<LedgerNode>, _ spec: inout SpecSteps) {
    guard sound.contains(step.node) else { return }
    switch step.state {
    case .replica(let replica): observe(replica.value, step, &spec)
    case .client(let client): observe(client.value, step, &spec)
    case .durableClient(let wrapper): observe(wrapper.value.client, step, &spec)
    case .governor, .observer: break
    }
  }

  // MARK: Clients

  private mutating func observe(
    _ client: Client, _ step: NodeStep<LedgerNode>, _ spec: inout SpecSteps
  ) {
    if case .timerFired(.retry(let lane)) = step.input {
      for request in client.lanes.element(at: Int(lane))?.open ?? []
      where stages[request.hash] == .nacked {
        move(request.hash, to: .submitted, by: "Retransmit", &spec) { .remove("nacked", $0) }
      }
    }
    for fact in step.facts {
      switch fact {
      case .submitted(_, let hash, _) where stages[hash] == nil:
        guard let (lane, position) = client.findPendingRequest(hash) else { continue }
        submit(
          history.record(client.lanes[lane].open[position].signed.command, client.setup), &spec)
      case .delivered(let index, let session, let sequence, let hash, let again):
        let subscription = LedgerSubscription(session: session, client: index)
        // A restarted client reports its last deliveries again.
        if again, sequence <= cursors[subscription] ?? 0 { continue }
        cursors[subscription] = sequence
        guard let event = history.value(ofEvent: hash) else {
          return spec.fail("the client delivers an event that no correct replica has made")
        }
        let subscriber = Self.subscriber(step.node, session)
        spec.step(
          "Deliver", witnesses: ["s": subscriber, "e": event],
          [.append("delivered", at: [subscriber], event)])
      default: break
      }
    }
  }

  private mutating func submit(_ hash: Digest, _ spec: inout SpecSteps) {
    move(hash, to: .submitted, by: "Submit", &spec) { .insert("submitted", $0) }
  }

  private mutating func move(
    _ hash: Digest, to stage: Stage, by action: String, _ spec: inout SpecSteps,
    _ update: (TLAValue) -> SpecUpdate
  ) {
    stages[hash] = stage
    let command = history.value(ofCommand: hash)
    spec.step(action, witnesses: ["m": command], [update(command)])
  }

  // MARK: Replicas

  private mutating func observe(
    _ replica: Replica, _ step: NodeStep<LedgerNode>, _ spec: inout SpecSteps
  ) {
    let node = step.node
    let log = replica.xavier.log
    if case .start = step.input {
      // The store may hold writes that it never acknowledged.
      persist(node, through: min(Int(log.lastDurable), height(node).executed), &spec)
      rewind(node, to: Int(log.lastDurable), &spec)
    }
    for fact in step.facts {
      switch fact {
      case .rejected(_, let hash, _) where stages[hash] == .submitted:
        move(hash, to: .nacked, by: "Nack", &spec) { .insert("nacked", $0) }
      case .executed(_, let slot, let execution):
        let isKnown = history.slots.element(at: Int(slot) - 1)?.execution == execution
        if slot == height(node).executed + 1, let entry = log[slot] {
          let result = isKnown ? history.slots[Int(slot) - 1] : history.read(entry, of: replica)
          execute(result, at: node, &spec)
        } else if !isKnown {
          return spec.fail("the replica takes a state for slot \(slot) that execution did not give")
        } else if slot > height(node).executed {
          transfer(through: Int(slot), to: node, &spec)
        }
      default: break
      }
    }
    rewind(node, to: Int(log.lastExecuted), &spec)
    persist(node, through: Int(log.lastDurable), &spec)
    finalise(through: Int(log.lastFinal), &spec)
  }

  private func height(_ replica: NodeID) -> Heights { heights[replica] ?? Heights() }

  private func values(of slots: Range<Int>) -> [TLAValue] {
    history.slots[slots.clamped(to: history.slots.indices)].map(history.value(of:))
  }

  /// Slots can be decided in any order. So a batch enters `log` when a replica first executes it.
  private mutating func execute(
    _ slot: LedgerHistory.Slot, at replica: NodeID, _ spec: inout SpecSteps
  ) {
    if height(replica).executed == history.slots.count { decide(slot, &spec) }
    heights[replica]?.executed += 1
    spec.step(
      "Execute", witnesses: ["r": .node(replica)],
      [.append("ledger", at: [.node(replica)], history.value(of: slot))])
  }

  private mutating func decide(_ slot: LedgerHistory.Slot, _ spec: inout SpecSteps) {
    history.slots.append(slot)
    var updates: [SpecUpdate] = []
    for hash in slot.commands {
      // A Byzantine client can sign anything, at any time.
      if stages[hash] == nil, let client = history.requests[hash]?.client, !sound.contains(client) {
        submit(hash, &spec)
      }
      if stages[hash] == .nacked {
        updates.append(.remove("nacked", history.value(ofCommand: hash)))
      }
      stages[hash] = .ordered
    }
    let commands = TLAValue.set(slot.commands.map(history.value(ofCommand:)))
    let time = TLAValue.clamping(slot.time)
    spec.step(
      "Decide", witnesses: ["commands": commands, "time": time],
      updates + [.append("log", .record(["time": time, "commands": commands]))])
  }

  /// A snapshot comes with a stable checkpoint, which is a proof of finality.
  private mutating func transfer(through slot: Int, to replica: NodeID, _ spec: inout SpecSteps) {
    finalise(through: slot, &spec)
    let slots = values(of: height(replica).executed..<slot)
    heights[replica]?.executed = slot
    spec.step(
      "Transfer", witnesses: ["r": .node(replica)],
      slots.map { .append("ledger", at: [.node(replica)], $0) })
  }

  private mutating func persist(_ replica: NodeID, through slot: Int, _ spec: inout SpecSteps) {
    while case let next = height(replica).durable + 1, next <= slot {
      heights[replica]?.durable = next
      spec.step(
        "Persist", witnesses: ["r": .node(replica)],
        [.assign("durable", at: [.node(replica)], .int(next))])
    }
  }

  /// Translates the loss of the slots after `slot`, if the replica had any.
  private mutating func rewind(_ replica: NodeID, to slot: Int, _ spec: inout SpecSteps) {
    guard slot < height(replica).executed else { return }
    heights[replica] = Heights(executed: slot, durable: min(slot, height(replica).durable))
    spec.step(
      "Restart", witnesses: ["r": .node(replica)],
      [
        .assign("ledger", at: [.node(replica)], .tuple(values(of: 0..<slot))),
        .assign("durable", at: [.node(replica)], .int(height(replica).durable)),
      ])
  }

  private mutating func finalise(through slot: Int, _ spec: inout SpecSteps) {
    guard slot > finalHeight else { return }
    guard slot <= history.slots.count else {
      return spec.fail("slot \(slot) is final, but no correct replica has executed it")
    }
    spec.step("Finalise", values(of: finalHeight..<slot).map { .append("final", $0) })
    finalHeight = slot
  }
}
