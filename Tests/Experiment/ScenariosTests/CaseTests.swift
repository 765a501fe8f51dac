import NocturneCryptography
import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
@testable import NocturneScenarios
import NocturneTestScale
import Testing

@Suite("Cases, sweeps and overrides")
struct CaseTests {
  static let sweep = """
    name: sweep
    system: ledger
    let: {replicaDelay: 25 ms}
    links:
      replicas: {from: replicas, to: replicas, delay: $replicaDelay}
    sweep:
      n: [4, 7]
      replicaDelay: [0 ms, 13.3 ms]
    """

  @Test(
    "A case adds to the scenario's expectations, also through variables",
    arguments: ["$shared", "{Agreement: holds}"], ["$own", "{S1: holds}"])
  func expectationsInVariables(shared: String, own: String) {
    let file = ScenarioTests.load(
      """
      name: merged
      system: ledger
      let: {shared: {Agreement: holds}, own: {S1: holds}}
      expect: \(shared)
      cases: [{name: first, expect: \(own)}]
      """)
    #expect(file.cases.first?.scenario.expectations.map(\.subject) == ["Agreement", "S1"])
  }

  @Test("An empty list of verdicts is an error")
  func emptyVerdicts() {
    let file = ScenarioTests.load(Self.sweep + "\nexpect: {Agreement: []}")
    #expect(file.diagnostics.map(\.code) == ["missing-value"])
  }

