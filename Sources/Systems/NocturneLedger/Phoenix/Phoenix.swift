import NocturneKit

/// The pipeline stage that sends outcomes to clients, once they are durable (`Protocol.md`,
/// P9–P11).
///
/// It holds each outcome until Xavier has stored the slot, and then publishes it with this
/// replica's signature. Once the slot is final, it publishes the outcome again with a quorum's
/// proof.
@Canonical
struct Phoenix: Canonical {
  typealias Log = ExecutionLog<Ledger>

  private let setup: LedgerSetup
  /// The replica's mode. It decides which outcomes may be shown.
  var mode = ReplicaMode.normal
  /// The outcomes by slot and index in the batch. Events are dropped once published as final.
  private var outcomes = OrderedMap<UInt64, [Outcome?]>()
  /// The last reply of each lane, for slots that compaction has deleted.
  private var cachedReplies = OrderedMap<LaneKey, OutcomeReport>()
  /// The reply addresses of the clients whose keys were registered after the genesis.
  private var addresses = OrderedMap<PublicKey, NodeID>()
  /// The subscribers that get live events, ascending. After a restart they must subscribe again.
  var subscriptions: [LedgerSubscription]

  init(setup: LedgerSetup) {
    self.setup = setup
    subscriptions = setup.reading.hasHandover ? [] : setup.subscriptions
  }

  // MARK: Holding outcomes

  mutating func bufferOutcomes(_ slotOutcomes: [Outcome?], of slot: UInt64) {
    if !slotOutcomes.isEmpty { outcomes[slot] = slotOutcomes }
  }

  func outcome(slot: UInt64, index: UInt32) -> Outcome? {
    outcomes[slot]?.element(at: Int(index)) ?? nil
  }

  mutating func observe(_ event: PBFTEvent, _ log: Log, _ context: inout Context<Ledger>) {
    switch event {
    case .durable(let slot, _): emitDurableOutcomes(of: slot, log, &context)
    case .logTruncated: outcomes.removeAll { log.entryIncludingBeforeGap($0.key) == nil }
    case .logReplayed:
      for slot in outcomes.keys.reversed() where slot <= log.lastFinal { dropEvents(of: slot) }
    default: break
    }
  }

  private func emitDurableOutcomes(of slot: UInt64, _ log: Log, _ context: inout Context<Ledger>) {
    guard let held = outcomes[slot], let record = log.entryIncludingBeforeGap(slot)?.record else {
      return
    }
    for case (let index, let outcome?) in held.enumerated() {
      let command = record.batch.commands[index].command
      let hash = record.outcomes[index].hash
      switch outcome {
      case .event(let event):
        context.observe(
          .bound(
            .init(
              replica: log.replica, event: event, hash: hash, lane: command.lane,
              clientSequence: command.sequence)))
      case .receipt(let receipt):
        context.observe(
          .refused(
            replica: log.replica, slot: slot, index: UInt32(index), command: receipt.command,
            receipt: hash))
        context.observe(
          .declined(
            .init(
              client: command.client, lane: command.lane, number: command.sequence,
              command: receipt.command)))
      }
    }
  }

  mutating func didFinalise(
    _ slot: UInt64, isCatchingUp: Bool, _ log: inout Log, _ context: inout Context<Ledger>
  ) {
    for case (let outcome?, let digest) in zip(
      outcomes[slot] ?? [], log[slot]?.record.outcomes ?? [])
    {
      let replica = log.replica
      let command = outcome.command
      switch outcome {
      case .event(let event):
        context.observe(.finalised(replica: replica, command: command, event: digest.hash))
        guard setup.reading.hasHandover else { continue }
        for subscription in setup.subscriptions where subscription.session == event.session {
          context.observe(
            .finalEvent(
              client: subscription.client, session: event.session, sequence: event.sequence))
        }
      case .receipt:
        context.observe(.discarded(replica: replica, command: command, receipt: digest.hash))
      }
    }
    // The other replicas have already published an old slot.
    if isCatchingUp { return dropEvents(of: slot) }
    schedulePublication(slot, .final, &log, &context)
  }

  /// Frees a slot's events. A retry needs only its lane's last event, which the state keeps.
  private mutating func dropEvents(of slot: UInt64) {
    guard let held = outcomes.remove(slot), held.contains(where: { $0?.isReceipt == true }) else {
      return
    }
    outcomes[slot] = held.map { $0?.isReceipt == true ? $0 : nil }
  }

  // MARK: Publishing

  private func mayShow(_ level: OutcomeReport.FinalityLevel) -> Bool {
    if setup.mutant(.showsUnfinalWhenVerifying) { return mode.isServing }
    return mode.mayShow(level)
  }

  mutating func schedulePublication(
    _ slot: UInt64, _ level: OutcomeReport.FinalityLevel, _ log: inout Log,
    _ context: inout Context<Ledger>
  ) {
    if setup.timing.fanOut == .zero { return publishOutcomes(slot, level, &log, &context) }
    context.setTimer(.fanOut(slot: slot, level: level), after: setup.timing.fanOut)
  }

