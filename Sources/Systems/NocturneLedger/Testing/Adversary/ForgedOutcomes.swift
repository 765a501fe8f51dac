import NocturneKit

// A Byzantine replica's messages to clients.
extension ByzantineReplica<Pipeline> {
  // MARK: In a run

  /// Replaces each outcome by false reports: one for each check that a client makes.
  func forgeOutcomes(_ effects: inout InterceptedEffects<Ledger>, _ context: inout Context<Ledger>)
  {
    effects.rewriteMessages { outgoing, effects in
      switch outgoing.message {
      case .client(.outcome(let report)):
        forgedReports(of: report, &context).map { effects.forge(outgoing, .client(.outcome($0))) }
      case .client(.deliver(let report)):
        forgedReports(of: report, &context).map { effects.forge(outgoing, .client(.deliver($0))) }
      default: [outgoing]
      }
    }
  }

  private func forgedReports(of genuine: OutcomeReport, _ context: inout Context<Ledger>)
    -> [OutcomeReport]
  {
    let forged = forgeReportForSlot(genuine.header.slot, contradicting: genuine, &context)
    let body = anchorBodyBuilder(for: forged.header, &context)
    let anchors = colluderSignatures(.anchor, &context, body: body)
    // `forged` is sent twice, to test that a client counts each replica once.
    return [
      forged, forged, forged.withFinalityProof(anchors: anchors),
      forged.withFinalityProof(anchors: paddedWithInvalidSignatures(anchors)),
    ]
      + forgeReportsReusingSignatures(of: genuine, &context)
  }

  /// Returns false outcomes under genuine signatures, with a wrong Merkle path or hash chain.
  func forgeReportsReusingSignatures(of genuine: OutcomeReport, _ context: inout Context<Ledger>)
    -> [OutcomeReport]
  {
    guard case .proof(var proof) = genuine.backing, genuine.header.slot > 1 else {
      return [genuine.withFalseOutcome]
    }
    var unchained = forgeReportForSlot(genuine.header.slot - 1, contradicting: genuine, &context)
    proof.chain.insert(genuine.header, at: 0)
    unchained.backing = .proof(proof)
    return [genuine.withFalseOutcome, unchained]
  }

  /// A false outcome under a forged header. All colluders derive the same header.
  private func forgeReportForSlot(
    _ slot: UInt64, contradicting genuine: OutcomeReport, _ context: inout Context<Ledger>
  ) -> OutcomeReport {
    var header = genuine.header
    header.slot = slot
    return makeSelfSignedReport(
      genuine.outcome.conflictingOutcome(slot: slot, index: 0), in: header, &context)
  }

  /// Returns a report of a made-up slot with one outcome, signed by this replica alone.
  private func makeSelfSignedReport(
    _ outcome: Outcome, in header: ExecutionHeader, _ context: inout Context<Ledger>
  ) -> OutcomeReport {
    let tree = MerkleTree(
      of: [outcome.digest(&context).leaf], in: DomainSeparator(chain: replica.configuration.chain))
    var header = header
    header.outcomes = tree.root
    return OutcomeReport(
      outcome: outcome, path: tree.inclusionProof(forLeaf: 0), header: header,
      backing: signAnchorEvidence(for: header, &context))
  }

  private func signAnchorEvidence(for header: ExecutionHeader, _ context: inout Context<Ledger>)
    -> OutcomeReport.Evidence
  {
    let body = anchorBodyBuilder(for: header, &context)(replica.id)
    return .anchor(ReplicaSignature(replica: replica.id, signature: context.sign(body, .anchor)))
  }

  private func anchorBodyBuilder(for header: ExecutionHeader, _ context: inout Context<Ledger>) -> (
    _ replica: UInt16
  ) -> AnchorBody {
    let execution = header.digest(&context)
    return { AnchorBody(epoch: header.epoch, slot: header.slot, execution: execution, replica: $0) }
  }

  // MARK: Under `check`

  /// The outcomes of every possible execution, and a false receipt and a NACK for each request.
  ///
  /// The invalid replies are false outcomes with missing signatures or a wrong Merkle path.
  func possibleReplies(_ list: ForgeryEnumeration<Pipeline>, _ context: inout Context<Ledger>)
    -> (valid: [LedgerClientMessage], invalid: [LedgerClientMessage])
  {
    var valid = list.executions.flatMap { $0.reports(of: $0.log.lastExecuted, &context) }
    for final in list.finalExecutions {
      valid += (1...final.log.lastFinal).flatMap { final.reports(of: $0, &context) }
    }
    var invalid = valid.flatMap { forgeReportsReusingSignatures(of: $0, &context) }
    var nacks: [LedgerClientMessage] = []
    for request in list.commands {
      // A client treats all reasons alike.
      nacks.append(signNack(request.digest(&context), .busy, &context))
      var report = forgeReceipt(for: request.command, &context)
      valid.append(report)
      for unsigned in paddedWithInvalidSignatures([]) where unsigned.replica != replica.id {
        report.backing = .anchor(unsigned)
        invalid.append(report)
      }
      invalid.append(report.withFinalityProof(anchors: paddedWithInvalidSignatures([])))
    }
    let hasSubscribers = !replica.application.setup.subscriptions.isEmpty
    func messages(_ reports: [OutcomeReport]) -> [LedgerClientMessage] {
      reports.map { .outcome($0) } + (hasSubscribers ? reports.map { .deliver($0) } : [])
    }
    return (nacks + messages(valid), messages(invalid))
  }

