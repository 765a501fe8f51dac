import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// Finds out whether a failure is one of the earlier bugs, and else which faults it needs.
struct BugClassifier {
  /// The failure of the mildest run so far. Its needs are the kinds of fault that it still has.
  private(set) var failure: Failure
  private var pass: FaultPass
  private let lacksAnswers: Bool
  private let record: RunRecord

  /// Returns nil for a failure that has no run to change, such as that of an audit.
  ///
  /// - Parameters:
  ///   - kept: The faults on which the property relies.
  ///   - keepsPartition: Whether a permanent partition must stay in any case.
  init?(
    _ failure: Failure, of run: HuntedRun, kept: [FaultItem], keepsPartition: Bool,
    _ executor: Executor
  ) {
    guard let record = failure.record, let saved = failure.run?.scenario else { return nil }
    self.failure = failure
    self.record = record
    lacksAnswers = run.lacksAnswers
    let rerunner = Rerunner(executor.part("needs of \(failure.property)"))
    // A child's steps are slow.
    let maxWork: UInt64 = rerunner.system.schema.hello.isEmpty ? 30_000 : 10_000
    var request = executor.request(for: saved, seed: record.seed)
    request.maxEventsInDuration = max(maxWork, 2 * record.events)
    pass = FaultPass(failure.symptom, in: saved, request, rerunner)
    pass.maxWork = maxWork
    pass.kept = kept
    self.failure.keptFaults = kept
    if !kept.isEmpty { self.failure.lacksAnswers = lacksAnswers }
    if keepsPartition, saved.hasEndlessPartition {
      pass.isAllowed = \.scenario.hasEndlessPartition
    }
  }

  /// The milder run in which a node has trapped, or the user's program has failed.
  var brokenRun: HuntedRun? {
    pass.rerunner.brokenRun.map { HuntedRun($0, pass.rerunner.executor) }
  }

  /// Makes the mildest run again.
  mutating func repeatRun() -> FailingRun? {
    pass.rerunner.find(failure.symptom, in: pass.scenario, pass.request, seeds: [pass.request.seed])
  }

  /// Whether the failure has the symptom of one of these bugs, and vanishes without each need.
  mutating func isOne(of bugs: [HuntReport.Bug]) -> Bool {
    for bug in bugs where bug.explains(failure.bug) {
      if bug.needs.compactMap(SavedBug.Need.init).allSatisfy({ !pass.remove($0) }) { return true }
      takeMildest()
    }
    return false
  }

  /// Takes out faults until one of the earlier bugs explains the failure, or all are needed.
  ///
  /// - Parameter runs: The hunt's runs so far. A late bug is rare, and gets more seeds.
  mutating func classify(among bugs: [HuntReport.Bug], after runs: UInt64) {
    if isOne(of: bugs) { return }
    pass.removeKinds(furtherSeeds: Int(min(max(runs, 10), 40)))
    takeMildest()
    if bugs.contains(where: { $0.explains(failure.bug) }) { return }
    pass.removeIdleEntries(after: record)
    takeMildest()
    chooseFurtherSeeds()
  }

  private mutating func takeMildest() {
    guard let run = pass.mildest, let result = run.outcome.record.result(of: failure.property)
    else { return }
    let rerunner = pass.rerunner
    failure.take(
      Failure.Run(run.scenario, pass.request, rerunner.executor), result, of: rerunner.system)
    failure.lacksAnswers = lacksAnswers
  }

  /// Gives the file of a rare failure more further seeds, so that it outlasts changes to the code.
  private mutating func chooseFurtherSeeds() {
    guard pass.rerunner.canContinue else { return }
    let before = pass.rerunner
    pass.rerunner.maxWork = before.work + pass.maxWork
    var failures = 0
    _ = pass.rerunner.find(
      failure.symptom, in: pass.scenario, pass.request, seeds: pass.request.seed.seeds(at: 1...20)
    ) { _ in
      failures += 1
      return failures == 2
    }
    let runs = pass.rerunner.count - before.count
    guard failures * 10 < runs else { return }
    // Testing the file may cost fifty times as much as this sample could.
    let affordable = 50 * pass.maxWork * UInt64(runs) / max(pass.rerunner.work - before.work, 1)
    failure.furtherSeeds = Int(min(affordable, 1_000)) / 100 * 100
    failure.lacksAnswers = lacksAnswers
  }
}
