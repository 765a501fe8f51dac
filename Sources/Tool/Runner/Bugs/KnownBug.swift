import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// A bug that the user has marked as known, and that its file still shows.
///
/// The file of a fixed bug must not excuse a new one.
package struct KnownBug: Sendable {
  /// The saved failure.
  let input: LoadedScenario
  let bug: HuntReport.Bug
  /// The first seed that shows the bug, and its failure there.
  let seed: UInt64
  let failure: Failure

  /// Returns nil unless some seed of the file has the symptom, and loses it without each need.
  ///
  /// - Parameter marked: The symptoms of all files that are marked as known.
  init?(
    _ saved: SavedBug, in file: LoadedScenario, among marked: [Symptom], jobs: Int,
    auditor: HuntOptions.Auditor?
  ) {
    var input = file
    input.known = marked.filter { $0 != saved.symptom }
    let bug = HuntReport.Bug(saved)
    let scenario = input.cases[0].scenario
    let executor = input.executor(for: input.cases[0]).part("known bug")
    let isOfAudit = bug.symptom.property == HuntReport.auditProperty
    var request = executor.request(for: scenario, seed: input.seeds.first)
    if !isOfAudit { request = request.looking(for: bug.symptom) }
    var rerunner = Rerunner(executor)
    rerunner.jobs = jobs
    let seeds = request.seed.seeds(at: 0...(isOfAudit ? 0 : saved.furtherSeeds))
    let found: (UInt64, Failure)? = rerunner.search(scenario, request, seeds: seeds) {
      let seed = $0.record.seed
      var run = HuntedRun(.success($0), of: scenario, request.with(seed: seed), .swarm, executor)
      if isOfAudit, let auditor { run.audit(by: auditor, executor) }
      guard let failure = run.failures.first(where: { $0.symptom == bug.symptom }) else {
        return nil
      }
      var classifier = BugClassifier(
        failure, of: run, kept: scenario.keptFaults, keepsPartition: true,
        executor.part("seed \(seed)"))
      return classifier?.isOne(of: [bug]) == false ? nil : (seed, failure)
    }
    guard let (seed, failure) = found else { return nil }
    self.input = file
    self.bug = bug
    self.seed = seed
    self.failure = failure
  }
}

extension HuntReport.Bug {
  init(_ saved: SavedBug) {
    self.init(
      saved.symptom, needs: SavedBug.Need.allCases.filter(saved.needs.contains).map(\.rawValue))
  }
}
