import NocturneKit

/// A governor. After a halt, a threshold of them begin a new epoch.
///
/// The first governor collects the reports and drafts the resumption. The others verify and sign
/// it. Each governor logs a draft before it signs, and signs at most one draft per epoch. Halted
/// replicas resend their reports, and the first governor then resends its own messages.
@Canonical
package struct Governor: Canonical {
  let index: UInt16
  private(set) var epochs: Epochs
  private var reports = OrderedMap<UInt16, HaltReport>()
  private var isReviewOver = false
  /// The resumption that this governor signs for the next epoch, with the signatures so far.
  private var draft: Resumption?
  private var isDraftDurable = false
  private var draftTicket: WriteTicket?
  /// The bodies that this governor had logged before its last restart, by epoch.
  private var promises = OrderedMap<UInt32, ResumeBody>()

  init(setup: LedgerSetup, index: UInt16) {
    self.index = index
    epochs = Epochs(setup: setup)
  }

  private var setup: LedgerSetup { epochs.setup }

  mutating func step(_ input: Input<Ledger>, _ context: inout Context<Ledger>) {
    switch input {
    case .start(let durable): restore(from: durable, &context)
    case .received(.operators(let message), let sender): receive(message, from: sender, &context)
    case .timerFired(.review):
      isReviewOver = true
      decide(&context)
    case .stored(let ticket) where ticket == draftTicket:
      draftTicket = nil
      isDraftDurable = true
      advanceDraft(&context)
    case .storeFailed(let ticket) where ticket == draftTicket: draftTicket = nil
    case .received, .timerFired, .stored, .storeFailed: break
    }
  }

  private mutating func receive(
    _ message: OperatorMessage, from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    switch message {
    case .report(let report): receive(report, from: sender, &context)
    case .draft(let proposed): receive(draft: proposed, from: sender, &context)
    case .endorse(let body, let endorsement):
      guard isDraftDurable, body == draft?.body,
        ResumeCertificate(body: body, endorsements: [endorsement]).isSigned(by: 1, setup, &context)
      else { return }
      add(endorsement)
      resumeOnThreshold(&context)
    case .resume(let resumption):
      guard resumption.body.epoch == epochs.current + 1,
        resumption.certificate.isSigned(setup, &context),
        epochs.isValidSuccessor(resumption, &context)
      else { return }
      complete(resumption, &context)
    case .askEpoch(let known):
      if setup.governors.contains(sender) { sendResumption(after: known, to: sender, &context) }
    case .modeVote, .compare, .haltProof, .newEpoch, .status: break  // For other roles.
    }
  }

  private mutating func restore(from durable: [LedgerRecord], _ context: inout Context<Ledger>) {
    for case .local(.resume(let stored, _)) in durable {
      promises[stored.body.epoch] = stored.body
      guard stored.body.epoch == epochs.current + 1 else { continue }
      if stored.certificate.isSigned(setup, &context) {
        epochs.resumptions.append(stored)
        draft = nil
        isDraftDurable = false
      } else {
        draft = stored
        isDraftDurable = true
      }
    }
  }

  // MARK: Drafting

  private mutating func receive(
    _ report: HaltReport, from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    let configuration = epochs.configuration
    guard context.me == setup.coordinator, configuration.isReplica(sender) else { return }
    if report.proof.first.epoch < epochs.current {
      return sendResumption(after: report.proof.first.epoch, to: sender, &context)
    }
    if draft != nil { return advanceDraft(&context) }
    guard configuration.culprits(of: report.proof, &context) != nil else { return }
    if reports.isEmpty { context.setTimer(.review, after: setup.operators.review) }
    reports[sender.index] = report
    if isReviewOver { decide(&context) }
  }

  /// Drafts the resumption, once a quorum of the next epoch has reported.
  private mutating func decide(_ context: inout Context<Ledger>) {
    let planner = CutPlanner(reports.values, epochs, &context)
    guard draft == nil, let (proof, culprits) = planner.firstFork(&context),
      let removed = epochs.removed(adding: culprits)
    else { return }
    let next = setup.consensus.inEpoch(epochs.current + 1, after: 0, without: removed)
    guard reports.count(where: { !removed.contains($0.key) }) >= next.quorum else { return }
    if setup.mutant(.waitsForAllReports), reports.count < setup.replicas { return }
    draft = planner.draft(proof, removing: removed, &context)
    advanceDraft(&context)
  }

  private mutating func receive(
    draft proposed: Resumption, from sender: NodeID, _ context: inout Context<Ledger>
  ) {
    guard sender == setup.coordinator else { return }
    if proposed.body.epoch > epochs.current + 1 {
      return context.send(operators: .askEpoch(epochs.current), to: sender)
    }
    if let known = epochs.resumptions.element(at: Int(proposed.body.epoch) - 1) {
      // The first governor has lost this completed RESUME in a crash.
      return context.send(operators: .resume(known), to: sender)
    }
    if draft == nil, epochs.isValidSuccessor(proposed, &context) {
      draft = proposed
      draft?.certificate.endorsements = []
    }
    if draft?.body == proposed.body { advanceDraft(&context) }
  }

  // MARK: Signing

  /// Writes the draft to the log. Once it is durable, signs it and sends it.
  private mutating func advanceDraft(_ context: inout Context<Ledger>) {
    guard let draft, promises[draft.body.epoch] ?? draft.body == draft.body else { return }
    guard isDraftDurable else {
      if draftTicket == nil { draftTicket = log(draft, &context) }
      return
    }
    let own = ReplicaSignature(replica: index, signature: context.sign(draft.body, .resume))
    guard context.me == setup.coordinator else {
      return context.send(operators: .endorse(draft.body, own), to: setup.coordinator)
    }
    add(own)
    resumeOnThreshold(&context)
    if self.draft != nil {
      context.broadcast(operators: .draft(draft), to: setup.governors.subtracting([context.me]))
    }
  }

  private mutating func add(_ endorsement: ReplicaSignature) {
    guard let known = draft?.certificate.endorsements else { return }
    draft?.certificate.endorsements = known.adding(endorsement.signature, of: endorsement.replica)
  }

  private mutating func resumeOnThreshold(_ context: inout Context<Ledger>) {
    guard let draft, draft.certificate.endorsements.count >= setup.genesis.governorThreshold else {
      return
    }
    complete(draft, &context)
    let receivers = epochs.configuration.replicas.union(setup.governors).subtracting([context.me])
    context.broadcast(operators: .resume(draft), to: receivers)
    context.broadcast(operators: .newEpoch(draft.certificate), to: setup.clients)
  }

  private mutating func complete(_ resumption: Resumption, _ context: inout Context<Ledger>) {
    epochs.resumptions.append(resumption)
    reports = OrderedMap()
    isReviewOver = false
    draft = nil
    isDraftDurable = false
    draftTicket = nil
    _ = log(resumption, &context)
  }

  private func log(_ resumption: Resumption, _ context: inout Context<Ledger>) -> WriteTicket {
    context.write(.local(.resume(resumption, keepsHistory: false)), to: .wal)
  }

  private func sendResumption(
    after epoch: UInt32, to node: NodeID, _ context: inout Context<Ledger>
  ) {
    guard let next = epochs.resumptions.element(at: Int(epoch)) else { return }
    context.send(operators: .resume(next), to: node)
  }
}
