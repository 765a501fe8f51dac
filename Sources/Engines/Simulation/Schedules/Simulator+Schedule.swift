import NocturneCryptography
import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

extension Simulator {
  /// Performs the steps of a schedule, then continues in time order if the schedule asks for it.
  ///
  /// All nodes start first. Each step's CPU work completes before the next step. Planned faults
  /// happen when a step reaches their time.
  ///
  /// - Throws: `ScheduleError` at the first impossible step, unless the schedule skips such steps.
  package func run(_ schedule: Schedule) throws(ScheduleError) -> RunRecord.EndReason {
    isScripted = true
    let started = try startNodes(schedule)
    for (position, step) in schedule.steps.enumerated() where !started.contains(position) {
      processFaultsAndCompletions(until: now, notAfter: step.at)
      guard checkRunIsWithinLimits() else { return exceededLimit ?? .eventLimit }
      let later = schedule.steps[(position + 1)...]
      if let reason = performScheduleStep(step, before: later, isLenient: schedule.isLenient) {
        // The input may be missing only because a limit was reached.
        guard checkRunIsWithinLimits() else { return exceededLimit ?? .eventLimit }
        guard schedule.isLenient else {
          throw ScheduleError(step: position, reason: reason, pending: describePendingEvents())
        }
        skippedSteps.append(ScheduleError(step: position, reason: reason, pending: []))
      }
    }
    processFaultsAndCompletions(until: now)
    isScripted = false
    return schedule.continuesAfterLastStep ? run() : .schedule
  }

  /// Starts all nodes, with the choices of the schedule's leading `start` steps.
  ///
  /// - Returns: The indices of the steps that were used.
  private func startNodes(_ schedule: Schedule) throws(ScheduleError) -> [Int] {
    let starts = schedule.steps.prefix(while: \.isFirstStart)
    let entries = pendingEvents {
      EventClass(order: $0.order) == .fault && $0.time == 0
        && [.start, .beginPartition].contains(self.faultAction(of: $0))
    }
    var used: [Int] = []
    for entry in entries where checkRunIsWithinLimits() {
      queue.removeAll { $0.order == entry.order }
      guard faultAction(of: entry) == .start,
        let position = starts.firstIndex(where: { $0.action == .start(NodeID(Int(entry.slot))) })
      else {
        processEvent(entry, at: now)
        continue
      }
      used.append(position)
      let reason = perform(starts[position]) { processEvent(entry, at: now) }
      if let reason, !schedule.isLenient {
        throw ScheduleError(step: position, reason: reason, pending: describePendingEvents())
      }
    }
    return used
  }

  /// Performs one step of a schedule.
  ///
  /// - Returns: The reason for failure; nil on success.
  private func performScheduleStep(
    _ step: Schedule.Step, before later: ArraySlice<Schedule.Step>, isLenient: Bool
  ) -> ScheduleError.Reason? {
    var step = step
    if let time = step.at?.microseconds, time < now {
      guard isLenient else { return .timeInPast(now: Ticks(now)) }
      step.at = nil
    }
    switch step.action {
    case .start(let node): return node.index < hostCount ? .inputNotPending : .unknownNode
    case .crash(let node):
      guard node.index < hostCount else { return .unknownNode }
      advance(to: step.at)
      guard mayCrash(node) else { return .tooManyNodesDown }
      let tickets = stores[Int(node.index)].flatMap(\.pendingTickets).sorted()
      let possible = step.survivingWrites.filter { $0 >= 1 && $0 <= tickets.count }
      guard isLenient || possible == step.survivingWrites else {
        return .writeNotPending(count: tickets.count)
      }
      step.survivingWrites = possible
      for store in stores[Int(node.index)].indices {
        stores[Int(node.index)][store].makeDurable(possible.map { tickets[$0 - 1] }, at: now)
      }
      tally[.crash].requested += 1
      return perform(step) {
        crashNode(Int(node.index), isForGood: !later.contains { $0.action == .restart(node) })
      }
    case .restart(let node):
      guard node.index < hostCount else { return .unknownNode }
      advance(to: step.at)
      tally[.restart].requested += 1
      return perform(step) { restartNode(Int(node.index)) }
    case .reset(let one, let other):
      advance(to: step.at)
      let one = Int(one.index)
      let other = Int(other.index)
      guard isOpenConnection(one, other) else { return .notConnected }
      return perform(step) { resetConnection(one, other) }
    case .heal:
      guard plan.livenessPhase != nil, !isInLivenessPhase else { return .noLivenessPhase }
      advance(to: step.at)
      return perform(step) {
        dropMessagesInFlight()
        beginLivenessPhase()
      }
    case .inject(let label, let sender, let receiver, let bytes):
      advance(to: step.at)
      let members = self.members.count
      guard sender.index < members, receiver.index < members else { return .unknownNode }
      guard let entry = prepareInjection(step.action, label, by: sender, to: receiver, bytes) else {
        return .cannotForge
      }
      return perform(step) { processEvent(entry, at: now) }
    case .deliver, .timer, .stored, .client:
      return performInput(step, before: later, isLenient: isLenient)
    }
  }

