import NocturneDiagnostics
import NocturneRunner
import NocturneTestScale
import Testing

@testable import NocturneCommands

/// A list with one claim, `TOY-1`, whose fields are given.
func toyClaims(_ fields: String) -> ClaimList {
  let text = "paper: Toy\nclaims:\n  TOY-1: {section: '1', claim: It works., \(fields)}"
  return ClaimList([SourceText(name: "toy.yaml", text: text)])
}

@Suite("The papers' claims")
struct ClaimTests {
  private func answer(_ list: ClaimList, _ words: String...) throws -> Answer {
    let console = CapturedConsole()
    let arguments = try ArgumentParser.parse(["claims"] + words)
    let exit = Invocation(arguments: arguments, console: console, program: .shipped)
      .perform { call throws(RunFailure) in try call.showClaims(list) }
    return (exit, console.output, console.errors)
  }

  @Test("All claims and flaws are listed, and each flaw belongs to a claim")
  func shipped() {
    let list = ClaimList(ClaimList.shippedFiles)
    #expect(list.diagnostics.isEmpty, "\(list.diagnostics.rendered)")
    #expect(list.claims.count == 263 && list.flaws.count == 50)
    #expect(Set(list.claims.flatMap(\.flaws)) == Set(list.flaws.map(\.id)))
  }

  @Test("Without --run, no prediction is shown as a result")
  func predictions() {
    let json = nocturne(["claims", "--json"]).output
    #expect(
      json.ranges(of: #""obtained":{"published":null,"repaired":null},"agrees":null"#).count == 263)
    #expect(json.contains(#""agree":0,"differ":0"#))
  }

  @Test("A flaw selects its claims, and their evidence runs")
  func flaw() {
    let answer = nocturne(["claims", "FM-07", "--run"])
    #expect(answer.exit == .met, "\(answer.output)")
    #expect(answer.output.contains("MTR-037") && answer.output.contains("got: violated, seed 1"))
  }

  private static let fork = "run noc-s1-fork published-two-writers"
  private static let stuck = "run noc-l1-finality published-never-finalises"
  private static let unfair = "spec MCFairness_published_unfair"

  @Test(
    "The verdict comes from the evidence, whatever is predicted",
    arguments: TestScale.sample(
      [
        ("\(fork): S1", "refuted"), ("\(fork): not S1", "holds"),
        ("\(fork): completed 0", "holds"), ("\(fork): completed above 0", "refuted"),
        ("run noc-happy-160: visible.p50", "holds"), ("run noc-read-56 hit: read.min", "refuted"),
        ("spec MCFairness_repaired: L1", "holds"), ("\(unfair): L1", "refuted"),
        ("check noc-s1-fork published-double-submit: S1", "refuted"),
        // Contradictory, vacuous, unfinished, unchecked, and failing evidence.
        ("\(fork): [S1, not S1]", "undecided"),
        ("run noc-published-forms nothing-final: S1", "undecided"), ("\(stuck): L1", "undecided"),
        ("\(stuck): final.max below 1 h", "undecided"), ("\(fork): S9", "undecided"),
        ("run noc-s1-fork: S1", "undecided"), ("run gone: S1", "undecided"),
        ("\(unfair): TypeOK", "undecided"), ("spec MCFairness_repaired: S9", "undecided"),
        ("spec MCGone: S1", "undecided"),
        ("audit noc-s1-fork published-no-fault: PASS", "undecided"),
      ], quick: 3))
  func verdict(evidence: String, obtained: String) throws {
    for predicted in ["holds", "refuted"] {
      let list = toyClaims("published: {predicted: \(predicted), \(evidence)}")
      let answer = try answer(list, "--run", "--json")
      #expect(answer.output.contains(#""obtained":{"published":"\#(obtained)","repaired":null}"#))
      #expect(answer.exit == (predicted == obtained ? .met : .unmet))
    }
  }

  @Test(
    "The summary says which design was refuted",
    arguments: [
      ("S1", "", "refuted as published"), ("", "S1", "refuted, tested on the repaired design only"),
      ("not S1", "S1", "holds as published"), ("S1", "not S1", "refuted, and repaired"),
    ])
  func summary(published: String, repaired: String, summary: String) throws {
    let sides = [("published", published), ("repaired", repaired)].filter { !$0.1.isEmpty }
      .map { "\($0.0): {predicted: holds, \(Self.fork): \($0.1)}" }
    let answer = try answer(toyClaims(sides.joined(separator: ", ")), "--run", "--json")
    #expect(answer.output.contains(#""summary":"\#(summary)""#))
  }

  @Test(
    "A nearest test has its own words, and is counted apart",
    arguments: [
      ("S1", "questioned, and repaired", "questioned, as predicted"),
      ("not S1", "supported as published", "supported, but PREDICTED questioned"),
    ])
  func nearest(published: String, summary: String, status: String) throws {
    let list = toyClaims(
      "nearest: Less., published: {predicted: refuted, \(Self.fork): \(published)}, "
        + "repaired: {predicted: holds, \(Self.fork): not S1}")
    let json = try answer(list, "--run", "--json").output
    #expect(json.contains(#""summary":"\#(summary)""#))
    #expect(json.contains(#""summaries":{"\#(summary)":1}"#))
    let text = try answer(list, "TOY-1", "--run").output
    #expect(text.contains("published: \(status)") && !text.contains("refuted"))
    #expect(try answer(list).output.contains("questioned"))
  }

  @Test("A scenario that misses its own expectations confirms nothing")
  func unmetScenario() throws {
    let folder = try TemporaryFolder()
    for (events, exit) in [("above 0", ExitCode.met), ("0", .unmet)] {
      let file = try folder.file(
        "v.yaml", "name: v\nsystem: signed-vote\nexpect: {events: \(events)}")
      let list = toyClaims("repaired: {predicted: holds, run \(file): events above 1}")
      #expect(try answer(list, "--run").exit == exit)
    }
  }

  @Test("An experiment runs once, however many claims use it")
  func once() {
    let claims = ClaimList(ClaimList.shippedFiles).claims
    var results = ClaimResults()
    var runs = [ClaimExperiment]()
    results.obtain(claims, CapturedConsole()) {
      runs.append($0)
      return .init { _ in .unchecked }
    }
    #expect(Set(runs).count == runs.count)
    #expect(claims.allSatisfy { results.agrees($0) == ($0.sides.isEmpty ? nil : false) })
  }

  @Test("Claims without evidence are not a success")
  func noEvidence() throws {
    #expect(try answer(toyClaims("missing: Not yet."), "--run").exit == .inconclusive)
  }

  @Test(
    "A malformed entry gets a diagnostic",
    arguments: [
      ("note: Nothing else.", "needs either evidence"), ("nearest: Less.", "needs either evidence"),
      ("untestable: No., published: {predicted: holds, run a: S1}", "needs either evidence"),
      ("untestable: No., secton: 2", "did you mean 'section'?"),
      ("untestable: []", "expected a text"),
      ("published: {run a: S1}", "needs a prediction"),
      ("repaired: {predicted: holds}", "and evidence"),
      ("published: {predicted: undecided, run a: S1}", "needs a prediction"),
      ("published: {predicted: holds, walk a: S1}", "is not an experiment"),
      ("like: TOY-2", "needs an earlier claim"),
    ])
  func malformed(fields: String, message: String) throws {
    let answer = try answer(toyClaims(fields))
    #expect(answer.exit == .badInput)
    #expect(answer.errors.contains("toy.yaml:3:") && answer.errors.contains(message))
  }

}
