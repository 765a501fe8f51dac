import NocturneOutcomes

/// The messages of a stalled run that were lost or ignored, and of which no copy had an effect.
struct MissedMessages {
  /// The copies of a message to one node are of one kind.
  private struct Kind: Hashable {
    var receiver: String
    var sender: String
    let label: String
    let position: Position
    let fields: [TraceValue]
  }

  private struct Miss {
    let kind: Kind
    let message: TracedMessage
    let event: TraceEntry
    /// The receiver's state if it has ignored the message.
    var state: TraceValue?
  }

  private let cast: Cast
  private let messages: MessageWriter
  private let awaited: [String: String]
  /// The clients that are still asking at the end.
  private let waiting: Set<String>
  /// Whether the events are the whole run.
  private let isGapless: Bool
  private var lost: [Miss] = []
  private var ignored: [Miss] = []
  /// The kinds that have had an effect, also without their senders.
  private var used: Set<Kind> = []
  private var arrivals: [Kind: Int] = [:]

  /// A message is not shown from this rank on.
  private static let unrelated: Int = 4

  init(in events: [TraceEntry], of stall: Stall, _ cast: Cast, _ messages: MessageWriter) {
    self.cast = cast
    self.messages = messages
    awaited = stall.awaitedValues
    waiting = Set(stall.tail(of: events).filter { !$0.sends.isEmpty }.map(\.node))
      .subtracting(cast.servers)
    isGapless = events.isGapless && stall.overdueStep == nil
    events.forEachState { event, state in
      if cast.isByzantine(event.node) { return }
      if event.action == "deliver" { readDelivery(event, state: state) }
      for (sent, receiver) in events.losses(in: event)
      where receiver != event.node && !stall.down.contains(receiver) && !cast.isByzantine(receiver)
      {
        let message: TracedMessage = TracedMessage(sent, from: event.node)
        let kind: Kind = kind(of: message, from: event.node, to: receiver)
        lost.append(Miss(kind: kind, message: message, event: event))
      }
    }
    lost = lost.filter { arrivals[$0.kind] == nil }
    ignored = ignored.filter { !used.contains($0.kind) && !stall.down.contains($0.kind.receiver) }
  }

  private func kind(of message: TracedMessage, from sender: String, to receiver: String) -> Kind {
    Kind(
      receiver: receiver, sender: sender, label: message.label, position: message.position,
      fields: messages.fields(of: message))
  }

  private mutating func readDelivery(_ event: TraceEntry, state: TraceValue?) {
    guard let sender = event.from, !cast.isByzantine(sender), sender != event.node else { return }
    let message: TracedMessage = TracedMessage(deliveredBy: event)
    var kind: Kind = kind(of: message, from: sender, to: event.node)
    arrivals[kind, default: 0] += 1
    if !cast.ignores(event) {
      used.insert(kind)
      kind.sender = ""
      used.insert(kind)
    } else if arrivals[kind] == 1 {
      ignored.append(Miss(kind: kind, message: message, event: event, state: state))
    }
  }

  /// The first messages that the stuck nodes seem to have needed: two lost ones, and an ignored
  /// one.
  func sentences(stuck: [String], _ states: StateWriter) -> [String] {
    func best(of misses: [Miss]) -> [Miss] {
      misses.map { (rank(of: $0, stuck: stuck), $0) }.filter { $0.0 < Self.unrelated }
        .sorted { ($0.0, $0.1.event.step) < ($1.0, $1.1.event.step) }.map(\.1)
    }
    let losses: [Miss] = best(of: lost)
    let other: Miss? = losses.first { $0.kind.label != losses[0].kind.label }
    let shown: [Miss] = [losses.first, other, best(of: ignored).first].compactMap(\.self)
    return shown.sorted { $0.event.step < $1.event.step }.map { text(of: $0, states) }
  }

  /// The lower it is, the more likely the run has needed the message.
  private func rank(of miss: Miss, stuck: [String]) -> Int {
    let kind: Kind = miss.kind
    let isAboutOther: Bool = kind.fields.contains {
      $0.isScalar && $0.key != "node" && awaited[$0.key] ?? $0.text != $0.text
    }
    if isAboutOther { return Self.unrelated }
    if waiting.contains(kind.receiver), arrivals[kind] == nil { return 0 }
    func isUsed(by node: String, from sender: String) -> Bool {
      var other: Kind = kind
      other.receiver = node
      other.sender = sender
      return used.contains(other)
    }
    let isForStuck: Bool = stuck.contains(kind.receiver)
    let isFromStuck: Bool = stuck.contains(kind.sender)
    let isUsedByPeer: Bool = cast.servers.contains { isUsed(by: $0, from: kind.sender) }
    let isRepeated: Bool = arrivals[kind] ?? 0 > 1
    // A client may ask all servers, so that only one need answer.
    if isUsedByPeer, !cast.servers.contains(kind.sender) { return isRepeated ? 3 : Self.unrelated }
    if isForStuck && isUsedByPeer || isFromStuck && isRepeated { return 0 }
    if isRepeated { return cast.servers.contains(kind.sender) ? 1 : 2 }
    // Every protocol ignores a vote that comes after its quorum.
    let isLateVote: Bool = arrivals[kind] != nil && isUsed(by: kind.receiver, from: "")
    if isLateVote { return Self.unrelated }
    return isFromStuck ? 1 : isForStuck ? 2 : stuck.isEmpty ? 3 : Self.unrelated
  }

  private func text(of miss: Miss, _ states: StateWriter) -> String {
    let receiver: String = cast.short(miss.kind.receiver)
    let message: String =
      "\(messages.placedText(of: miss.message, isWhole: true)) from \(cast.short(miss.kind.sender))"
    guard let count = arrivals[miss.kind] else {
      return
        "\(receiver) \(isGapless ? "never gets" : "misses") \(message), which is sent at \(miss.event.time) and lost."
    }
    let known: String = states.text(
      of: miss.state, readBy: miss.event, ValueWriter(names: messages.names), room: 160)
    return "\(receiver) ignores \(message) at \(miss.event.time)"
      + (known.isEmpty ? "" : ", in the state (\(known))")
      + (count > 1 ? ", and it ignores \(isGapless ? "each repeat" : "the last repeats")." : ".")
  }
}
