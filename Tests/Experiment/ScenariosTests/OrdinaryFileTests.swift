import NocturneDeterminism
import NocturneDiagnostics
import Testing

@testable import NocturneScenarios

@Suite("Files as people write them")
struct OrdinaryFileTests {
  private static func load(_ fields: String) -> ScenarioFile {
    ScenarioFile.load(
      SourceText(name: "t.yaml", text: "name: t\nsystem: ledger\n" + fields),
      systems: SampleSystems.all)
  }

  @Test(
    "Every spelling of YAML's core schema gives the same scenario",
    arguments: [
      ("n: 0x7", "n: 7"), ("n: 0o10", "n: 8"), ("n: +7", "n: 7"), ("n: 7.", "n: 7"),
      ("n: 7e0", "n: 7"), ("seeds: 0x10..1e2", "seeds: 16..100"), ("unsafe: TRUE", "unsafe: true"),
      ("links: {a: {fifo: False}}", "links: {a: {fifo: false}}"),
      ("links: {a: {delay: 1e-3 s}}", "links: {a: {delay: 1 ms}}"),
      ("links: {a: {loss: .5 %}}", "links: {a: {loss: 0.5 %}}"),
      ("crashes: [{node: +1, at: 1E+3 ms}]", "crashes: [{node: 1, at: 1 s}]"),
      ("pauses: [{node: 1, at: 1 s, until: .inf}]", "pauses: [{node: 1, at: 1 s, until: never}]"),
    ])
  func spellings(written: String, plain: String) throws {
    let files = [written, plain].map(Self.load)
    let cases = try files.map { try #require($0.cases.first, "\($0.diagnostics.rendered)") }
    #expect(cases[0].scenario == cases[1].scenario)
  }

  @Test("A random integer has the same value in every notation")
  func notations() throws {
    var random = SplitMix64(state: 1)
    let count = QuantityKind.integerInRange(0...(1 << 53 - 1))
    for _ in 0..<300 {
      let value = Int64(random.next() >> (24 + random.next() % 40))
      let shift = Int(random.next() % 4)
      let forms = [
        "+\(value)", "0x" + String(value, radix: 16), "0o" + String(value, radix: 8),
        "\(value)\(String(repeating: "0", count: shift))e-\(shift)",
        "\(decimalText(UInt64(value), scale: shift))E+\(shift)",
      ]
      for text in forms { #expect(try count.parse(text) == value, "\(text)") }
    }
  }

  @Test("Names have letters of any script", arguments: ["Zürich", "Zu\u{308}rich", "東京", "दिल्ली"])
  func names(name: String) throws {
    #expect(!Self.load("links: {\(name): {delay: 1 ms}}").diagnostics.hasErrors)
    let variables = [Named(name, "2 ms")]
    let value = try ExpressionEvaluator.evaluate(
      of: "3 * $\(name)", in: .duration, names: variables)
    #expect(value == 6_000)
  }

  @Test("An event's time may stand in quotes", arguments: ["0.5", ".5", "5e-1", "500 ms"])
  func quotedTime(time: String) {
    let line = #"{"time": "\#(time)", "client": 0, "type": "t"}"#
    #expect(ClientEvent.list.read(.scalar(line), ParseContext())?.map(\.time) == [Ticks(500_000)])
  }

  @Test(
    "A title and a line 'sep=' may stand above a table",
    arguments: [
      "Round trips\n\nfrom,to,rtt\na,b,30", "sep=,\nfrom,to,rtt\na,b,30", "sep=|\na|b|30",
      "Trips; May,,\nExported,2026-05-01,\nfrom,to,rtt\na,b,30", "Trips\na,b,30",
      "\"sep=;\"\nTrips, in US regions\nfrom;to;rtt\na;b;30,0", "Trips (ms)\n,a,b\na,1,30",
      "Trips, May\nregion,a,b\na,1,30", "Trips (us)\nfrom,to,rtt_us\na,b,30000",
    ])
  func titles(text: String) throws {
    #expect(try LatencyTable(CSVTable.lines(of: text))["a", "b"]?.p50 == 30_000)
  }

  @Test(arguments: ["215,200", "215.200"])
  func aPossibleSeparatorOfThousandsIsRefused(number: String) {
    let lines = CSVTable.lines(of: "from;to;rtt_us\na;b;" + number)
    #expect(throws: LatencyTable.ParseError.self) { try LatencyTable(lines) }
  }

  @Test(
    "Neither a row of data nor a unit is dropped as a title",
    arguments: [
      "a,c,20\nfrom,to,rtt\na,b,30", "Trips (us)\n,a,b\na,1,30", "Trips in seconds\na,b,30",
      "One-way delays\nfrom,to,p50\na,b,30", "RTT, Microseconds\na,b,30", "Unit: us\na,b,30",
    ])
  func notTitles(text: String) {
    #expect(throws: LatencyTable.ParseError.self) { try LatencyTable(CSVTable.lines(of: text)) }
  }
}
