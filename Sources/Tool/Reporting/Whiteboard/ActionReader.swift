import NocturneDeterminism
import NocturneOutcomes

/// Reads from a trace what each node has done.
struct ActionReader {
  /// The history of a node up to the current event.
  private struct History {
    var position = Position()
    /// The actions of others that it has learnt of since its own last action.
    var causes: [Int] = []
    var lastAction: Int?
    var hasCrashed = false
    var votes = VoteCounter()
    var pendingWrites: [TraceEntry.BegunWrite] = []
    /// The step in which it has first sent each message.
    var sent: [[TraceValue]: UInt64] = [:]
    /// The types and positions of the messages that have had no effect.
    var ignored: Set<String> = []
  }

  private(set) var actions: [Action] = []
  private let run: ExampleTrace
  private let cast: Cast
  private let messages: MessageWriter
  /// A stall is about what does not happen, so lost and ignored messages matter.
  private let isStall: Bool
  /// Whether the explanation names a fact of the violating steps. If not, it is about all of them.
  private let namesFacts: Bool
  /// The nodes that crash and do not return. Every message to them is lost.
  private let dead: Set<String>
  private var histories: [String: History] = [:]
  /// The messages that each step has sent, with their actions.
  private var sent: [UInt64: [(message: TraceEntry.SentMessage, action: Int)]] = [:]
  /// For each restart, the states before the crash and after the start.
  private let restarts: [UInt64: (before: TraceValue?, after: TraceValue?)]
  private var event: TraceEntry

  /// - Parameter whole: All known events, which give the states. Those of `run` are among them.
  /// - Precondition: The run has an event.
  init(_ run: ExampleTrace, of whole: [TraceEntry], _ cast: Cast, _ messages: MessageWriter) {
    self.run = run
    self.cast = cast
    self.messages = messages
    isStall = run.violatingSteps.isEmpty
    namesFacts = run.events.filter { run.violatingSteps.contains($0.step) }.flatMap(\.facts)
      .contains {
        TraceEntry.rank(ofFact: $0, in: run.explanation ?? "") < .unrelated
      }
    restarts = Self.restarts(in: whole)
    let changes = whole.filter { ["crash", "start"].contains($0.action) }.map {
      ($0.node, $0.action)
    }
    dead = Set(Dictionary(changes) { $1 }.filter { $1 == "crash" }.keys)
    event = run.events[0]
    for (node, text) in cast.conditions {
      actions.append(
        Action(node: node, step: 0, position: Position(), weight: .deviation, text: text))
    }
    for next in run.events {
      event = next
      readEvent()
    }
    for index in actions.indices where !actions[index].receivers.isEmpty { weighSend(at: index) }
  }

  /// A message matters less if nobody has got it.
  private mutating func weighSend(at index: Int) {
    let action = actions[index]
    if action.preposition != nil {
      if action.reached.allSatisfy({ $0 == action.node }) {
        actions[index].weight = .hidden
      } else if action.reached.allSatisfy(cast.isByzantine) {
        actions[index].weight = .minor
      }
    } else if isStall {
      // The story may end while it is in flight.
      actions[index].receivers = []
    } else if action.reached.isEmpty {
      actions[index].weight = action.step == run.violatingSteps.last ? .hidden : .minor
    }
  }

  private static func restarts(in events: [TraceEntry]) -> [UInt64: (TraceValue?, TraceValue?)] {
    var crashed: [String: TraceValue?] = [:]
    var found: [UInt64: (TraceValue?, TraceValue?)] = [:]
    guard events.contains(where: { $0.action == "crash" }) else { return found }
    events.forEachState { event, state in
      if event.action == "crash" { crashed[event.node] = .some(state) }
      guard event.action == "start", let before = crashed.removeValue(forKey: event.node) else {
        return
      }
      found[event.step] = (before?.fieldsOfNode, state?.fieldsOfNode)
    }
    return found
  }

  private var history: History {
    get { histories[event.node] ?? History() }
    _modify { yield &histories[event.node, default: History()] }
  }

