import Testing

@testable import NocturneBenchmarks
@testable import NocturneCommands
@testable import NocturneHost

@Suite("No setting or failure is dropped silently")
struct CheckOmissionTests {
  private static let counter = """
    system: replicated-counter
    clients: {mix: {increment: 1}, load: {model: closed, commands: 2}}
    formulas: {NoTwo: "G !accepted(result: 2)"}

    """

  private func check(_ text: String, _ words: String..., base: String = counter) throws -> Answer {
    let folder = try TemporaryFolder()
    return nocturne(["check", try folder.file("t.yaml", "name: t\nn: 1\n" + base + text)] + words)
  }

  @Test("A think time from check.with does not hide the second request")
  func thinkTime() throws {
    #expect(try check("check: {timers: 0, with: {clients.load.think: 10 ms}}").exit == .unmet)
  }

  @Test("Counts are compared under the scenario's own reduction")
  func counts() throws {
    let text = "properties: [NoTwo]\ncheck: {reduce: por, expect: {distinct: 1, NoTwo: violated}}"
    #expect(try check(text).exit == .unmet)
    let other = try check(text, "--reduce", "none")
    #expect(other.exit == .inconclusive && other.output.contains("distinct"), "\(other)")
  }

  @Test("An expectation that no search can decide is refused")
  func expectations() throws {
    #expect(try check("", "--set", "expect={Agreement: violated}").exit == .badInput)
    let unlisted = "properties: [Agreement]\ncheck: {expect: {NoTwo: violated}}"
    #expect(try check(unlisted).exit == .badInput)
  }

  @Test(
    "Cases that check.with makes identical get a warning", arguments: ["commands", "outstanding"])
  func identicalCases(field: String) throws {
    let cases = "cases: [{name: a}, {name: b, set: {clients.load.commands: 3}}]"
    let answer = try check("check: {with: {clients.load.\(field): 1}}\n" + cases)
    #expect(answer.output.contains(", 2 cases"), "\(answer)")
    #expect(answer.errors.contains("'a' and 'b' are identical") == (field == "commands"))
  }

  @Test("The bounds count the commands of a closed load")
  func closedLoad() throws {
    #expect(try check("", "--bounds", "commands=1").output.contains("commands=2"))
  }

  @Test("A case without the chosen property is skipped")
  func missingProperty() throws {
    let cases = """
      check: {timers: 0, clock: frozen}
      cases: [{name: a, set: {properties: [NoTwo]}}, {name: b}]
      """
    let answer = try check(cases, "--property", "Agreement")
    #expect(answer.exit == .met && answer.errors.contains("case 'a' is skipped"))
    #expect(try check(cases, "--property", "Absent").exit == .badInput)
  }

  @Test("A weakened adversary is stated")
  func weakenedAdversary() {
    let answer = nocturne([
      "check", "noc-pipeline-large", "--case", "byzantine-primary", "--reduce", "none", "--states",
      "500", "--property", "Agreement", "--verbose",
    ])
    #expect(answer.output.contains("nothing was forged for a later slot"), "\(answer)")
  }

  @Test("The last line names the page with the counterexample")
  func page() throws {
    // The other tests write to the same folder of results, so this case has its own name.
    let answer = try check("cases: [{name: a, set: {clients.load.commands: 1}}, {name: z}]")
    let path = try #require(answer.output.firstMatch(of: /WORD', or (.*)\n$/)).1
    #expect(try path.hasSuffix("/z/check/report.html") && fileText(String(path)).contains("<svg"))
  }

  @Test("A benchmark reports a peer that fails", arguments: [nil, "/usr/bin"])
  func failedPeer(folder: String?) {
    let row = Benchmark(
      name: "row", unit: "item", measure: .nanoseconds, gateMilli: nil, baseline: .tlc { _ in 1 }
    ) { 1 }
    let measured = measureMedians([row], rounds: 1, peers: folder, CapturedConsole())
    #expect(measured.hasFailedPeer == (folder != nil))
  }
}
