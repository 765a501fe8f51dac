import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Names in a file of events")
struct EventNameTests {
  @Test("Both encodings of an accent give one client and one session")
  func accents() throws {
    let folder = try TemporaryFolder()
    func digest(_ second: String) throws -> Substring? {
      let lines = ["\u{E9}", second].map {
        #"{"time": 0.1, "client": "Ren\#($0)", "session": "caf\#($0)", "type": "支払"}"#
      }
      _ = try folder.file("e.jsonl", lines.joined(separator: "\n"))
      let answer = try folder.run("events: e.jsonl", "--verbose")
      #expect(answer.exit == .met, "\(answer)")
      return answer.output.split(separator: "\n").first { $0.hasPrefix("digest:") }
    }
    let composed = try #require(try digest("\u{E9}"))
    #expect(try digest("e\u{301}") == composed)
  }
}
