import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// The runs of a saved failure: its own seed, and then further ones with the same faults.
///
/// Any change to the nodes moves a run's events, so the own seed alone would soon pass. The change
/// may alter the symptom too, so every violation counts that is no known bug.
struct BugRetest {
  /// The first run with a violation that is no known bug, or that breaks the user's program.
  private(set) var failing: (seed: UInt64, run: HuntedRun)?
  /// The file's own bug, if that is known.
  let ownBug: KnownBug?
  /// Whether the file's own seed shows a known bug.
  private(set) var isOwnSeedExcused = false
  /// The number of seeds that were tried after the file's own.
  private(set) var furtherSeeds = 0
  private var account = CaseAccount()
  private var isAudited = false
  private var isOwnRunCutShort = false
  /// The events of the whole run of the file's own seed.
  private var ownEvents: UInt64 = 0
  private let input: LoadedScenario
  private let bug: SavedBug
  private let known: [KnownBug]
  private let auditor: HuntOptions.Auditor?
  private let executor: Executor

  /// The own seed's limit, because broken nodes may stay busy for ever after a violation.
  private static let maxOwnEvents: UInt64 = 500_000

  private var scenario: Scenario { input.cases[0].scenario }

  /// The known symptoms that the failing run has to get past.
  var symptomsBeforeFailure: [Symptom] {
    guard let failures = failing?.run.failures else { return [] }
    return input.known.filter { !failures.map(\.symptom).contains($0) }
  }

  /// - Parameter all: The known bugs of the file's folder.
  init(
    _ bug: SavedBug, in input: LoadedScenario, among all: [KnownBug], jobs: Int,
    auditor: HuntOptions.Auditor?
  ) {
    let system = input.cases[0].scenario.system
    known = all.filter { $0.input.cases[0].scenario.system == system }
    ownBug = all.first { $0.input.source.text == input.source.text }
    var input = input
    input.known = known.map(\.bug.symptom).withoutDuplicates
    self.input = input
    self.bug = bug
    self.auditor = auditor
    executor = input.executor(for: input.cases[0]).part("retest")
    var request = executor.request(for: scenario, seed: input.seeds.first)
    request.known = []
    var rerunner = Rerunner(executor)
    rerunner.jobs = jobs
    let seeds = request.seed.seeds(at: 0...bug.furtherSeeds)
    failing = rerunner.search(scenario, request, seeds: seeds) { outcome in
      check(outcome, request.with(seed: outcome.record.seed))
    }
    if let broken = rerunner.brokenRun {
      failing = (broken.request.seed, HuntedRun(broken, executor))
    }
    furtherSeeds = max(rerunner.count - 1, 0)
  }

  /// Says why the file does not pass, although no seed has shown a bug.
  var gaps: [Requirement] {
    let property = bug.symptom.property
    func doubt(_ reason: String?) -> [Requirement] {
      reason.map { [Requirement(property, uncheckedBecause: $0)] } ?? []
    }
    if let failures = failing?.run.failures {
      return failures.allSatisfy { $0.verdict == .inconclusive }
        ? doubt(failures.first?.explanation) : []
    }
    if isOwnRunCutShort { return doubt("a limit has ended the run of \(input.path)") }
    if ownBug != nil { return [] }
    var demands = scenario.demands(ofTestFor: bug)
    if property == HuntReport.auditProperty, !isAudited { demands.properties = [property] }
    return account.gaps(against: demands).map { gap in
      var gap = gap
      gap.reason =
        gap.subject == property
        ? "no seed of \(input.path) exercises \(property)" : gap.reason + " in \(input.path)"
      return gap
    }
  }

