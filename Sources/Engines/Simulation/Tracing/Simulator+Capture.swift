import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

// Builds trace entries for the requested events. All other events cost only one range check.
extension Simulator {
  /// Whether the event that was just recorded is to be captured.
  @inline(__always)
  var isCaptured: Bool { plan.captured.contains(recorder.events) }

  func addToTrace(delivery slot: InFlightMessage, _ entry: EventQueue.Entry) {
    addToJournal(slot, entry)
    let last = plan.capturedSubset.map { $0.last ?? 0 } ?? .max
    let namesValues =
      plan.isJournalled && plan.namesValues && recorder.events <= last || plan.onEvent != nil
    // Skipped events assign names ("batch A") too, so that all traces of a run agree.
    let values =
      namesValues
      ? valueNamer.describe(nodes.message(at: entry.slot), payload: slot.fingerprint)
      : (text: "", digest: nil)
    guard beginTraceEntryIfSelected() else { return }
    var line = TraceEntry(
      step: recorder.events, microseconds: now, action: "deliver",
      node: name(ofHost: Int(entry.to)), from: name(ofHost: Int(entry.from)),
      label: messageLabels[Int(slot.label)], view: slot.view, slot: slot.slot, length: slot.length,
      payload: slot.fingerprint)
    line.forged = behaviourNames(forgeryID: slot.forgeryID)
    (line.values, line.namedDigest) = values
    line.message = nodes.describeMessage(at: entry.slot)
    line.isCorrupted = journal?.messageCopy(of: Self.sequenceNumber(of: entry.order))?.bit != nil
    line.isFromByzantineNode = plan.faults.byzantine.contains(NodeID(Int(entry.from)))
    emitTraceEntry(line)
    beginTracedStep(Int(entry.to))
  }

  func addToTrace(timer: any Labelled, _ kind: EventClass, _ entry: EventQueue.Entry) {
    addToJournal(timer, kind, entry)
    guard beginTraceEntryIfSelected() else { return }
    let line = TraceEntry(
      step: recorder.events, microseconds: now, action: kind.traceName,
      node: name(ofHost: Int(entry.to)), label: timer.labelText, view: timer.view, slot: timer.slot,
      length: UInt32(scratch.count), payload: scratch.fingerprint)
    emitTraceEntry(line)
    beginTracedStep(Int(entry.to))
  }

  func addToTrace(acknowledgement entry: EventQueue.Entry) {
    addToJournal(acknowledgement: entry)
    guard beginTraceEntryIfSelected() else { return }
    let isStored = entry.from < Self.failedWriteFlag
    let store = entry.from & (Self.failedWriteFlag - 1)
    let line = TraceEntry(
      step: recorder.events, microseconds: now, action: isStored ? "stored" : "failed",
      node: name(ofHost: Int(entry.to)), label: storeName(store, ofHost: Int(entry.to)),
      slot: UInt64(entry.slot),
      payload: stores[Int(entry.to)][Int(store)].fingerprint(of: WriteTicket(entry.slot)))
    emitTraceEntry(line)
    beginTracedStep(Int(entry.to))
  }

  /// Adds a trace entry for a fault. `host` is nil for a network fault.
  func addToTrace(fault action: FaultAction, host: Int?, length: UInt32, payload: UInt64) {
    let ends = action == .reset ? [Int(payload >> 16), Int(payload & 0xFFFF)] : []
    addToJournal(action, host: host, ends: ends.map(NodeID.init))
    guard beginTraceEntryIfSelected() else { return }
    let node = if let host { name(ofHost: host) } else { "network" }
    let line = TraceEntry(
      step: recorder.events, microseconds: now, action: action.traceName, node: node,
      label: ends.map(name(ofHost:)).joined(separator: " and "), length: length, payload: payload)
    emitTraceEntry(line)
    // Only a start gets a state diff. A crash discards the whole state.
    if let host, action == .start { beginTracedStep(host) }
  }

  /// Adds a fact to the trace entry of the step that emitted it, which may not be the latest entry.
  func addToTrace(fact: Any, _ change: FactChange, at moment: RunPosition) {
    factNamer?.observe(fact, change, at: moment)
    guard let position = traceIndex(ofEvent: moment.step) else { return }
    captured[position].facts += propositionTexts ?? [TraceEntry.text(ofFact: fact, change)]
  }

