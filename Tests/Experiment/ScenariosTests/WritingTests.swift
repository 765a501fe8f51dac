import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import NocturneTestScale
import Testing

@testable import NocturneScenarios

@Suite("Writing and editing scenarios")
struct WritingTests {
  private static let text = """
    name: d
    system: ledger
    let: {far: 30 ms}
    n: 7
    links: {default: {delay: $far, loss: 1 %}}
    crashes: [{node: replica 0, at: 1 s}, {node: replica 1, at: 2 s}]
    cases:
      - {name: a, set: {n: 4, "links.default.loss": 2 %}}
      - {name: b}
    """

  private static var scenario: Scenario { ScenarioTests.load(text).cases[0].scenario }

  @Test("A written file has the overrides and the variables in their places, and no default")
  func words() {
    var scenario = Self.scenario
    scenario.removeExpectationsAndDraws()
    #expect(
      scenario.yaml == """
        name: d
        system: ledger
        n: 4
        links: {default: {delay: 30 ms, loss: 2 %}}
        crashes: [{node: replica 0, at: 1 s}, {node: replica 1, at: 2 s}]

        """)
  }

  @Test("A written scenario loads as the same value", arguments: Golden.names(in: "Valid"))
  func roundTrip(name: String) throws {
    let text = String(decoding: try Golden.bytes(of: "Valid/\(name).yaml"), as: UTF8.self)
    for one in TestScale.sample(ScenarioTests.load(text).cases, quick: 2) {
      // No field of the written file uses a variable, so none can be drawn.
      var scenario = one.scenario
      scenario.draw.removeAll { rule in one.scenario.variables.contains { $0.name == rule.name } }
      let again = ScenarioTests.load(scenario.yaml)
      let isSame = again.cases.map(\.scenario) == [scenario]
      #expect(isSame, "\(one.name) \(again.diagnostics.rendered)")
    }
  }

  @Test("A link rule is one fault for each effect, and keeps its place among the others")
  func linkRules() throws {
    let text = """
      name: d
      system: ledger
      n: 4
      links:
        storm: {loss: 1 %, duplicate: 50 %, until: 1 s}
        spared: {to: replica 0, loss: 0 %}
        jam: {to: replica 1, delay: 9 ms, until: 2 s, hold: true}

      """
    var scenario = try #require(ScenarioTests.load(text).cases.first).scenario
    #expect(scenario.faults.map(\.name) == ["storm", "storm", "jam"] && scenario.yaml == text)
    scenario.faults.remove(at: 1)
    scenario = try scenario.validated()
    let links = [0, 2].map { scenario.linkProfile(from: NodeID(3), to: NodeID($0)) }
    #expect(links.map(\.loss) == [.never, Probability(percent: 1)])
    #expect(links.map(\.duplicate) == [.never, .never])
    scenario.faults = []
    let rest = "{spared: {to: replica 0, loss: 0 %}, jam: {to: replica 1, delay: 9 ms, until: 2 s}}"
    #expect(scenario.yaml.hasSuffix("links: \(rest)\n"))
  }

  @Test("The order of the fields does not matter")
  func order() throws {
    let lines = [
      "name: o", "system: ledger", "n: 7", "clients: {groups: {readers: {count: 2}}}",
      "parameters: {observers: 1, watched: client 1}",
      "pauses: [{node: observer 0, at: 1 s, until: 2 s}]",
      "byzantine: [{nodes: replica 6, behaviours: [twins]}]",
      "rounds: [{round: 1, sides: [twin 6, replicas]}]", "expect: {readers.p50: 1 ms, slots: n}",
    ]
    let files = [lines, lines.reversed()].map { ScenarioTests.load($0.joined(separator: "\n")) }
    #expect(files.map(\.diagnostics.rendered) == ["", ""])
    let isSame = try #require(files[0].cases.first).scenario == files[1].cases.first?.scenario
    #expect(isSame)
  }

  @Test("An edited scenario is refused for the same reasons as a file")
  func validation() throws {
    let edits: [(String, (inout Scenario) -> Void)] = [
      ("'restart' (1 s) is not after 'at' (1 s)", { $0.faults[0].until = .seconds(1) }),
      ("a quorum of 5 votes cannot be had from 4 replicas", { $0.chosenQuorum = 5 }),
      (
        "replica 0 already on another side",
        { $0.add(Fault(.partition(.init(from: [NodeSet(0..<2)])), of: NodeSet(0..<1))) }
      ),
      (
        "a checkpoint every 7 slots does not divide the window of 64",
        { $0.parameters.set("checkpoint", to: .count(7)) }
      ),
    ]
    for (message, edit) in edits {
      var edited = Self.scenario
      edit(&edited)
      #expect(ScenarioTests.load(edited.yaml).diagnostics.map(\.message) == [message])
      let fast = #expect(throws: InvalidScenario.self) { try edited.validated() }
      let saved = #expect(throws: InvalidScenario.self) { try edited.reloaded() }
      #expect(fast?.message == message && saved?.message == message)
    }
  }

  @Test("After a change of size, the nodes keep their names")
  func resizing() throws {
    var edited = Self.scenario
    edited.add(Fault(.pause(), of: edited.clientNodes, until: .seconds(1)))
    edited.cluster.replicas = 2
    #expect(throws: InvalidScenario.self) { try edited.validated() }
    #expect(try edited.reloaded()[field: "pauses"][0].nodes == [NodeID(2)])
    edited.cluster.replicas = 1
    #expect(throws: InvalidScenario.self) { try edited.reloaded() }
  }
}
