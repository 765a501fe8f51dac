import Testing

@testable import Registration
@testable import Runner
@testable import TemporalLogic

@Suite("Whether a hunted run continues")
struct ProgressRuleTests {
  private static func pending(since time: UInt64) -> MonitorResult {
    var result = MonitorResult(.presumablyViolated)
    result.pendingSince = time
    return result
  }

  private static func violated(at time: UInt64) -> MonitorResult {
    MonitorResult(
      .violated, violation: Violation(at: RunPosition(step: 1, microseconds: time, node: 0), ""))
  }

  @Test("The decision follows from the formula, its verdict and the end of the run")
  func table() {
    let eventually = ProgressDemand(isLiveness: true)
    let forEver = ProgressDemand(isLiveness: true, isEndless: true)
    let timed = ProgressDemand(isLiveness: true, hasOwnDeadline: true)
    let afterHealing = ProgressDemand(isLiveness: true, awaitsHealing: true)
    let (old, recent) = (Self.pending(since: 10), Self.pending(since: 90))
    let (early, late) = (Self.violated(at: 10), Self.violated(at: 90))
    var settled = MonitorResult(.holds)
    settled.lastOutage = 90
    let rows: [(ProgressDemand, MonitorResult, RunEnd, ProgressDemand.Decision)] = [
      (.none, MonitorResult(.holds), RunEnd(awaitsPhase: true), .met),
      (.none, late, RunEnd(length: 2, provisionalDeadline: 50), .failed),
      (eventually, MonitorResult(.vacuous), RunEnd(awaitsPhase: true), .met),
      (eventually, recent, RunEnd(), .open),
      (eventually, recent, RunEnd(isAtRest: true), .failed),
      (eventually, old, RunEnd(length: 2, middle: 50), .open),
      (eventually, old, RunEnd(length: 8, middle: 50), .stalled),
      (eventually, old, RunEnd(length: 32, middle: 50), .failed),
      (eventually, old, RunEnd(length: 32, middle: 50, isBeforeDeadline: true), .open),
      (eventually, recent, RunEnd(length: 2, middle: 50), .met),
      (eventually, old, RunEnd(length: 32, middle: 50, awaitsSlowerInput: true), .stalled),
      (eventually, recent, RunEnd(length: 2, middle: 50, isAtRest: true), .failed),
      (forEver, recent, RunEnd(length: 2, middle: 50), .open),
      (forEver, recent, RunEnd(length: 32, middle: 50), .failed),
      (forEver, MonitorResult(.inconclusive), RunEnd(), .open),
      (forEver, settled, RunEnd(), .met),
      (forEver, settled, RunEnd(settlingTime: 80), .open),
      (forEver, settled, RunEnd(settlingTime: 90), .met),
      (timed, old, RunEnd(length: 4_096, middle: 50, isAtRest: true), .open),
      (timed, late, RunEnd(length: 2, provisionalDeadline: 50), .failed),
      (afterHealing, MonitorResult(.vacuous), RunEnd(awaitsPhase: true), .open),
      (afterHealing, MonitorResult(.holds), RunEnd(awaitsPhase: true), .open),
      (afterHealing, MonitorResult(.vacuous), RunEnd(length: 2), .met),
      (afterHealing, late, RunEnd(), .failed),
      (forEver, .lacksLivenessPhase, RunEnd(awaitsPhase: true), .open),
      (forEver, .lacksLivenessPhase, RunEnd(), .met),
      (afterHealing, early, RunEnd(length: 2, provisionalDeadline: 50), .failed),
      (afterHealing, late, RunEnd(length: 2, isAtRest: true, provisionalDeadline: 50), .open),
      (afterHealing, late, RunEnd(length: 32, provisionalDeadline: 50), .failed),
      (
        afterHealing, late, RunEnd(length: 32, isBeforeDeadline: true, provisionalDeadline: 50),
        .open
      ),
    ]
    for (number, (demand, result, end, expected)) in rows.enumerated() {
      #expect(demand.decide(result, at: end) == expected, "row \(number + 1)")
    }
  }

  @Test("A backlog that drains leaves its oldest obligation undecided")
  func backlog() {
    func pending(openedAt opened: [UInt64], closedAt closed: [UInt64]) -> MonitorResult {
      var result = Self.pending(since: 0)
      for time in opened { result.backlog.open(at: time) }
      for time in closed { result.backlog.close(at: time, openedAt: opened[opened.count - 1]) }
      return result
    }
    let (demand, end) = (ProgressDemand(isLiveness: true), RunEnd(length: 32, start: 20))
    let earlier = pending(openedAt: [0, 40, 40], closedAt: [50])
    let draining = pending(openedAt: [0, 40, 40], closedAt: [50, 90])
    let growing = pending(openedAt: [0, 40, 40, 80], closedAt: [90])
    let servingRun = pending(openedAt: [0, 80, 80, 0], closedAt: [90])
    #expect(demand.decide(draining, at: end, after: earlier) == .open)
    #expect(demand.decide(draining, at: end, after: draining) == .failed)
    #expect(demand.decide(servingRun, at: end, after: earlier) == .open)
    #expect(demand.decide(growing, at: end, after: earlier) == .failed)
  }

  @Test("A stall needs the same oldest obligation in two continuations")
  func queue() {
    let rows: [(earlier: UInt64, since: UInt64, length: UInt64, ProgressDemand.Decision)] = [
      (10, 10, 8, .stalled), (10, 10, 32, .failed), (30, 30, 32, .failed), (10, 30, 8, .open),
      (5, 10, 32, .open), (10, 30, 32, .met),
    ]
    for (earlier, since, length, expected) in rows {
      let end = RunEnd(length: length, middle: 50, start: 20)
      let demand = ProgressDemand(isLiveness: true)
      let (before, now) = (Self.pending(since: earlier), Self.pending(since: since))
      #expect(demand.decide(now, at: end, after: before) == expected)
      let endless = ProgressDemand(isLiveness: true, isEndless: true)
      #expect(endless.decide(now, at: end, after: before) == (expected == .met ? .open : expected))
    }
  }
}
