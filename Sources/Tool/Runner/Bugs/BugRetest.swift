import Host
package import NocturneKit
import Outcomes
import Reporting

/// The runs of a saved failure: its own seed, and then further ones with the same faults.
///
/// Any change to the nodes moves a run's events, so the own seed alone would soon pass. The change
/// may alter the symptom too, so every violation counts that is no known bug.
struct BugRetest {
  /// The first run with a violation that is no known bug, or that breaks the user's program.
  private(set) var failing: (seed: UInt64, run: HuntedRun)?
  /// The first run with the file's own symptom, if the file is marked as known.
  private(set) var ownBug: (seed: UInt64, failure: HuntReport.Violation)?
  /// Whether the file's own seed shows a known bug.
  private(set) var isOwnSeedExcused = false
  /// The number of seeds that were tried after the file's own.
  private(set) var furtherSeeds = 0
  private var isExercised = false
  private var isOwnRunCutShort = false
  private let input: LoadedScenario
  private let bug: SavedBug
  private let known: [HuntReport.Bug]
  private let auditor: HuntOptions.Auditor?
  private let simulator: HuntSimulator

  private var scenario: Scenario { input.cases[0].scenario }

  /// The known symptoms that the failing run has to get past.
  var symptomsBeforeFailure: [Symptom] {
    guard let failures = failing?.run.violations else { return [] }
    return input.known.filter { !failures.map(\.symptom).contains($0) }
  }

  /// - Parameter known: The known bugs of the file's folder.
  init(
    _ bug: SavedBug, in input: LoadedScenario, known: [HuntReport.Bug], jobs: Int,
    auditor: HuntOptions.Auditor?
  ) {
    var input = input
    input.known = (known.map(\.symptom) + (bug.isKnown ? [bug.symptom] : [])).withoutDuplicates
    self.input = input
    self.bug = bug
    self.known = known
    self.auditor = auditor
    simulator = input.simulator(for: "retest")
    var request = simulator.request(for: scenario, seed: input.seeds.first)
    request.known = []
    var rerunner = simulator.rerunner(for: scenario, purpose: "seeds")
    rerunner.jobs = jobs
    let seeds = request.seed.seeds(at: 0...bug.furtherSeeds)
    failing = rerunner.search(scenario, request, seeds: seeds) { outcome in
      judge(outcome, request.with(seed: outcome.record.seed))
    }
    if let broken = rerunner.brokenRun { failing = (broken.request.seed, simulator.read(broken)) }
    furtherSeeds = max(rerunner.count - 1, 0)
  }

  /// Says why the file has checked nothing, although it has not failed.
  var gap: Requirement? {
    guard failing == nil, !isExercised || isOwnRunCutShort else { return nil }
    let reason =
      isOwnRunCutShort
      ? "a limit has ended the run of \(input.path)"
      : "no seed of \(input.path) exercises \(bug.symptom.property)"
    return Requirement(bug.symptom.property, uncheckedBecause: reason)
  }

  /// Returns the run with only its violations that are no known bug; nil if it has none.
  private mutating func judge(_ outcome: RunOutcome, _ request: RunRequest) -> (UInt64, HuntedRun)?
  {
    var run = simulator.read(.success(outcome), of: scenario, request, .swarm)
    let isOwnSeed = request.seed == input.seeds.first
    if isOwnSeed, run.violations.isEmpty {
      isOwnRunCutShort = outcome.record.ending.limit != nil || !run.undecided.isEmpty
    }
    if isOwnSeed, bug.symptom.property == HuntReport.auditProperty, let auditor,
      let failures = simulator.audit(run, by: auditor)
    {
      run.violations = failures
      isExercised = true
    } else if run.violations.contains(where: { input.known.contains($0.symptom) }) {
      noteOwnBug(in: run, seed: request.seed)
      // The run has ended there. After a violation, broken nodes may stay busy for ever.
      simulator.maxEventsInDuration = max(10_000, 10 * outcome.record.events)
      run = simulator.simulate(scenario, .swarm, seed: request.seed)
    }
    noteOwnBug(in: run, seed: request.seed)
    if exercises(run) { isExercised = true }
    run.violations = run.violations.compactMap { unlessKnown($0, of: run, seed: request.seed) }
    return run.violations.isEmpty ? nil : (request.seed, run)
  }

  private mutating func noteOwnBug(in run: HuntedRun, seed: UInt64) {
    guard bug.isKnown, ownBug == nil else { return }
    ownBug = run.violations.first { $0.symptom == bug.symptom }.map { (seed, $0) }
  }

  private func exercises(_ run: HuntedRun) -> Bool {
    let property = bug.symptom.property
    if property == HuntReport.trapProperty { return true }
    return run.exercised.contains(property) || run.violations.contains { $0.symptom == bug.symptom }
  }

  /// Returns the failure, perhaps of a milder run; nil if it is a known bug.
  private mutating func unlessKnown(
    _ failure: HuntReport.Violation, of run: HuntedRun, seed: UInt64
  )
    -> HuntReport.Violation?
  {
    if bug.isKnown, failure.symptom == bug.symptom { return nil }
    if var classifier = BugClassifier(
      failure, of: run, from: nil, input.simulator(for: "seed \(seed)"))
    {
      let isKnown = classifier.isOne(of: known)
      if let broken = classifier.brokenRun { return broken.violations.first }
      if !isKnown { return classifier.failure }
    } else if !known.contains(where: { $0.explains(failure.bug) }) {
      return failure
    }
    if seed == input.seeds.first { isOwnSeedExcused = true }
    return nil
  }
}

extension LoadedScenario {
  /// The bug of a saved failure; nil unless the file describes a single run.
  package var bug: SavedBug? {
    hasSingleCase && cases[0].scenario.seeds.count == 1 && !cases[0].hasDraws
      ? cases[0].scenario.bug : nil
  }

  /// Tests a saved failure, and gives it the seed that `run` is to show.
  ///
  /// - Parameter folder: The folder of bugs that the user has named; nil for the file's own.
  package func retested(in folder: String?, jobs: Int?, auditor: HuntOptions.Auditor?)
    -> LoadedScenario
  {
    guard let bug else { return self }
    let jobs = max(jobs ?? processorCount, 1)
    let known = BugFolder(knownBeside: self, in: folder).knownBugs(jobs: jobs)
    let retest = BugRetest(bug, in: self, known: known, jobs: jobs, auditor: auditor)
    let seed = retest.failing?.seed ?? retest.ownBug?.seed ?? seeds.first
    var input = self
    input.seeds = SeedRange(seed, seed)
    input.furtherSeeds = retest.furtherSeeds
    input.known = retest.symptomsBeforeFailure
    input.showsOnlyKnownBugs =
      retest.failing == nil && (retest.ownBug != nil || retest.isOwnSeedExcused)
    input.doubt = retest.gap
    // The run that is shown may lack the failure, for example that of an audit.
    if let failure = retest.failing?.run.violations.first, cases[0].scenario.expectations.isEmpty {
      input.doubt = Requirement(
        path, uncheckedBecause: "seed \(seed) fails: \(failure.explanation)")
    }
    return input
  }

  func simulator(for purpose: String) -> HuntSimulator {
    HuntSimulator(
      self, caseName: cases[0].name, leftOut: [],
      label: "\(replayCommand(cases[0], seed: nil))  # \(purpose)")
  }
}
