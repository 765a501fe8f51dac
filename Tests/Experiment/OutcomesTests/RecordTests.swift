import NocturneDeterminism
import NocturneOutcomes
import Testing

@Suite("Records and reports of runs")
struct RecordTests {
  @Test("Loads, and cryptographic work, add up over runs")
  func sums() {
    var load = RequestCounts()
    (load.offered, load.admitted, load.completed, load.rejected, load.unfinished) = (5, 4, 3, 1, 2)
    var sum = load
    sum += load
    sum += load
    #expect((sum.offered, sum.admitted, sum.completed) == (15, 12, 9))
    #expect((sum.rejected, sum.unfinished) == (3, 6))
    var crypto = SignatureCounts()
    (crypto.signs, crypto.verifies, crypto.distinct) = (1, 2, 3)
    crypto += crypto
    #expect((crypto.signs, crypto.verifies, crypto.distinct) == (2, 4, 6))
  }

  @Test("A rate is completed requests over virtual time, also where the product overflows")
  func rate() {
    var report = CaseReport(name: "", parameters: [])
    #expect(report.perSecondMilli == 0, "no time, no rate")
    report.throughput.completed = 250
    report.throughput.time = Ticks(2_000_000)
    #expect(report.perSecondMilli == 125_000)
    report.throughput.completed = 1 << 60
    report.throughput.time = Ticks(1 << 60)
    #expect(report.perSecondMilli == 1_000_000_000)
    report.throughput.time = Ticks(1)
    #expect(report.perSecondMilli == .max)
  }

  @Test("A seed summary copies the fields of its run record")
  func seed() {
    var record = RunRecord(seed: 9)
    (record.traceDigest, record.shapeDigest, record.events) = ("t", "s", 4)
    record.virtualUs = 12
    let short = SeedSummary(record, isMet: true)
    #expect(short.seed == 9 && short.traceDigest == "t" && short.shapeDigest == "s")
    #expect(short.events == 4 && short.virtualUs == 12 && short.isMet)
    #expect(RunRecord.EndReason.eventLimit.rawValue == "event-limit")
  }
}