  /// Performs a step that names a pending input.
  private func performInput(
    _ step: Schedule.Step, before later: ArraySlice<Schedule.Step>, isLenient: Bool
  ) -> ScheduleError.Reason? {
    guard let input = findPendingInput(step, isLenient)?.entry else { return .inputNotPending }
    let isNever = input.time == Ticks.never.microseconds
    let time = step.at?.microseconds ?? (isNever ? now : max(now, input.time))
    if plan.schedule?.keepsOrderOfLinks == true, overtakesMessage(input) { return .inputNotPending }
    // A slow node still takes its timers. And none may be paused to the end, because its facts
    // would then outlive their timers, as a lease does.
    let hasFired = fireOverdueTimers { timer in
      (timer.to == input.to ? timer.time < input.time : later.isEmpty && timer.time < time)
        && !later.contains { matchesAction(timer, $0.action) }
    }
    processFaultsAndCompletions(until: time)
    // Look up the input again: a fault or a timer may have removed it meanwhile.
    guard let found = findPendingInput(step, isLenient),
      !hasFired || found.entry.order == input.order
    else { return .inputNotPending }
    return deliverScheduledInput(step, found, at: time)
  }

  /// Fires these timers, if the schedule asks for that. Returns whether there was one.
  private func fireOverdueTimers(where isOverdue: (EventQueue.Entry) -> Bool) -> Bool {
    var hasFired = false
    while plan.schedule?.firesOverdueTimers == true, checkRunIsWithinLimits() {
      let timers = pendingEvents { EventClass(order: $0.order) == .timer }
      guard let entry = timers.first(where: isOverdue) else { break }
      queue.removeAll { $0.order == entry.order }
      processEvent(entry, at: max(now, entry.time))
      processFaultsAndCompletions(until: now)
      hasFired = true
    }
    return hasFired
  }

  private func advance(to time: Ticks?) {
    now = max(now, time?.microseconds ?? now)
    processFaultsAndCompletions(until: now)
  }

  /// Delivers the input that a step selected, with the step's duplication or corruption.
  private func deliverScheduledInput(
    _ step: Schedule.Step, _ found: MatchedInput, at time: UInt64
  ) -> ScheduleError.Reason? {
    var entry = found.entry
    if step.keepsCopy || step.flippedBit != nil, case .deliver = step.action {
      if isConnection(Int(entry.from), Int(entry.to)) { return .inputNotPending }
      var number = entry.slot
      if let bit = step.flippedBit {
        guard let altered = storeCopyWithFlippedBit(bit, of: entry.slot) else {
          return .inputNotPending
        }
        tally.countInjectedFault(.corrupt)
        number = altered
      }
      slab[number].references += 1
      if step.keepsCopy {
        keptCopies.append(entry.order)
        countDuplicate(of: number)
      } else {
        queue.removeAll { $0.order == entry.order }
        slab.releaseReference(entry.slot)
      }
      entry.slot = number
    } else {
      queue.removeAll { $0.order == entry.order }
    }
    if step.fails, case .stored(_, let store, _) = step.action {
      stores[Int(entry.to)][Int(store.index)].failOldestWrite(&tally)
    }
    var done = step
    done.action = found.action
    done.inputKey = found.mark
    entry.time = min(entry.time, time)
    return perform(done) { processEvent(entry, at: max(now, time)) }
  }

  /// Runs `event` with the step's choices, and records the step as it really happened.
  ///
  /// - Returns: Nil, unless the answers do not fit the node's choices.
  private func perform(_ step: Schedule.Step, _ event: () -> Void) -> ScheduleError.Reason? {
    let before = recorder.events
    var done = step
    var options = [Int]()
    if step.choices.isEmpty {
      event()
    } else {
      options = nodes.withChoices(step.choices, event)
      done.choices = zip(step.choices, options).map { (0..<$1).contains($0) ? $0 : 0 }
    }
    let entry = RunJournal.Entry(event: recorder.events > before ? before + 1 : 0, step: done)
    performedSteps.append(entry)
    journal?.addScriptedDetails(of: entry)
    return done.choices == step.choices ? nil : .wrongChoices(options: options)
  }

  /// Processes planned faults up to `time`, and continues until no step is in progress.
  ///
  /// - Parameter limit: The time at which work ends at the latest.
  private func processFaultsAndCompletions(until time: UInt64, notAfter limit: Ticks? = nil) {
    let limit = max(now, limit?.microseconds ?? .max)
    while checkRunIsWithinLimits() {
      let entries = pendingEvents { entry in
        let kind = EventClass(order: entry.order)
        return entry.time < Ticks.never.microseconds
          && (kind == .completion || kind == .fault && entry.time <= limit)
      }
      let isWorking = entries.contains { EventClass(order: $0.order) == .completion }
      guard let first = entries.first, isWorking || first.time <= time else { return }
      queue.removeAll { $0.order == first.order }
      processEvent(first, at: max(now, min(first.time, limit)))
    }
  }
}
