import NocturneOutcomes

/// Describes the end of a stalled run: what each node keeps doing, and how their states differ.
struct StallSummary {
  private let stall: Stall
  private let events, tail: [TraceEntry]
  private let cast: Cast
  private let messages: MessageWriter
  private let states: StateWriter
  /// The state of each node at the end.
  private let last: [String: TraceValue]
  /// The correct servers that are up at the end.
  private let live: [String]

  private static let maxFields = 6
  private static let maxPlaces: Int = 8

  init(
    _ stall: Stall, _ events: [TraceEntry], _ cast: Cast, _ messages: MessageWriter,
    _ states: StateWriter
  ) {
    self.states = states
    last = events.forEachState { _, _ in }
    live = cast.servers.filter { !stall.down.contains($0) && !cast.isByzantine($0) }
    self.stall = stall
    self.events = events
    self.cast = cast
    self.messages = messages
    tail = stall.tail(of: events)
  }

  var lines: [String] {
    let times = [stall.tailStart, events.last?.microseconds ?? 0].map(NumberFormat.seconds)
    let end =
      stall.isQuiet
      ? "Then nothing happens any more, and in the end no timer is set." : "Then the time is up."
    // After a missed deadline, the end of the run explains nothing.
    let title =
      tail.isEmpty ? (stall.overdueStep == nil ? [end] : []) : ["From \(times[0]) to \(times[1]):"]
    func indented(_ texts: [String]) -> [String] {
      texts.flatMap { Text.wrapped(Text.truncated($0, to: 650), indent: 2, hanging: 6) }
    }
    let fields = cast.hasPrograms ? [] : fields
    let centre = StallCentre(stall, events, live: live, cast, messages, states)
    let sentences = indented(centre.sentences)
    return title + indented(habits + stoppedTypes)
      + (sentences.isEmpty ? [] : Text.wrapped(centre.title) + sentences)
      + (tasks.isEmpty ? [] : ["The tasks that wait in the end:"] + indented(tasks))
      + (fields.isEmpty ? [] : ["The state at the end:"] + indented(fields))
  }

  /// One line for each place, with the nodes that have tasks there. Those of few nodes go first.
  private var tasks: [String] {
    let own = stall.waitingTasks.filter {
      !stall.down.contains($0.node) && !cast.isByzantine($0.node)
    }
    let groups: [(nodes: Int, text: String)] = own.flatMap(\.places).withoutDuplicates.map {
      place in
      let counts: [(node: String, count: Int)] = own.map { ($0, $1.count { $0 == place }) }
        .filter { $0.count > 0 }
      let names: [String] = counts.map { cast.short($0) + ($1 > 1 ? " (\($1) tasks)" : "") }
      return (counts.count, "\(Text.list(names, within: 60)): \(place)")
    }
    let shown: [String] = groups.sorted { $0.nodes < $1.nodes }.prefix(Self.maxPlaces).map(\.text)
    return shown + (groups.count > shown.count ? ["… and \(groups.count - shown.count) more"] : [])
  }

  private var nodes: [String] {
    (cast.servers + Set(events.map(\.node)).sorted()).withoutDuplicates.filter { $0 != "network" }
  }

  /// One sentence for each group of nodes that do the same.
  private var habits: [String] {
    let texts = nodes.map { stall.down.contains($0) ? "down" : tail.isEmpty ? "" : habit(of: $0) }
    let groups = texts.withoutDuplicates.filter { !$0.isEmpty }.map { text in
      "\(cast.list(zip(nodes, texts).filter { $1 == text }.map(\.0))): \(text)"
    }
    return groups.prefix(6) + (groups.count > 6 ? ["… and \(groups.count - 6) more"] : [])
  }

