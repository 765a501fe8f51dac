package import Diagnostics
package import Faults
import Host
package import Outcomes
package import Registration
package import Scenarios
import Simulation
import Synchronization

/// Runs single seeds of a case, after applying the scenario's `draw:` values.
package struct SeededRun: Sendable {
  let system: SystemEntry
  let one: ScenarioCase

  package init(system: SystemEntry, one: ScenarioCase) { (self.system, self.one) = (system, one) }

  package func outcome(of request: RunRequest) throws(SeedFailure) -> RunOutcome {
    let drawn: DrawnCase
    do throws(DrawError) {
      drawn = try one.drawn(by: request.seed)
    } catch {
      throw .draw(error.diagnostics)
    }
    guard let result = system.attempt(drawn.scenario, request) else {
      throw .trap(locateTrap(drawn.scenario, request))
    }
    var outcome = try result.mapError(SeedFailure.step).get()
    outcome.record.drawn = drawn.drawn.map { DrawnValue(path: $0.name, value: $0.value) }
    if let phase = drawn.scenario.liveness, phase.isWorkedOut {
      outcome.record.computed = [DrawnValue(path: "liveness.within", value: phase.withinText)]
    }
    return outcome
  }

  /// Repeats a run that trapped, and watches its events. So runs that do not trap pay nothing.
  private func locateTrap(_ scenario: Scenario, _ failed: RunRequest) -> Trap {
    let last = Mutex<TraceEntry?>(nil)
    var request = RunRequest(seed: failed.seed, crypto: failed.crypto, captured: 1..<UInt64.max)
    request.witness = { entry in last.withLock { $0 = entry } }
    _ = system.attempt(scenario, request)
    return Trap(seed: failed.seed, event: last.withLock { $0 })
  }
}

extension SystemEntry {
  /// Runs one seed; nil if a node traps.
  func attempt(_ scenario: Scenario, _ request: RunRequest) -> Result<RunOutcome, ScheduleError>? {
    Thread.survivingTraps { Result { () throws(ScheduleError) in try run(scenario, request) } }
  }
}

/// An error that prevents one seed from running to its end.
package enum SeedFailure: Error {
  /// The drawn values give an invalid scenario.
  case draw([Diagnostic])
  /// A step of the schedule cannot be followed.
  case step(ScheduleError)
  /// A node trapped.
  case trap(Trap)
}

extension RunInput {
  /// Runs one seed of a case.
  package func run(
    _ one: ScenarioCase, seed: UInt64, captured: Range<UInt64> = 0..<0, until: UInt64? = nil
  ) throws(RunFailure) -> RunOutcome {
    var request = RunRequest(seed: seed, crypto: mode(of: one.scenario), captured: captured)
    request.until = until
    request.isJournalled = captured.lowerBound == 1
    return try run(one, request)
  }

  package func run(_ one: ScenarioCase, _ request: RunRequest) throws(RunFailure) -> RunOutcome {
    do throws(SeedFailure) {
      return try seeded(one).outcome(of: request)
    } catch {
      throw .seed(one, path: path, error)
    }
  }

  package func seeded(_ one: ScenarioCase) -> SeededRun { SeededRun(system: system, one: one) }
}
