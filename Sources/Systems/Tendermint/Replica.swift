import NocturneKit

/// A replica of Tendermint. The comments give the lines of Algorithm 1.
///
/// - Source: Buchman, Kwon and Milosevic, *The latest gossip on BFT consensus* (arXiv 1807.04938).
@Canonical
struct Replica: Node {
  @Canonical
  enum Step: Comparable, Canonical {
    case propose, prevote, precommit
  }

  let validators: ValidatorSet
  let settings: Settings
  var application: Application

  // Lines 2 to 9. A replica without work waits in round 0.
  var decisions: [CertifiedBlock] = []
  var round: UInt32 = 0
  var step = Step.propose
  /// The prevote whose quorum made the replica lock: lockedValue and lockedRound.
  var locked: Vote?
  /// The latest polka that the replica knows: validValue and validRound.
  var valid: CertifiedBlock?

  /// The messages of this height and of later ones.
  var log = OrderedMap<UInt64, MessageLog>()
  /// The records that are not yet durable.
  var unsaved = OrderedMap<WriteTicket, Consensus.Record>()
  /// The replica's own proposals and votes from before a restart. Each waits here for its height.
  var recovered: [Consensus.Record] = []
  /// A peer offers the height of the last decision that it has sent, if it has more.
  var catchUp = CatchUp<UInt64>()

  var height: UInt64 { UInt64(decisions.count) + 1 }

  /// The messages of this height.
  var messages: MessageLog {
    get { log[height] ?? MessageLog() }
    _modify { yield &log[height, default: MessageLog()] }
  }

  /// Whether this height should begin: the replica has requests, or others are waiting for it.
  private var hasWork: Bool {
    application.hasWork || !messages[1].proposals.isEmpty || !messages.wishes.isEmpty
      || catchUp.peer != nil
      || log.contains { $0.value.latestRound(validators) != nil }
  }

  func mutant(_ bug: Mutant) -> Bool { settings.mutant == bug }

  /// A scenario chooses only the leaders of the first height. A Byzantine node that led every
  /// height could leave out a request for ever.
  func proposer(_ height: UInt64, _ round: UInt32) -> NodeID {
    (height == 1 ? settings.leaders[round] : nil)
      ?? validators.proposer(inTurn: height &+ UInt64(round) &- 2)
  }

  mutating func step(_ input: Input<Consensus>, _ context: inout Context<Consensus>) {
    let before = Position(of: self)
    defer { if settings.mutant == nil { assertInvariants(since: before) } }
    switch input {
    case .start(let durable): recover(durable, &context)
    case .received(.request(let request), let sender):
      application.admit(request, from: sender, &context)
      if round > 0 { return }
    case .received(let message, let sender): receive(message, from: sender, &context)
    case .timerFired(.replica(let timeout)) where timeout == timer(timeout.kind):
      handle(timeout.kind, &context)
    case .timerFired: return
    case .stored(let ticket):
      if let record = unsaved.remove(ticket) { publish(record, &context) }
    case .storeFailed(let ticket): unsaved.remove(ticket)  // The same as a lost message.
    }
    while height <= settings.lastHeight, applyRule(&context) {}
  }

  /// Lines 11 to 21.
  mutating func startRound(_ next: UInt32, _ context: inout Context<Consensus>) {
    enterRound(next, &context)
    guard proposer(height, round) == context.me else { return schedule(.propose, &context) }
    let block = valid?.block ?? application.makeBlock(&context)
    let proposal = Proposal(
      height: height, round: round, block: block, validRound: valid?.vote.round ?? 0,
      prevotes: valid?.certificate)
    context.measure(.phase(0, slot: height))
    save(.proposed(context.signed(proposal)), &context)
  }

  /// Applies one `upon` rule. Returns false if none is enabled.
  private mutating func applyRule(_ context: inout Context<Consensus>) -> Bool {
    if let decision = messages.decision(at: height, validators) {
      decide(decision, &context)  // Lines 49 and 50.
      catchUp = CatchUp()
    } else if let later = messages.latestRound(validators), later > round {
      startRound(later, &context)  // Lines 55 and 56.
    } else if round > 0 {
      return applyProposalRule(&context) || applyPrevoteRule(&context)
        || applyPrecommitRule(&context)
    } else if hasWork {
      startRound(1, &context)  // Lines 10 and 54.
    } else {
      return false
    }
    return true
  }

  /// Lines 22 to 33. Line 23 is line 29 with a valid round of −1.
  private mutating func applyProposalRule(_ context: inout Context<Consensus>) -> Bool {
    guard step == .propose, let proposal = messages[round].proposals.first(where: \.isJustified)
    else { return false }
    var isAllowed = locked?.round ?? 0 <= proposal.validRound || locked?.value == proposal.id
    if mutant(.ignoresLock) { isAllowed = true }
    cast(.prevote, for: proposal.isValid && isAllowed ? proposal.id : nil, &context)
    return true
  }

