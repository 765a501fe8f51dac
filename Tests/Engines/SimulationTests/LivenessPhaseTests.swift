import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneSimulation
import Synchronization
import NocturneTemporalLogic
import Testing

@Suite("The liveness phase")
struct LivenessPhaseTests {
  private static let healing = LivenessPhase(
    core: NodeSet(0, 1), clients: NodeSet(2), at: Ticks(100), within: Ticks(50), bound: Ticks(20))

  @Test("Links between stable nodes become synchronous; other links are unchanged")
  func links() {
    let outcome = simulate([
      ToyNode(), .beacon(at: [10, 60, 110, 190], to: 0), .beacon(at: [20, 120, 195], to: 3),
      ToyNode(),
    ]) { plan in
      plan.profiles = [LinkProfile(delay: .constantDelay(Ticks(45)))]
      plan.livenessPhase = Self.healing
      plan.faults.partitions = [
        Partition(.symmetric, sides: [NodeSet(0), NodeSet(1)], from: Ticks(50), until: .never),
        Partition(.symmetric, sides: [NodeSet(2), NodeSet(3)], from: Ticks(50), until: Ticks(180)),
      ]
    }
    // The first message is unaffected, the partition drops the second, and the rest meet the bound.
    #expect(outcome.log(0) == ["0: start", "55: 10 from 1", "130: 110 from 1", "210: 190 from 1"])
    // Node 3 is not in the core, so its partition becomes permanent.
    #expect(outcome.log(3) == ["0: start", "65: 20 from 2"])
  }

  @Test("A message in flight between stable nodes arrives within the bound after GST")
  func inFlight() {
    let outcome = simulate([
      ToyNode(), .beacon(at: [90], to: 0), .beacon(at: [91], to: 3), ToyNode(),
    ]) {
      plan in
      plan.profiles = [LinkProfile(delay: .constantDelay(Ticks(500)))]
      plan.livenessPhase = Self.healing
    }
    #expect(outcome.log(0) == ["0: start", "120: 90 from 1"])
    #expect(outcome.log(3) == ["0: start", "591: 91 from 2"])
  }

  @Test("Stable links do not lose, duplicate, reorder or corrupt messages")
  func calm() {
    let outcome = simulate([ToyNode(), .beacon(at: [110, 120, 130], to: 0)]) { plan in
      plan.profiles[0].loss = .percent(100)
      plan.profiles[0].duplicate = .percent(100)
      plan.profiles[0].reorder.chance = .percent(100)
      plan.profiles[0].reorder.by = Ticks(1_000)
      plan.profiles[0].corrupt = .percent(100)
      plan.livenessPhase = LivenessPhase(
        core: NodeSet(0, 1), clients: NodeSet(), at: Ticks(100), within: Ticks(50),
        bound: Ticks(20))
    }
    #expect(
      outcome.log(0) == ["0: start", "120: 110 from 1", "130: 120 from 1", "140: 130 from 1"])
  }

  @Test("Stable nodes restart and resume; the faults of other nodes continue")
  func nodes() {
    let outcome = simulate([
      .beacon(at: [5], to: 1), ToyNode(), ToyNode(), ToyNode(), ToyNode(), ToyNode(),
    ]) { plan in
      plan.livenessPhase = Self.healing
      plan.faults.crashes = [
        Crash(NodeID(1), at: Ticks(50)), Crash(NodeID(3), at: Ticks(50), restart: Ticks(150)),
        Crash(NodeID(0), at: Ticks(200)), Crash(NodeID(5), at: Ticks(200)),
      ]
      plan.faults.pauses = [
        Pause(NodeID(0), at: Ticks(40), until: .never),
        Pause(NodeID(0), at: Ticks(45), until: Ticks(300)),
        Pause(NodeID(2), at: Ticks(120), until: .never),
        Pause(NodeID(4), at: Ticks(50), until: Ticks(110)),
      ]
    }
    let lines = outcome.lines.filter { !$0.hasPrefix("0 ") && !$0.contains("timer") }
    #expect(
      lines == [
        "15 1: deliver ODD 5 from 0", "40 0: pause", "45 0: pause", "50 1: crash", "50 3: crash",
        "50 4: pause", "100 network: heal core", "100 0: resume", "100 1: start", "200 5: crash",
      ])
  }

  @Test("Monitors are notified once, with the core and the deadline")
  func notified() {
    let received = LivenessPhaseLog()
    _ = simulate([ToyNode(), ToyNode(), ToyNode()], properties: [received.property]) { plan in
      plan.livenessPhase = Self.healing
    }
    #expect(received.words == ["\(NodeSet(0, 1)) within 50 at 100"])
  }

  @Test("In a quiescent run, a wait lasts until the bound")
  func quiet() {
    let received = LivenessPhaseLog()
    let outcome = simulate([ToyNode()], properties: [received.property]) { plan in
      plan.duration = Ticks(5_000)
    }
    #expect(outcome.record.ending == .quiet && outcome.record.virtualUs == 0)
    #expect(outcome.record.properties[0].result.obligation == "160000, and the system is at rest")
  }
}

/// A property that logs the start of the liveness phase and the end of the run.
private final class LivenessPhaseLog: Sendable {
  private let kept = Mutex<[String]>([])

  var words: [String] { kept.withLock { $0 } }

  var property: Property<ToyFact> {
    Property("HealingLog", "Logs all that it observes.") { LoggingMonitor(log: self) }
  }

  private struct LoggingMonitor: Monitor {
    let log: LivenessPhaseLog

    mutating func observe(_ fact: ToyFact, _ change: FactChange, at moment: RunPosition)
      -> Violation?
    {
      nil
    }

    mutating func networkDidStabilise(core: NodeSet, within bound: UInt64, at moment: RunPosition) {
      log.kept.withLock { $0.append("\(core) within \(bound) at \(moment.microseconds)") }
    }

    func finalResult(end moment: RunPosition) -> MonitorResult {
      MonitorResult(.presumablyViolated, obligation: "\(moment.microseconds)")
    }
  }
}
