import NocturneDeterminism
import NocturneFaults
import NocturneOutcomes

/// The causal history of a run, and the schedule that replays it. Recorded only on request.
package struct RunJournal: Sendable {
  /// The causes of each event.
  package internal(set) var history = CausalHistory()
  /// The replayable events, in order.
  package internal(set) var steps: [Entry] = []

  /// The last event that has cancelled a timer, for each host and type of timer.
  private var cancellations = OrderedMap<Int, UInt64>()

  /// An event with the schedule step that replays it.
  package struct Entry: Equatable, Sendable {
    /// The number of the event, counted from 1.
    package var event: UInt64
    package var step: Schedule.Step
  }

  /// Marks `event` as the cause of the queue entries numbered above `after`, up to the next range.
  private struct EntriesCausedByEvent {
    var after: UInt64
    var event: UInt64
  }

  /// A copy of a message that a link has corrupted or duplicated.
  struct MessageCopy: Sendable {
    /// The sequence number of the delivery in the event queue.
    var sequence: UInt64
    /// An ID shared by the duplicates of one message on one link.
    var group: UInt64
    /// The message's identity before corruption.
    var original: Schedule.PendingInputKey
    /// The message's type before corruption.
    var label: UInt8
    /// The index of the flipped bit; nil if the copy is intact.
    var bit: Int?
  }

  private var spans: [EntriesCausedByEvent] = []
  /// The number of the latest event on each host.
  private var latest: [UInt64]
  /// The corrupted and duplicated messages, sorted by sequence number.
  private var copies: [MessageCopy] = []
  /// The Byzantine messages that a schedule injected, by sequence number.
  var injections = OrderedMap<UInt64, Schedule.Action>()
  /// Maps each group of duplicates to the index in `steps` of its latest delivery.
  private var arrivals = LookupTable<UInt64, Int>()

  init(hosts: Int) { latest = [UInt64](repeating: 0, count: hosts) }

  /// For each node and type of timer, the last events in which it fires and is cancelled.
  package var lastTimerEvents: [UInt64] {
    var firings = OrderedMap<Int, UInt64>()
    for entry in steps {
      guard case .timer(let label, let node, _) = entry.step.action else { continue }
      firings[Int(node.index) << 8 | Int(label)] = entry.event
    }
    return firings.map(\.value) + cancellations.map(\.value)
  }

  mutating func noteCancellation(of label: UInt8, at host: Int, step: UInt64) {
    cancellations[host << 8 | Int(label)] = step
  }

  /// Records `event` as the cause of the queue entries that follow.
  mutating func setCauseOfNextEvents(_ event: UInt64, lastSequenceNumber: UInt64) {
    spans.append(EntriesCausedByEvent(after: lastSequenceNumber, event: event))
  }

  /// Appends an event to the causal history.
  ///
  /// - Parameters:
  ///   - host: The host of the event; nil for a network event.
  ///   - sequence: The sequence number of its queue entry; nil if no other event caused it.
  mutating func addEvent(host: Int?, sequence: UInt64?) {
    let origin = sequence.map(causingEvent) ?? 0
    history.append(.init(previous: host.map { latest[$0] } ?? 0, origin: origin))
    if let host { latest[host] = history.count }
  }

  /// Appends the schedule step that replays the latest event.
  mutating func add(_ step: Schedule.Step) {
    steps.append(Entry(event: history.count, step: step))
  }

  /// Copies what only a schedule can decide from a performed step to the step that replays it.
  mutating func addScriptedDetails(of performed: Entry) {
    guard performed.event > 0, performed.event == history.count else { return }
    if performed.step.isFirstStart { return steps.append(performed) }
    guard let last = steps.indices.last, steps[last].event == performed.event else { return }
    steps[last].step.choices = performed.step.choices
    steps[last].step.fails = performed.step.fails
    steps[last].step.survivingWrites = performed.step.survivingWrites
  }

  /// Returns the event that created a queue entry; 0 if there is none.
  func causingEvent(of sequence: UInt64) -> UInt64 {
    let low = spans.prefixCount { $0.after < sequence }
    return low > 0 ? spans[low - 1].event : 0
  }

  mutating func add(_ copy: MessageCopy) { copies.append(copy) }

  /// Returns the record of a corrupted or duplicated message; nil for other messages.
  func messageCopy(of sequence: UInt64) -> MessageCopy? {
    let low = copies.prefixCount { $0.sequence < sequence }
    return low < copies.count && copies[low].sequence == sequence ? copies[low] : nil
  }

  /// Appends a delivery. An earlier delivery of a duplicate is changed to keep a copy in flight.
  mutating func appendDeliveryStep(arrival step: Schedule.Step, of copy: MessageCopy) {
    if let earlier = arrivals.insert(copy.group, steps.count) {
      steps[earlier].step.keepsCopy = true
    }
    add(step)
  }
}
