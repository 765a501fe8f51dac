import NocturneDiagnostics
import NocturneLedger
import NocturneRegistration
import NocturneScenarios
import Testing

@Suite("Settings of teleports, subscribers and reads")
struct ReadSettingsTests {
  @Test(
    "A setting that has no effect, or cannot work, is refused",
    arguments: [
      ("virtualNodes: 4", "virtualNodes"), ("teleportEvery: 2", "teleportEvery"),
      ("handover: true", "handover"), ("joinAfter: 1 s", "joinAfter"), ("poll: 1 s", "poll"),
      ("subscribers: 1, handover: true, poll: 0 s", "poll"), ("trust: proof", "trust"),
      ("queryWait: 1 s", "queryWait"), ("reads: 1, openEvery: 1", "openEvery"),
      ("reads: 1, retention: 1", "retention"), ("reads: 1, keys: 257", "keys"),
    ])
  func refused(parameters: String, name: String) {
    let text = "{name: reads, system: nocturne, duration: 1 s, parameters: {\(parameters)}}"
    let file = ScenarioFile.load(
      SourceText(name: "reads.yaml", bytes: Array(text.utf8)),
      systems: [SystemEntry.nocturne.schema])
    #expect(file.diagnostics.map { $0.message.hasPrefix("'\(name)'") } == [true])
  }
}
