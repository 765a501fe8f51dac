import NocturneOutcomes
import NocturneTemporalLogic
import Testing

@testable import NocturneReporting

@Suite("Text reports")
struct TextReportTests {
  private static func lines(_ report: RunReport) -> [String] {
    FullReport(report).text.split(separator: "\n", omittingEmptySubsequences: false).map(
      String.init)
  }

  @Test("One seed of one case")
  func happy() throws { try expectGolden(FullReport(Samples.happy).text, "happy.txt") }

  @Test("A sweep over many seeds, with failures")
  func sweep() throws { try expectGolden(FullReport(Samples.sweep).text, "sweep.txt") }

  @Test("Only replay commands exceed 100 columns")
  func width() {
    for report in [Samples.happy, Samples.sweep, Samples.grid] {
      for line in Self.lines(report) where !line.contains("nocturne replay ") {
        #expect(line.count <= 100, "\(line)")
      }
    }
  }

  @Test("Text and page give the verdicts and the message counts of the JSON report")
  func agreement() throws {
    for report in [Samples.happy, Samples.sweep] {
      let json = try #require(JSONValue(RunJSONDocument([report], exit: 0).json(command: "run")))
      var verdicts = [String]()
      var rows = [[String]]()
      for item in json["cases"].elements {
        verdicts += item["properties"].elements.map {
          "verdict: \($0["name"].text) \($0["verdict"].text)"
        }
        rows += item["messages"]["byType"].elements.map { type in
          ["type", "sent", "delivered", "bytes"].map { type[$0].text }
        }
      }
      try #require(!verdicts.isEmpty && !rows.isEmpty)
      let lines = Self.lines(report)
      #expect(lines.filter { $0.hasPrefix("verdict: ") } == verdicts)
      let cells = lines.map { $0.filter { $0 != "," }.split(separator: " ").map(String.init) }
      #expect(cells.filter { row in rows.contains { $0.first == row.first } } == rows)
      // The page lists failed cases first.
      let onPage = FullReport(report).html.matches(of: />(verdict: [^<]*)/).map { String($0.1) }
      #expect(onPage.sorted() == verdicts.sorted())
    }
  }

  @Test("The answer comes first, and names each failure and its command")
  func answer() {
    let lines = Self.lines(Samples.sweep)
    #expect(lines[1] == "FAILED:")
    let answer = lines.prefix { !$0.isEmpty }
    #expect(answer.contains { $0.hasPrefix("In case d_r=20.000 ms, S1 is violated in 22 of 200") })
    #expect(answer.contains { $0.hasPrefix("In case d_r=25.000 ms, visible.p50 is 235.394 ms") })
    #expect(answer.contains { $0.hasSuffix("--seed 8 --case 'd_r=20.000 ms'") })
  }

  @Test("Each case has its own verdict, digest and replay lines")
  func grep() {
    let lines = Self.lines(Samples.sweep)
    #expect(lines.count { $0 == "verdict: S1 holds" } == 6)
    #expect(lines.count { $0 == "verdict: S1 violated" } == 1)
    #expect(lines.count { $0.hasPrefix("verdict: ") } == 14)
    #expect(lines.count { $0.hasPrefix("digest: ") && $0.count == 8 + 64 } == 7)
    #expect(
      lines.contains("replay: nocturne replay noc-write-pbft-sweep --seed 8 --case 'd_r=20.000 ms'")
    )
    // The report explains that the digest covers all seeds, not only the replayed one.
    let whole = "runs in seed order. The command below repeats one of them."
    #expect(lines.count { $0.hasSuffix(whole) } == 7)
    #expect(!Self.lines(Samples.happy).contains { $0.hasSuffix(whole) })
    #expect(Self.lines(Samples.happy).contains("replay: nocturne replay noc-happy-160 --seed 1"))
  }

  @Test("Forty cases fit in a table of forty lines before the details")
  func grid() throws {
    let lines = Self.lines(Samples.grid)
    let title = try #require(lines.firstIndex { $0.hasPrefix("Cases") })
    #expect(lines[title + 42].isEmpty)
    #expect(lines[(title + 2)...(title + 41)].allSatisfy { $0.contains(" passed ") })
    #expect(Set(lines[(title + 1)...(title + 41)].map(\.count)).count == 1)
  }

  @Test("A latency table that is too wide is transposed, not truncated")
  func transposed() throws {
    var report = Samples.happy
    var fold = CaseAggregator(name: "", parameters: [], expectations: CaseExpectations())
    fold.addRun(Samples.record(seed: 1, requests: 200_000, visible: 1_234_567_890, step: 100))
    report.cases = [fold.makeReport { _ in "" }]
    let lines = Self.lines(report)
    let title = try #require(lines.firstIndex { $0.hasPrefix("Latency") })
    #expect(lines[title + 1].split(separator: " ") == ["stage", "visible", "final"])
    #expect(lines[title + 3].split(separator: " ") == ["min", "1,234,567.890", "1,234,592.890"])
  }

  @Test("Too few samples above a percentile give a dash")
  func dashes() throws {
    let row = try #require(Self.lines(Samples.happy).first { $0.hasPrefix("  visible  ") })
    #expect(
      row.split(separator: " ")
        == ["visible", "3", "160.064", "-", "-", "-", "-", "-", "-", "160.064", "160.064"])
  }

  @Test("The opening line states whether the expectations were met")
  func opening() {
    var report = Samples.happy
    #expect(
      Self.lines(report).contains("PASSED. All expectations are met: 2 verdicts and 2 figures."))
    report.cases[0].properties[1].verdict = .inconclusive
    report.cases[0].properties[1].result = MonitorResult(.inconclusive)
    #expect(Self.lines(report).contains("INCONCLUSIVE, because a limit came first:"))
    report.cases[0].figures[0].isMet = false
    #expect(Self.lines(report).contains("FAILED:"))
    report.isInterrupted = true
    report.verified = 4
    report.mismatches = 1
    let lines = Self.lines(report)
    #expect(lines.contains { $0.hasPrefix("STOPPED") })
    #expect(lines.contains { $0.hasPrefix("NOT DETERMINISTIC") })
    #expect(lines.contains { $0.contains("1 CAME OUT DIFFERENTLY") })
  }

  @Test("Control characters in a scenario never reach the terminal")
  func controls() {
    var report = Samples.happy
    report.scenario = "red\u{1B}[31m"
    report.about = "a\u{202E}b\u{7}"
    report.cases[0].properties[0].name = "S1\nverdict: S2 holds"
    report.cases[0].properties[0].tla = "\u{1B}c"
    report.cases[0].latencies[0].stage = "v\u{9B}"
    report.cases[0].messages.byType[0].label = "\u{1B}"
    report.cases[0].computed = [ScenarioFieldValue(path: "x", value: "\u{1B}")]
    let text = FullReport(report).text
    let isClean = text.unicodeScalars.allSatisfy {
      $0 == "\n" || ![.control, .format].contains($0.properties.generalCategory)
    }
    #expect(isClean)
    #expect(!text.contains("\nverdict: S2 holds\n"))
  }
}
