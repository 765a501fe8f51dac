import NocturneDeterminism
import NocturneTemporalLogic
import NocturneTestScale
import Testing

@testable import NocturneOutcomes

@Suite("Aggregating seeds into a case report")
struct CaseFoldTests {
  private static func fold(_ records: [RunRecord]) -> CaseAggregator {
    var expectations = CaseExpectations()
    expectations.properties = [("L2", VerdictExpectation([.violated, .inconclusive]))]
    expectations.figures = [("visible.max", "us", .atMost(300_000))]
    var fold = CaseAggregator(name: "n=4", parameters: [("n", "4")], expectations: expectations)
    fold.messageTypes = ["PREPREPARE", "PREPARE"]
    for record in records { fold.addRun(record) }
    return fold
  }

  private static func recordsWithVerdicts(_ verdicts: [Verdict]) -> [RunRecord] {
    verdicts.enumerated().map { index, verdict in
      var record = RunRecord(seed: UInt64(index) + 10)
      record.properties = [
        PropertyRunResult(name: "Agreement", tla: "M!A", result: MonitorResult(verdict))
      ]
      return record
    }
  }

  private static func report(_ fold: CaseAggregator) -> CaseReport {
    fold.makeReport { "again \($0)" }
  }

  @Test("A property that must hold may be vacuous in some seeds, but not in all")
  func vacuousSeeds() {
    func fold(_ verdicts: [Verdict]) -> (report: CaseReport, fails: [Bool]) {
      var expectations = CaseExpectations()
      expectations.properties = [("Agreement", VerdictExpectation([.holds]))]
      var fold = CaseAggregator(name: "", parameters: [], expectations: expectations)
      let fails = Self.recordsWithVerdicts(verdicts).map { fold.addRun($0) }
      return (Self.report(fold), fails)
    }
    let some = fold([.vacuous, .holds, .vacuous])
    #expect(
      some.report.isMet && some.report.listedSeeds.isEmpty && some.fails == [false, false, false])
    let bad = fold([.vacuous, .violated])
    #expect(
      !bad.report.isMet && bad.report.listedSeeds.map(\.seed) == [11] && bad.fails == [false, true])
    #expect(!fold([.vacuous, .vacuous]).report.isMet)
    let alone = fold([.vacuous])
    #expect(!alone.report.isMet && alone.report.listedSeeds.map(\.seed) == [10])
  }

  /// Workers and shards finish in any order.
  @Test(
    "Any order and any grouping of the seeds gives the same report",
    arguments: UInt64(1)...TestScale.count(40, quick: 10))
  func orderIndependence(seed: UInt64) {
    var random = RandomRecords(seed)
    var records = (0..<(1 + random.below(12))).map { random.record(seed: $0) }
    let expected = Self.report(Self.fold(records))
    for _ in 0..<4 {
      random.shuffle(&records)
      var parts = records.map { Self.fold([$0]) } + [Self.fold([])]
      while parts.count > 1 {
        let part = parts.remove(at: Int(random.below(UInt64(parts.count))))
        parts[Int(random.below(UInt64(parts.count)))].merge(part)
      }
      Self.expectEqual(Self.report(parts[0]), expected)
      Self.expectEqual(Self.report(Self.fold(records)), expected)
    }
  }

  private static func expectEqual(_ left: CaseReport, _ right: CaseReport) {
    #expect(left.runs == right.runs)
    #expect(left.endings == right.endings)
    #expect(left.properties == right.properties)
    #expect(left.figures == right.figures)
    #expect(left.latencies == right.latencies)
    #expect(left.load == right.load)
    #expect(left.virtualUs == right.virtualUs)
    #expect(left.events == right.events)
    #expect(left.longestQueue == right.longestQueue)
    #expect(left.faults == right.faults)
    #expect(left.messages == right.messages)
    #expect(left.crypto == right.crypto)
    #expect(left.listedSeeds == right.listedSeeds)
    #expect(left.distinctDigests == right.distinctDigests)
    #expect(left.digest == right.digest)
    #expect(left.replay == right.replay)
  }

  @Test(
    "The worst verdict is reported, with the lowest seed that has it",
    arguments: [
      ([.holds, .holds], .holds, nil),
      ([.holds, .violated, .violated], .violated, 11),
      ([.presumablyViolated, .violated], .violated, 11),
      ([.inconclusive, .presumablyViolated, .holds], .presumablyViolated, 11),
      ([.presumablyHolds, .holds, .inconclusive], .inconclusive, 12),
      ([.holds, .presumablyHolds, .presumablyHolds], .presumablyHolds, 11),
      // One run that exercises the property makes it non-vacuous.
      ([.vacuous, .holds, .vacuous], .holds, nil),
      ([.vacuous, .presumablyHolds], .presumablyHolds, 11),
      ([.vacuous, .vacuous], .vacuous, 10),
    ] as [([Verdict], Verdict, UInt64?)])
  func worstVerdict(verdicts: [Verdict], worst: Verdict, seed: UInt64?) throws {
    let report = Self.report(Self.fold(Self.recordsWithVerdicts(verdicts)))
    let summary = try #require(report.properties.first)
    #expect(summary.verdict == worst)
    #expect(summary.firstSeed == seed)
    #expect(summary.violations == UInt64(verdicts.count { $0 == .violated }))
    #expect(summary.replay == "again \(seed ?? 10)")
    #expect(summary.tla == "M!A")
  }

  @Test("Failing seeds are listed in order, or all on request")
  func each() {
    var fold = Self.fold(
      Self.recordsWithVerdicts([.violated, .holds, .vacuous, .inconclusive]).reversed())
    #expect(Self.report(fold).listedSeeds.map(\.seed) == [10, 13])
    fold.keepsEverySeed = true
    #expect(Self.report(fold).listedSeeds.map(\.seed) == [10, 11, 12, 13])
    #expect(Self.report(fold).listedSeeds.map(\.isMet) == [false, true, true, false])
  }

  @Test("The digest of a case is its only seed's, or the SHA-256 of all seeds' digests")
  func digest() {
    var records = Self.recordsWithVerdicts([.holds, .holds, .holds])
    for (index, digest) in ["aa", "bb", "cc"].enumerated() { records[index].traceDigest = digest }
    #expect(Self.report(Self.fold([records[1]])).digest == "bb")
    // printf 'aa\nbb\ncc\n' | sha256sum
    let expected = "97d220e0067d22e8cf1371e1cd782e421614e0c08956f1866c9b40f7a35b1aaa"
    #expect(Self.report(Self.fold(records)).digest == expected)
    #expect(Self.report(Self.fold(records)).distinctDigests == 3)
    records[2].traceDigest = "aa"
    #expect(Self.report(Self.fold(records)).distinctDigests == 2)
    #expect(Self.report(Self.fold([])).digest == "")
  }

  @Test("Message types are in the given order, followed by unlisted types alphabetically")
  func order() {
    var record = RunRecord(seed: 1)
    record.messages.byType = ["ZZ", "PREPARE", "AA", "PREPREPARE"].map {
      MessageStatistics.MessageTypeCounts(label: $0)
    }
    record.faults = ["pause", "drop"].map {
      FaultStatistics(kind: $0, requested: 1, injected: 1, effective: 1)
    }
    let report = Self.report(Self.fold([record]))
    #expect(report.messages.byType.map(\.label) == ["PREPREPARE", "PREPARE", "AA", "ZZ"])
    #expect(report.faults.map(\.kind) == ["drop", "pause"])
  }

  @Test("The replay command prefers a seed with an unexpected verdict")
  func notableSeed() {
    func records(_ agreement: [Verdict], _ l2: [Verdict]) -> [RunRecord] {
      zip(agreement, l2).enumerated().map { index, verdicts in
        var record = RunRecord(seed: UInt64(index) + 10)
        record.properties = [
          PropertyRunResult(name: "L2", tla: nil, result: MonitorResult(verdicts.1)),
          PropertyRunResult(name: "Agreement", tla: nil, result: MonitorResult(verdicts.0)),
        ]
        return record
      }
    }
    // L2 is expected to be violated.
    let both = Self.fold(records([.holds, .violated], [.violated, .holds]))
    #expect(Self.report(both).replay == "again 11")
    let expected = Self.fold(records([.holds, .holds], [.holds, .violated]))
    #expect(Self.report(expected).replay == "again 11")
    // The lowest failing seed wins, regardless of the order of the properties.
    let later = Self.fold(records([.violated, .holds], [.holds, .inconclusive]))
    #expect(Self.report(later).replay == "again 10")
    let fine = Self.fold(records([.holds, .vacuous], [.holds, .holds]))
    #expect(Self.report(fine).replay == "again 10")
  }

  @Test("An expected property that no run checked is inconclusive, and so not met")
  func uncheckedProperty() {
    var expectations = CaseExpectations()
    expectations.properties = [("S1", VerdictExpectation([.holds]))]
    let fold = CaseAggregator(name: "", parameters: [], expectations: expectations)
    let report = Self.report(fold)
    #expect(report.properties.map(\.verdict) == [.inconclusive])
    #expect(!report.isMet)
    #expect(report.outcome == .inconclusive)
  }
}
