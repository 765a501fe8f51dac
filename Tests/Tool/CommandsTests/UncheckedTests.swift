import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Nothing unchecked passes")
final class UncheckedTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func run(_ fields: String, name: String = "v", _ options: String...) throws -> Answer {
    let file = try folder.file("\(name).yaml", "name: \(name)\nsystem: signed-vote\n" + fields)
    return nocturne(["run", file, "--out", folder.path + "/r"] + options)
  }

  @Test("A curve with too few points is unchecked")
  func scaling() throws {
    let fields = """
      sweep: {n: [4, 7, 13]}
      scaling: {against: n, figures: {messages.sent: {exponent: at most 0.1}}}
      """
    #expect(try run(fields).exit == .unmet)
    let answer = try run(fields, "--case", "n=7")
    #expect(answer.exit == .inconclusive && answer.output.contains("too few points"))
  }

  @Test("Nothing holds if all nodes are Byzantine")
  func allByzantine() throws {
    let answer = try run(
      """
      unsafe: true
      byzantine: [{nodes: replicas, behaviours: [equivocate]}]
      formulas: {Never: "G !decided"}
      expect: {Never: holds}
      """)
    #expect(answer.exit == .inconclusive && answer.output.contains("verdict: Never vacuous"))
  }

  @Test("A draw needs values", arguments: ["oneOf", "between"])
  func emptyDraw(field: String) throws {
    #expect(try run("draw: {links.default.delay: {\(field): []}}").exit == .badInput)
  }

  @Test("An expected verdict of a module is checked without --spec")
  func expectedModule() throws {
    #expect(try run("expect: {Spec:VoteOnce: holds}").exit == .met)
    #expect(try run("expect: {Spec:VoteOnce: violated}").exit == .unmet)
  }

  @Test("Steps that match a module can still break its invariant")
  func invariant() throws {
    let fields = """
      unsafe: true
      quorum: 2
      seeds: 1..20
      links: {default: {delay: {uniform: [1 ms, 20 ms]}}}
      byzantine: [{nodes: replica 0, behaviours: [equivocate]}]
      """
    let answer = try run(fields, "--spec")
    #expect(answer.exit == .unmet && answer.output.contains("of VoteOnce becomes false"))
  }

  @Test("A module without an initial state is vacuous, also in JSON")
  func noInitialState() throws {
    _ = try folder.file("M.cfg", "INIT Init NEXT Next INVARIANT Never")
    let module = try folder.file(
      "M.tla",
      "---- MODULE M ----\nVARIABLE x\nInit == x \\in {}\nNext == x' = x\nNever == FALSE\n====\n")
    let answer = nocturne(["spec", "check", module, "--json"])
    #expect(answer.exit == .inconclusive && answer.output.contains(#""verdict":"vacuous""#))
    #expect(nocturne(["spec", "check", module]).output.contains("there is no initial state"))
  }

  @Test("Shards of several scenarios merge")
  func twoScenarios() throws {
    for name in ["a", "b"] {
      for shard in ["1/2", "2/2"] { _ = try run("seeds: 1..4", name: name, "--shard", shard) }
    }
    let answer = nocturne(["merge", folder.path + "/r", "--out", folder.path + "/merged"])
    #expect(answer.exit == .met && answer.output.contains("b, seeds 1..4"))
  }

  @Test("A folder with the name of a result's file is the user's")
  func usersFolder() throws {
    _ = try run("")
    let own = "r/v/main/default/1/trace.perfetto.json"
    _ = try FileSystem.makeFolders(Path.join(folder.path, own))
    let notes = try folder.file(own + "/notes", "mine")
    #expect(try run("").exit == .inputOutput)
    #expect(try fileText(notes) == "mine")
  }
}
