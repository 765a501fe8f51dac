import NocturneDiagnostics
import NocturneLedger
import NocturneRegistration
import NocturneScenarios
import Testing

@Suite("Settings that the ledger would ignore")
struct LedgerRefusalTests {
  private func messages(_ fields: String) -> [String] {
    let text = "{name: refusal, system: nocturne, duration: 1 s, \(fields)}"
    let file = ScenarioFile.load(
      SourceText(name: "refusal.yaml", bytes: Array(text.utf8)),
      systems: [SystemEntry.nocturne.schema])
    return file.diagnostics.map { $0.message }
  }

  @Test(
    "A counter, store or cost needs its part",
    arguments: [
      ("expect: {counters.lag-alarms: 0}", "coherence: true"),
      ("expect: {counters.quarantines: 0}", "governors: 1"),
      ("expect: {counters.discarded-logs: 0}", "modes: true"),
      ("stores: {views: {delay: 1 s}}", "reads: 1"), ("costs: {work.cache: 1 s}", "reads: 1"),
      ("stores: {epochs: {faults: [{kind: unavailable}]}}", "governors: 1"),
    ])
  func needsPart(setting: String, part: String) {
    #expect(messages(setting).map { $0.contains("has no effect without") } == [true])
    #expect(messages("\(setting), parameters: {\(part)}").isEmpty)
  }

  @Test(
    "A check cannot claim messages that its adversary never forges",
    arguments: [
      ("types: [HALTPROOF]", true), ("types: [COMMIT, ANSWER]", true), ("types: []", true),
      ("types: [COMMIT]", false), ("perTypeViewSlot: 0", false),
    ])
  func adversary(closure: String, isRefused: Bool) {
    let found = messages(
      "parameters: {governors: 1}, check: {byzantine: {nodes: replica 3, closure: {\(closure)}}}")
    #expect(found.map { $0.hasPrefix("the adversary") } == (isRefused ? [true] : []))
  }
}
