import NocturneReporting
import NocturneKit
import NocturneDiagnostics
import NocturneOutcomes
import NocturneSimulation

/// Converts a path of the model checker into a scenario that the simulator replays.
///
/// Both engines follow the same rules, so a path that does not replay is an internal fault.
package struct CounterexampleExporter {
  let input: LoadedScenario
  let systems: Registry<SystemEntry>
  private var scenarioCase: ScenarioCase { input.cases[0] }

  package init(input: LoadedScenario, systems: Registry<SystemEntry>) {
    self.input = input
    self.systems = systems
  }

  /// A simulated run that has performed all steps of a path.
  private struct Replay {
    let scenario: Scenario
    let outcome: RunOutcome

    var verdicts: [Verdict] { outcome.record.properties.map(\.result.verdict) }

    func result(of property: String) -> MonitorResult? {
      outcome.record.properties.first { $0.name == property }?.result
    }
  }

  private var origin: String {
    ScenarioHeader.mark + input.reference
      + (input.hasSingleCase ? "" : ", case \(scenarioCase.name),")
  }

  /// Returns the scenario file for a counterexample.
  ///
  /// `command` is the search that found it. `isShortest` is true if no shorter path exists.
  package func scenarioYAML(_ script: ScriptedCounterexample, command: String, isShortest: Bool)
    throws(RunFailure) -> String
  {
    if !script.events.isEmpty { return try scenarioYAML(ofEvents: script, command: command) }
    let property = script.property
    // A run that is pending only in a part of the loop must end there, in a second round.
    let loop = script.steps[(script.loopStart ?? script.steps.count)...]
    let steps = Self.removingUnusedCopies(script.steps + loop)
    var replay = try firstReplay(Array(steps[..<script.steps.count]), checking: property)
    func showsFailure(_ replay: Replay) -> Bool {
      let verdict = replay.result(of: property)?.verdict
      return verdict == .violated || script.isLiveness && verdict == .presumablyViolated
    }
    let first = replay.outcome.performedSteps.map(\.step)
    for count in (0..<loop.count).dropFirst() where !showsFailure(replay) {
      let more = steps.suffix(loop.count).prefix(count)
      let longer = try? self.replay(first + more, replay.scenario)
      if let longer, showsFailure(longer) { replay = longer }
    }
    replay = withoutTimesIfPossible(replay)
    guard let result = replay.result(of: property), script.isLiveness || showsFailure(replay) else {
      throw failure("the simulated run does not violate \(property)")
    }
    let isShortest =
      isShortest && !script.isLiveness && scenarioCase.scenario.check?.prefix.isEmpty != false
    let header = [
      "\(origin) that "
        + (result.verdict == .violated ? "violates \(property):" : "leaves \(property) open:"),
      showsFailure(replay)
        ? (result.violation?.explanation ?? result.obligation ?? "it is pending at the end")
          .firstLine + "."
        : "only the infinite run violates it. For this finite part, 'run' says \(result.verdict.rawValue).",
      "It was found by a search of runs"
        + (isShortest ? ", in which none has fewer steps." : "; others may have fewer steps."),
    ]
    let events = replay.outcome.performedSteps.map(\.event)
    var remarks = [(result.violation?.step, "Here \(property) is violated:")]
    if !loop.isEmpty {
      remarks.append((events[first.count - loop.count], "The steps from here on repeat for ever:"))
      remarks.append((events.dropFirst(first.count).first, "The second round begins:"))
    }
    return try fileText(
      of: replay, header: ScenarioHeader.formatComment(header, origin: command), remarks: remarks,
      ending: script.isLiveness && loop.isEmpty ? "Nothing more has to happen:" : nil,
      expecting: property)
  }

  /// Returns a file in which the whole ledger gets the events in this order, and tests that it
  /// fails. The file expects nothing, so it passes after a fix.
  private func scenarioYAML(ofEvents script: ScriptedCounterexample, command: String)
    throws(RunFailure) -> String
  {
    var saved = scenarioCase.scenario.submitting(script.events)
    saved.prepareForSaving(name: [saved.name, script.property], seed: CheckOutcome.seed)
    // The later events are missing, so other properties could wait for them in vain.
    saved.chosenProperties = [script.property]
    saved.asksForCoverage = false
    let header = ["\(origin) with its events in an order that violates \(script.property)."]
    let text = ScenarioHeader.formatComment(header, origin: command) + saved.yaml
    let result = try simulate(parse(text), nil).record.properties.first {
      $0.name == script.property
    }?.result
    guard result?.verdict == (script.isLiveness ? .presumablyViolated : .violated) else {
      throw failure("the whole ledger does not violate \(script.property)")
    }
    return text
  }

  /// Returns the scenario file for a path from `--explore`, which violates these properties.
  package func scenarioYAML(walked steps: [Schedule.Step], violating: [String], command: String)
    throws(RunFailure) -> String
  {
    let replay = withoutTimesIfPossible(
      try firstReplay(Self.removingUnusedCopies(steps), checking: nil))
    for name in violating where replay.result(of: name).map({ $0.verdict != .violated }) == true {
      throw failure("the simulated run does not violate \(name)")
    }
    let header = ["\(origin) that somebody walked through, step by step."]
    return try fileText(of: replay, header: ScenarioHeader.formatComment(header, origin: command))
  }

  /// Keeps a copy of a message only if a later step delivers that message.
  private static func removingUnusedCopies(_ steps: [Schedule.Step]) -> [Schedule.Step] {
    var result = steps
    for (index, step) in steps.enumerated() where step.keepsCopy {
      result[index].keepsCopy = steps[(index + 1)...].contains {
        $0.action == step.action && $0.inputKey == step.inputKey
      }
    }
    return result
  }

  // MARK: Replaying

  /// Replays a path in a scenario without faults.
  ///
  /// - Parameter property: The only property to check; nil for all.
  private func firstReplay(_ steps: [Schedule.Step], checking property: String?) throws(RunFailure)
    -> Replay
  {
    var whole = scenarioCase.scenario
    whole.prepareForReplay(of: steps, schema: system.schema)
    let caseName = input.hasSingleCase ? nil : scenarioCase.name
    whole.prepareForSaving(
      name: [whole.name, caseName, property ?? "walked"], seed: CheckOutcome.seed)
    var narrowed = whole
    if let property { narrowed.chosenProperties = [property] }
    // A system may configure its nodes for the list of properties, and for the scenario's crashes.
    // So those may have to stay. And a client that never restarts can simply take no step.
    let scenarios = [narrowed, whole].flatMap { scenario in
      var bare = scenario
      bare.faults.removeAll { $0.effect == .crash }
      return [bare, scenario]
    }
    let needed = steps.filter { step in
      guard case .crash(let node) = step.action else { return true }
      return !scenarioCase.scenario.clientNodes.contains(node)
        || steps.contains { $0.action == .restart(node) }
    }
    do { return try replay(steps, reload(scenarios[0], steps)) } catch {
      for path in needed.count == steps.count ? [steps] : [needed, steps] {
        for edited in scenarios {
          if let replay = try? replay(path, reload(edited, path)) { return replay }
        }
      }
      throw error
    }
  }

  private var system: SystemEntry {
    // `--spec` is left out, because `run` on the saved file will not have it.
    let entry =
      systems[named: scenarioCase.scenario.system] ?? input.system(of: scenarioCase.scenario)
    return entry.variant(for: scenarioCase.scenario)
  }

  /// Validates a scenario with only the `crash` steps. A system reads no others of a schedule.
  private func reload(_ edited: Scenario, _ steps: [Schedule.Step]) throws(RunFailure) -> Scenario {
    var scenario = edited
    var crashes = [Schedule.Step]()
    for case .crash(let node) in steps.map(\.action) where node.index < edited.nodeCount {
      crashes.append(Schedule.Step(.crash(node)))
    }
    scenario.setSchedule(crashes)
    do { return try scenario.reloaded() } catch {
      throw failure("its scenario is invalid: \(error.message)")
    }
  }

  private func parse(_ text: String) throws(RunFailure) -> Scenario {
    let file = ScenarioFile.load(SourceText(name: "saved", text: text), systems: systems.schemas)
    if file.cases.count == 1 { return file.cases[0].scenario }
    let error = file.diagnostics.first { $0.severity == .error }
    throw failure("its scenario is invalid: \(error?.message ?? "it has several cases")")
  }

  /// Runs steps that name their inputs by content. The result names them by position, as files do.
  private func replay(_ steps: [Schedule.Step], _ scenario: Scenario) throws(RunFailure) -> Replay {
    var schedule = Schedule(steps)
    schedule.isLenient = true
    let outcome = try simulate(scenario, schedule)
    let performed = outcome.performedSteps.map(\.step)
    for (index, step) in steps.enumerated() {
      guard var done = performed.dropFirst(index).first else {
        throw failure("the simulator cannot take step \(index + 1)")
      }
      if step.inputKey == nil { done.inputKey = nil }
      if done.action.selectingPendingInput(nth: 1) == step.action.selectingPendingInput(nth: 1) {
        done.action = step.action
      }
      if done != step { throw failure("the simulator cannot take step \(index + 1)") }
    }
    return Replay(scenario: scenario, outcome: outcome)
  }

  private func withoutTimesIfPossible(_ timed: Replay) -> Replay {
    let steps = timed.outcome.performedSteps.map(\.step.withoutTime)
    guard let untimed = try? replay(steps, timed.scenario),
      untimed.verdicts == timed.verdicts
    else { return timed }
    return untimed
  }

  /// - Parameter schedule: Nil for the scenario's own schedule.
  private func simulate(_ scenario: Scenario, _ schedule: Schedule?) throws(RunFailure)
    -> RunOutcome
  {
    var request = RunRequest(seed: CheckOutcome.seed, crypto: .ideal, captured: 1..<UInt64.max)
    request.schedule = schedule
    // The steps are those of a search, which has met no trap.
    switch Executor(system, subject: "a counterexample").attempt(scenario, request) {
    case .success(let outcome): return outcome
    case .failure(.schedule(let error)): throw failure("step \(error.step + 1) \(error.reason)")
    case .failure(.child(let failure)): throw .trap(failure)
    case .failure(.trap), .failure(.stopped): throw failure("a node traps")
    }
  }

  // MARK: Writing

  /// Formats a replay, and tests that the text gives the same run.
  ///
  /// - Parameter remarks: The comments above the steps, by event number.
  /// - Parameter ending: The comment after the last step.
  private func fileText(
    of replay: Replay, header: String, remarks: [(event: UInt64?, text: String)] = [],
    ending: String? = nil, expecting property: String? = nil
  ) throws(RunFailure) -> String {
    let outcome = replay.outcome
    let schedule = ScheduleFormatter(
      scenario: replay.scenario, stores: outcome.stores, events: outcome.captured
    ).formatSchedule(
      outcome.performedSteps.filter { !$0.step.isFirstStart || !$0.step.choices.isEmpty }
    ) { event in
      remarks.filter { $0.event == event }.map(\.text)
    }
    let expected = outcome.record.properties
      .filter { $0.name == property || !VerdictExpectation.implicit.isMet(by: $0.result) }
      .map { "\($0.name): \($0.result.verdict.rawValue)" }
    var unscripted = replay.scenario
    unscripted.setSchedule(nil)
    let text =
      header + unscripted.yaml + "\n" + schedule + (ending.map { "  # \($0)\n" } ?? "")
      + "  - then: stop\n"
      + (expected.isEmpty ? "" : "\nexpect: {\(expected.joined(separator: ", "))}\n")
    guard try simulate(parse(text), nil).record.traceDigest == outcome.record.traceDigest else {
      throw failure("its file gives another run")
    }
    return text
  }

  private func failure(_ reason: String) -> RunFailure {
    .internalFault(
      .checkArgumentError(
        [input.reference], CheckDiagnostic.engineFailure, "the path was not saved: \(reason)",
        hint: "this is a bug in Nocturne, unless the nodes are not deterministic; please report it"
      ))
  }
}

