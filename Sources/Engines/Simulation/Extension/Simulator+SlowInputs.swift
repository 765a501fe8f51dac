import Determinism
import Faults
import Outcomes
import TemporalLogic

// A pending timer or message may change a verdict, so a test of progress awaits it if it can.
extension Simulator {
  /// Notes how long the repeats of a stall must be. Does nothing if no property is pending.
  func noteSlowInputs(forStallsOf record: inout RunRecord) {
    guard record.properties.contains(where: { $0.result.verdict == .presumablyViolated }) else {
      return
    }
    let (inputs, bounds) = (pendingInputs(), plan.extensionPlan)
    let (few, many) = (ExtensionPlan.delaysPerWindow, RunRecord.timeScalesPerStall)
    // A node may count its timeouts, so a timer is awaited many times if that is cheap.
    for (times, budget) in [(few, bounds.stallBudget), (many, bounds.windowBudget)] {
      let length = longest(of: inputs.map(delay), fitting: times, into: budget) * times
      record.timeScale = max(record.timeScale, Ticks(length.microseconds / many))
    }
    if let earlier = record.slowInput, earlier.dueUs > now { return }
    record.slowInput = inputs.first { $0.time > now && delay(of: $0) * 2 > Ticks(now) }.map(summary)
  }

  /// The longest wait for a pending input whose window is not too costly.
  func longestAwaitableWait() -> Ticks {
    longest(
      of: pendingInputs().map(windowWait), fitting: ExtensionPlan.delaysPerWindow,
      into: plan.extensionPlan.windowBudget)
  }

  /// The limit on windows that a run of twice this length would exceed, in words.
  var limitOfTwiceTheRun: String? {
    let budget = plan.extensionPlan.windowBudget
    if longest(of: [Ticks(now)], fitting: 2, into: budget) > .zero { return nil }
    if Ticks(now) > ExtensionPlan.longestAwaitedDelay { return "a day" }
    if Ticks(now) * 2 > timeBudget { return "an eighth of 'limits.virtualTime'" }
    return budget < ExtensionPlan.maxWindowBudget
      ? "an eighth of 'limits.events'" : "about \(budget) events"
  }

  private var timeBudget: Ticks { Ticks(plan.timeLimit.microseconds / 8) }

  /// The first pending input for which this window is too short.
  func firstInput(beyond window: Ticks) -> Horizon.PendingInput? {
    pendingInputs().first { $0.time > now && windowWait(for: $0) * 2 > window }.map(
      summary)
  }

  private func summary(of input: EventQueue.Entry) -> Horizon.PendingInput {
    Horizon.PendingInput(describe(pending: input), dueUs: input.time)
  }

  /// The longest delay that fits so many times into these events, at the run's pace.
  private func longest(of delays: [Ticks], fitting times: UInt64, into events: UInt64) -> Ticks {
    let pace = UInt128(now) * UInt128(events) / UInt128(recorder.events + 1)
    let length = min(Ticks(UInt64(clamping: pace)), timeBudget)
    return delays.filter { $0 <= ExtensionPlan.longestAwaitedDelay && $0 * times <= length }.max()
      ?? .zero
  }

  /// The events to await, in time order, and then the oldest input of each busy node.
  private func pendingInputs() -> [EventQueue.Entry] {
    let future = pendingEvents { entry in
      if entry.time == Ticks.never.microseconds { return false }
      guard EventClass(order: entry.order) == .fault else { return true }
      // A fault that begins after the duration counts as not injected, so nothing awaits it.
      let action = faultAction(of: entry)
      return ![.crash, .pause, .pauseTask, .beginPartition].contains(action)
        && !isCancelledByLivenessPhase(action, Int(entry.slot))
    }
    let busy = (0..<hostCount).filter { hosts[$0].blockedBy == .busy }
    return future + busy.compactMap { hosts[$0].inputQueue.first }
  }

  /// The time until an input is due, or for which it has waited at a busy node.
  private func wait(for input: EventQueue.Entry) -> Ticks {
    Ticks(max(input.time, now) - min(input.time, now))
  }

  /// The wait that must fit twice into a window. No timer may span a whole window either.
  private func windowWait(for input: EventQueue.Entry) -> Ticks {
    max(wait(for: input), Ticks(delay(of: input).microseconds / 2))
  }

  /// The whole delay of a timer, even if it is almost due. For any other input, the wait.
  private func delay(of input: EventQueue.Entry) -> Ticks {
    guard EventClass(order: input.order) == .timer, input.time > now else {
      return wait(for: input)
    }
    return Ticks(input.time) - Ticks(timers.starts[Int(input.slot)])
  }
}