  @Test("A sweep is a Cartesian product in which the last field varies fastest")
  func grid() {
    let file = ScenarioTests.load(Self.sweep)
    #expect(
      file.cases.map(\.name) == [
        "n=4,replicaDelay=0ms", "n=4,replicaDelay=13.3ms", "n=7,replicaDelay=0ms",
        "n=7,replicaDelay=13.3ms",
      ])
    #expect(file.cases[1].parameters == [Named("n", "4"), Named("replicaDelay", "13.3 ms")])
    #expect(file.cases[3].scenario.cluster.faults == 2, "f follows n where it is not given")
    let link = file.cases[3].scenario.linkProfile(from: NodeID(0), to: NodeID(1))
    #expect(link.delay == .constantDelay(Ticks(13_300)))
  }

  @Test("`--set` fixes a swept field to one value")
  func pinned() {
    let file = ScenarioTests.load(
      Self.sweep,
      [
        CommandLineOverride(key: "n", value: "10"),
        CommandLineOverride(key: "replicaDelay", value: "5 ms"),
      ])
    #expect(file.cases.map(\.name) == ["n=10,replicaDelay=5ms"])
    #expect(file.cases[0].scenario.cluster.replicas == 10)
    let whole = ScenarioTests.load(
      Self.sweep, [CommandLineOverride(key: "sweep", value: "{n: [4]}")])
    #expect(whole.cases.map(\.name) == ["n=4"], "the sweep itself is a field too")
  }

  @Test("Cases combine with the sweep, and the last `--set` wins")
  func order() {
    let text = """
      name: order
      system: ledger
      cores: 1
      cases:
        - {name: one, set: {cores: 2, clients.load.rate: 5/s}}
        - name: two
      sweep: {n: [4, 7]}
      """
    #expect(
      ScenarioTests.load(text).cases.map(\.name) == [
        "one,n=4", "one,n=7", "two,n=4", "two,n=7",
      ])
    #expect(ScenarioTests.load(text).cases.map(\.scenario.cores) == [2, 2, 1, 1])
    let set = [
      CommandLineOverride(key: "cores", value: "3"), CommandLineOverride(key: "cores", value: "4"),
    ]
    #expect(ScenarioTests.load(text, set).cases.map(\.scenario.cores) == [4, 4, 4, 4])
  }

  @Test("Neither a case's expectation nor a draw replaces a value from the command line")
  func lastWord() throws {
    let text = """
      name: last
      system: ledger
      draw: {clients: {oneOf: [{lanes: 2}]}}
      cases: [{name: one, expect: {S1: violated}}]
      """
    let set = [
      CommandLineOverride(key: "expect.S1", value: "holds"),
      CommandLineOverride(key: "clients.lanes", value: "3"),
    ]
    let one = try #require(ScenarioTests.load(text, set).cases.first)
    #expect(one.settings.contains(Named("expect.S1", "holds")))
    #expect(try one.samplingRandomFields(seed: 1).scenario.clientGroups[0].lanes == 3)
  }

  @Test("An override needs to be valid only for the selected case")
  func onlyOneCase() {
    let text = """
      name: only
      system: ledger
      n: 7
      pauses: [{node: replica 0, at: 1 s, until: 2 s}]
      cases:
        - {name: crash, set: {crashes: [{node: replica 6, at: 1 s}], pauses: []}}
        - name: quiet
      """
    func load(_ name: String?, _ key: String = "n", _ value: String = "4") -> ScenarioFile {
      ScenarioFile.load(
        SourceText(name: "only.yaml", text: text),
        overrides: [CommandLineOverride(key: key, value: value)],
        only: name, systems: SampleSystems.all)
    }
    #expect(load(nil).diagnostics.hasErrors, "there is no replica 6 to crash")
    #expect(load("crash").diagnostics.hasErrors)
    let quiet = load("quiet")
    #expect(quiet.diagnostics.rendered == "")
    #expect(quiet.cases.map(\.name) == ["quiet"])
    #expect(quiet.cases.first?.scenario.cluster.replicas == 4)
    #expect(quiet.caseNames == ["crash", "quiet"])
    #expect(load("unknown").diagnostics.hasErrors, "all are read where there is no such case")
    #expect(load(nil, "pauses.0.until", "3 s").diagnostics.hasErrors, "one case has no pause")
    #expect(load("quiet", "pauses.0.until", "3 s").diagnostics.rendered == "")
  }

  @Test("Overrides reach into names, lists and sections that the file does not have")
  func paths() throws {
    let text = """
      name: paths
      system: ledger
      crashes: [{node: replica 0, at: 1 s}]
      expect: {Agreement: holds}
      """
    let file = ScenarioTests.load(
      text,
      [
        CommandLineOverride(key: "crashes.0.at", value: "2 s"),
        CommandLineOverride(key: "links.default.delay", value: "{uniform: [1 ms, 2 ms]}"),
        CommandLineOverride(key: "expect.visible.p50", value: "7 ms"),
        CommandLineOverride(key: "costs.hash.3p", value: "0.25 us"),
        CommandLineOverride(key: "let.x", value: "9 ms"),
        CommandLineOverride(key: "stores.wal.delay", value: "$x"),
      ])
    let scenario = try #require(file.cases.first?.scenario, "\(file.diagnostics.rendered)")
    #expect(scenario[field: "crashes"][0].from == .seconds(2))
    #expect(scenario.costs.first { $0.name == "hash.3p" }?.value.nanoseconds == 250)
    #expect(scenario.links[0].delay?.description == "{uniform: [1 ms, 2 ms]}")
    #expect(scenario.expectations.map(\.subject) == ["Agreement", "visible.p50"])
    #expect(scenario.stores.first { $0.name == "wal" }?.value.delay.description == "9 ms")
  }

  @Test(
    "Settings given back as overrides make the same scenario",
    arguments: TestScale.sample(Array(4..<8), quick: 1))
  func settingsRoundTrip(index: Int) throws {
    let file = try ScenarioTests.everything()
    let one = try #require(file.cases.dropFirst(index).first)
    let lists = ["partitions", "crashes", "pauses", "byzantine", "schedule", "stores", "check"]
    // An override cannot extend a list, so the lists are copied from the file.
    let body = file.canonicalText
    let plain = one.settings.filter { setting in
      !lists.contains { setting.name == $0 || setting.name.hasPrefix($0 + ".") }
    }
    let overrides =
      plain.map { CommandLineOverride(key: $0.name, value: $0.value) } + [
        CommandLineOverride(key: "cases", value: "[]")
      ]
    let again = ScenarioFile.load(
      SourceText(name: "again.yaml", text: body), overrides: overrides,
      systems: SampleSystems.all)
    #expect(again.diagnostics.rendered == "")
    let twin = try #require(again.cases.first)
    let names = Set(plain.map(\.name))
    #expect(twin.settings.filter { names.contains($0.name) }.map(\.value) == plain.map(\.value))
  }

  @Test("The canonical text is a fixed point, and does not depend on spelling")
  func canonical() throws {
    let file = try ScenarioTests.everything()
    let again = ScenarioTests.load(file.canonicalText)
    #expect(again.canonicalText == file.canonicalText)
    #expect(again.cases.map(\.settings) == file.cases.map(\.settings))
    let one = ScenarioTests.load("name: x # comment\nsystem: 'counter'\nabout: \"a, b\"\n")
    let two = ScenarioTests.load("{name: x, system: counter,\n about: 'a, b'}")
    #expect(one.canonicalText == two.canonicalText)
    #expect(one.canonicalText == "{name: x, system: counter, about: \"a, b\"}")
    let three = ScenarioTests.load("name: y\nsystem: counter\nabout: a, b\n")
    #expect(one.canonicalText != three.canonicalText)
  }

  @Test("Many warnings do not drop any case")
  func manyWarnings() {
    let count = TestScale.count(300, quick: 110)
    let cases = (0..<count).map { "  - {name: c\($0), set: {check: {views: \($0 + 1)}}}\n" }
    let file = ScenarioTests.load("name: w\nsystem: counter\ncases:\n" + cases.joined())
    #expect(file.cases.count == count)
    #expect(file.diagnostics.count == 100)
    #expect(!file.diagnostics.hasErrors)
  }

  @Test("Warnings leave the cases usable")
  func warnings() {
    let file = ScenarioTests.load("name: w\nsystem: counter\ncheck: {commands: 1}\n")
    #expect(file.diagnostics.map(\.code) == ["not-yet-executable"])
    #expect(file.cases.count == 1)
  }
}
