package import Diagnostics
package import Faults
import Host
package import Outcomes
package import Registration
package import Scenarios
import Simulation
import Synchronization

/// One seed of a case: what it draws, and then its run.
package struct SeededRun: Sendable {
  /// The system under test.
  let system: SystemEntry
  /// The case.
  let one: ScenarioCase

  package init(system: SystemEntry, one: ScenarioCase) { (self.system, self.one) = (system, one) }

  /// Runs a seed.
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

/// Why a seed of a case cannot be run.
package enum SeedFailure: Error {
  /// It draws values that do not fit together.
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

  /// Runs one seed of a case as a request says.
  package func run(_ one: ScenarioCase, _ request: RunRequest) throws(RunFailure) -> RunOutcome {
    do throws(SeedFailure) {
      return try seeded(one).outcome(of: request)
    } catch {
      throw .seed(one, path: path, error)
    }
  }

  /// A case on its system.
  package func seeded(_ one: ScenarioCase) -> SeededRun { SeededRun(system: system, one: one) }
}