  private func habit(of node: String) -> String {
    let own = tail.filter { $0.node == node }
    let sends = own.flatMap(\.sends).filter { !$0.isWithheld }
    let sent = sends.map(\.label).withoutDuplicates.map { label in
      let all = sends.filter { $0.label == label }
      let text = messages.placedText(of: TracedMessage(all[all.count - 1], from: node))
      let isSame = all.allSatisfy {
        ($0.message, $0.view, $0.slot) == (all[0].message, all[0].view, all[0].slot)
      }
      if own.count(where: { $0.sends.contains { $0.label == label } }) < 2 {
        return "sending \(text)"
      }
      return isSame ? "repeating \(text)" : "sending \(text) and others"
    }
    let deliveries = own.filter { $0.from != nil && $0.from != node }
    let ignored = deliveries.map(\.label).withoutDuplicates.filter { label in
      deliveries.allSatisfy { $0.label != label || cast.ignores($0) }
    }
    // Every protocol ignores some repeats, but one of them may be waiting for an answer.
    let used = Set(
      events.filter { $0.node == node && $0.from != nil && !cast.ignores($0) }.map {
        "\($0.label) \($0.payload)"
      })
    let names = ignored.sorted().map { label in
      let isRepeat = deliveries.allSatisfy { late in
        late.label != label || used.contains("\(label) \(late.payload)")
      }
      return (isRepeat ? "repeats of " : "") + label
    }
    let timers = Set(own.filter { $0.action == "timer" }.map(\.label)).sorted()
    let parts =
      (sent.isEmpty ? ["sending nothing"] : sent)
      + (ignored.isEmpty ? [] : ["ignoring \(names.joined(separator: ", "))"])
      + [timers.isEmpty ? "no timer fires" : "timer \(timers.joined(separator: ", ")) fires"]
    return parts.joined(separator: "; ")
  }

  private var stoppedTypes: [String] {
    let late = stall.lateTypes + tail.flatMap(\.sends).map(\.label)
    let seen = stall.types + events.flatMap(\.sends).map(\.label)
    // Few programs use every kind of packet.
    func isPacket(_ type: String) -> Bool {
      cast.hasPrograms && (type.hasPrefix("TCP_") || ["UDP", "ICMP"].contains(type))
    }
    let lists = [
      (
        "No longer sent",
        cast.messageTypes.filter { seen.contains($0) && !late.contains($0) && !tail.isEmpty }
      ),
      ("Never sent", cast.messageTypes.filter { !seen.contains($0) && !isPacket($0) }),
    ]
    return lists.filter { !$1.isEmpty }.map { "\($0): \(Text.list($1, within: 80))" }
  }

  /// The fields in which the correct servers differ, and then short ones in which they agree.
  private var fields: [String] {
    let live = live.filter { last[$0] != nil }
    let writer = ValueWriter(names: messages.names)
    let tables = live.map { StateWriter.fields(of: last[$0]) }
    let byPath = tables.map { Dictionary($0.map { ($0.key, $0) }) { first, _ in first } }
    var differing: [String] = []
    var equal: [String] = []
    var seen: Set<String> = []
    for path in tables.joined().map(\.key) where seen.insert(path).inserted {
      let values = byPath.map { $0[path]?.withSortedFields }
      if states.isSetting(path), values.map({ $0?.text }) == live.map({ $0.filter(\.isNumber) }) {
        continue
      }
      let (path, texts) = Self.firstDifference(of: values, at: path, writer)
      if Set(values).count == 1 {
        // A trace has only the beginning of a long value.
        let isCut = values[0]?.leaves.contains { $0.text.contains("…") } ?? false
        if !isCut { equal.append("\(path) \(texts[0])") }
      } else if Set(texts).count == 1 {
        differing.append("\(path) differs")
      } else {
        let groups = texts.withoutDuplicates.map { text in
          "\(text) at \(cast.list(zip(live, texts).filter { $1 == text }.map(\.0)))"
        }
        differing.append("\(path): " + groups.joined(separator: "; "))
      }
    }
    equal = equal.failedFirst { states.isSetting($0.prefix { $0 != " " }) }
    let shown = differing.sorted { $0.count / 50 < $1.count / 50 }.prefix(Self.maxFields)
    let more =
      differing.count > shown.count
      ? ["… and \(differing.count - shown.count) more that differ"] : []
    return shown + more
      + (equal.isEmpty ? [] : ["the same at \(cast.list(live)): " + Text.list(equal, within: 240)])
  }

  /// The texts of values. If their short forms hide that they differ, those of the first part that
  /// does.
  private static func firstDifference(
    of values: [TraceValue?], at path: String, _ writer: ValueWriter
  ) -> (path: String, texts: [String]) {
    let texts = values.map { $0.map { writer.text(of: $0, room: 100) } ?? ValueWriter.absent }
    guard Set(texts).count == 1 || texts.allSatisfy({ $0.dropFirst().first == "…" }),
      Set(values).count > 1,
      let key = values.flatMap({ $0?.parts ?? [] }).map(\.key).first(where: { key in
        Set(values.map { $0?[key] }).count > 1
      })
    else { return (path, texts) }
    let parts = values.map { value in
      value?.shape == .set ? value?[key].map { _ in TraceValue(text: "present") } : value?[key]
    }
    return firstDifference(of: parts, at: "\(path).\(writer.short(key))", writer)
  }
}
