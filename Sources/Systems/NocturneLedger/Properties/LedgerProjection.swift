import NocturneKit

/// Translates the ledger's facts into the propositions that formulas use.
package struct LedgerProjection: FactProjection {
  private(set) var horizon = GarbageCollectionHorizon()
  /// The highest submitted request ID, by client. A client's IDs increase.
  private(set) var lastSubmitted = OrderedMap<UInt64, UInt64>()
  /// The last event delivered to each subscriber, per session.
  private(set) var lastDelivered = OrderedMap<SubscriptionKey, (event: UInt64, sequence: UInt64)>()
  private(set) var views: [UInt32] = []
  private(set) var outcomes = OutcomeStorageTracker()
  private(set) var summaries = RejectionCounter()
  private(set) var heights = ReplicaProgress()
  private(set) var missed = MissedProposalCounter()
  private(set) var operators = OperatorTracker()

  /// Identifies one client's subscription to one session.
  struct SubscriptionKey: Comparable, Sendable {
    let client: UInt16
    let session: UInt64

    static func < (left: Self, right: Self) -> Bool {
      (left.client, left.session) < (right.client, right.session)
    }
  }

  package init() {}

  package mutating func runDidStart(correct: NodeSet, _ base: inout FactBase) {
    horizon.correct = correct
    operators.correct = correct
  }

  package var memory: MonitorMemoryUsage { MonitorMemoryUsage(window: outcomes.bytes) }

  /// Records GST, and the time within which progress is required.
  package mutating func networkDidStabilise(
    core: NodeSet, within bound: UInt64, at moment: RunPosition, _ base: inout FactBase
  ) {
    base.set(parameter: ParameterID.within.rawValue, to: bound)
    base.insert(.healed, FactValues())
    missed.startCounting(core: core, at: moment.microseconds.saturatingSum(with: bound))
    operators.recordStabilisation(core: core, &base)
    heights.recordStabilisation(core: core, &base)
  }

  package mutating func project(
    _ fact: LedgerFact, _ change: FactChange, at moment: RunPosition, _ base: inout FactBase
  ) {
    if needsOutcomeTracking(base) { updateStoredOutcomes(fact, &base) }
    if horizon.advanceOnFact(fact) {
      base.collectGarbage(upTo: horizon.slot)
      outcomes.collectGarbage(upTo: horizon.slot, &base)
    }
    switch fact {
    case .joined(let client): base.insert(.joined, FactValues(client.value))
    case .submitted(let request, let command, let again):
      projectSubmission(request, command, again: again, &base)
    case .rejected(let replica, let command, let reason):
      summaries.recordRejection(replica, reason, at: moment.microseconds)
      base.insert(.rejected, FactValues(UInt64(replica), command.value))
    case .ordered(let replica, let slot, let batch):
      base.insert(.ordered, FactValues(UInt64(replica), slot, batch.value))
    case .executed(let replica, let slot, let execution):
      base.insert(.executed, FactValues(UInt64(replica), slot, execution.value))
      operators.recordExecution(by: replica, slot: slot, execution, &base)
    case .bound(let durable): projectEvent(durable, &base)
    case .refused(let replica, let slot, _, let command, let receipt):
      base.insert(.outcome, FactValues(UInt64(replica), slot, command.value, receipt.value))
    case .finalised(let replica, let command, _):
      base.insert(.final, FactValues(UInt64(replica), command.value))
    case .discarded(let replica, let command, _):
      base.insert(.discarded, FactValues(UInt64(replica), command.value))
    case .delivered(let client, let session, let sequence, let event, let again):
      projectDelivery(client, session, sequence, event, again: again, &base)
    case .cluster(let replicas, let faults, let quorum):
      projectCluster(replicas, faults, quorum, &base)
    case .view(let replica, let view): projectView(replica, view, &base)
    case .voted(let replica, let view, let slot, let batch):
      base.insert(.voted, voteValues(replica, view, slot, batch))
      projectVote(of: replica, in: view, at: moment, &base)
    case .prepared(let replica, let view, let slot, let batch):
      base.insert(.prepared, voteValues(replica, view, slot, batch))
    case .abandoned(let command): base.insert(.abandoned, FactValues(command.value))
    case .resolved(let resolution): projectReproposalChoice(resolution, &base)
    case .declined(let claim):
      base.insert(
        .claimed,
        FactValues(claim.client.value, UInt64(claim.lane), claim.number, claim.command.value))
    case .kept(let kept): summaries.recordRestart(kept)
    case .summarised(let summary):
      base.insert(.summary, summaries.recordSummary(summary, at: moment.microseconds))
    case .height(let replica, let slot, let lag):
      base.set(parameter: ParameterID.lag.rawValue, to: UInt64(lag))
      heights.recordHeight(slot, of: replica, &base)
    case .application, .panicked, .folded: break  // See `ApplicationProjection`.
    case .reads(let fact): base.insert(fact)
    case .operators(let fact): projectOperatorFact(fact, &base)
    case .durable(let replica, let slot, let execution):
      base.insert(.durable, FactValues(UInt64(replica), slot, execution.value))
    case .anchored(let replica, let slot, let execution):
      base.insert(.anchored, FactValues(UInt64(replica), slot, execution.value))
    case .offered, .admitted, .shown, .shownFinal, .snapshot:
      break  // Unused by formulas, or handled by `updateStoredOutcomes`.
    }
  }

  private mutating func projectSubmission(
    _ request: UInt64, _ command: Digest, again: Bool, _ base: inout FactBase
  ) {
    let client = ClientLoad.clientIndex(ofRequest: request)
    // A restarted client repeats submissions from its log.
    if again, let known = lastSubmitted[client], request <= known { return }
    lastSubmitted[client] = request
    if needsOutcomeTracking(base) { outcomes.recordSubmission(command) }
    base.insert(.submitting, FactValues(command.value))
    base.insert(.submitted, FactValues(command.value, request))
  }

  private mutating func projectCluster(
    _ replicas: UInt16, _ faults: UInt16, _ quorum: UInt16, _ base: inout FactBase
  ) {
    base.set(parameter: ParameterID.replicas.rawValue, to: UInt64(replicas))
    base.set(parameter: ParameterID.quorum.rawValue, to: UInt64(quorum))
    base.insert(.cluster, FactValues(UInt64(replicas), UInt64(faults), UInt64(quorum)))
    // Replicas report `member` only with coherence, but RYFW needs `faulty` without it.
    operators.recordFaulty(among: Int(replicas), &base)
  }

  private mutating func projectOperatorFact(_ fact: OperatorFact, _ base: inout FactBase) {
    // Each epoch begins in view 0.
    if case .member(let replica, let epoch, _, _, _) = fact, epoch != operators.epoch(of: replica),
      Int(replica) < views.count
    {
      views[Int(replica)] = 0
    }
    operators.project(fact, &base)
  }

  private func voteValues(_ replica: UInt16, _ view: UInt32, _ slot: UInt64, _ batch: Digest)
    -> FactValues
  {
    FactValues(
      UInt64(replica), UInt64(operators.epoch(of: replica)), UInt64(view), slot, batch.value)
  }

  private mutating func projectVote(
    of replica: UInt16, in view: UInt32, at moment: RunPosition, _ base: inout FactBase
  ) {
    missed.setCount(of: replica, to: 0, &base)
    let replicas = horizon.snapshots.count
    guard replicas > 0, Int(view) % replicas == replica else { return }
    missed.recordProposal(by: replica, in: view, views: views, at: moment.microseconds, &base)
  }

  private mutating func projectView(_ replica: UInt16, _ view: UInt32, _ base: inout FactBase) {
    while views.count <= Int(replica) { views.append(0) }
    let before = views[Int(replica)]
    views[Int(replica)] = view
    if view > before { missed.setCount(of: replica, to: 0, &base) }
    base.insert(.view, FactValues(UInt64(replica), UInt64(view), UInt64(before)))
  }

  private func projectEvent(_ durable: LedgerFact.DurableEvent, _ base: inout FactBase) {
    let event = durable.event
    let replica = UInt64(durable.replica)
    let command = event.command.value
    let hash = durable.hash.value
    if base.isUsedByFormula(PropositionID.bound.rawValue) {
      base.insert(
        .bound,
        FactValues(
          replica, event.slot, base.internName(event.session.text), event.sequence, hash,
          event.previous.value, event.time))
    }
    base.insert(
      .accepted,
      FactValues(
        replica, event.slot, event.client.value, UInt64(durable.lane), durable.clientSequence,
        event.slot << 24 | UInt64(event.index), command))
    base.insert(.outcome, FactValues(replica, event.slot, command, hash))
    base.insert(
      .claimed,
      FactValues(event.client.value, UInt64(durable.lane), durable.clientSequence, command))
  }

  private func projectReproposalChoice(
    _ resolution: LedgerFact.ReproposalChoice, _ base: inout FactBase
  ) {
    let replica = UInt64(resolution.replica)
    let view = UInt64(resolution.view)
    let slot = resolution.slot
    for candidate in resolution.candidates {
      base.insert(
        .candidate, FactValues(replica, view, slot, candidate.batch.value, UInt64(candidate.view)))
    }
    base.insert(.resolved, FactValues(replica, view, slot, resolution.batch.value))
    // A single batch is no choice. Leaving it out keeps the monitor small over many view changes.
    guard resolution.candidates.contains(where: { $0.batch != resolution.candidates[0].batch })
    else { return }
    let sorted = resolution.candidates.sorted { ($0.view, $0.batch) < ($1.view, $1.batch) }
    var set = CanonicalWriter()
    set.put(slot)
    for (index, candidate) in sorted.enumerated() where index == 0 || candidate != sorted[index - 1]
    {
      set.encode(candidate)
    }
    base.insert(.chose, FactValues(replica, set.fingerprint, resolution.batch.value))
  }

  private mutating func projectDelivery(
    _ client: UInt16, _ session: Name, _ sequence: UInt64, _ event: Digest, again: Bool,
    _ base: inout FactBase
  ) {
    let name = base.internName(session.text)
    let cursor = SubscriptionKey(client: client, session: name)
    let last = lastDelivered[cursor]
    // A restarted client repeats deliveries that were already checked.
    if again, sequence <= last?.sequence ?? 0 { return }
    lastDelivered[cursor] = (event.value, sequence)
    base.insert(
      .delivered, FactValues(UInt64(client), name, sequence, event.value, last?.event ?? 0))
  }

  /// Whether any checked formula depends on where outcomes are stored.
  func needsOutcomeTracking(_ base: FactBase) -> Bool {
    [PropositionID.stored, .shown, .shownFinal, .finalSlot].contains {
      base.isUsedByFormula($0.rawValue)
    }
  }

  /// Records which replicas store each outcome, and which outcomes the clients have accepted.
  private mutating func updateStoredOutcomes(_ fact: LedgerFact, _ base: inout FactBase) {
    switch fact {
    case .bound(let durable):
      let event = durable.event
      outcomes.recordStoredOutcome(
        durable.hash, event.slot, event.command, at: durable.replica, horizon, &base)
    case .refused(let replica, let slot, _, let command, let receipt):
      outcomes.recordStoredOutcome(receipt, slot, command, at: replica, horizon, &base)
    case .kept(let kept): outcomes.recordRestart(kept, horizon, &base)
    case .snapshot(let replica, let slot, _): outcomes.recordSnapshot(slot, with: replica, &base)
    case .shown(let accepted): outcomes.recordAcceptedAsCommitted(accepted, horizon, &base)
    case .shownFinal(let accepted, let needed):
      outcomes.recordAcceptedAsFinal(accepted, needed: needed, horizon, &base)
    case .finalised(let replica, _, let outcome), .discarded(let replica, _, let outcome):
      outcomes.recordFinalityProof(outcome, at: replica, &base)
    default: break  // Unrelated to outcomes.
    }
  }
}

extension FactBase {
  mutating func insert(_ proposition: LedgerProjection.PropositionID, _ values: FactValues) {
    insert(proposition.rawValue, values)
  }
}

extension Digest {
  /// The first 64 bits, which formulas compare in place of the whole digest.
  var value: UInt64 { raw.word0 }
}

extension PublicKey {
  /// The first 64 bits.
  var value: UInt64 { raw.word0 }
}
