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
  /// If set, only this property is checked.
  var property: String?
  /// Raises the number of further seeds in the saved files.
  var furtherSeeds = 0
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

  func request(for scenario: Scenario, seed: UInt64) -> RunRequest {
    RunRequest(seed: seed, crypto: input.cryptoMode(of: scenario))
  }

  func simulate(_ scenario: Scenario, _ strategy: HuntStrategy, seed: UInt64) -> HuntedRun {
    var request = request(for: scenario, seed: seed)
    (request.cutsKnownHangsShort, request.maxEventsInDuration) = (true, maxEventsInDuration)
    request.property = property
    if leftOut.isEmpty { request.goal = .firstFailure }
    return read(attempt(scenario, request), of: scenario, request, strategy)
  }

  private func read(
    _ result: Result<RunOutcome, RunError>?, of scenario: Scenario, _ request: RunRequest,
    _ strategy: HuntStrategy
  ) -> HuntedRun {
    var run = HuntedRun(strategy: strategy, scenario: scenario)
    guard let result else {
      run.violations = [saving(.trap, of: scenario, request)]
      return run
    }
    if case .failure(.child(let failure)) = result {
      let violation = HuntReport.Violation(
        property: HuntReport.trapProperty,
        verdict: failure.child?.kind == .timedOut ? .inconclusive : .violated,
        explanation: "\(failure)")
      (run.childFailure, run.violations) = (failure, [saving(violation, of: scenario, request)])
    }
    run.record = try? result.get().record
    run.record?.properties.removeAll { leftOut.contains($0.name) }
    if case .success(let outcome) = result { run.excuseByzantinePanic(in: outcome) }
    if let reason = run.busyWait {
      var doubt = HuntReport.Violation(
        property: "NoPanic", verdict: .inconclusive,
        explanation: reason + ". If it does, let the loop sleep or block.")
      doubt.signature = "a busy loop in a pause"
      run.violations.append(saving(doubt, of: scenario, request))
    }
    work += run.record?.work ?? 0
    for property in run.record?.properties ?? []
    where [.violated, .presumablyViolated].contains(property.result.verdict) {
      let (violation, saved) = violation(of: property.name, property.result, in: scenario, request)
      run.violations.append(violation)
      run.savedScenarios[property.name] = saved
    }
    if run.violations.isEmpty, let record = run.record, record.progress?.isMet == false {
      run.undecided = record.properties.filter {
        $0.result.verdict == .inconclusive && $0.result != .lacksLivenessPhase
      }.map(\.name)
    }
    return run
  }

  private func violation(
    of property: String, _ result: MonitorResult, in scenario: Scenario, _ request: RunRequest
  ) -> (HuntReport.Violation, saved: Scenario) {
    var violation = HuntReport.Violation(
      property: property, verdict: result.verdict,
      explanation: result.violation?.brief ?? result.obligation ?? "")
    (violation.signature, violation.seed) = (result.violation?.signature, request.seed)
    let demand = input.system(of: scenario).variant(for: scenario).demand(scenario, property)
    violation.needs = scenario.kindsOfFault(forProgress: demand.isLiveness).map(\.rawValue)
    // A run goes on while another property is pending. The saved file has only this one.
    let time = Ticks(result.violation?.microseconds ?? 0)
    let needsTime =
      request.property == nil && time > scenario.duration && !violates(scenario, property, request)
    var saved = needsTime ? scenario.lasting(until: time) : scenario
    if saved.duration > scenario.duration, !violates(saved, property, request) {
      // The duration has shifted the load. With all its properties, the file is the same run.
      (saved, violation.seed) = (scenario, nil)
    }
    return (saving(violation, of: saved, request), saved)
  }

  /// Repeats a run, and returns the step of its panic with the log.
  func panickingStep(in scenario: Scenario, seed: UInt64) -> TraceEntry? {
    var request = request(for: scenario, seed: seed)
    (request.property, request.cutsKnownHangsShort) = ("NoPanic", true)
    let results = try? attempt(scenario, request)?.get().record.properties
    guard let step = results?.compactMap(\.result.violation).first?.step else { return nil }
    (request.captured, request.keptEvents) = (1..<step + 1, [step])
    return try? attempt(scenario, request)?.get().captured.last
  }

  private func violates(_ scenario: Scenario, _ property: String, _ request: RunRequest) -> Bool {
    var request = request
    (request.property, request.maxEventsInDuration) = (property, .max)
    let results = (try? attempt(scenario, request)?.get())?.record.properties
    return results?.first { $0.name == property }?.result.verdict == .violated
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
    let violation = HuntReport.Violation(
      property: HuntReport.auditProperty, verdict: .violated, explanation: failure)
    let remark = "The run passes, but 'audit' refuses the files of 'run --\(export.name)'."
    return [saving(violation, of: scenario, request, remark: remark)]
  }

  private static let howToUse =
    "'nocturne run' tries its seed, and then further seeds with the same faults. It fails if one of "
    + "them shows the bug. A pass does not prove a fix: changed code may need other faults."

  /// Gives a failure its name, and the text of its file. That expects no violation, to test a fix.
  func saving(
    _ failure: HuntReport.Violation, of scenario: Scenario, _ request: RunRequest,
    remark: String = howToUse
  ) -> HuntReport.Violation {
    var (failure, saved) = (failure, scenario)
    saved.prepareForSaving(
      name: [scenario.name, input.hasSingleCase ? nil : caseName], seed: request.seed)
    (saved.chosenCrypto, saved.asksForCoverage) = (request.crypto, false)
    if failure.seed != nil { saved.chosenProperties = [failure.property] }
    failure.lastingSignature = LastingSignature.of(failure.signature ?? "") {
      panickingStep(in: scenario, seed: request.seed)?.log ?? []
    }
    var bug = SavedBug(
      property: failure.property, panic: failure.lastingSignature,
      needs: failure.needs.compactMap(SavedBug.Need.init))
    bug.furtherSeeds = max(bug.furtherSeeds, furtherSeeds)
    saved.bug = bug
    let digest = Hashing.blake2b(Array(saved.yaml.utf8)).hex.prefix(8)
    (saved.name, failure.name) = (
      "\(saved.name.prefix(48))-\(digest)", "\(failure.property)-\(digest)"
    )
    let header = ScenarioHeader.wrapToCommentWidth(
      "A run that 'nocturne hunt' found, before shrinking. " + remark)
    failure.scenario = header.map { "# \($0)\n" }.joined() + "\n" + saved.yaml
    return failure
  }
}

extension HuntReport.Violation {
  static let trap = Self(
    property: HuntReport.trapProperty, verdict: .violated, explanation: "a node trapped")
}