  private var values: ValueWriter {
    ValueWriter(names: messages.names, number: history.position.number)
  }
  private var isViolating: Bool { run.violatingSteps.contains(event.step) }

  private mutating func add(
    _ text: String, verb: (String, String) = ("", ""), _ weight: Action.Weight = .plain
  ) {
    var action = Action(
      node: event.node, step: event.step, position: history.position, weight: weight, verb: verb,
      text: text)
    action.causes = history.causes
    history.causes = []
    history.lastAction = actions.count
    actions.append(action)
  }

  private mutating func readEvent() {
    let facts = event.facts.filter { !$0.hasSuffix(TraceEntry.heldSuffix) }
    let hasEffect = !facts.isEmpty || !event.sends.isEmpty || !event.writes.isEmpty || isViolating
    if event.from != nil {
      if messages.positionedTypes.contains(event.label) {
        history.position = Position(view: event.view, slot: event.slot)
      }
      readDelivery(hasEffect: hasEffect)
    } else {
      if let first = event.sends.first(where: { messages.positionedTypes.contains($0.label) }) {
        history.position = Position(view: first.view, slot: first.slot)
      }
      readOtherInput(hasEffect: hasEffect)
    }
    history.pendingWrites += event.writes
    if event.traceback.isEmpty, !cast.isByzantine(event.node) { readLog() }
    readFacts(facts)
    readSends()
    if hasEffect { history.votes.nodeDidAct(hasMessage: event.from != nil) }
  }

  private mutating func readLog() {
    for line in event.log where !line.hasPrefix("files: ") && !line.hasPrefix("lost: ") {
      // An adapter writes these lines about a task that a fault stops.
      if line.hasPrefix("paused: ") || line.hasPrefix("resumed: ") {
        add(line, .deviation)
      } else {
        add("'\(Text.truncated(values.short(line), to: 80))'", verb: ("logs", "log"), .minor)
      }
    }
  }

  private mutating func readDelivery(hasEffect: Bool) {
    let message = TracedMessage(deliveredBy: event)
    let copies = (sent[event.causes?.origin ?? 0] ?? []).filter {
      !$0.message.isWithheld && $0.message.message == event.message
        && $0.message.label == event.label
        && $0.message.to.contains(Cast.identity(of: event.node))
    }.map(\.action)
    let origin = copies.first { !actions[$0].reached.contains(event.node) } ?? copies.last
    let sender = origin.map { actions[$0].node } ?? event.from ?? ""
    let number = history.position.number
    let vote = VoteCounter.Vote(message, fields: messages.fields(of: message), from: sender)
    history.votes.add(vote, hasChangedState: !event.changes.isEmpty)
    var text: String { "\(messages.text(of: message, number: number)) from \(cast.short(sender))" }
    if let origin {
      if sender != event.node { history.causes.append(origin) }
      actions[origin].reached.insert(event.node)
    } else if event.action == "drop" {
      return add(text + ", which is lost", verb: ("misses", "miss"), .deviation)
    } else if event.isCorrupted {
      return add(text + ", corrupted on the way", verb: ("gets", "get"), .deviation)
    } else if event.forged != nil || hasEffect {
      // Its sending is not in the trace.
      let isForged = event.forged != nil
      add(
        text + (isForged ? ", a forgery" : ""), verb: ("gets", "get"),
        isForged ? .deviation : .plain)
    }
    if cast.isByzantine(event.node) { return }
    guard hasEffect else {
      guard isStall, cast.ignores(event), sender != event.node else { return }
      // Every protocol ignores late votes.
      let isLate = history.votes.hasActed(on: vote)
      let isNew = history.ignored.insert("\(event.label) \(message.position)").inserted
      return add(text, verb: ("ignores", "ignore"), isLate || !isNew ? .hidden : .plain)
    }
    let quorum = history.votes.quorum(completedBy: vote, size: cast.quorum)
    if quorum.votes.count == 1 {
      if isViolating, origin != nil { add(text, verb: ("gets", "get"), .minor) }
    } else if quorum.isFull, !isViolating {
      add(quorum.brief, verb: ("has", "have"), .minor)
    } else {
      let weight: Action.Weight = quorum.repeatsSender || isViolating ? .deviation : .plain
      add(quorum.text(messages, cast, number: number), verb: ("has", "have"), weight)
    }
  }