  func addToTrace(_ phase: LivenessPhase, at moment: RunPosition) {
    factNamer?.networkDidStabilise(core: phase.core, within: phase.within.microseconds, at: moment)
    guard let position = traceIndex(ofEvent: moment.step) else { return }
    captured[position].facts += propositionTexts ?? []
  }

  private var propositionTexts: [String]? { showsPropositions ? factNamer?.latestTexts : nil }

  /// Adds the log lines of the finished step to its trace entry.
  func addToTrace(log lines: [String], of host: Int) {
    guard let index = traceIndex(ofEvent: recorder.events) else { return }
    captured[index].setLog(lines, isCorrect: hosts[host].isCorrect)
  }

  func addToTrace(
    sends: [TraceEntry.SentMessage], writes: [TraceEntry.BegunWrite],
    _ timers: (set: [String], cancelled: [String])
  ) {
    guard let index = traceIndex(ofEvent: recorder.events) else { return }
    captured[index].sends = sends
    captured[index].writes = writes
    captured[index].timers = timers.set
    captured[index].cancelledTimers = timers.cancelled
  }

  func addToTrace(_ partition: Partition) {
    guard let index = traceIndex(ofEvent: recorder.events) else { return }
    let sides = partition.sides.map {
      $0.map { name(ofHost: Int($0.index)) }.joined(separator: ", ")
    }
    captured[index].values = " " + sides.joined(separator: " | ")
  }

  func addToTrace(specActions: [String]) {
    if let index = traceIndex(ofEvent: recorder.events) {
      captured[index].specActions += specActions
    }
  }

  /// Adds a dropped message to the trace entry of the step that sent it.
  func addToTrace(
    drop: MessageStatistics.DropReason, _ number: UInt32, to host: Int, order: UInt64?
  ) {
    guard let event = journal?.causingEvent(of: order.map(Self.sequenceNumber) ?? .max),
      let position = traceIndex(ofEvent: event), isCaptured
    else { return }
    let label = messageLabels[Int(slab[number].label)]
    captured[position].dropped.append(.init(label: label, to: name(ofHost: host), reason: drop))
  }

  private func emitTraceEntry(_ entry: TraceEntry) {
    if plan.isStopped?() == true { eventBudget = 0 }
    var entry = entry
    entry.causes = journal?.history[entry.step]
    entry.isPartitioned = !network.partitions.isEmpty
    if let onEvent = plan.onEvent { onEvent(entry) } else { captured.append(entry) }
  }

  private func traceIndex(ofEvent step: UInt64) -> Int? {
    let low = captured.prefixCount { $0.step < step }
    return low < captured.count && captured[low].step == step ? low : nil
  }

  /// Streams out the trace entries that precede every step still in progress.
  func streamTraceEntries() {
    guard let stream = plan.stream else { return }
    recordStateChanges()
    let working = deferredSteps.map(\.step).filter { $0 > 0 }.min() ?? .max
    let done = Array(captured.prefix { $0.step < working })
    captured.removeFirst(done.count)
    stream(done)
  }

  /// Completes the previous trace entry, and returns whether the current event gets an entry.
  private func beginTraceEntryIfSelected() -> Bool {
    recordStateChanges()
    guard let kept = plan.capturedSubset else { return true }
    let index = kept.prefixCount { $0 < recorder.events }
    return index < kept.count && kept[index] == recorder.events
  }

  private func beginTracedStep(_ host: Int) {
    entryOfTracedStep = captured.count - 1
    nodes.beginTracedStep(of: host)
    guard let last = captured.last, last.step == recorder.events else { return }
    if last.action == "start" || traceIndex(ofEvent: last.causes?.previous ?? 0) == nil {
      captured[entryOfTracedStep].state = nodes.describeState(of: host)
    }
  }

  /// Adds the node's state changes to the trace entry of the finished step.
  func recordStateChanges() {
    if let changes = nodes.takeStateChanges() { captured[entryOfTracedStep].changes = changes }
  }
}
