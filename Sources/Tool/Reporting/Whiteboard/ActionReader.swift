import NocturneOutcomes

/// Reads from a trace what each node has done.
struct ActionReader {
  /// The history of a node up to the current event.
  struct History {
    var position = Position()
    /// The latest position of a message that it has sent or acted on.
    var furthest = Position()
    /// The actions of others that it has learnt of since its own last action.
    var causes: [Int] = []
    var lastAction: Int?
    /// A message that was sent before this step comes late: the node has since timed out,
    /// restarted, or acted on a later one.
    var lastTurn: UInt64 = 0
    /// Its state when it crashed; nil if it never has.
    var crashed: TraceValue??
    /// Whether it has not acted since its restart.
    var hasJustRestarted = false
    var votes = VoteCounter()
    /// Each has the actions by which later steps have sent messages.
    var pendingWrites: [(write: TraceEntry.BegunWrite, sends: [Int])] = []
    /// The step in which it has first sent each message.
    var sent: [[TraceValue]: UInt64] = [:]
    /// The kinds of the messages that have had no effect.
    var ignored: Set<TraceValue> = []
    /// The types of message at which its state has been shown since its start.
    var shownTypes: Set<String> = []
  }

  var actions: [Action] = []
  private let run: ExampleTrace
  let whole: [TraceEntry]
  let cast: Cast
  let messages: MessageWriter
  private let states: StateWriter
  /// A stall is about what does not happen, so lost and ignored messages matter.
  let isStall: Bool
  /// Whether there is room for more than the outline of the run.
  let isShort: Bool
  /// Whether a deadline, a wrong clock or a pause makes the times part of the evidence.
  private let showsTimes: Bool
  /// Whether the explanation names a fact of the violating steps. If not, it is about all of them.
  private let namesFacts: Bool
  /// The nodes that crash and do not return. Every message to them is lost.
  let dead: Set<String>
  /// The last step at which each node crashes. What it writes before then is evidence.
  private let lastCrashes: [String: UInt64]
  private let routineTimers: Set<[String]>
  /// The messages that have waited for the writes of each step.
  private let heldSends: [UInt64: [TraceEntry.SentMessage]]
  private var histories: [String: History] = [:]
  /// The messages that each step has sent, with their actions.
  var sent: [UInt64: [(message: TraceEntry.SentMessage, action: Int)]] = [:]
  private(set) var event: TraceEntry

