import NocturneCatalog
import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneRegistration
import NocturneScenarios
import NocturneSimulation
import Testing

@testable import NocturneCommands
@testable import NocturneRunner

@Suite("Errors in schedules")
struct RunFailureTests {
  /// A case with a schedule whose second step stands in line 6, column 5.
  private func scheduled() throws -> ScenarioCase {
    let text = """
      name: steps
      system: nocturne
      let: {again: {client: client 0}}
      schedule:
        - client: client 0
        - $again
      """
    let file = ScenarioFile.load(
      SourceText(name: "steps.yaml", text: text), systems: Systems.all.schemas)
    return try #require(file.cases.first, "\(file.diagnostics.rendered)")
  }

  @Test(
    "An impossible step is reported at its position, with at most six pending inputs",
    arguments: [
      (0, "nothing is pending then"), (2, "pending then: a0; a1"),
      (6, "pending then: a0; a1; a2; a3; a4; a5"),
      (7, "pending then: a0; a1; a2; a3; a4; a5; and 1 more"),
      (40, "pending then: a0; a1; a2; a3; a4; a5; and at least 34 more"),
    ])
  func impossibleStep(count: Int, hint: String) throws {
    let error = ScheduleError(
      step: 1, reason: .inputNotPending, pending: (0..<count).map { "a\($0)" })
    let result = RunFailure.step(try scheduled(), path: "steps.yaml", error).writeDiagnostics(
      CapturedConsole())
    #expect(result.exit == .badInput)
    let diagnostic = try #require(result.diagnostics.first)
    #expect(diagnostic.file == "steps.yaml")
    #expect(diagnostic.position == SourcePosition(line: 6, column: 5))
    #expect(diagnostic.sourceLine == "  - $again")
    #expect(diagnostic.hint == hint)
  }

  @Test("A step in the past has its own message")
  func pastStep() throws {
    let error = ScheduleError(step: 1, reason: .timeInPast(now: Ticks(12_000)), pending: ["a0"])
    let result = RunFailure.step(try scheduled(), path: "steps.yaml", error).writeDiagnostics(
      CapturedConsole())
    let diagnostic = try #require(result.diagnostics.first)
    #expect(
      diagnostic.message
        == "step 2 of the schedule of case 'default' is earlier than 12.000 ms, when the step before it "
        + "happened")
    #expect(
      diagnostic.hint == "steps come in the order of time; leave out 'at' for the earliest instant")
  }
}
