import NocturneKit

/// The reason why a command was rejected, and the number of the validation rule that failed.
struct RuleViolation: Error {
  let reason: RejectionReason
  let rule: UInt8
  /// The session sequence number that the command would have had, if validation got that far.
  var attempted: UInt64?
  /// The application's reason.
  var note = ""
}

extension LedgerState {
  /// Validates and executes one command. The first rule that fails decides the outcome.
  /// `Protocol.md` numbers the rules.
  ///
  /// - Returns: The outcome; nil if the command is skipped.
  mutating func executeCommand(
    _ command: Command, at logPosition: LogPosition, setup: LedgerSetup,
    effects: inout [FoldedEvent], crypto: inout some CryptoVerifier & ~Copyable
  ) -> (outcome: Outcome, digest: OutcomeDigest)? {
    guard isEligibleForExecution(command, at: logPosition, setup: setup) else { return nil }
    let laneKey = LaneKey(command)
    if let violation = sequenceNumberViolation(command, laneKey, setup: setup) {
      guard consumeRejectionQuota(of: command.client, limit: setup.genesis.parameters.receiptLimit)
      else {
        return nil
      }
      let outcome = makeRejection(for: command, at: logPosition, violation)
      return (outcome, outcome.digest(&crypto))
    }
    var outcome: Outcome
    do throws(RuleViolation) {
      outcome = .event(
        try validateAndPerform(
          command, at: logPosition, setup: setup, effects: &effects, crypto: &crypto))
    } catch {
      outcome = makeRejection(for: command, at: logPosition, error)
    }
    let digest = outcome.digest(&crypto)
    if case .event(let event) = outcome {
      setLatestSessionEvent(to: event, hash: digest.hash, setup: setup)
    }
    recordLastCommandOfLane(laneKey, command.sequence, logPosition.hash, outcome)
    return (outcome, digest)
  }

  /// Gives a receipt to each command of a resume slot, unless it has an outcome below the cut.
  ///
  /// Lanes advance, because a client may have seen a cut outcome and sent its next command.
  mutating func supersede(
    _ batch: Batch<Ledger>, hashes: [Digest], time: UInt64, setup: LedgerSetup
  ) -> [Outcome?] {
    let commands = batch.commands
    var outcomes = [Outcome?](repeating: nil, count: commands.count)
    let inLaneOrder = commands.indices.sorted {
      (commands[$0].laneKey, commands[$0].sequence, $0) < (
        commands[$1].laneKey, commands[$1].sequence, $1
      )
    }
    for index in inLaneOrder {
      let command = commands[index].command
      let lane = commands[index].laneKey
      let position = LogPosition(
        hash: hashes[index], slot: slot, index: UInt32(index),
        time: time.saturatingSum(with: UInt64(index)))
      guard isEligibleForExecution(command, at: position, setup: setup) else { continue }
      let receipt = makeRejection(
        for: command, at: position, RuleViolation(reason: .epochSuperseded, rule: 0))
      if command.sequence == lanes.lastSequence(of: lane) + 1 {
        recordLastCommandOfLane(lane, command.sequence, position.hash, receipt)
      }
      outcomes[index] = receipt
    }
    return outcomes
  }

  /// Rule 1: the command has a known key and lane, and is not a duplicate.
  private func isEligibleForExecution(
    _ command: Command, at logPosition: LogPosition, setup: LedgerSetup
  )
    -> Bool
  {
    guard command.lane < setup.genesis.parameters.lanes,
      let key = keys[command.client], key.addedSlot < logPosition.slot,
      command.sequence > lanes[LaneKey(command)]?.floor ?? 0
    else { return false }
    if setup.mutant(.skipExecutedCheck) { return true }
    return findExecutedCommand(logPosition.hash) == nil
  }

  /// Rules 2 and 3: the command has the next sequence number of its lane.
  private func sequenceNumberViolation(_ command: Command, _ key: LaneKey, setup: LedgerSetup)
    -> RuleViolation?
  {
    let last = lanes[key]?.lastSequence ?? 0
    if setup.mutant(.skipLaneCheck) { return nil }
    if command.sequence <= last { return RuleViolation(reason: .duplicateSequence, rule: 2) }
    if command.sequence - last > 1 { return RuleViolation(reason: .outOfOrder, rule: 3) }
    return nil
  }

  /// Counts a rejection for a wrong sequence number. Returns false if the client is at its limit.
  private mutating func consumeRejectionQuota(of client: PublicKey, limit: UInt16) -> Bool {
    let (position, found) = keys.findPosition(client)
    guard found, keys.values[position].receipts < limit else { return false }
    keys.update(at: position) { $0.receipts += 1 }
    return true
  }

