import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import NocturneTemporalLogic
import Testing

@Suite("Properties of runs")
struct MonitorTests {
  @Test("The first violation is kept, with its step, time and message")
  func first() throws {
    let node = ToyNode([
      .start: [.set(1, after: 10)],
      .timer(1): [.observe(.note(1), .latch), .observe(.note(2), .latch), .set(1, after: 5)],
    ])
    let outcome = simulate(
      [node, ToyNode()],
      properties: [
        Property("Two", "No note is 2.", tla: "Toy!Two") { NoteMonitor(forbidden: 2) },
        Property("Three", "No note is 3.") { NoteMonitor(forbidden: 3) },
      ]
    ) { $0.duration = Ticks(50) }
    let violation = try #require(outcome.record.properties[0].result.violation)
    #expect(
      violation
        == Violation(at: RunPosition(step: 3, microseconds: 10, node: 0), "a note is 2"))
    #expect(outcome.record.properties[0].tla == "Toy!Two")
    #expect(outcome.record.properties[1].result == MonitorResult(.holds))
    #expect(outcome.record.properties.map(\.name) == ["Two", "Three"])
  }

  @Test("A monitor observes every fact in order, until its violation")
  func order() {
    let log = FactLog()
    let outcome = simulate(
      [
        ToyNode([
          .start: [
            .observe(.note(1), .pulse), .observe(.note(2), .latch), .observe(.note(2), .unlatch),
            .send(4, to: 1),
          ]
        ]), ToyNode([.message(4): [.observe(.note(3), .latch)]]),
      ], properties: [log.property])
    #expect(
      log.entries == [
        .init(fact: .note(1), change: .pulse, step: 1, microseconds: 0, node: 0),
        .init(fact: .note(2), change: .latch, step: 1, microseconds: 0, node: 0),
        .init(fact: .note(2), change: .unlatch, step: 1, microseconds: 0, node: 0),
        .init(fact: .note(3), change: .latch, step: 3, microseconds: 10, node: 1),
      ])
    #expect(outcome.lines[0] == "0 0: start {note(1)} {+note(2)} {-note(2)}")
  }

  @Test("Each run has its own monitors, which give their verdicts at its end")
  func finalVerdicts() {
    let property = Property<ToyFact>("Count", "There is an even number of notes.") {
      CountMonitor()
    }
    let run = { (count: Int) in
      let acts = Array(repeating: ToyNode.Act.observe(.note(0), .pulse), count: count)
      return simulate(
        [ToyNode([.start: [.set(1, after: 9)], .timer(1): acts])], properties: [property]
      )
      .record.properties[0].result
    }
    #expect(run(2) == MonitorResult(.holds, obligation: "2 at 2, 9 us"))
    let stall = "1 at 2, \(32 * 9) us, and the system is at rest"
    #expect(run(1) == MonitorResult(.presumablyViolated, obligation: stall))
    #expect(run(0) == MonitorResult(.vacuous, obligation: "0 at 2, 9 us"))
  }
}

/// Gives a verdict only at the end of the run.
private struct CountMonitor: Monitor {
  var count = 0

  mutating func observe(_ fact: ToyFact, _ change: FactChange, at moment: RunPosition) -> Violation?
  {
    count += 1
    return nil
  }

  func finalResult(end moment: RunPosition) -> MonitorResult {
    MonitorResult(
      count == 0 ? .vacuous : count.isMultiple(of: 2) ? .holds : .presumablyViolated,
      obligation: "\(count) at \(moment.step), \(moment.microseconds) us")
  }
}
