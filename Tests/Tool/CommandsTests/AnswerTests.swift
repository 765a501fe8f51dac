import NocturneRunner
import NocturneKit
import NocturneTestScale
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("The answer on one screen")
struct AnswerTests {
  @Test(
    "It opens with the verdict, says what is not covered, and gives one valid command",
    arguments: [
      ("run signed-vote --seeds 1..5", "PASSED"),
      ("hunt signed-vote --case correct --runs 5", "PASSED"),
      (
        "run signed-vote --case broken --seed 2 --set expect={} --set properties=[Agreement]",
        "FAILED"
      ),
      ("check two-phase-commit --bounds managers=2", "PASSED"),
      ("check signed-vote --case correct --states 10", "INCONCLUSIVE"),
    ])
  func parts(command: String, word: String) throws {
    let folder = try TemporaryFolder()
    let answer = nocturne(command.split(separator: " ").map(String.init) + ["--out", folder.path])
    let lines = answer.output.split(separator: "\n")
    #expect(
      answer.output.hasPrefix(word + " ") && answer.output.contains("\nnot covered "), "\(answer)")
    let commands = lines.compactMap { $0.wholeMatch(of: /(?:next|replay): nocturne (.*)/)?.1 }
    #expect(lines.count <= 25 && commands.count == 1, "\(answer)")
    for command in commands { _ = try ArgumentParser.parse(Self.words(String(command))) }
  }

  @Test("'explain' knows the label of every row")
  func labels() throws {
    let reporting = Path.join(ReferenceTests.root, "Sources/Tool/Reporting")
    let files = [
      "Tree/Screen", "Run/RunSummary", "Run/CaseRows", "Run/CaseTopics", "Run/FullReport",
      "Check/CheckSummary", "Check/ModelCheckReport",
      "Check/ModelCheckReport+Blocks", "Hunt/HuntSummary", "Capacity/CapacityReport",
      "Text/FaultScope+Rows", "Text/SpecText",
    ]
    let labels = try files.flatMap {
      try fileText("\(reporting)/\($0).swift").matches(of: /[. ](?:rows?|list)\(\s*"([A-Za-z ]+)",/)
        .map { String($0.1) }
    }
    let terms =
      labels + Verdict.allCases.map(\.rawValue) + HuntStrategy.allCases.map(\.rawValue)
      + FaultKind.allCases.map(\.name)
    #expect(labels.count > 50)
    #expect(terms.filter { Glossary.meanings(of: $0).isEmpty } == [])
    #expect(nocturne(["explain", "not", "covered"]).output.hasPrefix("not covered: "))
  }

  @Test("Each help opens with examples that the parser accepts")
  func examples() throws {
    for command in Command.allCases where ![.audit, .ledger, .bench].contains(command) {
      #expect(nocturne([command.rawValue, "--help"]).output.hasPrefix("examples:\n  # "))
      for example in command.examples {
        _ = try ArgumentParser.parse([command.rawValue] + Self.words(example.key))
      }
    }
  }

  @Test("A latency names the defaults behind it, unless the scenario writes them")
  func defaults() throws {
    let folder = try TemporaryFolder()
    let load = "clients: {load: {commands: 1}}\n"
    let plain = try folder.run(load).output
    #expect(
      plain.contains("stores.ledger.delay (100 ms)") && plain.contains("time spent  100.0 ms"),
      "\(plain)")
    let chosen = try folder.run(load + "stores: {ledger: {delay: 100 ms}}")
    #expect(chosen.exit == .met && !chosen.output.contains("stores.ledger"))
  }

  @Test("A limit of a search is reworded on the screen, and keeps its stored words in the JSON")
  func storedWording() throws {
    let folder = try TemporaryFolder()
    let fewer = ["--set", "properties=[Agreement]", "--set", "check.expect={}"]
    let check: [String] =
      ["check", "noc-operators", "--case", "lost-message", "--out", folder.path]
      + TestScale.input([], quick: fewer)
    #expect(nocturne(check).output.contains("no timer fired before GST"))
    #expect(nocturne(check + ["--json"]).output.contains("retry could have fired more often"))
  }

  private static func words(_ line: String) -> [String] {
    line.matches(of: /'([^']*)'|\S+/).map { String($0.1 ?? $0.0) }
  }
}
