import Simulation
import Host
import NocturneKit
import Outcomes
import Reporting

/// Makes the simulations that belong to one run of a hunt, and turns their failures into files.
final class HuntSimulator {
  /// The events of all simulations so far.
  private(set) var work: UInt64 = 0
  var maxEventsInDuration = UInt64.max
  private let input: LoadedScenario
  private let caseName: String
  /// The properties whose verdicts do not count.
  private let leftOut: [String]
  private let label: String
  private var count = 0

  /// - Parameter label: Identifies the run after a trap.
  init(_ input: LoadedScenario, caseName: String, leftOut: [String], label: String) {
    (self.input, self.caseName, self.leftOut, self.label) = (input, caseName, leftOut, label)
  }

  /// Returns nil if a node traps.
  func attempt(_ scenario: Scenario, _ request: RunRequest) -> Result<RunOutcome, RunError>? {
    // Each simulation has its own label, so that a trap is saved with the scenario that caused it.
    count += 1
    return Traps.runUnlessKnownToTrap(count == 1 ? label : "\(label), part \(count)") {
      Result { () throws(RunError) in try input.system(of: scenario).run(scenario, request) }
    }
  }

  func simulate(_ scenario: Scenario, _ strategy: HuntStrategy, seed: UInt64) -> HuntedRun {
    var request = RunRequest(seed: seed, crypto: input.cryptoMode(of: scenario))
    (request.cutsKnownHangsShort, request.maxEventsInDuration) = (true, maxEventsInDuration)
    if leftOut.isEmpty { request.goal = .firstFailure }
    return read(attempt(scenario, request), of: scenario, request, strategy)
  }

  private func read(
    _ result: Result<RunOutcome, RunError>?, of scenario: Scenario, _ request: RunRequest,
    _ strategy: HuntStrategy
  ) -> HuntedRun {
    var scenario = scenario
    if case .success(let outcome) = result, outcome.record.ending == .eventLimit {
      // The saved file must not run on for far longer.
      scenario.limits.events = min(scenario.limits.events, request.maxEventsInDuration)
    }
    var run = HuntedRun(strategy: strategy, scenario: scenario)
    guard let result else {
      run.violations = [.trap(yaml(of: scenario, request))]
      return run
    }
    if case .failure(.child(let failure)) = result {
      run.childFailure = failure
      run.violations = [
        HuntReport.Violation(
          property: HuntReport.trapProperty,
          verdict: failure.child?.kind == .timedOut ? .inconclusive : .violated,
          explanation: "\(failure)", scenario: yaml(of: scenario, request))
      ]
    }
    run.record = try? result.get().record
    run.record?.properties.removeAll { leftOut.contains($0.name) }
    if case .success(let outcome) = result { run.excuseByzantinePanic(in: outcome) }
    if let reason = run.busyWait {
      var doubt = HuntReport.Violation(
        property: "NoPanic", verdict: .inconclusive,
        explanation: reason + ". If it does, let the loop sleep or block.",
        scenario: yaml(of: scenario, request))
      doubt.signature = "a busy loop in a pause"
      run.violations.append(doubt)
    }
    work += run.record?.work ?? 0
    for property in run.record?.properties ?? [] {
      let result = property.result
      guard [.violated, .presumablyViolated].contains(result.verdict) else { continue }
      // A run goes on while another property is pending. The saved file has only this one.
      let time = Ticks(result.violation?.microseconds ?? 0)
      let needsTime = time > scenario.duration && !violates(scenario, property.name, request)
      let saved = needsTime ? scenario.lasting(until: time) : scenario
      var violation = HuntReport.Violation(
        property: property.name, verdict: result.verdict,
        explanation: result.violation?.brief ?? result.obligation ?? "",
        scenario: yaml(of: saved, request, checking: property.name))
      (violation.signature, violation.seed) = (result.violation?.signature, request.seed)
      if saved.duration > scenario.duration, !violates(saved, property.name, request) {
        // The duration has shifted the load. With all its properties, the file is the same run.
        (violation.scenario, violation.seed) = (yaml(of: scenario, request), nil)
      }
      run.violations.append(violation)
    }
    if run.violations.isEmpty, let record = run.record, record.progress?.isMet == false {
      run.undecided = record.properties.filter {
        $0.result.verdict == .inconclusive && $0.result != .lacksLivenessPhase
      }.map(\.name)
    }
    return run
  }