  /// Rules 4 to 9: checks the key, expiry and session, and then performs the operation.
  private mutating func validateAndPerform(
    _ command: Command, at logPosition: LogPosition, setup: LedgerSetup,
    effects: inout [FoldedEvent], crypto: inout some CryptoVerifier & ~Copyable
  ) throws(RuleViolation) -> LedgerEvent {
    if let revoked = keys[command.client]?.revokedSlot, revoked < logPosition.slot {
      throw RuleViolation(reason: .keyRevoked, rule: 4)
    }
    if let expire = command.expireSlot, expire < logPosition.slot {
      throw RuleViolation(reason: .expired, rule: 5)
    }
    let found = findSession(command.session)
    if let session = found?.session {
      guard session.isOpen else { throw RuleViolation(reason: .sessionClosed, rule: 6) }
      guard session.allowsClient(command.client) else {
        throw RuleViolation(reason: .forbidden, rule: 6)
      }
    } else if command.kind != .openSession {
      throw RuleViolation(reason: .unknownSession, rule: 6)
    }
    let domain = found?.domain ?? domainIndexOfNewSession(command)
    if let domain, !command.kind.isExemptFromQuarantine, domains[domain].header.isQuarantined {
      throw RuleViolation(reason: .domainQuarantined, rule: 7)
    }
    let head = found?.session.head ?? Self.initialHashChainHead(of: command.session, &crypto)
    let attempted = head.sequence + 1
    if let expected = command.expectedHead, expected != head {
      throw RuleViolation(reason: .staleHead, rule: 8, attempted: attempted)
    }
    if command.kind == .application {
      try fold(command, at: logPosition, attempted: attempted, setup: setup, effects: &effects)
    } else if let reason = performOperation(
      command, in: domain, at: logPosition, setup: setup, crypto: &crypto)
    {
      throw RuleViolation(reason: reason, rule: 9, attempted: attempted)
    }
    return LedgerEvent(
      epoch: epoch, slot: logPosition.slot, index: logPosition.index, session: command.session,
      sequence: attempted, previous: head.hash, command: logPosition.hash, client: command.client,
      kind: command.kind, payload: crypto.hash(PayloadBytes(bytes: command.payload), .payload),
      time: logPosition.time)
  }

  /// Rule 10: the event becomes its session's head.
  private mutating func setLatestSessionEvent(
    to event: LedgerEvent, hash: Digest, setup: LedgerSetup
  ) {
    var sequence = event.sequence
    if setup.mutant(.frozenSequence) { sequence = 0 }
    for index in domains.indices {
      let (position, found) = domains[index].entries.findPosition(.session(event.session))
      guard found else { continue }
      domains[index].entries.update(at: position) { entry in
        guard case .session(var session) = entry else { return }
        session.head = LatestSessionEvent(sequence: sequence, hash: hash)
        entry = .session(session)
      }
      return
    }
  }

  /// Records a command as the last of its lane, whether it was accepted or rejected.
  private mutating func recordLastCommandOfLane(
    _ key: LaneKey, _ sequence: UInt64, _ hash: Digest, _ outcome: Outcome
  ) {
    let (position, found) = lanes.findPosition(key)
    if found {
      lanes.update(at: position) {
        $0.lastSequence = max($0.lastSequence, sequence)
        $0.lastCommand = hash
        $0.lastOutcome = outcome
      }
    } else {
      lanes[key] = LaneExecutionState(
        lastSequence: sequence, floor: 0, lastCommand: hash, lastOutcome: outcome)
    }
  }

  private func makeRejection(
    for command: Command, at logPosition: LogPosition, _ violation: RuleViolation
  )
    -> Outcome
  {
    .receipt(
      RejectionReceipt(
        epoch: epoch, slot: logPosition.slot, index: logPosition.index, command: logPosition.hash,
        client: command.client, lane: command.lane, clientSequence: command.sequence,
        session: command.session, attemptedSequence: violation.attempted, reason: violation.reason,
        failedRule: violation.rule, time: logPosition.time, note: violation.note))
  }
}

extension CommandKind {
  /// Whether commands of this kind are allowed in a quarantined domain.
  var isExemptFromQuarantine: Bool {
    switch self {
    case .registerKey, .revokeKey, .quarantineDomain: true
    case .stateTransition, .teleport, .openSession, .closeSession, .application: false
    }
  }
}
