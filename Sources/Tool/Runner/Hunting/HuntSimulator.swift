import NocturneSimulation
import NocturneKit
import NocturneOutcomes
import NocturneReporting

/// Makes the simulations that belong to one run of a hunt, and turns their failures into files.
final class HuntSimulator {
  /// The events of all simulations so far.
  private(set) var work: UInt64 = 0
  var maxEventsInDuration = UInt64.max
  /// Raises the number of further seeds in the saved files.
  var furtherSeeds = 0
  /// The faults that the saved files list under `keeps`.
  var keptFaults: [FaultItem] = []
  /// Whether the saved files of violations need no answer to pass.
  var lacksAnswers = false
  private let input: LoadedScenario
  private let caseName: String
  /// The properties whose verdicts do not count.
  private let leftOut: [String]
  private let label: String
  private var count = 0

  /// - Parameter label: Identifies the run after a trap.
  init(_ input: LoadedScenario, caseName: String, leftOut: [String], label: String) {
    self.input = input
    self.caseName = caseName
    self.leftOut = leftOut
    self.label = label
  }

  /// Returns nil if a node traps.
  func attempt(_ scenario: Scenario, _ request: RunRequest) -> Result<RunOutcome, RunError>? {
    // Each simulation has its own label, so that a trap is saved with the scenario that caused it.
    count += 1
    return input.system(of: scenario).runUnlessItTraps(
      scenario, request, label: count == 1 ? label : "\(label), part \(count)")
  }

  /// - Parameter purpose: Distinguishes its runs from the others of this simulator after a trap.
  func rerunner(for scenario: Scenario, purpose: String) -> Rerunner {
    Rerunner(input.system(of: scenario), label: "\(label), \(purpose)")
  }

  /// The settings of a run that ends soon after a failure, unless that is a known bug.
  func request(for scenario: Scenario, seed: UInt64) -> RunRequest {
    var request = RunRequest(seed: seed, crypto: input.cryptoMode(of: scenario))
    request.cutsKnownHangsShort = true
    request.maxEventsInDuration = maxEventsInDuration
    request.known = input.known
    if leftOut.isEmpty { request.goal = .firstFailure }
    return request
  }

  func simulate(_ scenario: Scenario, _ strategy: HuntStrategy, seed: UInt64) -> HuntedRun {
    let request = request(for: scenario, seed: seed)
    return read(attempt(scenario, request), of: scenario, request, strategy)
  }

  func read(_ broken: Rerunner.BrokenRun) -> HuntedRun {
    read(broken.error.map { .failure($0) }, of: broken.scenario, broken.request, .swarm)
  }

  /// - Parameter result: Nil if a node has trapped.
  func read(
    _ result: Result<RunOutcome, RunError>?, of scenario: Scenario, _ request: RunRequest,
    _ strategy: HuntStrategy
  ) -> HuntedRun {
    var run = HuntedRun(strategy: strategy, scenario: scenario, known: input.known)
    guard let result else {
      run.violations = [saving(.trap, of: scenario, request)]
      run.trappedSeed = request.seed
      return run
    }
    if case .failure(.child(let failure)) = result {
      let verdict: Verdict = failure.child?.kind == .timedOut ? .inconclusive : .violated
      let violation = HuntReport.Violation(
        Symptom(property: HuntReport.trapProperty, verdict: verdict), explanation: "\(failure)")
      run.childFailure = failure
      run.violations = [saving(violation, of: scenario, request)]
    }
    run.record = try? result.get().record
    run.record?.properties.removeAll { leftOut.contains($0.name) }
    if case .success(let outcome) = result {
      run.excuseByzantinePanic(in: outcome)
      let system = input.system(of: scenario)
      run.endAtKnownPanic(in: outcome) { system.demandsProgress(by: $0, in: scenario) }
    }
    if let reason = run.busyWait {
      let doubt = HuntReport.Violation(
        Symptom(
          property: Panic.property, verdict: .inconclusive, signature: "a busy loop in a pause"),
        explanation: reason + ". If it does, let the loop sleep or block.")
      run.violations.append(saving(doubt, of: scenario, request))
    }
    work += run.record?.work(in: input.system(of: scenario).schema) ?? 0
    lacksAnswers = run.lacksAnswers
    for property in run.record?.properties ?? [] {
      guard let symptom = Symptom(of: property.name, property.result) else { continue }
      var alone = scenarioThatShows(symptom, property.result, in: scenario, request)
      alone?.chosenProperties = [property.name] + unbrokenSafetyProperties(of: run, in: scenario)
      alone?.asksForCoverage = false
      // With all its properties, the file is the same run.
      run.violations.append(
        violation(symptom, property.result, in: alone ?? scenario, request, isAlone: alone != nil))
      run.savedScenarios[property.name] = alone
    }
    if !run.hasNewSymptom, !run.endsAtKnownPanic, let record = run.record,
      record.progress?.isMet == false
    {
      run.undecided = record.properties.filter {
        $0.result.verdict == .inconclusive && $0.result != .lacksLivenessPhase
      }.map(\.name)
    }
    if hasOwnStall(run, in: scenario) { run.excuseUnansweredRequests() }
    return run
  }

  /// Whether a property of the user's has failed for a lack of progress. Unanswered requests are
  /// then a part of that bug.
  private func hasOwnStall(_ run: HuntedRun, in scenario: Scenario) -> Bool {
    run.violations.count > 1
      && run.violations.contains {
        $0.property != RequestWaits.property
          && input.system(of: scenario).demandsProgress(by: $0.property, in: scenario)
      }
  }