extension Scenario {
  /// Removes all that could stop a path of the model checker, or make it differ, except `crashes:`.
  ///
  /// Delays stay, because nodes may be configured by them, and a step's time overrides them.
  fileprivate mutating func prepareForReplay(of steps: [Schedule.Step], schema: SystemSchema) {
    let defaults = defaults
    classes = []
    costs = defaults.costs
    cores = 1
    limits = defaults.limits
    warmup = .zero
    removeLinkFaults()
    faults.removeAll { !["crashes", "byzantine"].contains($0.field) }
    fixCore(without: [])
    if let phase = liveness, phase.after ?? .zero <= steps.compactMap(\.at).max() ?? .zero {
      liveness = nil
      // `delta` needs one of `liveness` and `gst`.
      if delta != defaults.delta { chosenGST = gst }
    }
    for (group, path) in zip(clientGroups, clientGroupPaths) where group.load.model == .open {
      self[keyPath: path].load.drainTime = nil
      let most = group.nodes.map { node in steps.count { $0.action == .client(node: node) } }.max()
      if let most, most > group.load.commands ?? .max { self[keyPath: path].load.commands = most }
    }
    // Injected messages have the signatures of the search.
    if schema.usesCryptography { chosenCrypto = .ideal }
    if let nodes = check?.byzantine.nodes, !nodes.isEmpty {
      // They send only the injected messages. Every system has `twins`, and no step names a copy.
      let behaviour = schema.behaviours.first { $0.name == "silent" } ?? .init("twins")
      faults.removeAll { $0.field == "byzantine" }
      add(Fault(.byzantine([.init(behaviour, in: self)]), of: nodes))
    }
    removeCheck(keepsAdversary: Schedule(steps).injectsMessages)
  }
}

extension Schedule.Step {
  var withoutTime: Self {
    var step = self
    step.at = nil
    return step
  }
}
