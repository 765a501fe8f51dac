import NocturneDeterminism
import NocturneDiagnostics
import NocturneFaults
import Testing

@testable import NocturneScenarios

@Suite("Latency tables")
struct LatencyTableTests {
  private static func load(_ table: String) -> ScenarioFile {
    let text =
      "name: t\nsystem: ledger\nregions: {table: t.csv, jitter: false, replicas: New York, clients: b}"
    return ScenarioFile.load(SourceText(name: "t.yaml", text: text), systems: SampleSystems.all) {
      SourceText(name: $0, text: table.replacing("@", with: "New York"))
    }
  }

  @Test(
    "Every supported table layout gives the same delay",
    arguments: [
      "@,b,100", "b,@,100,110\n", "from,to,rtt_min_ms,rtt_p50_ms\n@,b,60,100",
      "p90,Destination,mean,Median (ms),Source\n120,b,105,100,@",
      "from,to,rtt_p50_ms,rtt_p90_ms\n@,b,99.99999999999999999999999,",
      "\u{FEFF}# measured\r\n\"from\",\"to\",\"rtt_us\"\r\n\r\n\"@\", b ,\"100000\"\r\n",
      "src\tdst\tp50_s\n@\tb\t1.0e-1", "from;to;one_way_ms\n@;b;50,0", "from,to,avg\r@,b,0.1 s",
      ",@,b\n@,10,100\nb,100,10", "from\\to (us)\t@\tb\n@\t-\t\nb\t100000\tN/A", ",b\n@,100ms",
      "rtt_micros,b\n@,1e5\nb,1", "rttUs,b\n@,1e5\nb,1", "RTTs,b\n@,100\nb,1",
    ])
  func forms(table: String) throws {
    let file = Self.load(table)
    let scenario = try #require(file.cases.first, "\(file.diagnostics.rendered)").scenario
    #expect(
      scenario.linkProfile(from: NodeID(0), to: NodeID(4)).delay
        == .constantDelay(.milliseconds(50)))
  }

  @Test(
    "Names in any script stay apart, in rows and in a matrix",
    arguments: [("Москва-1", "Казань-1"), ("北京", "上海"), ("Zürich", "Zärich"), ("दिल्ली", "दिल्ला")])
  func scripts(one: String, other: String) throws {
    for lines in [["from,to,rtt", "\(one),\(other),30"], [",\(other)", "\(one),30"]] {
      let table = try LatencyTable(lines)
      #expect(table.regions.count == 2 && table[other, one]?.p50 == 30_000)
      #expect(table[one, one] == nil)
    }
  }

  @Test(
    "A missing direction is named if most pairs have both",
    arguments: [
      ("@,b,9\n@,c,9\nc,@,9\nb,c,9\nc,b,9", "from b to New-York"),
      (",@,b,c\n@,1,,9\nb,9,1,9\nc,9,9,1", "from New-York to b"), ("@,b,9\n@,c,9\nb,c,9", nil),
      ("@,b,9\nb,@,9\n@,c,9\nc,@,9\nb,c,9", nil),
    ])
  func missingDirection(table: String, missing: String?) {
    let file: ScenarioFile = Self.load(table)
    #expect(file.cases.count == 1)
    #expect(file.diagnostics.map(\.code) == (missing == nil ? [] : ["missing-field"]))
    #expect(file.diagnostics.allSatisfy { $0.message.hasSuffix(missing ?? "") })
  }

  @Test("Capitals and the form of an accent do not make another region")
  func spellings() throws {
    let table = try LatencyTable(["paris,Orle\u{301}ans,30", "Paris,PARIS,2"])
    #expect(table["paris", "paris"]?.p50 == 2_000 && table["Orléans", "paris"]?.p50 == 30_000)
    #expect(throws: LatencyTable.ParseError.self) { try LatencyTable(["Z\u{FFFD}rich,b,1"]) }
  }

  @Test("Names that differ only in symbols are refused", arguments: ["C++,C#,30", "east*,east,30"])
  func symbols(row: String) throws {
    #expect(throws: LatencyTable.ParseError.self) { try LatencyTable([row]) }
    #expect(try LatencyTable(["C++,Go,30", "c++,C++,2"])["C++", "go"]?.p50 == 30_000)
  }

  @Test("Random cells are read as they were written, with any separator and line end")
  func cells() {
    var random = SplitMix64(state: 1)
    func pick(_ choices: [String]) -> String { choices[Int(random.next() % UInt64(choices.count))] }
    for _ in 0..<200 {
      let separator = pick([",", ";", "\t"])
      let rows = (0..<3).map { _ in
        (0..<3).map { _ in "x" + pick(["", ",", ";", "\"", " ", "\t", "я"]) + pick(["y", "\""]) }
      }
      let lines = rows.map { row in
        row.map { "\"" + $0.replacing("\"", with: "\"\"") + "\"" }.joined(separator: separator)
      }
      let text = (["a\(separator)b"] + lines).joined(separator: pick(["\n", "\r", "\r\n"]))
      #expect(CSVTable(CSVTable.lines(of: text)).rows.map(\.cells) == [["a", "b"]] + rows)
    }
  }

  @Test("Each direction has its own time, and an unused column gets a warning")
  func directions() throws {
    let matrix = try LatencyTable([",a,b", "a,0,1", "b,2,0"])
    #expect(matrix["a", "b"]?.p50 == 1_000 && matrix["b", "a"]?.p50 == 2_000)
    #expect(
      try LatencyTable(["to,from,p99,p90_us,p50_ms", "b,a,9,2500,1"])["a", "b"]?.p90 == 2_500)
    #expect(Self.load("from,to,p50,p99\n@,b,1,2").diagnostics.map(\.code) == ["no-effect"])
    #expect(LatencyTable.aws?.regions.count == 33)
  }

  @Test(
    "A wrong table is refused, and its text is not shown",
    arguments: [
      "", "TOKEN=secret", "alice,secret,1234", "name,pin\nsecret,1234", "from,to,p50\nsecret",
      "from,to,p50\n@,b,secret", "from,to,min,max\n@,b,1,2", "from,to,p50,median\n@,b,1,2",
      "from,to,p50_min\n@,b,1", "@,b,2,1", "@,b,1\n@,b,2", "@,b,1,-1", "@,b,1,1e99",
      ",b\n@,\"1,000\"", "from,to,p50_us,p90\n@,b,1,2", "from,to,one_way_p50,p90\n@,b,1,3",
    ])
  func refused(table: String) {
    let diagnostics = Self.load(table).diagnostics
    #expect(diagnostics.hasErrors && !diagnostics.rendered.contains("secret"))
  }
}
