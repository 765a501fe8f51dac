import Determinism
import Faults
import Machine

// Computes a node's moves without its inbox, because `CondensedSteps` tracks the inboxes.
extension ClusterCore {
  /// Splits a local state into the same state with an empty inbox, and the inbox's inputs.
  func separateStateAndInbox(of local: UInt32) -> (local: UInt32, inputs: [UInt32]) {
    withLock {
      let (snapshot, waiting) = (locals[Int(local)].snapshot, inbox(of: local))
      return (localStateWithEmptyInbox(snapshot), waiting)
    }
  }

  private func localStateWithEmptyInbox(_ snapshot: UInt32) -> UInt32 {
    internLocalState(
      snapshot: snapshot, inbox: internInbox([], at: snapshotSummaries[Int(snapshot)].nodeIndex))
  }

  func inputTraits(of input: UInt32) -> InputTraits {
    withLock {
      let isMessage = isMessage(input)
      let group = isMessage ? UInt64(senderOfInput(input)) : 1 << 16
      let staysInInbox = isMessage && isAdversary(senderOfInput(input))
      return InputTraits(
        isMessage: isMessage, staysInInbox: staysInInbox,
        rank: group << 47 | inputs.fingerprintOfValue(input).high >> 17)
    }
  }

  func mayCrash(_ local: UInt32) -> Bool {
    withLock { snapshotSummaries[Int(locals[Int(local)].snapshot)].mayCrash }
  }

  /// Classifies an input in a node's inbox.
  func classifyInput(of input: UInt32, for local: UInt32) -> InputRelevance {
    withLock {
      let snapshot = locals[Int(local)].snapshot
      let summary = snapshotSummaries[Int(snapshot)]
      if adversary.contains(NodeID(summary.nodeIndex)) {
        // The adversary never forgets, so a message that adds nothing now is obsolete.
        let event = Event(kind: .deliver, sender: senderOfInput(input), input: input)
        return hasEffect(event, at: snapshot) ? .actionable : .obsolete
      }
      if !summary.isUp { return .ignored }
      if !isMessage(input) { return canTimerFire(input, at: snapshot) ? .actionable : .obsolete }
      let (use, sender) = (
        convertToInputRelevance(of: computeMessageRelevance(of: input, at: snapshot)),
        senderOfInput(input)
      )
      if use == .obsolete || !isAdversary(sender) { return use }
      let event = Event(kind: .deliver, sender: sender, input: input)
      return hasEffect(event, at: snapshot) ? use : .ignored
    }
  }

  /// Whether an input never commutes with other steps, so that the search must branch on it.
  func isOrderSensitive(_ input: UInt32, for local: UInt32) -> Bool {
    withLock {
      let kind = isMessage(input) ? ActionTable.Kind.deliver : .timer
      let (event, snapshot) = (Event(kind: kind, input: input), locals[Int(local)].snapshot)
      return commutativity(self.nodeInput(of: event, at: snapshot), at: snapshot) == .never
    }
  }

  func convertToInputRelevance(of message: MessageRelevance) -> InputRelevance {
    let mayResend = !omissions.contains(.retransmissionState)
    return switch message {
    case .actionable: .actionable
    case .obsolete: .obsolete
    // A premature message may set a resend timer.
    case .buffered: mayResend ? .buffered : .ignored
    // Delivering a message that the node drops matters only for liveness and resending.
    case .discarded: mustConsumeMessages || mayResend ? .actionable : .ignored
    case .vote(let subject, let kind, let missing):
      .vote(subject: subject, kind: kind, missing: missing)
    }
  }

  /// Returns the moves that deliver a message or fire a timer.
  func deliveryOrTimerMoves(for input: UInt32, at local: UInt32) -> [SnapshotMove] {
    withLock {
      let snapshot = locals[Int(local)].snapshot
      if !isMessage(input) { return movesForEvent(Event(kind: .timer, input: input), at: snapshot) }
      let (sender, use) = (
        senderOfInput(input),
        convertToInputRelevance(of: computeMessageRelevance(of: input, at: snapshot))
      )
      var moves = movesForEvent(
        Event(kind: .deliver, sender: sender, input: input), at: snapshot, use)
      if isAdversary(sender) {
        for index in moves.indices { moves[index].staysInInbox = true }
        return moves
      }
      if bounds.duplicates > 0, bounds.network != .set {
        moves += movesForEvent(
          Event(kind: .duplicate, cost: .duplicate, sender: sender, input: input), at: snapshot, use
        )
      }
      return moves
    }
  }

