import NocturneCatalog
import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

/// The tests share a current folder, so the copies are in folders that a command names.
@Suite("A user's copy of a shipped module")
struct EditedModuleTests {
  private static let fields = """
    links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
    byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
    formulas: {Agreement: 'G (count v: decided(value: v) <= 1)'}
    crypto: ideal
    check: {with: {byzantine: []}, byzantine: {nodes: replica 0}}
    """

  private let module: String
  private let configuration: String

  init() throws {
    module = try #require(SpecLibrary.file("VoteOnce.tla")).text
    configuration = try #require(SpecLibrary.file("MCVoteOnce_repaired.cfg")).text
  }

  /// The module with another condition for a vote.
  private func voting(if condition: String) -> String {
    module.replacing("voted[r] = {}", with: condition)
  }

  /// The signed vote, whose module has these further lines.
  private func bench(adding lines: String) throws -> Workbench {
    let text = module.replacing("\n====", with: "\n\(lines)\n====")
    let system = try #require(Systems.all.first { $0.schema.name == "signed-vote" })
      .replacingShippedModules(
        using: {
          $0 == "VoteOnce" ? SourceText(name: "VoteOnce.tla", text: text) : SpecLibrary.module($0)
        }, configurations: [])
    return try Workbench(system, Self.fields)
  }

  /// Checks the shipped module by its name, with these files in a folder that `@` stands for.
  private func check(_ exit: ExitCode, _ files: [String: String], _ options: String...) throws
    -> JSON
  {
    let folder = try TemporaryFolder()
    for (name, text) in files { _ = try folder.file(name, text) }
    let words: [String] = options.map { $0.replacing("@", with: folder.path) }
    let answer = nocturne(["spec", "check", "VoteOnce", "--json"] + words)
    #expect(answer.exit == exit, "\(files.keys): \(answer)")
    let output: String = answer.output.replacing(folder.path, with: "@").replacing("\n", with: "")
    return try JSON(parsing: Array(output.utf8))
  }

  @Test("A copy is checked wherever a library or a configuration's folder has it")
  func places() throws {
    let weaker = voting(if: "TRUE")
    let paths: [String] = [
      "VoteOnce.tla", "VoteOnce/VoteOnce.tla", "examples/VoteOnce/VoteOnce.tla",
      "specs/any/folder/VoteOnce.tla",
    ]
    for path in TestScale.sample(paths, quick: 2) {
      let report = try check(.unmet, [path: weaker], "--library", "@", "--config", "repaired")
      #expect(report.texts(at: "violated") == ["Agreement"], "\(path)")
      #expect(report.texts(at: "texts.*").contains { $0.hasSuffix("@/" + path) })
    }
    let files = ["VoteOnce.tla": weaker, "MCVoteOnce_repaired.cfg": configuration]
    let beside = try check(.unmet, files, "--config", "@/MCVoteOnce_repaired.cfg")
    #expect(beside.texts(at: "violated") == ["Agreement"])
    let unchanged = try check(.met, ["specs/VoteOnce.tla": module], "--library", "@")
    #expect(Set(unchanged.texts(at: "cases.*.texts.*")) == ["built-in"])
  }

  @Test("A further configuration is a case")
  func furtherCase() throws {
    let mine = configuration.drop { $0 != "\n" }.replacing("Quorum = 3", with: "Quorum = 1")
    let report = try check(.unmet, ["MCVoteOnce_mine.cfg": String(mine)], "--library", "@")
    let failed = report.values(at: "cases.*").filter { $0["met"]?.boolean == false }
    #expect(
      failed.flatMap { $0.texts(at: "case") + $0.texts(at: "violated") } == ["mine", "Agreement"])
  }

  @Test("Random walks need not find the shortest run that a configuration expects")
  func walks() throws {
    let report = try check(.inconclusive, [:], "--simulate", "--walks", "5")
    #expect(report.texts(at: "cases.*.violated").contains("Agreement"))
  }

  @Test("An error in a copy is no pass")
  func error() throws {
    let broken = ["VoteOnce.tla": voting(if: "Unknown")]
    let error = try check(.badInput, broken, "--library", "@")
    let place = ["file", "line", "column"].flatMap { error.texts(at: "findings.0." + $0) }
    #expect(place == ["@/VoteOnce.tla", "31", "8"])
    let steps = try bench(adding: "Broken == Unknown").expect(.badInput, "run", "--spec")
    #expect(steps.texts(at: "findings.*.file") == ["VoteOnce.tla"])
  }

  @Test("An edited copy beside the scenario is refused")
  func besideScenario() throws {
    let system = try #require(Systems.all.first { $0.schema.name == "signed-vote" })
    let bench = try Workbench(system, Self.fields)
    _ = try bench.folder.file("VoteOnce.tla", module)
    let unchanged = try bench.expect(.met, "run", "--spec")
    #expect(unchanged.texts(at: "cases.0.spec.modules.0.texts.*") == ["built-in"])
    _ = try bench.folder.file("VoteOnce.tla", voting(if: "FALSE"))
    for command in ["run", "check", "hunt"] {
      let report = try bench.expect(.badInput, command, "--spec")
      #expect(report.texts(at: "findings.*.code") == ["unused-copy"], "\(command)")
    }
  }

  @Test("A false assumption is refused, unless only a hunt's faults make it false")
  func assumptions() throws {
    let refused = try bench(adding: "ASSUME Quorum > 100")
    for command in ["run", "check", "hunt"] {
      let report = try refused.expect(.badInput, command, "--spec")
      #expect(report.texts(at: "findings.0").joined().contains("Quorum = 3"), "\(command)")
    }
    try bench(adding: "ASSUME Byzantine = {0}")
      .expect(.met, "hunt", "--spec", "--jobs", "1", "--runs", "\(TestScale.count(60, quick: 15))")
  }

  @Test("An added invariant is checked, and a helper is none")
  func addedInvariant() throws {
    let idle = #"\A r \in Correct : ~decided[r]"#
    let forms: [String] = [
      "Idle == \(idle)", "Idle == \(idle)\nTHEOREM Safe == Spec => []Idle",
      "Part == \(idle)\nIdle == []Part",
    ]
    for lines in TestScale.sample(forms, quick: 1) {
      let report = try bench(adding: lines).expect(.unmet, "run", "--spec")
      let mismatch = report.texts(at: "cases.0.spec.firstMismatch").joined()
      #expect(mismatch.contains("Idle"), "\(lines): \(mismatch)")
    }
    let helpers = try bench(
      adding: "Done == Chosen # {}\nEnds == <>Done\nLOCAL No == FALSE\nFew == Quorum < 9")
    let report = try helpers.expect(.met, "run", "--spec")
    #expect(report.texts(at: "cases.0.spec.modules.0.omissions.*") == ["Ends"])
    // The JSON does not list the invariants.
    #expect(
      helpers.answer(["run", helpers.scenario, "--spec"]).output.contains(/Agreement,\s+Few;/))
  }
}
