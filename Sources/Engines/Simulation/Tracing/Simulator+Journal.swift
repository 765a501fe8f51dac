import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

// Records the cause of each event and the schedule step that replays it, if the run has a journal.
extension Simulator {
  /// Extracts the sequence number from a queue entry's `order`.
  static func sequenceNumber(of order: UInt64) -> UInt64 {
    order & ((1 << 56) - 1)
  }

  /// Appends the latest event to the causal history.
  ///
  /// - Returns: False if there is no journal, or if it has missed an event.
  private func addToCausalHistory(host: Int?, sequence: UInt64?) -> Bool {
    guard var journal = journal.take() else { return false }
    let isNext = journal.history.count + 1 == recorder.events
    if isNext {
      journal.addEvent(host: host, sequence: sequence)
      journal.setCauseOfNextEvents(recorder.events, lastSequenceNumber: lastSequenceNumber)
    }
    self.journal = journal
    return isNext
  }

  func addToJournal(_ slot: InFlightMessage, _ entry: EventQueue.Entry) {
    let sequence = Self.sequenceNumber(of: entry.order)
    let injection = journal?.injections[sequence]
    // An injected Byzantine message has no causing event.
    guard addToCausalHistory(host: Int(entry.to), sequence: injection == nil ? sequence : nil)
    else { return }
    if let injection {
      journal?.add(Schedule.Step(injection, at: Ticks(now)))
      return
    }
    let copy = journal?.messageCopy(of: sequence)
    var step = Schedule.Step(
      .deliver(
        label: copy?.label ?? slot.label,
        from: NodeID(Int(entry.from)), to: receiverID(of: entry), nth: 1), at: Ticks(now))
    step.inputKey = copy?.original ?? inputKey(of: entry)
    step.flippedBit = copy?.bit
    if let copy {
      journal?.appendDeliveryStep(arrival: step, of: copy)
    } else {
      journal?.add(step)
    }
  }

  func addToJournal(_ timer: any Labelled, _ kind: EventClass, _ entry: EventQueue.Entry) {
    // An open-loop request has no causing event.
    let isTimer = kind == .timer
    let sequence = isTimer ? Self.sequenceNumber(of: entry.order) : nil
    guard addToCausalHistory(host: Int(entry.to), sequence: sequence) else { return }
    let node = receiverID(of: entry)
    var step = Schedule.Step(
      isTimer ? .timer(label: timer.label, node: node, nth: 1) : .client(node: node),
      at: Ticks(now))
    step.inputKey = Schedule.PendingInputKey(
      view: timer.view, slot: timer.slot, payload: scratch.fingerprint, host: entry.to)
    journal?.add(step)
  }

  func addToJournal(acknowledgement entry: EventQueue.Entry) {
    guard addToCausalHistory(host: Int(entry.to), sequence: Self.sequenceNumber(of: entry.order))
    else { return }
    let store = StoreID(UInt8(entry.from & (Self.failedWriteFlag - 1)))
    var step = Schedule.Step(.stored(node: receiverID(of: entry), store: store), at: Ticks(now))
    step.inputKey = inputKey(of: entry)
    journal?.add(step)
  }

  /// - Parameter ends: For a reset, the two nodes of the connection.
  func addToJournal(_ action: FaultAction, host: Int?, ends: [NodeID]) {
    guard addToCausalHistory(host: host, sequence: nil) else { return }
    if action == .beginLivenessPhase { journal?.add(Schedule.Step(.heal, at: Ticks(now))) }
    if action == .reset { journal?.add(Schedule.Step(.reset(ends[0], ends[1]), at: Ticks(now))) }
    guard let host else { return }
    if action == .crash { journal?.add(Schedule.Step(.crash(NodeID(host)), at: Ticks(now))) }
    // The first start of a node is automatic. Only a restart needs a schedule step.
    if action == .start, journal?.history[recorder.events].previous != 0 {
      journal?.add(Schedule.Step(.restart(NodeID(host)), at: Ticks(now)))
    }
  }

  private func receiverID(of entry: EventQueue.Entry) -> NodeID {
    hosts[Int(entry.to)].identity
  }
}