  /// A saved file checks these too, because a fix may break them. Whether progress is due depends
  /// on the strategy, and each broken property gets its own file.
  private func unbrokenSafetyProperties(of run: HuntedRun, in scenario: Scenario) -> [String] {
    let system = input.system(of: scenario).variant(for: scenario)
    let broken = run.record?.symptoms.map(\.property) ?? []
    return scenario.properties.filter { name in
      let demand = system.demand(scenario, name)
      return !demand.isLiveness && !demand.awaitsHealing
        && !(broken + leftOut + system.schema.requiredProperties).contains(name)
        && !name.hasPrefix(SpecResult.propertyPrefix)
    }
  }

  /// A run goes on while another property is pending, but a saved file demands no other progress.
  ///
  /// - Returns: Nil if no duration lets that file show the failure.
  private func scenarioThatShows(
    _ symptom: Symptom, _ result: MonitorResult, in scenario: Scenario, _ request: RunRequest
  ) -> Scenario? {
    let time = Ticks(result.violation?.microseconds ?? 0)
    if time <= scenario.duration { return scenario }
    var request = request.looking(for: symptom)
    request.maxEventsInDuration = .max
    // A longer duration may shift the load.
    return [scenario, scenario.lasting(until: time)].first {
      (try? attempt($0, request)?.get())?.record.symptoms.contains(symptom) == true
    }
  }

  /// Describes a failure, with all kinds of fault of its run as its needs.
  ///
  /// - Parameter isAlone: Whether a run that checks only this property shows the failure.
  func violation(
    _ symptom: Symptom, _ result: MonitorResult, in scenario: Scenario, _ request: RunRequest,
    isAlone: Bool = true
  ) -> HuntReport.Violation {
    var violation = HuntReport.Violation(
      symptom, explanation: result.violation?.brief ?? result.obligation ?? "")
    if isAlone {
      let isStall = input.system(of: scenario).demandsProgress(by: symptom.property, in: scenario)
      violation.seed = request.seed
      violation.needs = scenario.kindsOfFault(forProgress: isStall).map(\.rawValue)
    }
    return saving(violation, of: scenario, request)
  }

  /// Repeats a run that has panicked, and returns that step with its log.
  func panickingStep(of run: FailingRun) -> TraceEntry? {
    var request = request(for: run.scenario, seed: run.seed).looking(for: run.symptom)
    request.captured = 1..<run.violation.step + 1
    request.keptEvents = [run.violation.step]
    return try? attempt(run.scenario, request)?.get().captured.last
  }

  /// Repeats a run with real signatures, and audits its files; nil if there is nothing to audit.
  func audit(_ run: HuntedRun, by auditor: HuntOptions.Auditor) -> [HuntReport.Violation]? {
    guard !run.hasNewSymptom, let scenario = run.scenario, let record = run.record,
      !scenario.cluster.isUnsafe,
      let export = input.system(of: scenario).variant(for: scenario).export,
      export.name == auditor.export
    else { return nil }
    var request = RunRequest(seed: record.seed, crypto: .memo)
    request.export = export
    let result = attempt(scenario, request)
    // The hunt has excused the failures that the first run had too.
    let missed = record.symptoms.map(\.property)
    let violations = read(result, of: scenario, request, run.strategy).violations
      .filter { !missed.contains($0.property) }
    guard violations.isEmpty else { return violations }
    guard case .files(let files) = (try? result?.get())?.exported else { return nil }
    guard let failure = auditor.failure(files) else { return [] }
    let violation = HuntReport.Violation(
      Symptom(property: HuntReport.auditProperty), explanation: failure)
    let remark = "The run passes, but 'audit' refuses the files of 'run --\(export.name)'."
    return [saving(violation, of: scenario, request, remark: remark)]
  }

  private static let howToUse =
    "'nocturne run' tries its seed, and then further seeds with the same faults. It fails if one of "
    + "them has a violation. A pass does not prove a fix: changed code may need other faults."

  /// Gives a failure its name, and the text of its file. That expects no violation, to test a fix.
  func saving(
    _ failure: HuntReport.Violation, of scenario: Scenario, _ request: RunRequest,
    remark: String = howToUse
  ) -> HuntReport.Violation {
    var failure = failure
    var saved = scenario
    saved.prepareForSaving(
      name: [scenario.name, input.hasSingleCase ? nil : caseName], seed: request.seed)
    saved.chosenCrypto = request.crypto
    saved.asksForCoverage = false
    var bug = SavedBug(failure.symptom, needs: failure.needs.compactMap(SavedBug.Need.init))
    bug.furtherSeeds = max(bug.furtherSeeds, furtherSeeds)
    bug.keptFaults = keptFaults.map(saved.path)
    failure.keepsOwnFaults = !keptFaults.isEmpty
    if lacksAnswers, failure.verdict == .violated, failure.signature == nil {
      saved.allowLackOfAnswers()
    }
    saved.bug = bug
    let digest = Hashing.blake2b(Array(saved.yaml.utf8)).hex.prefix(8)
    saved.name = "\(saved.name.prefix(48))-\(digest)"
    failure.name = "\(failure.property)-\(digest)"
    saved.bug?.version = ProductVersion.text
    let header = ScenarioHeader.wrapToCommentWidth(
      "A run that 'nocturne hunt' found, before shrinking. " + remark)
    failure.scenario = header.map { "# \($0)\n" }.joined() + "\n" + saved.yaml
    return failure
  }
}

extension HuntReport.Violation {
  static let trap = Self(
    Symptom(property: HuntReport.trapProperty), explanation: "a node trapped")
}
