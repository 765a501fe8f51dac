import NocturneDeterminism
import NocturneOutcomes
import Testing

@Suite("Records and reports of runs")
struct RecordTests {
  @Test("Loads, and cryptographic work, add up over runs")
  func sums() {
    var load = RequestCounts()
    load.offered = 5
    load.admitted = 4
    load.completed = 3
    load.rejected = 1
    load.unfinished = 2
    var sum = load
    sum += load
    sum += load
    #expect((sum.offered, sum.admitted, sum.completed) == (15, 12, 9))
    #expect((sum.rejected, sum.unfinished) == (3, 6))
    var crypto = SignatureCounts()
    crypto.signs = 1
    crypto.verifies = 2
    crypto.distinct = 3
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
    record.traceDigest = "t"
    record.shapeDigest = "s"
    record.events = 4
    record.virtualUs = 12
    let short = SeedSummary(record, isMet: true)
    #expect(short.seed == 9 && short.traceDigest == "t" && short.shapeDigest == "s")
    #expect(short.events == 4 && short.virtualUs == 12 && short.isMet)
    #expect(RunRecord.EndReason.eventLimit.rawValue == "event-limit")
  }
}