  private mutating func readOtherInput(hasEffect: Bool) {
    switch event.action {
    case "timer" where hasEffect || !event.changes.isEmpty:
      let isRoutine = run.isRoutine(timer: event, cast)
      if isRoutine, !hasEffect, !isStall { break }
      add("(\(event.label))", verb: ("times out", "time out"), isRoutine ? .minor : .plain)
    case "stored", "failed":
      if let index = history.pendingWrites.firstIndex(where: { $0.store == event.label }) {
        history.pendingWrites.remove(at: index)
      }
      if event.action == "failed" {
        add("to write to \(event.label)", verb: ("fails", "fail"), .deviation)
      }
    case "crash": readCrash()
    case "start":
      if let states = restarts[event.step] { readRestart(states.before, states.after) }
    case "reset": add(event.input, .deviation)
    case "pause": add("", verb: ("pauses", "pause"), .deviation)
    case "resume": add("", verb: ("resumes", "resume"), .deviation)
    case "heal core":
      history.position = histories.values.map(\.position).max() ?? Position()
      history.causes = histories.values.compactMap(\.lastAction).sorted()
      let time = event.microseconds == 0 ? "here" : "at " + durationText(Ticks(event.microseconds))
      add("The faults end \(time).", .deviation)
      for node in Set(run.events.map(\.node)) {
        histories[node, default: History()].causes.append(actions.count - 1)
      }
    default: break
    }
  }

  private mutating func readCrash() {
    // It matters whether two nodes are down together, so a crash keeps its place in time.
    let earlier = histories.filter { $0 != event.node && $1.hasCrashed }
    history.causes += earlier.values.compactMap(\.lastAction).sorted()
    let writes = history.pendingWrites.filter { $0.store != "files" }
    let pending = writes.first.map { write in
      let record = TraceValue(write.record)?.plain.map { " " + values.text(of: $0, room: 60) } ?? ""
      let more = writes.count > 1 ? " and \(writes.count - 1) more" : ""
      return "while its write\(record)\(more) to \(write.store) is pending"
    }
    add(pending ?? "", verb: ("crashes", "crash"), .deviation)
    history.hasCrashed = true
    history.pendingWrites = []
    history.votes = VoteCounter()
    history.sent = [:]
  }

  private mutating func readRestart(_ before: TraceValue?, _ after: TraceValue?) {
    // A lost vote or counter is short, and a lost buffer is long.
    let lost = values.differences(of: after, from: before, called: "before")
      .sorted { $0.count / 30 < $1.count / 30 }.failedFirst { $0.hasSuffix("another)") }
    var text = lost.isEmpty ? "" : "with " + Text.list(lost, within: 240)
    if before == nil || after == nil || !event.traceback.isEmpty { text = "" }
    if let loss = event.log.first(where: { $0.hasPrefix("lost: ") }) {
      text = "after a power loss; \(loss)" + (text.isEmpty ? "" : "; " + text)
    }
    add(text, verb: ("restarts", "restart"), .deviation)
  }

