import NocturneOutcomes

// Reads the messages that a step receives and sends.
extension ActionReader {
  /// - Parameter state: The node's state before the step.
  /// - Returns: Whether the message has completed a quorum.
  mutating func readDelivery(hasEffect: Bool, state: TraceValue?) -> Bool {
    let message: TracedMessage = TracedMessage(deliveredBy: event)
    let origin: Int? = origin(ofDelivery: event)
    let isDuplicate: Bool = origin.map { actions[$0].reached.contains(event.node) } ?? false
    let sender: String = origin.map { actions[$0].node } ?? event.from ?? ""
    let number: UInt64 = history.position.number
    let vote: VoteCounter.Vote = VoteCounter.Vote(
      message, fields: messages.fields(of: message), from: sender)
    history.votes.add(vote, hasChangedState: !event.changes.isEmpty)
    func text(isWhole: Bool = false) -> String {
      "\(messages.text(of: message, number: number, isWhole: isWhole)) from \(cast.short(sender))"
    }
    if let origin {
      if sender != event.node { history.causes.append(origin) }
      actions[origin].reached.insert(event.node)
      // A resend matters if it is the copy that gets through.
      if actions[origin].verb.one == "resends", hasEffect || !event.changes.isEmpty,
        !history.votes.hasEarlierCopy(of: vote)
      {
        actions[origin].weight = max(actions[origin].weight, .plain)
      }
    } else if event.action == "drop" {
      addMessage(text() + ", which is lost", verb: ("misses", "miss"), .deviation)
      return false
    } else if event.isCorrupted {
      addMessage(text(isWhole: true) + ", corrupted on the way", verb: Self.gets, .deviation)
      return false
    } else if event.forged != nil {
      // Its sending is not in the trace.
      addMessage(text(isWhole: true) + ", a forgery", verb: Self.gets, .deviation)
    } else if hasEffect {
      addMessage(text(), verb: Self.gets, .plain)
    }
    if cast.isByzantine(event.node) { return false }
    if isDuplicate, hasEffect || !event.changes.isEmpty {
      addMessage("a duplicate of " + text(), verb: Self.gets, .deviation)
    }
    guard hasEffect else {
      guard isStall, cast.ignores(event), sender != event.node else { return false }
      // Every protocol ignores late votes. Without rounds, only the content tells them apart.
      let hasRounds: Bool = messages.positionedTypes.contains(event.label)
      let content: [TraceValue] = hasRounds || !cast.servers.contains(sender) ? [] : vote.fields
      let isLate: Bool = history.votes.hasActed(on: vote, inAnyForm: content.isEmpty)
      let kind: TraceValue = TraceValue(text: "\(event.label) \(message.position)", parts: content)
      let isNew: Bool = history.ignored.insert(kind).inserted
      let kindOfCopy: String = history.votes.hasEarlierCopy(of: vote) ? "a repeat of " : ""
      addMessage(
        kindOfCopy + text(), verb: ("ignores", "ignore"), isLate || !isNew ? .hidden : .plain)
      return false
    }
    let quorum: VoteCounter.Quorum = history.votes.quorum(completedBy: vote, size: cast.quorum)
    if quorum.votes.count > 1 {
      read(quorum, state: state)
    } else if isDuplicate {
      addState(state)
    } else if let origin {
      read(message, from: origin, state: state)
    }
    return quorum.votes.count > 1
  }

  /// The fields of a message are repeated at its receiver if they take no more characters.
  static let shortMessage: Int = 30
  private static let gets: (String, String) = ("gets", "get")

  /// The action that has sent the message of a step.
  func origin(ofDelivery event: TraceEntry) -> Int? {
    let copies: [Int] = (sent[event.causes?.origin ?? 0] ?? []).filter {
      !$0.message.isWithheld && $0.message.label == event.label
        && $0.message.to.contains(Cast.identity(of: event.node))
        && $0.message.message == event.message
    }.map(\.action)
    return copies.first { !actions[$0].reached.contains(event.node) } ?? copies.last
  }

