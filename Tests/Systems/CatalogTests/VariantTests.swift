import NocturneCatalog
import NocturneCryptography
import NocturneDiagnostics
import NocturneOutcomes
import NocturneRegistration
import NocturneScenarios
import Testing

@Suite("Variants with nodes of their own")
struct VariantTests {
  static func load(_ lines: String) -> ScenarioFile {
    let head = "name: v\nsystem: nocturne\ncrypto: ideal\n"
    return ScenarioFile.load(
      SourceText(name: "v.yaml", text: head + lines), systems: Systems.all.schemas)
  }

  @Test(
    "Each way to write the variant selects its schema and its nodes",
    arguments: [
      ("", "PREPREPARE"), ("variant: repaired", "PREPREPARE"), ("variant: published", "RECEIPT"),
      ("variant: {default: published}", "RECEIPT"), ("let: {v: crdt}\nvariant: $v", "UPDATE"),
      ("cases: [{name: a, set: {variant: central, n: 1}}]", "REPLY"),
    ])
  func selection(lines: String, message: String) throws {
    let scenario = try #require(Self.load("duration: 1 s\n" + lines).cases.first).scenario
    let entry = Systems.all[0].variant(for: scenario)
    #expect(entry.schema.messages.contains(message))
    let request = RunRequest(seed: 1, crypto: .ideal, captured: 1..<3)
    let record = try Systems.all[0].run(scenario, request).record
    #expect(record.properties.map(\.name) == scenario.properties)
    #expect(!record.properties.isEmpty)
  }

  @Test(
    "A setting of another variant is refused, and the hint names that variant",
    arguments: [
      ("variant: published\nparameters: {window: 8}", "repaired"),
      ("variant: published\nstores: {wal: {delay: 1 ms}}", "repaired"),
      ("variant: published\nmutant: skipWAL", "repaired"),
      ("variant: published\nexpect: {Agreement: holds}", "repaired"),
      ("variant: published\nbyzantine: [{nodes: 0, behaviours: [doubleCommit]}]", "repaired"),
      ("variant: crdt\nproperties: [Durability]", "repaired, published"),
      ("parameters: {epsilon: 3}", "published"),
      ("mutant: neverFinalises", "published"),
    ])
  func foreignSetting(lines: String, owners: String) throws {
    let file = Self.load(lines)
    let diagnostic = try #require(file.diagnostics.first)
    #expect(file.cases.isEmpty && diagnostic.message.hasPrefix("the variant '"))
    #expect(diagnostic.hint?.hasPrefix("it belongs to: \(owners);") == true)
  }

  @Test(
    "A setting that the variant cannot use is refused",
    arguments: [
      ("variant: mended", "unknown-word"), ("variant: [published]", "wrong-shape"),
      ("variant: {default: crdt, xavier: published}", "unknown-operator"),
      ("variant: central", "system-check"),
      ("variant: published\nquorum: 3", "no-effect"),
      ("variant: published\nclients: {lanes: 2}", "no-effect"),
      ("variant: published\nparameters: {lock: 1 ms}", "system-check"),
      ("variant: published\nparameters: {magneto: 0 s, epsilon: 1}", "system-check"),
      ("variant: published\nparameters: {retry: 0 s}", "system-check"),
      ("variant: published\nparameters: {teleporters: 2}", "system-check"),
      ("variant: published\ncrashes: [{node: client 0, at: 1 s, restart: 2 s}]", "system-check"),
    ])
  func refusal(lines: String, code: String) {
    #expect(Self.load(lines).diagnostics.map(\.code) == [code])
  }
}