  private mutating func readFacts(_ facts: [String]) {
    let explanation = run.explanation ?? ""
    let best = facts.map { TraceEntry.rank(ofFact: $0, in: explanation) }.min()
    if facts.isEmpty, !isViolating { return }
    // A vote may wait for a write.
    let later = run.events.filter { $0.action == "stored" && $0.causes?.origin == event.step }
    let sentWords = (event.sends + later.flatMap(\.sends)).flatMap {
      messages.text(of: TracedMessage($0, from: event.node), number: history.position.number).words
        + ["\($0.view)", "\($0.slot)"]
    }
    for fact in facts {
      let text = messages.text(ofFact: fact, at: event.node, in: history.position)
      let rank = TraceEntry.rank(ofFact: fact, in: explanation)
      let data = text.words.dropFirst().filter { $0.first?.isLowercase != true }
      let isEcho =
        rank == .unrelated && !sentWords.isEmpty && !data.isEmpty
        && data.allSatisfy(sentWords.contains)
      let isRoutine =
        event.action == "start" && restarts[event.step] == nil
        || fact.hasPrefix("+invoked(") && !event.sends.isEmpty
      if isViolating, rank == best, rank < .unrelated || !namesFacts && !isRoutine {
        add(text, .conflict)
      } else {
        let isOver = event.step == run.violatingSteps.last && actions.last?.weight == .conflict
        add(text, isOver || isRoutine && rank > .quoted ? .hidden : isEcho ? .minor : .plain)
      }
      actions[actions.count - 1].isOfHistory =
        ["invoked", "returned"].contains(TraceEntry.name(ofFact: fact))
    }
    guard event.step == run.violatingSteps.last, facts.isEmpty else { return }
    add(
      Text.truncated(values.short(event.input), to: 80),
      verb: ("takes the step:", "take the step:"), .conflict)
  }

  private mutating func readSends() {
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
    let isInvented = sent.forged != nil && sent.original.isEmpty
    let text = messages.text(of: message, number: history.position.number, isWhole: isInvented)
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
    } else if sent.forged == nil || sent.original == sent.message {
      add(text, verb: ("sends", "send"), receivers.isEmpty ? .hidden : .plain)
      preposition = "to"
    } else {
      read(forgery: sent, as: text, fieldCount: fields.count)
      preposition = "for"
    }
    actions[actions.count - 1].content = fields
    actions[actions.count - 1].receivers = receivers
    actions[actions.count - 1].preposition = preposition
    if preposition == nil { markLosses(of: sent) }
  }

  private mutating func read(forgery sent: TraceEntry.SentMessage, as text: String, fieldCount: Int)
  {
    let weight: Action.Weight = sent.to == [Cast.identity(of: event.node)] ? .minor : .deviation
    if sent.original.isEmpty { return add(text, verb: ("invents", "invent"), weight) }
    let forged = TracedMessage(sent, from: event.node)
    let honest = TracedMessage(sent, from: event.node, isOriginal: true)
    let changes = values.differences(of: forged.body, from: honest.body, called: "honest")
    let isComplete = changes.count >= fieldCount && !text.hasPrefix(sent.label + " ")
    add(isComplete && !changes.isEmpty ? sent.label : text, verb: ("forges", "forge"), weight)
    actions[actions.count - 1].ending =
      changes.isEmpty ? ", with another signature" : ": " + Text.list(changes, within: 170)
  }

  private mutating func markLosses(of sent: TraceEntry.SentMessage) {
    let drops = event.dropped.filter { $0.label == sent.label && sent.to.contains($0.to) }
    let lost = Set(drops.filter { $0.reason != .twin }.map(\.to)).subtracting(dead)
      .filter { !cast.isByzantine($0) }
    guard !lost.isEmpty, let last = actions.indices.last else { return }
    actions[last].receivers.subtract(lost)
    actions[last].ending +=
      sent.to.count == 1 ? ", which is lost" : ", which is lost for \(cast.list(lost))"
    if isStall, actions[last].weight == .plain { actions[last].weight = .deviation }
  }
}

extension ExampleTrace {
  /// A timer that fires all the time, or in most rounds, is no timeout.
  fileprivate func isRoutine(timer: TraceEntry, _ cast: Cast) -> Bool {
    let all = events.filter { $0.action == "timer" && $0.label == timer.label }
    let rounds = Set(all.compactMap(\.sends.first).map { Position(view: $0.view, slot: $0.slot) })
    return rounds.count > 3 || all.count { $0.node == timer.node } > 3
      || !cast.servers.contains(Cast.identity(of: timer.node))
  }
}
