import Diagnostics
import ModelChecking
import NocturneKit
import Outcomes
import Reporting

/// The model checker's random walks, as runs of a hunt.
struct HuntedWalks: Sendable {
  typealias Run = HuntedRun

  let target: ScenarioCheckTarget
  let input: LoadedScenario
  let systems: Registry<SystemEntry>
  /// The properties whose violations do not count.
  let leftOut: [String]

  func makeJob(seed: UInt64, count: Int)
    throws(RunFailure) -> CheckJob
  {
    var options = CheckOptions(reductions: [])
    (options.search, options.workers, options.ignoresExpectations) = (.random, 1, true)
    // The cost of a step has no bound, but the checker caches each one. So memory bounds the work.
    options.maxBytes = 16 << 20
    options.walks = RandomWalks(seed: (try? Seed(seed)) ?? .standard, walks: count, steps: 200)
    return try CheckJob(target, options)
  }

  /// Runs a batch of random walks, and converts their counterexamples to scenarios.
  func run(seed: UInt64) -> Run {
    let found: (document: ModelCheckReport, counterexamples: [ScriptedCounterexample])
    do {
      found = try makeJob(seed: seed, count: 100).search()
    } catch {
      var run = Run(strategy: .walks, refusal: "the model checker has failed")
      guard case .childFailed(let child) = error else { return run }
      if child.kind == .undescribed {
        run.refusal = child.summary
      } else {
        run.childFailure = RuntimeFailure(seed: seed, event: nil, child: child)
      }
      return run
    }
    let command = found.document.command
    let exporter = CounterexampleExporter(input: target.input, systems: systems)
    let violations = found.document.record.properties.filter {
      $0.verdict == .violated && !leftOut.contains($0.name)
    }.map { property in
      let script = found.counterexamples.first { $0.property == property.name }
      var violation = HuntReport.Violation(
        property: property.name, verdict: .violated, explanation: "shown by: \(command)",
        scenario: script.flatMap {
          try? exporter.scenarioYAML($0, command: command, isShortest: false)
        })
      violation.seed = CheckOutcome.seed
      return violation
    }
    var run = Run(strategy: .walks, exercised: found.document.record.exercised)
    // A frozen clock lets timers fire in any order, and no fault model does.
    let runner = ScenarioRunner(systems: systems)
    run.violations = violations.filter {
      guard target.input.cases[0].scenario.check?.clock == nil, let text = $0.scenario else {
        return true
      }
      return runner.keepsOrderOfTimers(text, of: input, showing: $0.property)
    }
    if run.violations.count < violations.count {
      run.refusal = "a walk fails with timers out of order; 'check.clock' keeps their order"
    }
    return run
  }
}
