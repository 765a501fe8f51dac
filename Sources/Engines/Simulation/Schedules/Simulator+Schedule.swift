import Cryptography
import Determinism
public import Faults
import Machine
public import Outcomes

extension Simulator {
  /// Performs the steps of a schedule, then continues in time order if the schedule asks for it.
  ///
  /// All nodes start first. Each step's CPU work completes before the next step. Planned faults
  /// happen when a step reaches their time.
  ///
  /// - Throws: `ScheduleError` at the first impossible step, unless the schedule skips such steps.
  public mutating func run(_ schedule: Schedule) throws(ScheduleError) -> RunRecord.EndReason {
    isScripted = true
    processFaultsAndCompletions(until: 0)
    for (position, step) in schedule.steps.enumerated() {
      guard checkRunIsWithinLimits() else { return exceededLimit ?? .eventLimit }
      if let reason = performScheduleStep(step, isLenient: schedule.isLenient) {
        // The input may be missing only because a limit was reached.
        guard checkRunIsWithinLimits() else { return exceededLimit ?? .eventLimit }
        if schedule.isLenient { continue }
        throw ScheduleError(step: position, reason: reason, pending: describePendingEvents())
      }
      processFaultsAndCompletions(until: now)
    }
    isScripted = false
    return schedule.continuesAfterLastStep ? run() : .schedule
  }

  /// Performs one step of a schedule.
  ///
  /// - Returns: The reason for failure; nil on success.
  private mutating func performScheduleStep(
    _ step: Schedule.Step, isLenient: Bool
  ) -> ScheduleError.Reason? {
    var step = step
    if let time = step.at?.microseconds, time < now {
      guard isLenient else { return .timeInPast(now: Ticks(now)) }
      step.at = nil
    }
    switch step.action {
    case .crash(let node), .restart(let node):
      guard node.index < hostCount else { return .unknownNode }
      now = step.at?.microseconds ?? now
      processFaultsAndCompletions(until: now)
      let before = recorder.events
      if case .crash = step.action {
        tally[.crash].requested += 1
        crashNode(Int(node.index))
      } else {
        tally[.restart].requested += 1
        restartNode(Int(node.index))
      }
      recordPerformedStep(step, after: before)
    case .heal:
      guard plan.livenessPhase != nil, !isInLivenessPhase else { return .noLivenessPhase }
      now = step.at?.microseconds ?? now
      processFaultsAndCompletions(until: now)
      let before = recorder.events
      dropMessagesInFlight()
      beginLivenessPhase()
      recordPerformedStep(step, after: before)
    case .inject(let label, let sender, let receiver, let bytes):
      now = step.at?.microseconds ?? now
      processFaultsAndCompletions(until: now)
      let before = recorder.events
      if let reason = injectMessage(step.action, label, by: sender, to: receiver, bytes) {
        return reason
      }
      recordPerformedStep(step, after: before)
    case .deliver, .timer, .stored, .client:
      guard let candidate = findPendingInput(step, isLenient) else { return .inputNotPending }
      let isNever = candidate.entry.time == Ticks.never.microseconds
      let time = step.at?.microseconds ?? (isNever ? now : max(now, candidate.entry.time))
      processFaultsAndCompletions(until: time)
      // Look up the input again: a fault may have removed it meanwhile.
      guard let found = findPendingInput(step, isLenient) else { return .inputNotPending }
      return deliverScheduledInput(step, found, at: time)
    }
    return nil
  }

