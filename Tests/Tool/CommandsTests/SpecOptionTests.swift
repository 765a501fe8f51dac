import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("The option --spec")
struct SpecOptionTests {
  private static let broken = ["signed-vote", "--case", "broken", "--spec"]
  private static let proposalsOnly = ["--set", "check.byzantine.closure.types=[PROPOSE]"]
  private static let bySets = ["--reduce", "sets"] + TestScale.input([], quick: proposalsOnly)

  @Test("A mismatch shows its conjunct and values, and its replay command repeats it")
  func mismatch() throws {
    let folder = try TemporaryFolder()
    let run = nocturne(["run"] + Self.broken + ["--seeds", "1..10", "--out", folder.path])
    #expect(run.exit == .met, "\(run.output)")
    for part in ["nearest     Vote(", "VoteOnce.tla:", "/\\ voted[r] = {}", "^~~~", "changed  "] {
      #expect(run.output.contains(part), "\(part)")
    }
    let lines = run.output.split(separator: "\n")
    let replay = try #require(lines.first { $0.hasPrefix("replay: ") })
    let again = nocturne(replay.split(separator: " ").dropFirst(2).map(String.init))
    #expect(again.output.contains("verdict: Spec:VoteOnce violated"))
    let stored = folder.path + "/signed-vote/main/broken,spec/1-10"
    #expect(nocturne(["replay", stored]).output.contains("verdict: Spec:VoteOnce"))
  }

  @Test(
    "Both engines write 'spec' into their JSON",
    arguments: [["run", "--seeds", "1..10"], ["check", "--property", "Spec:VoteOnce"]])
  func json(command: [String]) throws {
    let folder = try TemporaryFolder()
    let answer = nocturne(command + Self.broken + ["--json", "--out", folder.path])
    #expect(answer.exit == .met)
    let text = answer.output.filter { !$0.isWhitespace }
    for part in [#""spec":{"steps":"#, #""firstMismatch":{"step":"#, #""conjunct":"voted[r]={}""#] {
      #expect(text.contains(part), "\(part)")
    }
  }

  @Test("A shrunk run and a saved counterexample replay", arguments: ["shrink", "check"])
  func saved(command: String) throws {
    let folder = try TemporaryFolder()
    let file = folder.path + "/twice.yaml"
    let options =
      command == "check"
      ? ["--reduce", "por", "--save", file, "--out", folder.path] : ["--out", file]
    let less = command == "check" ? ["--property", "Spec:VoteOnce"] : ["--budget", "40"]
    let words = [command] + Self.broken + options + TestScale.input([], quick: less)
    #expect(nocturne(words).exit == .met)
    // Two proposals reach one replica.
    #expect(try fileText(file).matches(of: /- (deliver|say)/).count == 2)
    for flag in [[], ["--spec"]] {
      let run = nocturne(["run", file, "--out", folder.path] + flag)
      #expect(run.exit == .met && run.output.contains("verdict: Spec:VoteOnce violated"))
    }
  }

  @Test("An expectation about a module is checked without the option")
  func skipped() throws {
    let folder = try TemporaryFolder()
    for command in [["run", "--seeds", "1..10"], ["check"] + Self.bySets] {
      let answer = nocturne(command + ["signed-vote", "--case", "broken", "--out", folder.path])
      #expect(answer.exit == .met && answer.output.contains("verdict: Spec:VoteOnce violated"))
    }
  }

  @Test("The replay command of a property that is no module leaves out --spec")
  func replayOfProperty() throws {
    let folder = try TemporaryFolder()
    let words = ["check"] + Self.broken + Self.bySets + ["--verbose", "--out", folder.path]
    let replays = nocturne(words).output.split(separator: "\n").filter { $0.contains("replay: ") }
    #expect(replays.contains { $0.hasSuffix("Agreement") })
    #expect(replays.allSatisfy { $0.contains("--spec") == $0.contains("Spec:") })
  }

  @Test("A reduction does not apply to the search that checks steps")
  func reduction() throws {
    let less: [String] = TestScale.input(
      [], quick: ["--set", "check.byzantine.closure.perTypeViewSlot=1"])
    let folder = try TemporaryFolder()
    let words =
      ["check", "signed-vote", "--case", "correct", "--spec", "--out", folder.path]
      + Self.proposalsOnly + less
    let rows = ["none", "por"].map { reduction in
      nocturne(words + ["--reduce", reduction]).output.split(separator: "\n")
        .first { $0.hasPrefix("spec ") }
    }
    #expect(rows[0] == rows[1] && rows[0]?.contains("searched without reduction") == true)
  }

}
