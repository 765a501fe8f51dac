import Testing

@testable import NocturneCommands

@Suite("Causal history")
struct CausalHistoryTests {
  private func output(_ words: [String], exit: ExitCode = .met) throws -> String {
    let folder = try TemporaryFolder()
    let console = CapturedConsole()
    let out = ["--verbose", "--out", folder.path]
    #expect(Command.main(words + out, console: console) == exit)
    #expect(console.errors.split(separator: "\n").allSatisfy { $0.hasPrefix("page: ") })
    return console.output
  }

  @Test("'replay' prints it; 'run' does so for unexpected violations or on request")
  func shown() throws {
    let mark = "causal history"
    let fork = ["signed-vote", "--case", "broken", "--seed", "2"]
    #expect(try output(["replay"] + fork).contains(mark))
    #expect(try output(["run"] + fork).contains(mark) == false)
    #expect(try output(["run", "--explain"] + fork).contains(mark))
    let surprise = ["run", "--set", "expect.Agreement=holds"] + fork
    #expect(try output(surprise, exit: .unmet).contains(mark))
  }

  @Test("A fork's history has both decisions, and distinguishes the Twins copies")
  func fork() throws {
    let text = try output(["replay", "noc-quorum-fork"])
    let all = text.split(separator: "\n").map(String.init)
    let lines = Array(
      all.drop { !$0.hasPrefix("verdict: Agreement") }.prefix { !$0.hasPrefix("verdict: Validity") }
    )
    let here = lines.filter { $0.contains("← here") }
    #expect(here.count == 2)
    #expect(here.first?.contains("replica 1: COMMIT") == true)
    #expect(
      here.last?.contains("replica 3: COMMIT view 0 slot 1 batch B from replica 0′, Byzantine")
        == true)
    #expect(
      lines.contains { $0.contains("replica 1: PREPREPARE") && $0.contains("replica 0, Byzantine") }
    )
    #expect(lines.contains { $0.contains("slots[1].stage: accepted → voted") })
    #expect(
      lines.allSatisfy { $0.count <= 100 || $0.hasPrefix("digest") || $0.hasPrefix("replay") })
  }

}