  mutating func addMessage(_ text: String, verb: (String, String), _ weight: Action.Weight) {
    add(text, verb: verb, weight)
    actions[actions.count - 1].isAboutMessage = messages.positionedTypes.contains(event.label)
    actions[actions.count - 1].content = messages.fields(of: TracedMessage(deliveredBy: event))
  }

  private mutating func read(_ quorum: VoteCounter.Quorum, state: TraceValue?) {
    let verb: (String, String) = ("has", "have")
    if quorum.isFull, !isViolating {
      return addMessage(quorum.brief(cast, at: event.node), verb: verb, .detail)
    }
    let text: String = quorum.text(
      messages, cast, at: event.node, number: history.position.number, isWhole: isViolating)
    addMessage(text, verb: verb, quorum.repeatsSender || isViolating ? .deviation : .plain)
    if isViolating { addState(state) }
  }

  /// A message on which a node acts by itself. The row of its sending shows it, unless it comes
  /// late, or unless the step is one in which the mistake is likely to be.
  private mutating func read(_ message: TracedMessage, from origin: Int, state: TraceValue?) {
    let source: Action = actions[origin]
    let isOld: Bool =
      messages.positionedTypes.contains(message.label)
      && message.position.isOlder(than: history.furthest)
    let isSuspect: Bool = isOld || cast.isByzantine(source.node) || history.hasJustRestarted
    let showsState: Bool =
      isViolating || isShort && isSuspect && history.shownTypes.insert(message.label).inserted
    let isLate: Bool = source.node != event.node && source.step < history.lastTurn
    guard showsState || isLate else { return }
    var text: String = messages.text(
      of: message, number: history.position.number, isWhole: showsState)
    // The row of a forgery has all its fields.
    if source.preposition == "for", !isLate, !isViolating, text.count > Self.shortMessage {
      text = message.label
    }
    addMessage(
      "\(text) from \(cast.short(source.node))", verb: Self.gets,
      showsState || isShort ? .plain : .minor)
    if showsState { addState(state) }
    history.lastTurn = max(history.lastTurn, source.step)
  }

  mutating func readSends() {
    var distinct: [TraceEntry.SentMessage] = []
    for var message in event.sends {
      let receivers = message.to
      let index = distinct.firstIndex {
        message.to = $0.to
        return $0 == message && !$0.to.contains(where: receivers.contains)
      }
      message.to = receivers
      if let index { distinct[index].to += receivers } else { distinct.append(message) }
    }
    let position = history.position
    for message in distinct {
      if messages.positionedTypes.contains(message.label) {
        history.position = Position(view: message.view, slot: message.slot)
      }
      read(message)
      sent[event.step, default: []].append((message, actions.count - 1))
      // A forger can name any round.
      if message.forged != nil { history.position = position }
    }
  }

  private mutating func read(_ sent: TraceEntry.SentMessage) {
    let me = Cast.identity(of: event.node)
    let message = TracedMessage(sent, from: event.node)
    let fields = messages.fields(of: message)
    let receivers = Set(sent.to).subtracting([me])
    let isForged: Bool = sent.forged != nil && sent.original != sent.message
    let text = messages.text(of: message, number: history.position.number, isWhole: isForged)
    let isBroadcast =
      receivers.count > 1 && receivers.isSuperset(of: Set(cast.servers).subtracting([me]))
    let address = receivers.isEmpty ? "itself" : isBroadcast ? "all" : cast.list(receivers)
    let whole = fields + [TraceValue(text: "\(sent.label) \(message.position) \(address)")]
    let isNew = history.sent[whole] ?? event.step == event.step
    if isNew { history.sent[whole] = event.step }
    if sent.isWithheld {
      let matters = isNew && !receivers.allSatisfy(cast.isByzantine)
      return add(
        "\(text) from \(address)", verb: ("withholds", "withhold"),
        matters && isStall ? .deviation : .hidden)
    }
    var preposition: String?
    if !cast.isByzantine(me) {
      let verb = isNew ? ("sends", "send") : ("resends", "resend")
      add(text + (isBroadcast ? "" : " to " + address), verb: verb, isNew ? .plain : .minor)
      if !sent.to.contains(me) {
        history.votes.add(VoteCounter.Vote(message, fields: fields, from: event.node), isOwn: true)
      }
    } else if !isForged {
      add(text, verb: ("sends", "send"), receivers.isEmpty ? .hidden : .plain)
      preposition = "to"
    } else {
      read(forgery: sent, as: text, fieldCount: fields.count)
      preposition = "for"
    }
    actions[actions.count - 1].content = fields
    actions[actions.count - 1].receivers = receivers
    actions[actions.count - 1].preposition = preposition
    actions[actions.count - 1].isAboutMessage = messages.positionedTypes.contains(sent.label)
    actions[actions.count - 1].isOfHistory = event.facts.contains { $0.hasPrefix("+invoked(") }
    if preposition == nil { markLosses(of: sent) } else { joinEqualForgeries() }
    if preposition == nil, !receivers.isEmpty { notePendingWrites() }
  }

