import NocturneDeterminism
import NocturneOutcomes
import Testing

@testable import NocturneReporting

@Suite("Files")
struct FileTests {
  private static let settings = RunSettings(
    command: ["nocturne", "run", "noc-happy-160", "--seed", "1", "--set", "cluster.n=4"],
    settings: [("cluster.n", "4"), ("network.delay", "25 ms"), ("note", "two\nlines")])

  @Test("A text trace has aligned columns, with facts below each event")
  func traceText() throws { try expectGolden(TraceFormatter.plainText(Samples.trace), "trace.txt") }

  @Test("Events as JSON Lines")
  func traceLines() throws {
    let text = TraceFormatter.jsonLines(Samples.trace)
    try expectGolden(text, "trace.jsonl")
    let lines = text.split(separator: "\n")
    #expect(lines.count == 3)
    for line in lines { #expect(JSONValue(String(line)) != nil) }
    #expect(TraceFormatter.plainText([]) == "")
    #expect(TraceFormatter.jsonLines([]) == "")
  }

  @Test("Figures as a table")
  func figures() throws { try expectGolden(MetricsCSV.render(Samples.happy.cases), "figures.csv") }

  @Test("A field with commas, quotes or lines is quoted, and only then")
  func csv() {
    let line = MetricsCSV.line(["n=4,byzantine=2", "a \"b\"", "c\nd", "plain", ""])
    #expect(line == "\"n=4,byzantine=2\",\"a \"\"b\"\"\",\"c\nd\",plain,\n")
  }

  @Test("run.txt has the command and all effective settings")
  func runText() throws { try expectGolden(Self.settings.text, "run.txt") }

  @Test("A result folder has the expected path and files")
  func folder() throws {
    let trace = Samples.trace
    let folder = ResultFolder(
      Samples.sweep, case: 1, exit: 0, settings: Self.settings, trace: trace)
    #expect(folder.path == "noc-write-pbft-sweep/repaired/d_r=1.000%20ms/1-200")
    #expect(
      folder.files.map(\.name) == [
        "run.txt", "result.json", "report.txt", "figures.csv", "record.bin", "trace.txt",
        "trace.jsonl",
      ])
    let result = String(decoding: folder.files[1].bytes, as: UTF8.self)
    let json = try #require(JSONValue(result))
    #expect(json["cases"].elements.count == 1)
    #expect(json["cases"][0]["case"] == .string("d_r=1.000 ms"))
    #expect(result.hasSuffix("}\n"))
    let happy = ResultFolder(Samples.happy, case: 0, exit: 0, settings: Self.settings)
    #expect(happy.path == "noc-happy-160/repaired/default/1")
    // A scenario without `cases:` has one case, named `default`.
    var named = Samples.happy
    named.cases[0].name = "default"
    let same = ResultFolder(named, case: 0, exit: 0, settings: Self.settings)
    #expect(same.path == happy.path)
    #expect(happy.files.count == 5)
    // Overrides give a different folder.
    let changed = ["crypto=full", "mutant=skipWAL"]
    let mutant = ResultFolder(named, case: 0, exit: 0, changes: changed, settings: Self.settings)
    #expect(mutant.path == "noc-happy-160/repaired/crypto=full,mutant=skipWAL/1")
    let sweep = ResultFolder(
      Samples.sweep, case: 1, exit: 0, changes: ["n=7"], settings: Self.settings)
    #expect(sweep.path == "noc-write-pbft-sweep/repaired/d_r=1.000%20ms,n=7/1-200")
  }

  @Test(
    "File names are safe",
    arguments: [
      ("", "default"), ("n=4,byzantine=2", "n=4,byzantine=2"), ("default", "%64efault"),
      ("..", "%2E%2E"), (".hidden", "%2Ehidden"), ("a..b", "a.%2Eb"), ("v1.2", "v1.2"),
      ("a/b\\c", "a%2Fb%5Cc"), ("100 %", "100%20%25"), ("é", "%C3%A9"), ("\0\n", "%00%0A"),
    ])
  func fileName(text: String, name: String) {
    #expect(FileName.percentEncoded(text) == name)
  }

  /// Two cases in one folder would overwrite each other.
  @Test("Different texts always get different file names")
  func injective() {
    var stream = RandomStream(seed: 1, name: "names", index: 0)
    let pieces = [
      "", ".", "..", "/", "%", "%2E", "2E", "a", "A", "~", "default", "é", "e\u{301}", " ",
      String(repeating: "x", count: 190), String(repeating: "/", count: 90),
    ]
    var texts: [[UInt8]] = []
    for _ in 0..<3_000 {
      let parts = (0..<stream.randomBelow(5)).map { _ in
        pieces[Int(stream.randomBelow(UInt64(pieces.count)))]
      }
      texts.append(Array(parts.joined().utf8))
    }
    let distinct = Set(texts)
    let names = distinct.map { FileName.percentEncoded(String(decoding: $0, as: UTF8.self)) }
    #expect(Set(names).count == distinct.count)
    #expect(distinct.count > 1_000)
    for name in names {
      #expect(!name.isEmpty && name.utf8.count <= 200)
      #expect(!name.contains("/") && !name.contains("..") && !name.hasPrefix("."))
    }
  }

  @Test(
    "Shell arguments are quoted where necessary",
    arguments: [
      ("noc-happy-160", "noc-happy-160"), ("n=4,byzantine=2", "n=4,byzantine=2"),
      ("d_r=1 ms", "'d_r=1 ms'"), ("", "''"), ("it's", #"'it'\''s'"#), ("$(rm)", "'$(rm)'"),
      ("a\nb'\\", #"$'a\012b\'\\'"#), ("\u{9B}", #"$'\302\233'"#), ("*", "'*'"),
    ])
  func shellWord(word: String, quoted: String) {
    #expect(ShellQuoting.quoted(word) == quoted)
  }

  @Test(
    "Numbers are formatted exactly",
    arguments: [
      (0, "0", "0.000"), (7, "7", "0.007"), (999, "999", "0.999"), (160_064, "160,064", "160.064"),
      (1_234_567, "1,234,567", "1,234.567"),
      (.max, "18,446,744,073,709,551,615", "18,446,744,073,709,551.615"),
    ] as [(UInt64, String, String)])
  func quantity(value: UInt64, count: String, thousandths: String) {
    #expect(NumberFormat.withCommas(value) == count)
    #expect(NumberFormat.milliTo3Decimals(value) == thousandths)
    #expect(NumberFormat.withCommas(-1_234) == "-1,234")
    #expect(NumberFormat.withCommas(-123) == "-123")
  }
}
