import NocturneHost
import NocturneTestScale
import Testing

@testable import NocturneCommands

@Suite("The default checks of Swift nodes")
final class CarelessNodeTests {
  private let folder: TemporaryFolder

  init() throws { folder = try TemporaryFolder() }

  private func ask(_ command: String, _ system: String, _ options: String..., n: Int = 4) throws
    -> (code: Int, text: String)
  {
    let file = try folder.file(
      "s.yaml",
      """
      name: s
      system: \(system)
      n: \(n)
      links: {default: {delay: {uniform: [1 ms, 9 ms]}}}
      duration: 1 s
      seeds: 1..3
      formulas: {Good: "G !bad", Done: "F done"}
      check: {timers: 0}
      """)
    let out = command == "shrink" ? [] : ["--out", folder.path + "/results"]
    // Each property has its own search, and each bug is shrunk.
    let cheaper = ["check": ["--property=Good"], "hunt": ["--budget=1"]][command] ?? []
    let line: [String] = [command, file] + out + options
    let outcome = try runFixtureProgram(
      line + TestScale.input([], quick: cheaper), backtrace: false)
    let words = (outcome.outputText + outcome.errorText).split(whereSeparator: \.isWhitespace)
    return (outcome.exitCode, words.joined(separator: " "))
  }

  private var isReportGreen: Bool {
    nocturne(["report", folder.path + "/results", "--json"]).exit == .met
  }

  @Test(
    "An encoding that omits something gives no proof",
    arguments: TestScale.sample(["hides-state", "hides-field", "skips-key"], quick: 2))
  func incompleteEncoding(system: String) throws {
    #expect(try ask("run", system, "--seeds", "1..40").text.contains("Good is violated"))
    let answer = try ask("check", system)
    #expect(answer.code == 65 && answer.text.contains("an encoding omits something"), "\(answer)")
  }

  @Test("An encoding may omit what has no effect, and the proof then has a premise")
  func harmlessOmission() throws {
    let answer = try ask("check", "hides-cache")
    #expect(answer.code == 0 && answer.text.contains("such as that of Foreign"), "\(answer)")
  }

  @Test("A step whose result depends on the order of a stored set gives no proof")
  func orderOfStoredSet() throws {
    let answer = try ask("check", "ranks-by-set")
    #expect(answer.code == 65 && answer.text.contains("can iterate differently"), "\(answer)")
  }

  @Test("A node may send in the order of a stored set")
  func sendsToStoredSet() throws {
    let answer = try ask("check", "sends-by-set")
    #expect(answer.code == 0 && answer.text.contains("the order of a Set<Int32>"), "\(answer)")
  }

  @Test("A node may walk a set")
  func orderOfHashes() throws {
    let answers = try [ask("run", "walks-set"), ask("run", "walks-set", "--verify")]
    let digests = answers.map { $0.text.firstMatch(of: /digest: \w+/).map { String($0.0) } }
    #expect(answers.map(\.code) == [0, 0] && digests[0] != nil && digests[0] == digests[1])
  }

  @Test(
    "A node that reads a global fails each command",
    arguments: TestScale.sample(
      [
        ("run", "--jobs=1"), ("run", "--shard=1/1"), ("hunt", "--runs=20"), ("run", "--verify"),
        ("check", "--workers=1"), ("run", "--seed=1"),
      ], quick: 3))
  func global(command: String, option: String) throws {
    let answer = try ask(command, "reads-global", option)
    #expect(answer.code == 70 && !isReportGreen, "\(answer)")
  }

  @Test(
    "Only a second process shows a value that is drawn once",
    arguments: TestScale.sample([("run", "--seed=1"), ("hunt", "--runs=20")], quick: 1))
  func chanceOfProcess(command: String, option: String) throws {
    let answer = try ask(command, "reads-chance", option)
    #expect(answer.code == 70 && answer.text.contains("the first difference is in"), "\(answer)")
  }

  @Test(
    "A violation before a trap is reported",
    arguments: [["run"], ["replay", "--seed=1"], ["hunt", "--runs=5"]])
  func violationBeforeTrap(words: [String]) throws {
    let answer = try ask(words[0], "traps-late", words.dropFirst().first ?? "--jobs=1", n: 2)
    #expect(answer.code == 1 && answer.text.contains("verdict: Good violated"), "\(answer)")
    #expect(answer.text.contains("trapped") && !answer.text.contains("messages 0 sent"))
  }

  @Test("A violation before a trap is shrunk")
  func shrinkingBeforeTrap() throws {
    let answer = try ask("shrink", "traps-late", "--budget=20", n: 2)
    #expect(answer.code == 0 && answer.text.contains("Good"), "\(answer)")
  }
}
