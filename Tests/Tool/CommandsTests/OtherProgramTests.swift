import FoundationEssentials
import Testing

@testable import NocturneCommands
@testable import NocturneHost

@Suite("Files that other programs write or read")
struct OtherProgramTests {
  @Test(
    "The error for a file in UTF-16 names the encoding",
    arguments: [
      ("s.yaml", "run @s.yaml --out @r"), ("t.csv", "run @table.yaml --out @r"),
      ("e.jsonl", "run @events.yaml --out @r"), ("h.edn", "history check @h.edn --out @r"),
      ("f.csv", "ltl batch @f.csv"), ("M.tla", "spec check @M.tla --out @r"),
      ("M.cfg", "spec check @M.tla --out @r"),
    ])
  func wideEncoding(name: String, command: String) throws {
    let folder = try TemporaryFolder()
    let head = "name: t\nsystem: nocturne\n"
    _ = try folder.file("table.yaml", head + "regions: {table: t.csv, replicas: a}")
    _ = try folder.file("events.yaml", head + "events: e.jsonl")
    _ = try folder.file("M.tla", "---- MODULE M ----\n====")
    _ = try folder.file("M.cfg", "")
    let little: [UInt8] = "some text".utf8.flatMap { byte -> [UInt8] in [byte, 0] }
    let big: [UInt8] = [0] + little.dropLast()
    for bytes: [UInt8] in [[0xFF, 0xFE] + little, little, [0xFE, 0xFF] + big] {
      try AtomicFile.write(bytes, to: Path.join(folder.path, name))
      let answer = nocturne(
        command.split(separator: " ").map { String($0).replacing("@", with: folder.path + "/") })
      #expect(answer.exit == .badInput)
      #expect(answer.errors.contains("\(name):1:1: error: the file is in UTF-16"), "\(answer)")
    }
  }

  @Test("A table of formulas may have a title")
  func title() throws {
    let folder = try TemporaryFolder()
    let file = try folder.file("f.csv", "sep=;\nWords, in May\n\nformula;prefix;cycle\nF p;-;p\n")
    #expect(nocturne(["ltl", "batch", file]).output == #"{"row":1,"verdict":true}"# + "\n")
  }

  @Test("The answer mentions Knossos only if the conflict has a read of nil")
  func readOfNil() throws {
    let folder = try TemporaryFolder()
    func answer(_ history: String) throws -> String {
      let file = try folder.file("h.edn", history)
      let answer = nocturne(["history", "check", file, "--out", folder.path])
      #expect(answer.exit == .unmet)
      return answer.output.split(whereSeparator: \.isWhitespace).joined(separator: " ")
    }
    let stale = HistoryCommandTests.staleRead
    let empty = stale.replacing(":read, :value 1", with: ":read, :value nil")
    #expect(try answer(stale).contains("Knossos") == false)
    #expect(try answer(empty).contains(/Knossos .* this history is linearizable/))
    #expect(try answer(empty + stale).contains(/Knossos .* not linearizable without such reads/))
  }

  @Test("Each end of an arrow in Perfetto is in exactly one slice")
  func arrows() throws {
    struct Event: Decodable {
      let ph: String
      let tid, id: Int?
      let ts, dur: Double?
    }
    let text = nocturne(["replay", "noc-quorum-fork", "--trace", "perfetto"]).output
    let file = try JSONDecoder().decode([String: [Event]].self, from: Data(text.utf8))
    let phases = Dictionary(grouping: file["traceEvents"] ?? [], by: \.ph)
    for (start, end) in zip(try #require(phases["s"]), try #require(phases["f"])) {
      let times = try [start, end].map { try #require($0.ts) }
      #expect(times[0] < times[1])
      for (track, time) in zip([start.tid, end.tid], times) {
        let count = phases["X"]?.count { slice in
          let offset = time - (slice.ts ?? 0)
          return slice.tid == track && (0...(slice.dur ?? 0)).contains(offset)
        }
        #expect(count == 1)
      }
    }
  }
}