  /// Marks a message that leaves before a write of its own step is durable. An earlier write
  /// matters only if a crash meets it.
  private mutating func notePendingWrites() {
    let action: Int = actions.count - 1
    if let write = event.writes.first(where: { $0.store != "files" }) {
      return mark(action, asBefore: write)
    }
    for index in history.pendingWrites.indices { history.pendingWrites[index].sends.append(action) }
  }

  mutating func mark(_ action: Int, asBefore write: TraceEntry.BegunWrite) {
    actions[action].ending =
      " while its write to \(write.store) is pending" + actions[action].ending
  }

  /// Forgeries that differ only in their signatures are one action, unless they are repeats.
  private mutating func joinEqualForgeries() {
    guard actions.count > 1, let last = actions.last, case let other = actions[actions.count - 2],
      other.step == last.step, other.verb == last.verb, other.content == last.content,
      (other.position, other.text, other.ending) == (last.position, last.text, last.ending),
      other.receivers.isDisjoint(with: last.receivers)
    else { return }
    actions.removeLast()
    actions[actions.count - 1].receivers.formUnion(last.receivers)
    actions[actions.count - 1].weight = max(other.weight, last.weight)
    history.lastAction = actions.count - 1
  }

  private mutating func read(forgery sent: TraceEntry.SentMessage, as text: String, fieldCount: Int)
  {
    let weight: Action.Weight = sent.to == [Cast.identity(of: event.node)] ? .minor : .deviation
    if sent.original.isEmpty { return add(text, verb: ("invents", "invent"), weight) }
    let forged = TracedMessage(sent, from: event.node)
    let honest = TracedMessage(sent, from: event.node, isOriginal: true)
    let changes = values.differences(
      of: forged.body, from: honest.body, called: "honest", room: 160)
    let isComplete =
      changes.count >= fieldCount && !text.hasPrefix(sent.label + " ")
      && !changes.contains { $0.prefix { $0 != " " }.contains(".") }
    add(isComplete && !changes.isEmpty ? sent.label : text, verb: ("forges", "forge"), weight)
    actions[actions.count - 1].ending =
      changes.isEmpty ? ", with another signature" : ": " + Text.list(changes, within: 420)
  }

  private mutating func markLosses(of sent: TraceEntry.SentMessage) {
    let losses = whole.losses(in: event).filter {
      $0.message.label == sent.label && $0.message.message == sent.message
    }
    let lost = Set(losses.map(\.receiver)).intersection(sent.to).subtracting(dead)
      .filter { !cast.isByzantine($0) }
    guard !lost.isEmpty, let last = actions.indices.last else { return }
    actions[last].receivers.subtract(lost)
    actions[last].ending +=
      sent.to.count == 1 ? ", which is lost" : ", which is lost for \(cast.list(lost))"
    if isStall, actions[last].weight == .plain { actions[last].weight = .deviation }
  }
}
