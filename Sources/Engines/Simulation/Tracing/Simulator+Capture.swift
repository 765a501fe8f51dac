public import Determinism
import Faults
public import Machine
public import Outcomes

/// The state of a node before a step.
@usableFromInline
struct StateSnapshot<N: Sendable>: Sendable {
  /// The index of the step's trace entry.
  var entry: Int
  var host: Int
  var state: N
}

// Builds trace entries for the requested events. All other events cost only one range check.
extension Simulator {
  /// Whether the event that was just recorded is to be captured.
  @inlinable
  @inline(__always)
  var isCaptured: Bool { plan.captured.contains(recorder.events) }

  @usableFromInline
  @inline(never)
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func addToTrace(delivery slot: InFlightMessage<N.S.Message>, _ entry: EventQueue.Entry) {
    addToJournal(slot, entry)
    // Assign value names ("batch A") in skipped events too, so that all traces of a run agree.
    let namesValues =
      plan.isJournalled && plan.capturedSubset?.isEmpty != true || plan.onEvent != nil
    let values = namesValues ? valueNamer.describe(slot.message) : (text: "", digest: nil)
    guard beginTraceEntryIfSelected() else { return }
    var line = TraceEntry(
      step: recorder.events, microseconds: now, action: "deliver",
      node: name(ofHost: Int(entry.to)), from: name(ofHost: Int(entry.from)),
      label: N.S.Message.labels[Int(slot.label)], view: slot.view, slot: slot.slot,
      length: slot.length, payload: slot.fingerprint)
    line.forged = behaviourNames(forgeryID: slot.forgeryID)
    (line.values, line.namedDigest) = values
    line.isCorrupted = journal?.messageCopy(of: Self.sequenceNumber(of: entry.order))?.bit != nil
    line.isFromByzantineNode = plan.faults.byzantine.contains(NodeID(Int(entry.from)))
    emitTraceEntry(line)
    beginTracedStep(Int(entry.to))
  }

  @usableFromInline
  @inline(never)
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func addToTrace(timer: N.S.Timer, _ kind: EventClass, _ entry: EventQueue.Entry) {
    addToJournal(timer, kind, entry)
    guard beginTraceEntryIfSelected() else { return }
    let line = TraceEntry(
      step: recorder.events, microseconds: now, action: kind.traceName,
      node: name(ofHost: Int(entry.to)), from: nil, label: timer.labelText, view: timer.view,
      slot: timer.slot, length: UInt32(scratch.count), payload: scratch.fingerprint)
    emitTraceEntry(line)
    beginTracedStep(Int(entry.to))
  }

  @usableFromInline
  @inline(never)
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func addToTrace(acknowledgement entry: EventQueue.Entry) {
    addToJournal(acknowledgement: entry)
    guard beginTraceEntryIfSelected() else { return }
    let isStored = entry.from < Self.failedWriteFlag
    let store = entry.from & (Self.failedWriteFlag - 1)
    let line = TraceEntry(
      step: recorder.events, microseconds: now, action: isStored ? "stored" : "failed",
      node: name(ofHost: Int(entry.to)), from: nil,
      label: storeName(store, ofHost: Int(entry.to)), view: 0, slot: UInt64(entry.slot),
      length: 0, payload: stores[Int(entry.to)][Int(store)].fingerprint(of: WriteTicket(entry.slot))
    )
    emitTraceEntry(line)
    beginTracedStep(Int(entry.to))
  }

  /// Adds a trace entry for a fault. `host` is nil for a network fault.
  @inline(never)
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func addToTrace(fault action: FaultAction, host: Int?, length: UInt32, payload: UInt64) {
    addToJournal(action, host: host)
    guard beginTraceEntryIfSelected() else { return }
    let node = if let host { name(ofHost: host) } else { "network" }
    let line = TraceEntry(
      step: recorder.events, microseconds: now, action: action.traceName,
      node: node, from: nil, label: "", view: 0, slot: 0, length: length, payload: payload)
    emitTraceEntry(line)
    // Only a start gets a state diff. A crash discards the whole state.
    if let host, action == .start { beginTracedStep(host) }
  }

  /// Adds a fact to the trace entry of the step that emitted it, which may not be the latest entry.
  @usableFromInline
  @inline(never)
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func addToTrace(fact: N.S.Fact, _ latch: FactChange, step: UInt64) {
    guard let position = traceIndex(ofEvent: step) else { return }
    captured[position].addFact(fact, latch)
  }

  /// Moves the log lines of the finished step to its trace entry, and turns logging off.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func addLogLinesToTrace() {
    guard let lines = context.logLines.take(), let index = traceIndex(ofEvent: recorder.events)
    else { return }
    captured[index].log = lines
  }

  /// Adds a dropped message to the trace entry of the step that sent it.
  @usableFromInline
  @inline(never)
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func addToTrace(
    drop: MessageStatistics.DropReason, _ number: UInt32, to host: Int, order: UInt64?
  ) {
    guard let event = journal?.causingEvent(of: order.map(Self.sequenceNumber) ?? .max),
      let position = traceIndex(ofEvent: event), isCaptured
    else { return }
    // Safe: the message is still in the slab.
    let label = N.S.Message.labels[unsafe Int(slab.base[Int(number)].label)]
    captured[position].dropped.append(.init(label: label, to: name(ofHost: host), reason: drop))
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func emitTraceEntry(_ entry: TraceEntry) {
    var entry = entry
    entry.causes = journal?.history[entry.step]
    entry.isPartitioned = !network.partitions.isEmpty
    if let onEvent = plan.onEvent { onEvent(entry) } else { captured.append(entry) }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private func traceIndex(ofEvent step: UInt64) -> Int? {
    let low = captured.indices.partitionPoint { captured[$0].step < step }
    return low < captured.count && captured[low].step == step ? low : nil
  }

  /// Streams out the trace entries that precede every step still in progress.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func streamTraceEntries() {
    guard let stream = plan.stream else { return }
    let working = deferredSteps.map(\.step).filter { $0 > 0 }.min() ?? .max
    let done = Array(captured.prefix { $0.step < working })
    captured.removeFirst(done.count)
    stream(done)
  }

  /// Completes the previous trace entry, and returns whether the current event gets an entry.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func beginTraceEntryIfSelected() -> Bool {
    recordStateChanges()
    guard let kept = plan.capturedSubset else { return true }
    let index = kept.indices.partitionPoint { kept[$0] < recorder.events }
    return index < kept.count && kept[index] == recorder.events
  }

  /// Turns logging on for the coming step, and keeps the node's state for a diff.
  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func beginTracedStep(_ host: Int) {
    (context.logLines, isStepWatched) = ([], true)
    guard diffStates != nil else { return }
    // Safe: the host index is in bounds.
    stateBeforeStep = StateSnapshot(
      entry: captured.count - 1, host: host, state: unsafe nodes[host])
  }

  /// Adds the node's state changes to the trace entry of the finished step.
  @_semantics("optimize.sil.specialize.generic.never")
  mutating func recordStateChanges() {
    guard let before = stateBeforeStep, let diffStates else { return }
    stateBeforeStep = nil
    // Safe: the host index is in bounds.
    captured[before.entry].changes = diffStates(before.state, unsafe nodes[before.host])
  }
}
