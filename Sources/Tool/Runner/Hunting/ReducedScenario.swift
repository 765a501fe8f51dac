import NocturneKit
import NocturneOutcomes

/// A smaller form of a scenario, for cheap runs that look only for violations of safety.
struct ReducedScenario: Sendable {
  let scenario: Scenario
  let profile: RunProfile
  /// The fields that differ, such as `n=4`.
  let changes: [String]

  /// Ends the label of the first run. A trap there only shows that the system cannot be reduced.
  static let labelSuffix = "  # reduced"

  /// Returns nil if the scenario is small already, or has faults of its own that must keep their
  /// nodes and times.
  ///
  /// - Parameter run: Makes a run for a profile; nil if it fails.
  init?(
    _ whole: Scenario, _ profile: RunProfile, _ schema: SystemSchema,
    run: (Scenario) -> RunOutcome?
  ) {
    guard whole.hasNoFaults, whole.liveness == nil, whole.gst == .never else { return nil }
    var small = whole
    var changes = [String]()
    func attempt(_ change: String, _ edit: (inout Scenario) -> Void) {
      var edited = small
      edit(&edited)
      if let valid = try? edited.reloaded() {
        small = valid
        changes = changes + [change]
      }
    }
    let duration = max(
      Ticks(profile.times.last ?? 0) * 2, min(Ticks(whole.duration.microseconds / 8), .seconds(2)))
    if profile.eventCount > 8_000, duration < whole.duration {
      attempt("duration=\(durationText(duration))") { $0.duration = duration }
    }
    // A child's code, a formula or a parameter may be right for only one size of cluster.
    let fewest = whole.sizeModel.sizeBound.minReplicas(faults: 1)
    if whole.cluster.faults > 1, schema.hello.isEmpty, whole.formulas.isEmpty,
      whole.chosenFaults == nil, whole.chosenQuorum == nil,
      whole.faultModel == whole.defaults.faultModel,
      whole.parameters.written.allSatisfy({ name in
        whole.parameters.count(name) == nil || schema.tuning.ranges.contains { $0.0 == name }
      })
    {
      attempt("n=\(fewest)") { $0.cluster.replicas = fewest }
    }
    guard !changes.isEmpty, let outcome = run(small),
      !outcome.record.properties.contains(where: { $0.result.verdict == .violated })
    else { return nil }
    scenario = small
    self.changes = changes
    self.profile = RunProfile(outcome, small, schema)
  }
}
