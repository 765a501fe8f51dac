import Testing

@testable import NocturneCommands

@Suite("Causal history")
struct CausalHistoryTests {
  private func output(_ words: [String]) throws -> String {
    let folder = try TemporaryFolder()
    let console = CapturedConsole()
    let out = words.contains("--json") ? [] : ["--verbose", "--out", folder.path]
    _ = Command.main(words + out, console: console)
    #expect(console.errors.split(separator: "\n").allSatisfy { $0.hasPrefix("page: ") })
    return console.output
  }

  @Test("'replay' prints it; 'run' does so for unexpected violations or on request")
  func shown() throws {
    let mark = "causal history"
    #expect(try output(["replay", "noc-quorum-fork"]).contains(mark))
    #expect(try output(["run", "noc-quorum-fork"]).contains(mark) == false)
    #expect(try output(["run", "noc-quorum-fork", "--explain"]).contains(mark))
    let surprise = ["run", "noc-quorum-fork", "--set", "expect.Agreement=holds"]
    #expect(try output(surprise).contains(mark))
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

  @Test("The JSON document lists the steps with their causes")
  func document() throws {
    let text = try output(["replay", "noc-quorum-fork", "--json"])
    #expect(text.contains(#""past":[{"step":1,"#))
    #expect(text.contains(#""origin":35,"previous":39,"byzantine":true,"violates":true"#))
    #expect(text.contains(#""pastLeftOut":0,"pastCut":0"#))
  }
}