  /// Returns the run with only its violations that are no known bug; nil if it has none.
  private mutating func check(_ outcome: RunOutcome, _ request: RunRequest) -> (UInt64, HuntedRun)?
  {
    var run = HuntedRun(.success(outcome), of: scenario, request, .swarm, executor)
    let isOwnSeed = request.seed == input.seeds.first
    // The run has ended at its first violation, but it must go on after a known one.
    if run.failures.contains(where: { input.known.contains($0.symptom) }) {
      let events = 10 * max(outcome.record.events, ownEvents)
      var whole = executor.request(for: scenario, seed: request.seed)
      whole.maxEventsInDuration = max(events, isOwnSeed ? Self.maxOwnEvents : 10_000)
      run = HuntedRun(of: scenario, whole, .swarm, executor)
    }
    run.acceptOldPanic(among: known, executor.part("seed \(request.seed)"))
    let property = bug.symptom.property
    if let record = run.evidence { account.merge(CaseAccount(record)) }
    if isOwnSeed {
      ownEvents = run.record?.events ?? 0
      isOwnRunCutShort = run.record?.ending.limit != nil || !run.undecided.isEmpty
      if property == HuntReport.auditProperty, let auditor { run.audit(by: auditor, executor) }
      isAudited = run.isAudited
    }
    run.failures = run.failures.compactMap { unlessKnown($0, of: run, seed: request.seed) }
    return run.failures.isEmpty ? nil : (request.seed, run)
  }

  /// Returns the failure, perhaps of a milder run; nil if it is a known bug.
  private mutating func unlessKnown(
    _ failure: Failure, of run: HuntedRun, seed: UInt64
  )
    -> Failure?
  {
    let isOwn = failure.symptom == ownBug?.bug.symptom
    if var classifier = BugClassifier(
      failure, of: run, kept: failure.symptom == bug.symptom ? scenario.keptFaults : [],
      keepsPartition: isOwn, executor.part("seed \(seed)"))
    {
      let isKnown = classifier.isOne(of: known.map(\.bug))
      if let broken = classifier.brokenRun { return broken.failures.first }
      if !isKnown { return classifier.failure }
    } else if !known.contains(where: { $0.bug.explains(failure.bug) }) {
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

  /// Tests a saved failure, and gives it the seed that `run` is to show. Another scenario stays.
  ///
  /// `known` has the known bugs of a folder that the user has named; nil for the file's own.
  package func retested(among known: [KnownBug]?, jobs: Int, auditor: HuntOptions.Auditor?)
    -> (input: LoadedScenario, result: RetestResult?)
  {
    guard var bug else { return (self, nil) }
    let known = known ?? BugFolder(around: self, in: nil).knownBugs(jobs: jobs, auditor: auditor)
    let own = known.first { $0.input.source.text == source.text }
    bug.symptom = own?.bug.symptom ?? currentBug?.symptom ?? bug.symptom
    let retest = BugRetest(bug, in: self, among: known, jobs: jobs, auditor: auditor)
    let seed = retest.failing?.seed ?? retest.ownBug?.seed ?? seeds.first
    var input = self
    input.seeds = SeedRange(seed, seed)
    input.known = retest.symptomsBeforeFailure
    // The run that is shown may lack the failure, such as that of an audit, or expect it.
    let doubt = retest.failing?.run.failures.first.map {
      [Requirement(path, uncheckedBecause: "seed \(seed) fails: \($0.explanation)")]
    }
    let isExcused = retest.failing == nil && (retest.ownBug != nil || retest.isOwnSeedExcused)
    return (
      input,
      RetestResult(
        furtherSeeds: retest.furtherSeeds, showsOnlyKnownBugs: isExcused,
        doubts: doubt ?? retest.gaps)
    )
  }
}

/// What the seeds of a saved failure have shown, besides the one that `run` reports.
package struct RetestResult: Sendable {
  /// The number of seeds that were tried after the file's own.
  let furtherSeeds: Int
  /// Whether its seed fails only by known bugs, and so does every further seed.
  let showsOnlyKnownBugs: Bool
  /// The reasons why it must not pass, even if its seed does.
  let doubts: [Requirement]
}