  private func forgeReceipt(for command: Command, _ context: inout Context<Ledger>)
    -> OutcomeReport
  {
    let hash = context.hash(command, .command)
    let slot = command.sequence
    let epoch = replica.configuration.epoch
    let receipt = RejectionReceipt(
      epoch: epoch, slot: slot, index: 0, command: hash, client: command.client, lane: command.lane,
      clientSequence: command.sequence, session: command.session, attemptedSequence: nil,
      reason: .forbidden, failedRule: 6, time: 0)
    let header = ExecutionHeader(
      epoch: epoch, slot: slot, previous: hash, batch: hash, outcomes: hash, state: hash)
    return makeSelfSignedReport(.receipt(receipt), in: header, &context)
  }

  private func signNack(
    _ command: Digest, _ reason: RequestNack.Reason, _ context: inout Context<Ledger>
  ) -> LedgerClientMessage {
    let epoch = replica.configuration.epoch
    return .refusal(
      replica.application.magneto.signNack(command, reason, epoch: epoch, &context))
  }

  // MARK: In a schedule

  /// Signs a message again with this replica's key. Returns nil if it forges another's signature.
  func signAgain(_ message: LedgerClientMessage, _ context: inout Context<Ledger>)
    -> LedgerClientMessage?
  {
    switch message {
    case .request(let request): replica.application.isInjectable(request, &context) ? message : nil
    case .refusal(let refusal): signNack(refusal.body.command, refusal.body.reason, &context)
    case .outcome(let report): signAgain(report, &context).map { .outcome($0) }
    case .deliver(let report): signAgain(report, &context).map { .deliver($0) }
    }
  }

  func signAgain(_ original: OutcomeReport, _ context: inout Context<Ledger>)
    -> OutcomeReport?
  {
    var report = original
    switch report.backing {
    case .anchor(let anchor):
      if anchor.signature != .zero {
        report.backing = signAnchorEvidence(for: report.header, &context)
      }
    case .proof(var proof):
      let body = anchorBodyBuilder(for: proof.chain.last ?? report.header, &context)
      guard let anchors = signAgain(proof.endorsements, .anchor, &context, body: body) else {
        return nil
      }
      proof.endorsements = anchors
      report.backing = .proof(proof)
    }
    return report
  }
}

extension Xavier {
  fileprivate func reports(of slot: UInt64, _ context: inout Context<Ledger>) -> [OutcomeReport] {
    var log = log
    let phoenix = application.phoenix
    return (0..<UInt32(log[slot]?.record.outcomes.count ?? 0))
      .compactMap { phoenix.outcome(slot: slot, index: $0) }
      .compactMap { phoenix.makeReport($0, &log, &context) }
  }
}

extension OutcomeReport {
  fileprivate var withFalseOutcome: Self {
    var report = self
    report.outcome = outcome.conflictingOutcome(slot: header.slot, index: path.index)
    return report
  }

  fileprivate func withFinalityProof(anchors: [ReplicaSignature]) -> Self {
    var report = self
    report.backing = .proof(FinalityProof(kind: .anchors, endorsements: anchors))
    return report
  }

  var withBrokenSignatures: Self {
    var report = self
    switch backing {
    case .anchor(var anchor):
      anchor.signature.corrupt()
      report.backing = .anchor(anchor)
    case .proof(var proof):
      proof.endorsements.corrupt()
      report.backing = .proof(proof)
    }
    return report
  }
}

extension Outcome {
  /// Returns a conflicting outcome: a rejection if this is an event, or else another rejection.
  fileprivate func conflictingOutcome(slot: UInt64, index: UInt32) -> Outcome {
    switch self {
    case .event(let event):
      return .receipt(
        RejectionReceipt(
          epoch: event.epoch, slot: slot, index: index, command: event.command,
          client: event.client, lane: 0, clientSequence: 0, session: event.session,
          attemptedSequence: nil, reason: .forbidden, failedRule: 6, time: event.time))
    case .receipt(var receipt):
      receipt.slot = slot
      receipt.index = index
      receipt.reason = receipt.reason == .forbidden ? .expired : .forbidden
      return .receipt(receipt)
    }
  }
}