  func messageLossMoves(for input: UInt32, at local: UInt32) -> [SnapshotMove] {
    withLock {
      let nodeIndex = snapshotSummaries[Int(locals[Int(local)].snapshot)].nodeIndex
      let move = Move(
        action: actionTable.actionIndex(.drop, at: nodeIndex, from: Int(senderOfInput(input))),
        cost: .drop, local: local, input: input, kind: .drop)
      return isAllowedByScript(move, at: nodeIndex)
        ? [SnapshotMove(move: move, isEager: false, edits: [], sentMessages: [])] : []
    }
  }

  /// Returns the moves that need no inbox entry: storage events, requests, crashes and restarts.
  func movesWithoutInput(of local: UInt32) -> [SnapshotMove] {
    withLock {
      let snapshot = locals[Int(local)].snapshot
      let summary = snapshotSummaries[Int(snapshot)]
      if adversary.contains(NodeID(summary.nodeIndex)) { return [] }
      let moves = enabledLocalEvents(at: snapshot).flatMap { movesForEvent($0, at: snapshot) }
      if !summary.isUp || !summary.mayCrash { return moves }
      let crash = Move(
        action: actionTable.actionIndex(.crash, at: summary.nodeIndex), cost: .crash,
        local: localStateWithEmptyInbox(snapshotAfterCrash(snapshot)), kind: .crash)
      return isAllowedByScript(crash, at: summary.nodeIndex)
        ? moves + [SnapshotMove(move: crash, isEager: false, edits: [], sentMessages: [])] : moves
    }
  }

  /// Returns the deliveries of forged messages that have an effect on a node.
  func forgedDeliveryMoves(to local: UInt32) -> [SnapshotMove] {
    withLock {
      let snapshot = locals[Int(local)].snapshot
      return effectiveForgeries(at: snapshot).flatMap { forgery in
        var moves = movesForEvent(forgery.event, at: snapshot, forgery.relevance)
        if let subject = forgery.relevance.subject {
          for index in moves.indices {
            moves[index].forgeableVotes = forgeableVoteCount(for: subject, at: snapshot)
            moves[index].group = forgery.group
          }
        }
        return moves
      }
    }
  }

  private func movesForEvent(
    _ event: Event, at snapshot: UInt32, _ use: InputRelevance = .actionable
  )
    -> [SnapshotMove]
  {
    let (found, summary) = (stepResults(of: event, at: snapshot), snapshotSummaries[Int(snapshot)])
    return results[found.range].compactMap { result in
      var move = makeMove(event, result, at: snapshot)
      if !isAllowedByScript(move, at: summary.nodeIndex) { return nil }
      move.local = localStateWithEmptyInbox(result.snapshot)
      // A forgery that needs an overheard message spends no budget, so it can be silent too.
      move.isSilent = event.cost.decrement == 0 && isInvisibleStep(result, at: snapshot)
      // Keep an ignored message for later: a `set` network can deliver it again after a crash.
      let isNeededAfterCrash =
        event.kind == .deliver && summary.mayCrash && result.snapshot == snapshot
      let needsByzantineMessage =
        setting.isFair && event.kind == .deliver && isByzantine(Int(event.sender))
      let commutes = found.count == 1 && !isNeededAfterCrash && !needsByzantineMessage
      return SnapshotMove(
        move: move, isEager: commutes && commutesWithAllSteps(result, event, at: snapshot),
        edits: result.edits, sentMessages: Array(sentMessages[move.sends]),
        relevance: use, needsByzantineMessage: needsByzantineMessage)
    }
  }

  /// Whether a step commutes with all others, so that the search may take it immediately. A restart
  /// qualifies only if the budget allows a restart for every crash.
  private func commutesWithAllSteps(_ result: StepResult, _ event: Event, at snapshot: UInt32)
    -> Bool
  {
    let order: Commutativity =
      event.kind == .start
      ? bounds.restarts >= bounds.crashes ? .unlessObserved : .never
      : event.cost.decrement == 0 ? result.commutativity : .never
    let commutes =
      switch order {
      case .never: false
      case .unlessObserved: monitors.orderSensitivity(of: result.factBatch) == .insensitive
      case .unlessDelayCanViolate: monitors.orderSensitivity(of: result.factBatch) != .sensitive
      case .always: true
      }
    return commutes
      && snapshotLetters[Int(result.snapshot)] == snapshotLetters[Int(snapshot)]
  }
}