  private func violates(_ scenario: Scenario, _ property: String, _ request: RunRequest) -> Bool {
    var request = request
    (request.property, request.maxEventsInDuration) = (property, .max)
    let results = (try? attempt(scenario, request)?.get())?.record.properties
    return results?.first { $0.name == property }?.result.verdict == .violated
  }

  /// Finds the kinds of fault that a run needs in order to violate a property of progress.
  ///
  /// - Parameter known: The earlier failures. Their needs are tried first, which takes fewer runs.
  /// - Returns: The stall with its needs, and the traps that the milder runs have met.
  func classify(_ stall: HuntReport.Violation, in scenario: Scenario, known: [HuntReport.Violation])
    -> [HuntReport.Violation]
  {
    var (classified, traps) = (stall, [HuntReport.Violation]())
    let suspects = known.filter { $0.title == stall.title }.map {
      $0.needs.compactMap(StallIngredient.init)
    }
    let needs = StallIngredient.needed(in: scenario, suspects: suspects) { milder in
      guard let seed = stall.seed, !Interrupt.isRequested else { return false }
      let run = simulate(milder, .seeds, seed: seed)
      if run.record == nil, run.childFailure == nil { traps += run.violations }
      let again = run.violations.first {
        ($0.property, $0.verdict) == (stall.property, stall.verdict)
      }
      // The whole run may show a known stall too, and would then shrink to that one.
      if let again, !suspects.isEmpty { classified = again }
      return again != nil
    }
    classified.needs = needs.map(\.rawValue)
    return [classified] + traps.prefix(1)
  }

  /// Repeats a run with real signatures, and audits its files; nil if there is nothing to audit.
  func audit(_ run: HuntedRun, by auditor: HuntOptions.Auditor) -> [HuntReport.Violation]? {
    guard run.violations.isEmpty, let scenario = run.scenario, let record = run.record,
      !scenario.cluster.isUnsafe,
      let export = input.system(of: scenario).variant(for: scenario).export,
      export.name == auditor.export
    else { return nil }
    var request = RunRequest(seed: record.seed, crypto: .memo)
    request.export = export
    let result = attempt(scenario, request)
    // The hunt has excused the failures that the first run had too.
    let missed = record.properties.filter {
      [.violated, .presumablyViolated].contains($0.result.verdict)
    }.map(\.name)
    let violations = read(result, of: scenario, request, run.strategy).violations
      .filter { !missed.contains($0.property) }
    guard violations.isEmpty else { return violations }
    guard case .files(let files) = (try? result?.get())?.exported else { return nil }
    guard let failure = auditor.failure(files) else { return [] }
    let test = "The run passes, but 'audit' refuses the files of 'run --\(export.name)'."
    return [
      HuntReport.Violation(
        property: HuntReport.auditProperty, verdict: .violated, explanation: failure,
        scenario: yaml(of: scenario, request, remark: test))
    ]
  }

  /// The text of a scenario file that repeats a run. It expects no violation, so it tests a fix.
  func yaml(
    of scenario: Scenario, _ request: RunRequest, checking property: String? = nil,
    remark: String = "It fails until the bug is fixed."
  ) -> String {
    var saved = scenario
    saved.prepareForSaving(
      name: [scenario.name, input.hasSingleCase ? nil : caseName], seed: request.seed)
    saved.chosenCrypto = request.crypto
    if let property { saved.chosenProperties = [property] }
    saved.asksForCoverage = false
    return "# A run that 'nocturne hunt' found, before shrinking. \(remark)\n\n" + saved.yaml
  }
}

extension HuntReport.Violation {
  /// - Parameter scenario: The text of the run's file; nil if its fields cannot be drawn.
  static func trap(_ scenario: String?) -> Self {
    Self(
      property: HuntReport.trapProperty, verdict: .violated,
      explanation: "a node trapped",
      scenario: scenario)
  }
}
