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
