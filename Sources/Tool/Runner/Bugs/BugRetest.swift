import Host
package import NocturneKit
import Outcomes
import Reporting

/// The runs of a saved failure: its own seed, and then further ones until one shows the bug.
///
/// Any change to the nodes moves a run's events, so the own seed alone would soon pass.
struct BugRetest {
  /// The first run that shows the bug, or that breaks the user's program.
  private(set) var failing: (seed: UInt64, run: HuntedRun)?
  /// The number of seeds that were tried after the file's own.
  private(set) var furtherSeeds = 0

  init(_ bug: SavedBug, in input: LoadedScenario, jobs: Int) {
    let (scenario, own) = (input.cases[0].scenario, input.seeds.first)
    let seed: @Sendable (Int) -> UInt64 = { (own + UInt64($0)) % SeedRange.limit }
    var next = 0
    while next <= bug.furtherSeeds, !Interrupt.isRequested {
      let (first, count) = (next, min(max(next, 1), jobs * 4, bug.furtherSeeds + 1 - next))
      let runs = parallelMap(count: count, jobs: jobs) { index in
        let simulator = input.simulator(for: "retest \(first + index)")
        if scenario.chosenProperties == [bug.property] { simulator.property = bug.property }
        return simulator.simulate(scenario, .swarm, seed: seed(first + index))
      }
      for run in runs {
        guard let run, !Interrupt.isRequested else { return }
        (furtherSeeds, next) = (next, next + 1)
        guard run.isBroken || run.violations.contains(where: bug.matches) else { continue }
        failing = (seed(furtherSeeds), run)
        return
      }
    }
  }
}

extension SavedBug {
  func matches(_ failure: HuntReport.Violation) -> Bool {
    (failure.property, failure.lastingSignature) == (property, panic)
  }
}

extension LoadedScenario {
  /// The bug of a saved failure; nil unless the file describes a single run.
  package var bug: SavedBug? {
    hasSingleCase && cases[0].scenario.seeds.count == 1 && !cases[0].hasDraws
      ? cases[0].scenario.bug : nil
  }

  /// Gives a saved failure the first seed that shows its bug. Without one, it keeps its own.
  package func retested(jobs: Int?) -> LoadedScenario {
    guard let bug else { return self }
    let retest = BugRetest(bug, in: self, jobs: max(jobs ?? processorCount, 1))
    var input = self
    input.furtherSeeds = retest.furtherSeeds
    guard let (seed, run) = retest.failing else { return input }
    input.seeds = SeedRange(seed, seed)
    if bug.isKnown, !run.isBroken { input.excusedProperty = bug.property }
    return input
  }

  func simulator(for purpose: String) -> HuntSimulator {
    HuntSimulator(
      self, caseName: cases[0].name, leftOut: [],
      label: "\(replayCommand(cases[0], seed: nil))  # \(purpose)")
  }
}
