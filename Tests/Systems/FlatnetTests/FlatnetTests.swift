import NocturneDiagnostics
import FoundationEssentials
import NocturneKit
import NocturneOutcomes
import NocturnePBFT
import NocturneTestScale
import Testing

@testable import NocturneFlatnet

@Suite("MTOR FLATNET")
struct FlatnetTests {
  private static func load(
    _ text: String, _ overrides: [String: String] = [:], only name: String? = nil
  ) -> ScenarioFile {
    ScenarioFile.load(
      SourceText(name: "flatnet.yaml", text: text),
      overrides: overrides.map { CommandLineOverride(key: $0, value: $1) }, only: name,
      systems: [SystemEntry.flatnet.schema])
  }

  static func scenario(_ fields: String) throws -> Scenario {
    let file = Self.load("name: f\nsystem: flatnet\n" + fields)
    return try #require(file.cases.first, "\(file.diagnostics)").scenario
  }

  private func run(_ scenario: Scenario) throws -> RunRecord {
    try SystemEntry.flatnet.run(scenario, RunRequest(seed: 1, crypto: .ideal)).record
  }

  private func failures(_ scenario: Scenario) throws -> [String] {
    try run(scenario).properties.filter { ![.holds, .vacuous].contains($0.result.verdict) }
      .map(\.name)
  }

  static func mutantCases(_ overrides: [String: String], only name: String? = nil) throws
    -> [ScenarioCase]
  {
    let root = #filePath.split(separator: "/").dropLast(4).joined(separator: "/")
    let data = try Data(contentsOf: URL(filePath: "/\(root)/scenarios/flatnet/mtr-mutants.yaml"))
    return load(String(decoding: data, as: UTF8.self), overrides, only: name).cases
  }

  @Test("Every flaw and mutant has a case, and together they break every property")
  func mutantsBreakEverything() throws {
    let schema = SystemEntry.flatnet.schema
    #expect(Flatnet.propertyFile.diagnostics.isEmpty)
    let cases = try Self.mutantCases(["settle": "2"])
    #expect(cases.map(\.name).sorted() == (schema.operators + schema.mutants.map(\.name)).sorted())
    var broken: Set<String> = []
    for one in TestScale.sample(cases, quick: 7) {
      let failed = try failures(one.scenario)
      let named = schema.mutants.first { $0.name == one.name }?.breaks
      #expect(named.map(failed.contains) ?? !failed.isEmpty, "\(one.name)")
      broken.formUnion(failed)
    }
    // The simulator's own property has its mutant in SpoiltSignatureTests.
    let own = Set(schema.properties).subtracting(["SignaturesVerified"])
    let found = broken.filter { !$0.hasPrefix("Spec:") }
    #expect(found.isSubset(of: own) && found.count >= TestScale.count(own.count, quick: 5))
  }

  @Test("Without its flaw or mutant, each case breaks nothing")
  func repairedHolds() throws {
    let all = SystemEntry.flatnet.schema.properties.joined(separator: ", ")
    let cases = try Self.mutantCases([
      "mutant": "none", "variant": "repaired", "properties": "[\(all)]", "duration": "15 s",
    ])
    #expect(cases.count > 15)
    for one in TestScale.sample(cases, quick: 3) {
      #expect(try failures(one.scenario) == [], "\(one.name)")
    }
  }

  @Test("PBFT deletes no cut that the journals have not stored")
  func cutsOutlastCompaction() throws {
    let scenario = try Self.scenario(
      """
      n: 5
      f: 1
      parameters: {intents: 6, every: 20 ms, cut: 5 ms, window: 3, checkpoint: 1, retention: 1}
      links: {default: {delay: 30 ms}}
      stores: {log: {faults: [{kind: unavailable, from: 130 ms, until: 2 s}]}}
      partitions: [{from: 0 s, until: 2 s, sides: [nodes 0..3, node 4]}]
      crashes: [{node: all, at: 1900 ms, restart: 2 s}]
      liveness: {core: all, after: 2 s, within: 5 s}
      duration: 8 s
      properties: [M4t]
      """)
    #expect(try run(scenario).properties.map(\.result.verdict) == [.holds])
  }

  @Test("Only the target can read an intent's parameters")
  func confidentiality() throws {
    let crypto = CryptoProvider(mode: .ideal, seed: 1)
    let cluster = Flatnet.makeCluster(
      try Self.scenario("parameters: {targets: node 2, payload: 64 B}"), crypto)
    let keys = cluster.members.compactMap(\.key)
    var origin = cluster.members[0].node
    let effects = origin.effects(of: .timerFired(.peer(.issue)), with: crypto, key: keys[0])
    var sealed: [UInt8] = []
    for case .write(.peer(.journal(let record)), _, _) in effects {
      sealed = record.issued[0].body.sealed
    }
    let parameters = UInt32(1).canonicalBytes + repeatElement(0, count: 60)
    let opened = keys.dropFirst().map {
      crypto.open(sealed, with: $0, from: crypto.publicKey(of: keys[0]))
    }
    #expect(opened == [nil, parameters, nil])
    #expect(sealed.count == 104 && !sealed.contains(parameters.suffix(8)))
    #expect(try FlatnetNode(canonicalBytes: origin.canonicalBytes) == origin)
  }

  @Test("Neither a node's state nor its summary grows with the number of nodes")
  func sparseness() throws {
    let sizes = try TestScale.input([100, 400], quick: [100, 200]).map { size in
      let ring = try Self.scenario(
        "n: \(size)\nf: 1\ntopology: ring\nduration: 300 ms\nparameters: {origins: node 9, intents: 1}"
      )
      let node = Flatnet.makeCluster(ring, CryptoProvider(mode: .ideal, seed: 1)).members[9].node
      let summaries = try run(ring).measured.messages.byType.filter { $0.label == "SUMMARY" }
      return [node.canonicalBytes.count] + summaries.map { Int($0.bytes / $0.sent) }
    }
    #expect(sizes[0].count == 2 && sizes[0] == sizes[1])
  }

  @Test(
    "An impossible setting gets one diagnostic, at its line",
    arguments: [
      "parameters: {every: 0 ms}", "parameters: {payload: 4 B}", "parameters: {start: 61 s}",
      "parameters: {cut: 500 ms}", "parameters: {tunnelled: node 3}", "quorum: 5",
      "classes: {worker: {nodes: node 1, cores: 2}}",
      "parameters: {tunnelLifetime: 1 s}", "byzantine: [{nodes: node 5, behaviours: [badCut]}]",
      "liveness: {core: nodes 2..5, after: 1 s, within: 1 s}", "variant: {gossip: published}",
    ])
  func diagnostics(field: String) {
    let file = Self.load("name: f\nsystem: flatnet\nn: 6\nf: 1\n" + field)
    #expect(file.diagnostics.map(\.position.line) == [5])
  }
}
