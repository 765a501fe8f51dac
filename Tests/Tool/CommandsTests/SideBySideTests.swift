import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("Cases that differ in their system")
struct SideBySideTests {
  private static let scenario = """
    name: pair
    system: replicated-counter
    links: {default: {delay: 10 ms}}
    stores: {wal: {delay: 1 ms}}
    parameters: {askAll: true}
    clients: {load: {commands: \(TestScale.count(30, quick: 20))}}
    crypto: ideal
    cases:
      - {name: first}
      - {name: second, set: {system: tendermint}}

    """

  @Test("Each case runs its own system, and the page puts them side by side")
  func page() throws {
    let folder = try TemporaryFolder()
    let file = try folder.file("pair.yaml", Self.scenario)
    let page = folder.path + "/page.html"
    let answer = nocturne(["run", file, "--out", folder.path, "--json"])
    #expect(answer.output.contains(#""first","parameters":{"system":"replicated-counter"}"#))
    #expect(answer.output.contains(#""second","parameters":{"system":"tendermint"}"#))
    _ = nocturne(["report", folder.path, "--out", page])
    // Both need five hops and three writes. PBFT also writes its ledger, for 100 ms.
    #expect(
      try fileText(page).contains(
        "<td>median latency in ms</td><td class='right'>153.0</td><td class='right'>53.0</td>"))
    #expect(nocturne(["replay", file, "--case", "second", "--json"]).output.contains("PREVOTE"))
  }

}
