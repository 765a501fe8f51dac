import Host
import NocturneKit
import Outcomes
import Reporting

/// Finds the kinds of fault that a failure needs, by taking the others out of its run.
struct BugClassifier {
  /// The mildest run so far. Its needs are the kinds of fault that it still has.
  private(set) var failure: HuntReport.Violation
  /// The first milder run in which a node has trapped, or the user's program has failed.
  private(set) var brokenRun: HuntedRun?
  private var scenario: Scenario
  private var seed: UInt64
  private let simulator: HuntSimulator
  private let written: Scenario
  private let isStall: Bool
  /// The kinds without which the failure's own seed has passed.
  private var tried: [SavedBug.Need] = []
  /// The most events that further seeds may take for one kind. A child's steps are slow.
  private let maxWork: UInt64

  /// Returns nil if no run can show this failure alone.
  init?(_ failure: HuntReport.Violation, of run: HuntedRun, in hunted: HuntedCase, label: String) {
    guard let seed = failure.seed, let saved = run.savedScenarios[failure.property] else {
      return nil
    }
    (self.failure, scenario, self.seed) = (failure, saved, seed)
    (simulator, written) = (hunted.simulator(label: label), hunted.scenarioCase.scenario)
    isStall = hunted.demands[failure.property]?.isLiveness == true
    maxWork = hunted.schema.hello.isEmpty ? 30_000 : 10_000
    simulator.property = failure.property
    simulator.maxEventsInDuration = max(maxWork, 2 * (run.record?.events ?? 0))
  }

  /// Takes out faults until one of the earlier bugs explains the failure, or all are needed.
  ///
  /// - Parameter runs: The hunt's runs so far. A late bug is rare, and gets more seeds.
  mutating func classify(among bugs: [HuntReport.Violation], after runs: UInt64) {
    for bug in bugs where bug.explains(failure) {
      if bug.needs.compactMap(SavedBug.Need.init).allSatisfy({ !remove($0) }) { return }
    }
    for kind in needs { remove(kind) }
    // Any change moves the run's events, so a race may vanish by chance. A stall rarely does.
    for kind in needs where !isStall { remove(kind, furtherSeeds: min(max(runs, 10), 40)) }
    if !bugs.contains(where: { $0.explains(failure) }) { chooseFurtherSeeds() }
  }

  /// Gives the file of a rare failure more further seeds, so that it outlasts changes to the code.
  private mutating func chooseFurtherSeeds() {
    let start = simulator.work
    var (runs, failures): (UInt64, UInt64) = (0, 0)
    while runs < 20, failures < 2, canRun(before: start + maxWork) {
      runs += 1
      if repeatFailure(in: scenario, offset: runs) != nil { failures += 1 }
    }
    guard failures * 10 < runs else { return }
    let affordable = 50 * maxWork * runs / max(simulator.work - start, 1)
    simulator.furtherSeeds = Int(min(affordable, 1_000)) / 100 * 100
    failure = simulator.saving(failure, of: scenario, simulator.request(for: scenario, seed: seed))
  }

  private func canRun(before work: UInt64) -> Bool {
    simulator.work < work && brokenRun == nil && !Interrupt.isRequested
  }

  private mutating func repeatFailure(in scenario: Scenario, offset: UInt64) -> HuntReport
    .Violation?
  {
    let run = simulator.simulate(scenario, .swarm, seed: (seed + offset) % SeedRange.limit)
    if run.isBroken { brokenRun = run }
    return run.violations.first { ($0.title, $0.verdict) == (failure.title, failure.verdict) }
  }

  private var needs: [SavedBug.Need] { failure.needs.compactMap(SavedBug.Need.init) }

  /// Returns whether the failure stays without this kind of fault.
  @discardableResult
  private mutating func remove(_ kind: SavedBug.Need, furtherSeeds: UInt64 = 0) -> Bool {
    // A property may rely on a partition that the user has made permanent.
    if written.staysPartitioned,
      written.removing(kind, forProgress: isStall)?.staysPartitioned == false
    {
      return false
    }
    guard furtherSeeds > 0 || !tried.contains(kind),
      let milder = try? scenario.removing(kind, forProgress: isStall)?.validated()
    else { return false }
    tried.append(kind)
    let end = simulator.work + maxWork
    for offset in min(furtherSeeds, 1)...furtherSeeds {
      guard canRun(before: end) else { break }
      guard let again = repeatFailure(in: milder, offset: offset), let seed = again.seed else {
        continue
      }
      (failure, scenario, self.seed) = (again, milder, seed)
      return true
    }
    return false
  }
}
