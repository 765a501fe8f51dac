import NocturneCatalog
import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneRegistration
import NocturneReporting
import NocturneScenarios
import NocturneTestScale
import Testing

@testable import NocturneRunner

@Suite("Shrinking rounds and triggers")
struct ShrinkRoundTests {
  private let runner = ScenarioRunner(systems: Systems.all)

  private func load(_ yaml: String) throws -> ScenarioCase {
    let file = ScenarioFile.load(SourceText(name: "a", text: yaml), systems: Systems.all.schemas)
    #expect(file.diagnostics.isEmpty, "\(file.diagnostics.rendered)")
    return try #require(file.cases.first)
  }

  private static let faulty = """
    name: faulty
    system: hotstuff
    rounds:
      - {round: 1, leader: replica 1}
      - {round: 2, leader: replica 2, messages: VOTE, sides: [replicas 0..1, replicas 2..3]}
      - {round: 3, sides: [replica 0, replicas 1..3]}
    triggers: [{message: VOTE, nth: 2..5, fault: pause, for: 1 ms}]
    """

  @Test("Triggers and partitions count as faults, and leaders do not")
  func faults() throws {
    #expect(try load(Self.faulty).scenario.faultCount == 3)
  }

  @Test(
    "Each rule, trigger and optional field can be removed",
    arguments: [
      "{round: 2, leader: replica 2}",
      "{round: 2, sides: [replicas 0..1, replicas 2..3], messages: VOTE}",
      "{round: 2, leader: replica 2, sides: [replicas 0..1, replicas 2..3]}",
      "replicas 1..3]}\nEND", "nth: 2..3,", "nth: 4..5,",
      "{message: VOTE, fault: pause, for: 1 ms}", "nth: 2..5, fault: pause}",
    ])
  func edits(text: String) throws {
    let (original, texts) = try Self.edited.get()
    #expect(!original.contains(text) && texts.contains { $0.contains(text) })
  }

  /// The text of `faulty`, and its text after each edit.
  private static let edited = Result<(String, [String]), any Error> {
    let original = try Self().load(faulty).scenario
    let edits = ScenarioSimplifications(original, property: "Agreement", lacksProgress: false)
    let texts = edits.all.map { edit in
      var edited = original
      edit(&edited)
      return edited.yaml + "END"
    }
    return (original.yaml + "END", texts)
  }

  @Test("A schedule replaces the trigger and the partitions", .needsFullScale)
  func schedule() throws {
    let result = try runner.shrink("hotstuff-attacks", case: "forgetsLock", seed: 1)
    let scenario = try load(result.scenario).scenario
    #expect(scenario.faultPlan.triggers.isEmpty && scenario.faultPlan.rounds.isEmpty)
    for text in ["- crash: replica 2\n", "# at twin 0\n", "\nclients: {count: 0}\n"] {
      #expect(result.scenario.contains(text), "\(text)")
    }
    #expect(!result.scenario.contains("formulas"))
    #expect(result.summary.after.steps < result.summary.before.steps)
    let folder = try TemporaryFolder()
    try runner.run(folder.file("small.yaml", result.scenario))
  }
}
