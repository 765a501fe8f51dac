import Cryptography
import Determinism
package import Faults
import Host
import Outcomes
package import Registration
package import Scenarios
import Simulation
import TemporalLogic

/// A path that a search has found, as a scenario that a simulation replays.
package struct CheckedScenario {
  let input: RunInput
  let one: ScenarioCase
  let systems: [SystemEntry]

  package init(input: RunInput, one: ScenarioCase, systems: [SystemEntry]) {
    (self.input, self.one, self.systems) = (input, one, systems)
  }

  /// So many seeds are tried for the choices that nodes make on the path.
  package static let maxSeeds: UInt64 = 1_000

  /// The scenario file of a path that violates a property; nil if no seed repeats the path.
  ///
  /// - Parameters:
  ///   - script: The path.
  ///   - command: The search that found it.
  ///   - isShortest: Whether that looked for the fewest steps.
  package func text(_ script: CheckedScript, command: String, isShortest: Bool) -> String? {
    first(of: script.steps) { seed, crypto, document in
      var trial = ShrinkTrial(
        systems: systems, seed: seed, crypto: crypto, property: script.property,
        verdict: script.isOpen ? .presumablyViolated : .violated, budget: .max
      ) {}
      trial.isOver = script.isOpen
      var found: FailingRun?
      for form in Self.forms(of: script.steps) where found == nil {
        found = trial.run(document, form)
      }
      guard let run = found else { return nil }
      let scenario = ShrunkScenario(
        source: .init(
          reference: input.reference, caseName: input.isSingle ? nil : one.name, replay: command,
          isChecked: true, isShortest: isShortest && !script.isOpen),
        property: script.property, seed: seed, before: run.size, run: run, system: input.system,
        isCut: false, events: trial.events(of: run))
      return scenario.text
    }
  }

  /// The scenario file of a path that somebody has walked, whatever it shows; nil if no seed repeats the path.
  ///
  /// - Parameters:
  ///   - steps: The path.
  ///   - violated: Which properties it violates.
  ///   - judged: The properties of which that is known.
  ///   - command: How the walk began.
  package func text(
    walked steps: [Schedule.Step], violating violated: [String], of judged: [String],
    command: String
  ) -> String? {
    first(of: steps) { seed, crypto, document in
      guard let scenario = ShrinkTrial.read(document, systems)?.scenario else { return nil }
      for steps in Self.forms(of: steps) {
        var request = RunRequest(
          seed: seed, crypto: crypto ?? scenario.crypto, captured: 1..<UInt64(steps.count + 1_000))
        request.schedule = Schedule(steps)
        guard let outcome = try? input.system.run(scenario, request) else { continue }
        let shown = outcome.record.properties.filter { $0.judgement.verdict == .violated }
        // Where nodes choose otherwise, the same steps are another run.
        guard Set(shown.map(\.name)).intersection(judged) == Set(violated) else { continue }
        return walked(document, scenario, outcome, seed: seed, command: command)
      }
      return nil
    }
  }

  private func walked(
    _ document: ScenarioDocument, _ scenario: Scenario, _ outcome: RunOutcome, seed: UInt64,
    command: String
  ) -> String {
    let caseName = input.isSingle ? nil : one.name
    var document = document
    document.tidy(name: [scenario.name, caseName, "walked"], seed: seed)
    let comments = ScriptComments.text(
      [
        ScriptComments.mark + input.reference + (caseName.map { ", case \($0)," } ?? "")
          + " that somebody walked through, step by step; the choices of nodes are those of seed \(seed)."
      ], origin: command)
    let schedule = ScheduleText(
      scenario: scenario, system: input.system, stores: outcome.stores, events: outcome.captured)
    // Of the others nothing need be said for the run to be as expected.
    let shown = outcome.record.properties.filter {
      !VerdictExpectation.unsaid.isMet(by: $0.judgement)
    }
    let expected = shown.map { "\($0.name): \($0.judgement.verdict.rawValue)" }
    return comments + document.yaml + "\n" + schedule.text(outcome.performed) + "  - then: stop\n"
      + (expected.isEmpty ? "" : "\nexpect: {\(expected.joined(separator: ", "))}\n")
  }

  /// The path in the ways in which a simulation may repeat it, the plainest first: with every message arriving once, as mostly
  /// is enough, though its copy stays in flight. What is broken, and what Byzantine nodes vote for, may depend on the time of the search,
  /// in which none passes: then everything has to happen at once.
  private static func forms(of steps: [Schedule.Step]) -> [[Schedule.Step]] {
    let timed = [steps.map { $0.with { $0.keeps = false } }, steps]
    return timed + timed.map { steps in steps.map { $0.with { $0.at = .zero } } }
  }

  /// What is made of the first seed of which something can be made, for the choices that nodes make on a path.
  private func first(
    of steps: [Schedule.Step],
    _ make: (_ seed: UInt64, _ crypto: CryptoMode?, ScenarioDocument) -> String?
  ) -> String? {
    var trials = ([one.scenario.seeds.first] + (1...Self.maxSeeds)).map {
      (seed: $0, crypto: input.crypto)
    }
    // What Byzantine nodes send may hold signatures of others, as the search has seen them.
    if Schedule(steps).says || steps.contains(where: { $0.mark != nil }) {
      trials.insert((CheckOutcome.seed, .ideal), at: 1)
    }
    for (seed, crypto) in trials where !Interrupt.isRequested {
      // What is drawn differs from seed to seed, and so does what the document says.
      guard let document = try? one.drawn(by: seed, listsSettings: true).document else { continue }
      var scripted = scripted(document)
      if let crypto { scripted.set("crypto", crypto.rawValue) }
      if let text = make(seed, crypto, scripted) { return text }
    }
    return nil
  }

  /// What the scenario says, but for what decides nothing of a scripted run. Byzantine nodes that say what they construct are silent
  /// there but for what the steps say.
  private func scripted(_ document: ScenarioDocument) -> ScenarioDocument {
    var document = document
    for field in ["expect", "check", "canary", "draw", "schedule"] { document.remove(field) }
    // A search has no send queues that a crash could empty.
    for field in ["bandwidth", "regions.bandwidth"]
      + document.keys("links").map({ "links.\($0).bandwidth" })
    {
      document.remove(field)
    }
    let liars = one.scenario.check?.byzantine.nodes ?? NodeSet()
    if !liars.isEmpty {
      let names = liars.map(one.scenario.name).joined(separator: ", ")
      document.set("byzantine", "[{nodes: [\(names)], behaviours: [silent]}]")
      if liars.count > one.scenario.cluster.faults, !one.scenario.cluster.isUnsafe {
        document.set("unsafe", "true")
      }
    }
    return document
  }
}

extension Schedule.Step {
  /// The same step with something changed.
  fileprivate func with(_ change: (inout Schedule.Step) -> Void) -> Schedule.Step {
    var step = self
    change(&step)
    return step
  }
}