  /// Sends a slot's outcomes to their clients, and its events to the subscribers.
  mutating func publishOutcomes(
    _ slot: UInt64, _ level: OutcomeReport.FinalityLevel, _ log: inout Log,
    _ context: inout Context<Ledger>
  ) {
    guard mayShow(level) else { return level == .final ? dropEvents(of: slot) : () }
    guard let backing = makeEvidence(of: slot, level, &log, &context), let entry = log[slot] else {
      return
    }
    let tree = entry.record.outcomeMerkleTree(chain: setup.chain, context.hashCache)
    for case (let index, let outcome?) in (outcomes[slot] ?? []).enumerated() {
      let report = OutcomeReport(
        outcome: outcome, path: tree.inclusionProof(forLeaf: index), header: entry.header,
        backing: backing)
      send(report, &context)
    }
    if level == .final { dropEvents(of: slot) }
  }

  private func send(_ report: OutcomeReport, _ context: inout Context<Ledger>) {
    if let client = address(of: report.outcome.client) {
      context.send(.client(.outcome(report)), to: client)
    }
    guard case .event(let event) = report.outcome else { return }
    for subscription in subscriptions where subscription.session == event.session {
      context.send(.client(.deliver(report)), to: setup.node(ofClient: Int(subscription.client)))
    }
  }

  /// Resends an outcome after a client's retry. `client` is nil if a peer relayed the retry.
  func resend(
    _ outcome: Outcome, of lane: LaneKey, to client: NodeID?, _ log: inout Log,
    _ context: inout Context<Ledger>
  ) {
    guard outcome.slot <= log.lastDurable, let client = client ?? address(of: lane.client),
      let report = makeReport(outcome, &log, &context) ?? cachedReply(outcome, of: lane),
      mayShow(report.level)
    else { return }
    context.send(.client(.outcome(report)), to: client)
  }

  /// An outcome with the strongest evidence available; nil if its slot is not in the log.
  func makeReport(_ outcome: Outcome, _ log: inout Log, _ context: inout Context<Ledger>)
    -> OutcomeReport?
  {
    let level: OutcomeReport.FinalityLevel = outcome.slot <= log.lastFinal ? .final : .committed
    guard let backing = makeEvidence(of: outcome.slot, level, &log, &context),
      let entry = log[outcome.slot]
    else { return nil }
    let tree = entry.record.outcomeMerkleTree(chain: setup.chain, context.hashCache)
    return OutcomeReport(
      outcome: outcome, path: tree.inclusionProof(forLeaf: Int(outcome.index)),
      header: entry.header, backing: backing)
  }

  private func makeEvidence(
    of slot: UInt64, _ level: OutcomeReport.FinalityLevel, _ log: inout Log,
    _ context: inout Context<Ledger>
  ) -> OutcomeReport.Evidence? {
    switch level {
    case .committed:
      log.signAnchor(for: slot, &context).map {
        .anchor(ReplicaSignature(replica: $0.body.replica, signature: $0.signature))
      }
    case .final: log.finalityProof(for: slot).map { .proof($0) }
    }
  }

  // MARK: Replies that outlive their slots

  mutating func cacheReplies(
    for state: LedgerState, _ log: inout Log, _ context: inout Context<Ledger>
  ) -> [OutcomeReport] {
    var replies = OrderedMap<LaneKey, OutcomeReport>()
    for (key, lane) in zip(state.lanes.keys, state.lanes.values) {
      replies[key] =
        makeReport(lane.lastOutcome, &log, &context) ?? cachedReply(lane.lastOutcome, of: key)
    }
    cachedReplies = replies
    return replies.values
  }

  mutating func restoreReplies(from snapshot: Snapshot<Ledger>) {
    for (key, lane) in zip(snapshot.state.lanes.keys, snapshot.state.lanes.values) {
      if let reply = snapshot.replies.first(where: { $0.outcome == lane.lastOutcome }) {
        cachedReplies[key] = reply
      }
    }
  }

  private func cachedReply(_ outcome: Outcome, of lane: LaneKey) -> OutcomeReport? {
    cachedReplies[lane].flatMap { $0.outcome == outcome ? $0 : nil }
  }

  // MARK: Addresses

  mutating func recordAddress(_ node: NodeID, of client: PublicKey) {
    if setup.node(withKey: client) == nil { addresses[client] = node }
  }

  private func address(of client: PublicKey) -> NodeID? {
    setup.node(withKey: client) ?? addresses[client]
  }
}

extension Outcome {
  fileprivate var isReceipt: Bool { if case .receipt = self { true } else { false } }

  fileprivate var client: PublicKey {
    switch self {
    case .event(let event): event.client
    case .receipt(let receipt): receipt.client
    }
  }
}