  /// - Parameter whole: All known events, which give the states. Those of `run` are among them.
  /// - Precondition: The run has an event.
  init(
    _ run: ExampleTrace, of whole: [TraceEntry], _ cast: Cast, _ messages: MessageWriter,
    _ states: StateWriter, isShort: Bool, isOverdue: Bool
  ) {
    self.run = run
    self.whole = whole
    self.cast = cast
    self.messages = messages
    self.states = states
    self.isShort = isShort
    isStall = run.violatingSteps.isEmpty
    showsTimes =
      isOverdue || !cast.conditions.isEmpty || run.events.contains { $0.action == "pause" }
    namesFacts = run.events.filter { run.violatingSteps.contains($0.step) }.flatMap(\.facts)
      .contains {
        TraceEntry.rank(ofFact: $0, in: run.explanation ?? "") < .unrelated
      }
    let changes = whole.filter { ["crash", "start"].contains($0.action) }
    dead = Set(
      Dictionary(changes.map { ($0.node, $0.action) }) { $1 }.filter { $1 == "crash" }.keys)
    lastCrashes = Dictionary(changes.filter { $0.action == "crash" }.map { ($0.node, $0.step) }) {
      $1
    }
    routineTimers = run.routineTimers(cast)
    heldSends = Dictionary(
      run.events.filter { $0.action == "stored" }.map { ($0.causes?.origin ?? 0, $0.sends) },
      uniquingKeysWith: +)
    event = run.events[0]
    for (node, text) in cast.conditions {
      actions.append(
        Action(node: node, step: 0, position: Position(), weight: .deviation, text: text))
    }
    var rest = run.events[...]
    whole.forEachState { next, state in
      if next.step == rest.first?.step, next.node == rest.first?.node {
        event = rest.removeFirst()
        readEvent(state: state)
      } else if let origin = origin(ofDelivery: next) {
        actions[origin].reachedUnseen.insert(next.node)
      }
      if next.action == "crash" { histories[next.node, default: History()].crashed = .some(state) }
    }
    for index in actions.indices
    where !actions[index].receivers.isEmpty || actions[index].preposition != nil {
      weighSend(at: index)
    }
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
      let isOver = action.step == run.violatingSteps.last
      actions[index].weight = isOver ? .hidden : action.isOfHistory ? .plain : .minor
    }
  }

  var history: History {
    get { histories[event.node] ?? History() }
    _modify { yield &histories[event.node, default: History()] }
  }

  var values: ValueWriter {
    ValueWriter(names: messages.names, number: history.position.number)
  }
  var isViolating: Bool { run.violatingSteps.contains(event.step) }

  mutating func add(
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

  /// Adds to the last action what its node knew.
  mutating func addState(_ state: TraceValue?) {
    guard cast.servers.contains(event.node) || cast.servers.isEmpty,
      isShort || event.step == run.violatingSteps.last
    else { return }
    let text = states.text(of: state, readBy: event, values, room: 220)
    if !text.isEmpty { actions[actions.count - 1].ending += ", in the state (\(text))" }
  }

  private var time: String { showsTimes ? " at " + event.time : "" }

  /// - Parameter state: The node's state before the step.
  private mutating func readEvent(state: TraceValue?) {
    let facts = event.countedFacts
    let hasEffect = !facts.isEmpty || !event.sends.isEmpty || !event.writes.isEmpty || isViolating
    var hasQuorum = false
    if event.from != nil {
      if messages.positionedTypes.contains(event.label) {
        history.position = Position(view: event.view, slot: event.slot)
      }
      hasQuorum = readDelivery(hasEffect: hasEffect, state: state)
    } else {
      if let first = event.sends.first(where: { messages.positionedTypes.contains($0.label) }) {
        history.position = Position(view: first.view, slot: first.slot)
      }
      readOtherInput(hasEffect: hasEffect, state: state)
    }
    history.pendingWrites += event.writes.map { ($0, []) }
    if !cast.isByzantine(event.node) {
      if event.traceback.isEmpty { readLog() }
      readChanges(onlyFields: hasQuorum || !hasEffect)
    }
    readFacts(facts)
    readSends()
    guard hasEffect else { return }
    history.votes.nodeDidAct(hasMessage: event.from != nil)
    if !history.position.isOlder(than: history.furthest) { history.furthest = history.position }
    if event.from != nil { history.hasJustRestarted = false }
  }

  private mutating func readChanges(onlyFields: Bool) {
    guard isShort, cast.servers.contains(event.node), !["start", "crash"].contains(event.action)
    else { return }
    let changes = StateWriter.text(ofChanges: event, onlyFields: onlyFields, values)
    if !changes.isEmpty, event.step != run.violatingSteps.last {
      if event.from != nil, actions.last?.step != event.step {
        let text = messages.text(of: TracedMessage(deliveredBy: event), number: 0)
        addMessage(
          "\(text.count <= Self.shortMessage ? text : event.label) from \(cast.short(event.from ?? ""))",
          verb: ("gets", "get"), .detail)
      }
      add(changes, verb: ("sets", "set"), .detail)
    }
    for write in event.writes where write.store != "files" {
      guard event.step < lastCrashes[event.node] ?? 0 else { return }
      let record = TraceValue(write.record)?.plain.map { values.text(of: $0, room: 100) + " " }
      add("\(record ?? "")to \(write.store)", verb: ("writes", "write"), .plain)
    }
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

  private mutating func readOtherInput(hasEffect: Bool, state: TraceValue?) {
    switch event.action {
    case "timer" where hasEffect || !event.changes.isEmpty:
      let isRoutine = routineTimers.contains([event.node, event.label]) && !isViolating
      if isRoutine, !hasEffect, !isStall { break }
      add("(\(event.label))" + time, verb: ("times out", "time out"), isRoutine ? .minor : .plain)
      if isViolating { addState(state) }
      if !isRoutine { history.lastTurn = event.step }
    case "stored", "failed":
      if let index = history.pendingWrites.firstIndex(where: { $0.write.store == event.label }) {
        history.pendingWrites.remove(at: index)
      }
      if event.action == "failed" {
        add("to write to \(event.label)", verb: ("fails", "fail"), .deviation)
      }
    case "crash": readCrash()
    case "start":
      if let before = history.crashed { readRestart(before, state: state) }
    case "reset": add(event.input, .deviation)
    case "pause": add(String(time.dropFirst()), verb: ("pauses", "pause"), .deviation)
    case "resume": add(String(time.dropFirst()), verb: ("resumes", "resume"), .deviation)
    case "heal core":
      history.position = histories.values.map(\.position).max() ?? Position()
      history.causes = histories.values.compactMap(\.lastAction).sorted()
      let time = event.microseconds == 0 ? "here" : "at " + event.time
      let rest = cast.byzantine.isEmpty ? "" : ", except those of \(cast.list(cast.byzantine))"
      add("The faults end \(time)\(rest).", .deviation)
      for node in Set(run.events.map(\.node)) {
        histories[node, default: History()].causes.append(actions.count - 1)
      }
    default: break
    }
  }

  private mutating func readCrash() {
    // It matters whether two nodes are down together, so a crash keeps its place in time.
    let earlier = histories.filter { $0 != event.node && $1.crashed != nil }
    history.causes += earlier.values.compactMap(\.lastAction).sorted()
    let caught = history.pendingWrites.filter { $0.write.store != "files" }
    let writes: [TraceEntry.BegunWrite] = caught.map(\.write)
    // The oldest write has been pending during all sends of the others.
    if let (write, sends) = caught.first { for action in sends { mark(action, asBefore: write) } }
    let pending = writes.first.map { write in
      let record =
        TraceValue(write.record)?.plain.map { " " + values.text(of: $0, room: 100) } ?? ""
      let more = writes.count > 1 ? " and \(writes.count - 1) more" : ""
      return "while its write\(record)\(more) to \(write.store) is pending"
    }
    add(pending ?? "", verb: ("crashes", "crash"), .deviation)
    history.pendingWrites = []
    history.votes = VoteCounter()
    history.sent = [:]
  }

  /// - Parameter state: The state to which the start's changes apply.
  private mutating func readRestart(_ crashed: TraceValue?, state: TraceValue?) {
    var restored = state
    for change in event.changes { restored?.apply(change) }
    history.hasJustRestarted = true
    history.shownTypes = []
    history.lastTurn = event.step
    let before = crashed?.fieldsOfNode
    let after = restored?.fieldsOfNode
    // A lost vote or counter is short, and a lost buffer is long.
    let lost = values.differences(of: after, from: before, called: "before", room: 70)
      .sorted { $0.count / 30 < $1.count / 30 }.failedFirst { $0.hasSuffix("another)") }
    var text = lost.isEmpty ? "" : "with " + Text.list(lost, within: 320)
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
    let sentWords = (event.sends + (heldSends[event.step] ?? [])).flatMap {
      messages.text(of: TracedMessage($0, from: event.node), number: history.position.number).words
        + ["\($0.view)", "\($0.slot)"]
    }
    for fact in facts {
      let text = messages.text(ofFact: fact, at: event.node, in: history.position)
      let rank = TraceEntry.rank(ofFact: fact, in: explanation)
      let data = text.words.dropFirst().filter { $0.first?.isLowercase != true }
      let isEcho =
        rank == .unrelated && !data.isEmpty && Set(sentWords).isSuperset(of: data)
      let isRoutine =
        event.action == "start" && (history.crashed == nil || data.isEmpty)
        || fact.hasPrefix("+invoked(") && !event.sends.isEmpty
      // The end of a fact is no conflict, unless it is what breaks the property.
      let canConflict = isViolating && (fact.first != "-" || event.step == run.violatingSteps.last)
      if canConflict, rank == best, rank < .unrelated || !namesFacts && !isRoutine {
        add(text + time, .conflict)
      } else {
        let isOver = event.step == run.violatingSteps.last && actions.last?.weight == .conflict
        let isNamed = rank == .quoted || rank == .named && event.action == "start"
        add(text + time, isOver || isRoutine && !isNamed ? .hidden : isEcho ? .minor : .plain)
      }
      actions[actions.count - 1].isOfHistory =
        ["invoked", "returned", "answered"].contains(TraceEntry.name(ofFact: fact))
    }
    guard event.step == run.violatingSteps.last, facts.isEmpty else { return }
    if explanation.hasPrefix(event.node + " trapped") {
      return add("", verb: ("traps", "trap"), .conflict)
    }
    add(
      Text.truncated(values.short(event.input), to: 80),
      verb: ("takes the step:", "take the step:"), .conflict)
  }
}

extension ExampleTrace {
  /// The nodes and names of the timers that fire all the time, or in most rounds. Those are no
  /// timeouts.
  fileprivate func routineTimers(_ cast: Cast) -> Set<[String]> {
    var routine: Set<[String]> = []
    for (label, all) in Dictionary(grouping: events.filter { $0.action == "timer" }, by: \.label) {
      let rounds = Set(all.compactMap(\.sends.first).map { Position(view: $0.view, slot: $0.slot) })
      for (node, own) in Dictionary(grouping: all, by: \.node)
      where rounds.count > 3 || own.count > 3 || !cast.servers.contains(Cast.identity(of: node)) {
        routine.insert([node, label])
      }
    }
    return routine
  }
}