  /// Lines 34 to 46.
  private mutating func applyPrevoteRule(_ context: inout Context<Consensus>) -> Bool {
    let current = messages[round]
    let quorum = validators.quorum
    guard step != .propose else { return false }
    if !current.hasSeenPolka,
      let polka = messages.certifiedBlock(.prevote, height, round, validators)
    {  // Line 36.
      messages[round].hasSeenPolka = true
      context.measure(.phase(1, slot: height))
      if step == .prevote {
        locked = polka.vote
        context.observe(
          .locked(
            replica: context.me, height: height, round: round, value: polka.vote.value ?? .zero))
        cast(.precommit, for: polka.vote.value, lock: polka, &context)
      }
      valid = polka
    } else if step == .prevote,
      messages.stake(
        for: Vote(kind: .prevote, height: height, round: round, value: nil), validators) >= quorum
    {  // Line 44.
      cast(.precommit, for: nil, &context)
    } else if step == .prevote, validators.stake(of: current.prevoters) >= quorum,
      !current.awaitsPrevotes
    {
      messages[round].awaitsPrevotes = true  // Lines 34 and 35.
      schedule(.prevote, &context)
    } else {
      return false
    }
    return true
  }

  /// Lines 47 and 48.
  private mutating func applyPrecommitRule(_ context: inout Context<Consensus>) -> Bool {
    guard validators.stake(of: messages[round].precommitters) >= validators.quorum else {
      return false
    }
    if !messages[round].awaitsPrecommits {
      messages[round].awaitsPrecommits = true
      schedule(.precommit, &context)
    } else if let valid, valid.vote.round == round, !messages[round].hasSentPolka {
      // The round may fail, and the next proposer must know what may be locked (Lemma 6).
      messages[round].hasSentPolka = true
      context.broadcast(.polka(valid), to: validators.all.subtracting([context.me]))
    } else {
      return false
    }
    return true
  }

  /// Lines 51 to 54.
  mutating func decide(_ decision: CertifiedBlock, _ context: inout Context<Consensus>) {
    if let value = decision.vote.value { context.observe(.decided(height: height, value: value)) }
    context.measure(.phase(2, slot: height))
    context.measure(.decided(slot: height))
    _ = context.write(.decided(decision), to: StoreID(0))
    application.execute(decision.block, at: height, replies: true, &context)
    enterRound(0, &context)
    decisions.append(decision)
    locked = nil
    valid = nil
    log.removeAll(below: height)
    restoreHeight(&context)
  }

  /// Lines 57 to 67.
  private mutating func handle(_ timeout: Timeout.Kind, _ context: inout Context<Consensus>) {
    switch timeout {
    case .propose: if step == .propose { cast(.prevote, for: nil, &context) }
    case .prevote: if step == .prevote { cast(.precommit, for: nil, &context) }
    case .precommit: startRound(round + 1, &context)
    case .wish:
      if mutant(.neverWishes) { return }
      wish(for: max(round, messages.wishes[context.me] ?? 0) + 1, &context)
    case .height: askForDecision(&context)
    }
  }

  private mutating func cast(
    _ kind: Vote.Kind, for value: Digest?, lock: CertifiedBlock? = nil,
    _ context: inout Context<Consensus>
  ) {
    step = kind == .prevote ? .prevote : .precommit
    let vote = Vote(kind: kind, height: height, round: round, value: value)
    save(.voted(context.signed(vote), lock: lock), &context)
  }

  /// Lines 12 and 13. Also cancels the old round's timers, and sets those for a WISH.
  mutating func enterRound(_ next: UInt32, _ context: inout Context<Consensus>) {
    for kind in Timeout.Kind.allCases where round > 0 && (kind != .height || next == 0) {
      context.cancelTimer(.replica(timer(kind)))
    }
    let isFirst = round == 0
    round = next
    step = .propose
    guard round > 0 else { return }
    context.observe(.started(height: height, round: round))
    schedule(.wish, &context)
    if isFirst { schedule(.height, &context) }
  }

  private func timer(_ kind: Timeout.Kind) -> Timeout {
    Timeout(kind: kind, slot: height, view: kind == .height ? 0 : round)
  }

  /// Sets a timer. Timeouts grow with the round, so that one is long enough after GST.
  func schedule(_ kind: Timeout.Kind, _ context: inout Context<Consensus>) {
    let latest = kind == .wish ? max(round, messages.wishes[context.me] ?? 0) : round
    let delay = settings.timeout + settings.timeoutStep * UInt64(latest - 1)
    context.setTimer(
      .replica(timer(kind)), after: kind == .wish || kind == .height ? delay * 4 : delay)
  }
}
