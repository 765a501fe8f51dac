import NocturneOutcomes

/// Finds the node at which a run is stuck, and the last things that have happened there.
struct StallCentre {
  private let stall: Stall
  private let events: [TraceEntry]
  private let cast: Cast
  private let messages: MessageWriter
  private let states: StateWriter
  private let live: [String]
  /// The nodes that stand out; empty if none does.
  private var stuck: [String] = []
  private(set) var title: String = ""

  /// - Parameter live: The correct servers that are up at the end.
  init(
    _ stall: Stall, _ events: [TraceEntry], live: [String], _ cast: Cast,
    _ messages: MessageWriter, _ states: StateWriter
  ) {
    self.stall = stall
    self.events = events.filter { $0.step < stall.overdueStep ?? .max }
    self.live = live
    self.cast = cast
    self.messages = messages
    self.states = states
    findStuckNodes()
  }

  var sentences: [String] {
    let nodes: [String] = stuck.isEmpty ? live : stuck
    let missed: MissedMessages = MissedMessages(in: events, of: stall, cast, messages)
    return progress(of: nodes) + missed.sentences(stuck: stuck, states)
      + (cast.hasPrograms ? [] : silentTimers(of: nodes))
  }

  /// Takes the node that the obligation names, those that have emitted the fewest awaited facts, or
  /// else one that keeps trying while the others are silent.
  private mutating func findStuckNodes() {
    let values: [String: String] = stall.awaitedValues
    stuck = cast.servers.filter {
      [values["node"], values["replica"]].contains($0.filter(\.isNumber))
    }
    if let node = stuck.first {
      let state: String = stall.overdueStep == nil ? "is stuck" : "misses the deadline"
      return title = "\(cast.short(node)) \(stall.down.contains(node) ? "is down" : state):"
    }
    let words: [String] = stall.awaited.words
    let counts: [Int] = live.map { node in
      let facts = events.filter { $0.node == node }.flatMap(\.countedFacts)
      return Set(facts.filter { words.contains(TraceEntry.name(ofFact: $0)) }).count
    }
    // Of a longer run only a part is known. And some facts come only from a leader.
    let isLeaderAlone: Bool = live.count > 2 && counts.count { $0 > 0 } == 1
    if events.isGapless, counts.min() != counts.max(), !isLeaderAlone {
      stuck = zip(live, counts).filter { $1 == counts.min() }.map(\.0)
      let others: String = cast.list(live.filter { !stuck.contains($0) })
      return title = "\(cast.list(stuck)) \(stuck.count == 1 ? "is" : "are") behind \(others):"
    }
    let tail: [TraceEntry] = stall.tail(of: events)
    stuck = live.filter { node in tail.contains { $0.node == node && !$0.sends.isEmpty } }
    if stuck.count == 1, live.count > 1 { return title = "Only \(cast.list(stuck)) keeps trying:" }
    stuck = []
    title = "No single server seems to be the cause:"
  }

  /// The last fact, or else the last message that has changed a state; nothing if those go on.
  private func progress(of nodes: [String]) -> [String] {
    let steps: [TraceEntry] = events.filter {
      nodes.contains($0.node) && !["start", "crash"].contains($0.action)
    }
    guard
      let last = steps.last(where: { !$0.countedFacts.isEmpty })
        ?? steps.last(where: { $0.from != nil && !$0.changes.isEmpty }),
      last.microseconds < stall.tailStart, last.step <= stall.endOfStory || events.isGapless
    else { return [] }
    let position: Position = Position(view: last.view, slot: last.slot)
    let deed: String =
      last.countedFacts.last.map { messages.text(ofFact: $0, at: last.node, in: position) }
      ?? "gets \(messages.placedText(of: TracedMessage(deliveredBy: last))) from "
      + cast.short(last.from ?? "")
    return ["The last progress is at \(last.time): \(cast.short(last.node)) \(deed)."]
  }

  /// The timers that these nodes have used, and that no longer fire, each with its last step.
  private func silentTimers(of nodes: [String]) -> [String] {
    var found: [(node: String, timer: String, fate: String, last: TraceEntry)] = []
    for node in nodes where !stall.down.contains(node) {
      let own: [TraceEntry] = events.filter { $0.node == node }
      for timer in own.flatMap(\.touchedTimers).withoutDuplicates {
        guard let last = own.last(where: { $0.touchedTimers.contains(timer) }),
          last.microseconds < stall.tailStart
        else { continue }
        let fate: String =
          if own.contains(where: { $0.action == "start" && $0.step > last.step }) {
            "is not set after the restart"
          } else if last.cancelledTimers.contains(timer) {
            "is cancelled #, and does not fire \(stall.overdueStep == nil ? "again" : "in time")"
          } else if last.timers.contains(timer) {
            "is last set #, and does not fire \(stall.overdueStep == nil ? "after that" : "in time")"
          } else {
            "fires #, and is not set again"
          }
        found.append((node, timer, fate, last))
      }
    }
    return found.map { [$0.timer, $0.fate, $0.last.label] }.withoutDuplicates.prefix(4).map { key in
      let alike = found.filter { [$0.timer, $0.fate, $0.last.label] == key }
      let whose: String = alike.count > 1 ? " for \(cast.short(alike[0].node))" : ""
      let fate: String = key[1].replacing("#", with: moment(of: alike[0].last, whose, key[0]))
      return "The timer \(key[0]) of \(cast.list(alike.map(\.node))) \(fate)."
    }
  }

  /// Such as `at 12 ms (step 17), on ACK from r2`.
  private func moment(of event: TraceEntry, _ whose: String, _ timer: String) -> String {
    let time: String = "at \(event.time) (step \(event.step)\(whose))"
    if let sender = event.from {
      let message: String = messages.placedText(of: TracedMessage(deliveredBy: event))
      return "\(time), on \(message) from \(cast.short(sender))"
    }
    if event.action == "start" { return time + ", at the start" }
    return event.action == "timer" && event.label == timer ? time : "\(time), when \(event.input)"
  }
}

extension TraceEntry {
  /// The timers that fire, are set or are cancelled in this step.
  fileprivate var touchedTimers: [String] {
    (action == "timer" ? [label] : []) + timers + cancelledTimers
  }
}