  /// Delivers the input that a step selected, with the step's duplication or corruption.
  private mutating func deliverScheduledInput(
    _ step: Schedule.Step, _ found: MatchedInput, at time: UInt64
  ) -> ScheduleError.Reason? {
    var entry = found.entry
    if step.keepsCopy || step.flippedBit != nil, case .deliver = step.action {
      var number = entry.slot
      if let bit = step.flippedBit {
        guard let altered = storeCopyWithFlippedBit(bit, of: entry.slot) else {
          return .inputNotPending
        }
        tally.countInjectedFault(.corrupt)
        number = altered
      }
      // Safe: both the original and a corrupted copy are in the slab.
      unsafe slab.base[Int(number)].references += 1
      if step.keepsCopy {
        tally.countInjectedFault(.duplicate)
        tally.duplicated += 1
        countDuplicatedForgery(of: number)
      } else {
        queue.removeAll { $0.order == entry.order }
        slab.releaseReference(entry.slot)
      }
      entry.slot = number
    } else {
      queue.removeAll { $0.order == entry.order }
    }
    var done = step
    done.action = found.action
    done.inputKey = found.mark
    let before = recorder.events
    entry.time = min(entry.time, time)
    processEventNotInlined(entry, at: max(now, time))
    recordPerformedStep(done, after: before)
    return nil
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private mutating func recordPerformedStep(_ step: Schedule.Step, after before: UInt64) {
    performedSteps.append(
      RunJournal.Entry(event: recorder.events > before ? before + 1 : 0, step: step))
  }

  /// A pending input, with the schedule action and the key that identify it.
  private struct MatchedInput {
    var entry: EventQueue.Entry
    var action: Schedule.Action
    var mark: Schedule.PendingInputKey
  }

  /// Processes planned faults up to `time`, and continues until no step is in progress.
  private mutating func processFaultsAndCompletions(until time: UInt64) {
    while checkRunIsWithinLimits() {
      let entries = pendingEvents { entry in
        let kind = EventClass(order: entry.order)
        return entry.time < Ticks.never.microseconds && (kind == .fault || kind == .completion)
      }
      let isWorking = entries.contains { EventClass(order: $0.order) == .completion }
      guard let first = entries.first, isWorking || first.time <= time else { return }
      queue.removeAll { $0.order == first.order }
      processEventNotInlined(first, at: max(now, first.time))
    }
  }

  private func findPendingInput(_ step: Schedule.Step, _ isLenient: Bool) -> MatchedInput? {
    var matching = pendingEvents { self.matchesAction($0, step.action) }
    let nth: Int
    switch step.action {
    case .deliver(_, _, _, let number):
      matching.sort { $0.order < $1.order }
      nth = number
    case .timer(_, _, let number), .stored(_, _, let number): nth = number
    case .client, .crash, .restart, .inject, .heal: nth = 1
    }
    var position: Int? = nth - 1
    if isLenient, let mark = step.inputKey {
      position = indexOfBestMatchingInput(of: mark, nth, among: matching)
    }
    guard let position, matching.indices.contains(position) else { return nil }
    return MatchedInput(
      entry: matching[position], action: step.action.selectingPendingInput(nth: position + 1),
      mark: inputKey(of: matching[position]))
  }

  /// Returns the index of the best match with the same view and slot; nil if there is none.
  ///
  /// Prefers the same host, then the same payload, then the position closest to `nth`.
  @_semantics("optimize.sil.specialize.generic.never")
  private func indexOfBestMatchingInput(
    of mark: Schedule.PendingInputKey, _ nth: Int, among entries: [EventQueue.Entry]
  ) -> Int? {
    var best: (likeness: Int, distance: Int, position: Int)?
    for (position, entry) in entries.enumerated() {
      let other = self.inputKey(of: entry)
      guard other.view == mark.view, other.slot == mark.slot else { continue }
      let likeness = (other.payload == mark.payload ? 1 : 0) + (other.host == mark.host ? 2 : 0)
      let distance = abs(position + 1 - nth)
      if let best, (likeness, -distance) <= (best.likeness, -best.distance) { continue }
      best = (likeness, distance, position)
    }
    return best?.position
  }

  func inputKey(of entry: EventQueue.Entry) -> Schedule.PendingInputKey {
    switch EventClass(order: entry.order) {
    case .delivery:
      // Safe: a queued delivery keeps its message in the slab.
      let slot = unsafe slab.base + Int(entry.slot)
      return unsafe Schedule.PendingInputKey(
        view: slot.pointee.view, slot: slot.pointee.slot, payload: slot.pointee.fingerprint,
        host: entry.to)
    case .timer:
      let timer = timers.slots[Int(entry.slot)].timer
      var scratch = CanonicalWriter()
      timer.encode(into: &scratch)
      return Schedule.PendingInputKey(
        view: timer.view, slot: timer.slot, payload: scratch.fingerprint, host: entry.to)
    case .client:
      let timer = loads[Int(entry.slot)].plan.timer
      return Schedule.PendingInputKey(
        view: timer.view, slot: timer.slot, payload: 0, host: entry.to)
    case .stored, .completion, .fault:
      return Schedule.PendingInputKey(view: 0, slot: 0, payload: 0, host: entry.to)
    }
  }

  /// Whether an input is addressed to `node`, or to either copy of a Twins node.
  private func isAddressedTo(_ node: NodeID, _ entry: EventQueue.Entry) -> Bool {
    // Safe: the host index is in bounds.
    unsafe entry.to == node.index || hosts[Int(entry.to)].identity == node
  }

  private func matchesAction(_ entry: EventQueue.Entry, _ action: Schedule.Action) -> Bool {
    let kind = EventClass(order: entry.order)
    switch action {
    case .deliver(let label, let from, let to, _):
      // Safe: a queued delivery keeps its message in the slab.
      return unsafe kind == .delivery && entry.from == from.index && isAddressedTo(to, entry)
        && slab.base[Int(entry.slot)].label == label
    case .timer(let label, let node, _):
      return kind == .timer && isAddressedTo(node, entry)
        && timers.slots[Int(entry.slot)].timer.label == label
    case .stored(let node, let store, _):
      return kind == .stored && isAddressedTo(node, entry) && entry.from == UInt16(store.index)
        && isFromCurrentIncarnation(entry)
    case .client(let node): return kind == .client && entry.to == node.index
    case .crash, .restart, .inject, .heal: return false
    }
  }

  /// Whether the node has not crashed since it began a write.
  private func isFromCurrentIncarnation(_ write: EventQueue.Entry) -> Bool {
    // Safe: the host index is in bounds.
    unsafe hosts[Int(write.to)].incarnation == write.slot
  }

  /// Returns the pending events in time order, without cancelled and replaced timers.
  @_semantics("optimize.sil.specialize.generic.never")
  private func pendingEvents(
    where isWanted: (EventQueue.Entry) -> Bool = { _ in true }
  ) -> [EventQueue.Entry] {
    var entries: [EventQueue.Entry] = []
    queue.forEach { entry in
      if isWanted(entry),
        EventClass(order: entry.order) != .timer
          || timers.isStillPending(entry.slot, order: entry.order)
      {
        entries.append(entry)
      }
    }
    return entries.sorted { ($0.time, $0.order) < ($1.time, $1.order) }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  private func describePendingEvents() -> [String] {
    pendingEvents().prefix(ScheduleError.maxPending).map { entry in
      let kind = EventClass(order: entry.order)
      // A fault entry has no receiving node.
      let node = kind == .fault ? "" : name(ofHost: Int(entry.to))
      switch kind {
      case .delivery:
        // Safe: a queued delivery keeps its message in the slab.
        let label = unsafe N.S.Message.labels[Int(slab.base[Int(entry.slot)].label)]
        return "deliver \(label) from \(name(ofHost: Int(entry.from))) to \(node)"
      case .timer: return "timer \(timers.slots[Int(entry.slot)].timer.labelText) of \(node)"
      case .stored:
        return "stored at \(node), store \(storeName(entry.from, ofHost: Int(entry.to)))"
      case .client: return "client \(node)"
      case .completion: return "work of \(node)"
      case .fault: return "planned \(faultAction(of: entry).traceName)"
      }
    }
  }

  @_semantics("optimize.sil.specialize.generic.never")
  func storeName(_ store: UInt16, ofHost host: Int) -> String {
    // Safe: the host index is in bounds.
    let identity = unsafe Int(hosts[host].identity.index)
    return cluster.members[identity].stores[Int(store)]
  }
}
