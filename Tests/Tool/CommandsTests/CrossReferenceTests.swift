import NocturneDiagnostics
import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneRegistration

@Suite("Cross-references")
struct CrossReferenceTests {
  @Test("A claim, a property or a module selects its rows", .needsFullScale)
  func selection() {
    for word in ["NOC-034", "S2f", "RtaFailover"] {
      let answer = nocturne(["spec", "xref", word])
      let rows = answer.output.split(separator: "\n").dropFirst().dropLast(3)
      #expect(answer.exit == .met && !rows.isEmpty && rows.allSatisfy { $0.contains(word) })
    }
    #expect(nocturne(["spec", "xref", "S2g"]).exit == .badInput)
  }

  /// For each change, `.ci/run` checks this with `spec xref`.
  @Test("No reference in the repository dangles", .needsFullScale)
  func repository() throws {
    let files = try CrossReference.texts(in: ReferenceTests.root)
    let configuration = "specs/ledger/Teleport/MCTeleport_repaired.cfg"
    for path in ["README.md", "results/specs.csv", configuration] {
      #expect(files.contains { $0.name == path }, "\(path)")
    }
    let references = CrossReference(ClaimList(ClaimList.shippedFiles), citedIn: files, .shipped)
    #expect(references.dangling.isEmpty, "\(references.dangling.rendered)")
    let row = try #require(references.rows.first { $0.claim == "NOC-034" })
    #expect(row.property == "S1" && row.tla == "EventLedger!S1" && row.scenario == "noc-s1-fork")
    #expect(row.steps.contains("Execute") && !row.steps.contains("Submit"))
    #expect(row.recorded == [.published: "violated", .repaired: "holds"])
  }

  @Test(
    "Evidence that names something missing is reported with its line",
    arguments: TestScale.sample(
      [
        ("run noc-s1-fork published-two-writers: S1", nil), ("spec MCFairness_repaired: L1", nil),
        ("run gone: S1", "there is no scenario 'gone'"),
        ("run noc-s1-fork gone: S1", "no case 'gone'"),
        ("run noc-s1-fork published-two-writers: S2", "no single result for 'S2'"),
        ("check noc-s1-fork published-double-submit: NoFalseHalt", "no single result"),
        ("run noc-s1-fork: S1", "no single result"),
        ("run noc-happy-160: final.p50", "no single result"),
        ("run noc-happy-160: gone.max below 1 s", "no single result"),
        ("run noc-happy-160: final.max below 1 kg", "no single result"),
        ("run noc-happy-160: growth of events in tree", "no single result"),
        ("audit noc-cold-replay: S1", "no single result"),
        ("spec MCFairness_gone: L1", "no configuration 'MCFairness_gone'"),
        ("spec MCFairness_repaired: Gone", "no module defines 'Fairness!Gone'"),
        ("spec MCFairness_repaired: L1_pub_latched", "no verdict for 'L1_pub_latched'"),
        // TLC stopped at the violation of L1.
        ("spec MCFairness_published_unfair: TypeOK", "no verdict for 'TypeOK'"),
      ] as [(String, String?)], quick: 2))
  func evidence(evidence: String, problem: String?) {
    let list = toyClaims("published: {predicted: holds, \(evidence)}")
    let dangling = CrossReference(list, citedIn: [], .shipped).dangling
    #expect(dangling.map(\.line) == (problem == nil ? [] : [3]))
    #expect(dangling.allSatisfy { $0.message.contains(problem ?? "") }, "\(dangling.rendered)")
  }

  @Test(
    "A run of the published design is no evidence for the repaired one",
    arguments: TestScale.sample(
      [
        "noc-s1-fork published-two-writers: S1", "rta-security man-in-the-middle-published: R11",
      ], quick: 1))
  func design(evidence: String) {
    let list = toyClaims("repaired: {predicted: holds, run \(evidence)}")
    let dangling = CrossReference(list, citedIn: [], .shipped).dangling
    #expect(dangling.map { $0.message.contains("runs the published design") } == [true])
  }

  @Test("A cited number that is not listed is reported with its place")
  func citation() {
    let file = SourceText(name: "a.md", text: "TOY-1, SHA-256, ATOY-3 and TOY-x.\nSee TOY-12")
    let found = CrossReference(
      toyClaims("missing: Yet."), citedIn: [file], Program(systems: Registry([])))
    #expect(found.dangling.map { "\($0.file):\($0.line):\($0.column)" } == ["a.md:2:5"])
  }

  @Test(
    "A property's operator must be defined and checked",
    arguments: [
      ("Fairness!L1", nil), ("Fairness.L1", "no module defines"), ("Gone!L1", "no module defines"),
      ("Fairness!Gone", "no module defines"), ("Fairness!Init", "no configuration has a verdict"),
      ("Fairness!L1_pub_tla", "no configuration has a verdict"),
    ] as [(String, String?)])
  func property(tla: String, problem: String?) {
    var references = CrossReference(ClaimList([]), citedIn: [], Program(systems: Registry([])))
    references.add("P", of: "toy", tla: tla)
    #expect(references.dangling.count == (problem == nil ? 0 : 1))
    #expect(references.dangling.allSatisfy { $0.message.hasPrefix(problem ?? "") })
  }
}
