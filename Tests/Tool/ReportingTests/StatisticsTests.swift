import NocturneDeterminism
import NocturneOutcomes
import NocturneTestScale
import Testing

@testable import NocturneReporting

@Suite("Statistics")
struct StatisticsTests {
  /// Counts how many of 1,000 comparisons give `answer`. The two sides have independent noise.
  private func count(
    _ answer: BaselineComparison.ComparisonVerdict, slowdown: UInt64, noise: UInt64,
    seeds: UInt64 = 10,
    threshold: Int = 2
  ) -> Int {
    var stream = RandomStream(seed: 1, name: "latencies", index: 0)
    func samples(_ percent: UInt64) -> [SeedPerformance] {
      (1...seeds).map {
        SeedPerformance(
          seed: $0, p50: (1_000 + stream.randomBelow(10 * noise)) * percent,
          p99: (2_000 + stream.randomBelow(40 * noise)) * percent)
      }
    }
    return (0..<1_000).count { _ in
      BaselineComparison([("", samples(100 + slowdown), samples(100))], percent: threshold).answer
        == answer
    }
  }

  @Test(
    "A slowdown of 5 % is found with ten seeds, and not claimed with five",
    .needsFullScale)
  func power() {
    #expect(count(.slower, slowdown: 5, noise: 5) >= 990)
    #expect(count(.tooFewSeeds, slowdown: 5, noise: 5, seeds: 5) == 1_000)
  }

  @Test(
    "The false alarm rate is at most 5 %, even with much noise and no threshold",
    .needsFullScale)
  func falseAlarms() {
    #expect(count(.slower, slowdown: 0, noise: 40, threshold: 0) <= 50)
  }

  @Test("Throughput and the tail count, and an undecided row is not 'no difference'")
  func worstRow() {
    let baseline = (1...10 as ClosedRange<UInt64>).map { seed in
      var sample = SeedPerformance(seed: seed, p50: 30, p99: 30)
      sample.perSecondMilli = 1_600
      return sample
    }
    func answer(seeds: Int, _ change: (inout SeedPerformance) -> Void)
      -> BaselineComparison.ComparisonVerdict
    {
      var samples = baseline
      for index in 0..<seeds { change(&samples[index]) }
      return BaselineComparison([("", samples, baseline)], percent: 2).answer
    }
    #expect(answer(seeds: 10) { $0.perSecondMilli = 1_599 } == .noDifference)
    #expect(answer(seeds: 10) { $0.perSecondMilli = 528 } == .slower)
    #expect(answer(seeds: 10) { $0.perSecondMilli = .max } == .faster)
    #expect(answer(seeds: 4) { $0.p99 = 980 } == .tooFewSeeds)
    #expect(answer(seeds: 1) { $0.hasOpenTail = true } == .undecided)
  }

  @Test("Too few seeds say how many would do")
  func seedsNeeded() {
    func compare(_ count: UInt64) -> BaselineComparison {
      var samples = (1...count).map { SeedPerformance(seed: $0, p50: 5, p99: 9) }
      for index in samples.indices { samples[index].perSecondMilli = 1_000 }
      return BaselineComparison([("", samples, samples)], percent: 2)
    }
    #expect(compare(2).renderText(of: "a", against: "b").contains("--seeds 1..7"))
    #expect(compare(6).answer == .tooFewSeeds && compare(7).answer == .noDifference)
  }

  @Test("Fisher's example of Darwin's plants has his p-value, 5.267 %")
  func darwin() {
    let differences = [49, -67, 8, 16, 6, 23, 28, 41, 14, 29, 56, 24, 75, 60, -48]
    let p = PairedSignificanceTest(differences.map { (UInt64(100 + $0), 100) }).p
    #expect((48_000...57_000).contains(p))
  }

  @Test("About 95 of 100 confidence intervals contain the true median")
  func coverage() {
    var stream = RandomStream(seed: 1, name: "latencies", index: 0)
    let hits = (0..<200).count { _ in
      var fold = CaseAggregator(name: "", parameters: [], expectations: CaseExpectations())
      // All requests of a seed have the same offset, so they are strongly correlated.
      for seed in 1...10 as ClosedRange<UInt64> {
        fold.addRun(
          Samples.record(seed: seed, requests: 101, visible: stream.randomBelow(101), step: 2))
      }
      return fold.makeReport { _ in "" }.confidenceInterval(ofPercentile: 0)?.contains(150) == true
    }
    #expect((180...198).contains(hits))
  }

  @Test("A report round-trips through its encoding")
  func bytes() throws {
    let isSame = try RunReport(canonicalBytes: Samples.sweep.canonicalBytes) == Samples.sweep
    #expect(isSame)
  }

  @Test("Damaged measurements are refused, or can be merged and shown")
  func damaged() {
    var report = Samples.happy
    let sound = report.cases[0].measured
    #expect(sound.isWellFormed)
    for (place, byte) in TestScale.sample(Array(sound.canonicalBytes.enumerated()), quick: 101) {
      var bytes = sound.canonicalBytes
      bytes[place] = byte == 0 ? .max : byte - 1
      guard let read = try? Measurements(canonicalBytes: bytes), read.isWellFormed else { continue }
      report.cases[0].measured = read
      for other in [read, sound] { report.cases[0].measured.merge(other) }
      #expect(!FullReport(report, commands: [], diagrams: []).html.isEmpty)
    }
  }

  @Test("Exports match their golden files", arguments: [ExportFormat.markdown, .junit, .hlog])
  func exports(form: ExportFormat) throws {
    let report = form == .hlog ? Samples.happy : Samples.sweep
    let document = ResultsDocument([ReportedResult(report, at: "r", exit: report.isMet ? 0 : 1)])
    try expectGolden(document.render(form), "export.\(form.rawValue)")
  }
}
