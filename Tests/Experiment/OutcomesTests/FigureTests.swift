import NocturneDeterminism
import NocturneTemporalLogic
import Testing

@testable import NocturneOutcomes

@Suite("Figures")
struct FigureTests {
  private static func latency(_ samples: [UInt64]) -> LatencyRecord {
    var histogram = Histogram(digits: .five)
    for sample in samples { histogram.record(sample) }
    return LatencyRecord(stage: "visible", histogram: histogram)
  }

  private static func report(_ samples: [UInt64] = [], runs: UInt64 = 1) -> CaseReport {
    var report = CaseReport(name: "", parameters: [])
    report.latencies = [latency(samples)]
    report.runs = runs
    return report
  }

  @Test("A percentile is reported only with at least ten samples above it")
  func reportable() {
    // Of 19 samples the 10th is the median, which leaves nine above it.
    #expect(Self.latency(Array(1...19)).percentileIfEnoughSamples(.p50) == nil)
    #expect(Self.latency(Array(1...20)).percentileIfEnoughSamples(.p50) == 10)
    #expect(Self.latency(Array(1...999)).percentileIfEnoughSamples(.p99) == nil)
    #expect(Self.latency(Array(1...1_000)).percentileIfEnoughSamples(.p99) == 990)
    #expect(Self.latency([]).percentileIfEnoughSamples(.p50) == nil)
  }

  @Test("Constant latency has every percentile as a figure, however few samples there are")
  func constant() {
    let report = Self.report([160_064, 160_064, 160_064])
    for name in ["min", "mean", "p50", "p99", "p9999", "max"] {
      #expect(report.metricValue("visible.\(name)") == MetricValue(.microseconds, 160_064))
    }
    #expect(report.metricValue("visible.count") == MetricValue(.count, 3))
    #expect(report.latencies[0].percentileIfEnoughSamples(.p50) == nil)
    #expect(Self.report([1, 2]).metricValue("visible.p50") == nil)
    #expect(Self.report().metricValue("visible.max") == nil)
  }

  @Test(
    "The mean is rounded to the nearest microsecond, and halves round up",
    arguments: [([1, 2], 2), ([1, 1, 2], 1), ([1, 2, 2], 2), ([7], 7)] as [([UInt64], UInt64)])
  func mean(samples: [UInt64], mean: UInt64) {
    #expect(Self.latency(samples).mean == mean)
  }

  @Test("Counts are per run, and compared without rounding")
  func perRun() throws {
    var report = Self.report(runs: 200)
    report.load.completed = 19_999
    let completed = try #require(report.metricValue("completed"))
    #expect(completed.value == 100)
    #expect(!completed.meets(.equal(100, tolerance: 0)), "one of 20,000 requests is missing")
    #expect(completed.meets(.equal(100, tolerance: 1)))
    #expect(completed.meets(.below(100)))
    report.load.completed = 20_000
    #expect(report.metricValue("completed")?.meets(.equal(100, tolerance: 0)) == true)
    report.runs = 0
    #expect(report.metricValue("completed") == nil)
  }

  @Test("Throughput is over the measurement window, in thousandths a second")
  func throughput() {
    var report = Self.report()
    #expect(report.metricValue("throughput") == nil)
    report.virtualUs = 3_000_000
    report.throughput.time = .seconds(2)
    report.throughput.completed = 1_000
    #expect(report.metricValue("throughput") == MetricValue(.perSecondMilli, 500_000))
    #expect(report.metricValue("perSecond") == report.metricValue("throughput"))
    #expect(report.metricValue("virtual") == MetricValue(.microseconds, 3_000_000))
  }

  @Test("Every listed figure has a value when there are enough samples")
  func names() {
    var report = Self.report(Array(1...200_000))
    report.throughput.time = Ticks(1)
    report.messages.byType = [MessageStatistics.MessageTypeCounts(label: "VOTE")]
    report.faults = [FaultStatistics(kind: "drop", requested: 3, injected: 2, effective: 1)]
    for name in report.figureNames { #expect(report.metricValue(name) != nil, "\(name)") }
    #expect(report.figureNames.contains("messages.VOTE.bytes"))
    #expect(report.metricValue("faults.drop.injected")?.value == 2)
  }

  @Test("Events that never happened count as 0, and unknown figures have no value")
  func absent() {
    let report = Self.report()
    #expect(report.metricValue("faults.crash.injected")?.value == 0)
    #expect(report.metricValue("messages.VOTE.sent")?.value == 0)
    for name in [
      "", ".", "visible", "visible.p98", "visible.p50.x", "final.p50", "messages", "messages.x",
      "messages.VOTE.x", "faults.drop", "faults.drop.x", "crypto.x", "crypto", "events.x",
    ] {
      #expect(report.metricValue(name) == nil, "\(name)")
    }
  }

  @Test("A figure without a value meets no expectation")
  func missing() {
    let limit = MetricBound.atLeast(0)
    let summary = MetricCheckResult(name: "final.p50", unit: "us", limit: limit, in: Self.report())
    #expect(summary.value == nil)
    #expect(summary.unit == "us")
    #expect(!summary.isMet)
  }

  @Test(
    "An expectation is met only if it holds however long unfinished requests take",
    arguments: [
      ("max", .atMost(150), .unmet), ("max", .atMost(300), .inconclusive),
      ("max", .above(150), .met),
      ("max", .equal(200, tolerance: 0), .inconclusive), ("mean", .below(1_000), .inconclusive),
      ("p50", .atMost(51), .met), ("p50", .atMost(50), .inconclusive), ("p50", .above(51), .unmet),
      ("min", .atMost(0), .inconclusive), ("count", .above(100), .unmet),
    ] as [(String, MetricBound, OverallResult)])
  func unfinished(name: String, limit: MetricBound, conclusion: OverallResult) {
    var report = Self.report(Array(1...100))
    for age: UInt64 in [0, 200] { report.latencies[0].unfinished.record(age) }
    report.figures = [
      MetricCheckResult(name: "visible." + name, unit: "us", limit: limit, in: report)
    ]
    #expect(
      [report.isMet, report.outcome == .unmet, report.outcome == .inconclusive]
        == [OverallResult.met, .unmet, .inconclusive].map { $0 == conclusion })
  }

  @Test("A run that reached a limit proves no upper bound")
  func reachedLimit() {
    var report = Self.report([5])
    report.endings = [.init(ending: .eventLimit, runs: 1)]
    #expect(
      !MetricCheckResult(name: "visible.max", unit: "us", limit: .atMost(9), in: report).isMet)
    #expect(
      MetricCheckResult(name: "visible.count", unit: "count", limit: .atLeast(1), in: report).isMet)
  }

  @Test("Each kind of limit accepts exactly its range", arguments: 0...6 as ClosedRange<UInt64>)
  func limits(value: UInt64) {
    #expect(MetricBound.equal(3, tolerance: 0).isMet(by: value) == (value == 3))
    #expect(MetricBound.equal(3, tolerance: 1).isMet(by: value) == [2, 3, 4].contains(value))
    #expect(MetricBound.equal(1, tolerance: 4).isMet(by: value) == (value <= 5))
    #expect(MetricBound.atLeast(3).isMet(by: value) == [3, 4, 5, 6].contains(value))
    #expect(MetricBound.atMost(3).isMet(by: value) == [0, 1, 2, 3].contains(value))
    #expect(MetricBound.above(3).isMet(by: value) == [4, 5, 6].contains(value))
    #expect(MetricBound.below(3).isMet(by: value) == [0, 1, 2].contains(value))
    #expect(MetricBound.equal(.max, tolerance: .max).isMet(by: value))
  }
}
