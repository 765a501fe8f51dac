import NocturneDeterminism

/// The totals over some runs of a case. Each shard of a seed sweep writes them, for merging.
@Canonical
package struct CaseTotals: Canonical {
  /// The seeds that ended in a runtime error, such as a failed precondition.
  package var traps: [RuntimeFailure] = []
  /// Whether the first seed has the same verdicts with real signatures; nil if not tested.
  package var agreesWithRealSignatures: Bool?
  var measured = Measurements()
  package var account = CaseAccount()
  var tallies: [VerdictAccumulator] = []
  var specs: [SpecResult] = []
  var seeds: [SeedSummary] = []
  /// The seeds that miss an expectation only because a property was not exercised, or an expected
  /// violation did not occur.
  var excusedSeeds: [UInt64] = []
  /// For each expected count, the lowest seed that misses it.
  var missedCounts: [MissedCount] = []
  /// Client latencies, grouped by `seed % 10` for confidence intervals.
  var seedGroupLatencies = [Histogram](repeating: Histogram(digits: .five), count: 10)

  package init() {}

  /// The number of runs that did not end in a runtime error.
  package var runs: Int { seeds.count }

  /// All seeds that were run, ascending, including those that ended in a runtime error.
  package var coveredSeeds: [UInt64] { (seeds.map(\.seed) + traps.map(\.seed)).sorted() }

  mutating func addRun(_ record: RunRecord, meetsExpectations: Bool) {
    seeds.append(SeedSummary(record, isMet: meetsExpectations))
    measured.merge(record.measured)
    account.merge(CaseAccount(record))
    specs.merge(record.specs, by: \.name) { $0.merge($1) }
    tallies.merge(record.properties.map { VerdictAccumulator($0, seed: record.seed) }, by: \.name) {
      $0.merge($1)
    }
    if record.load.offered > 0, let latency = record.measured.clientLatency {
      seedGroupLatencies[Int(record.seed % 10)].merge(latency.all)
    }
  }

  mutating func add(_ missed: [MissedCount]) {
    missedCounts.merge(missed, by: \.name) { if $1.seed < $0.seed { $0 = $1 } }
  }

  /// Adds other seeds of the same case; the order does not matter.
  package mutating func merge(_ other: Self) {
    traps += other.traps
    agreesWithRealSignatures = agreesWithRealSignatures ?? other.agreesWithRealSignatures
    measured.merge(other.measured)
    account.merge(other.account)
    specs.merge(other.specs, by: \.name) { $0.merge($1) }
    tallies.merge(other.tallies, by: \.name) { $0.merge($1) }
    seeds += other.seeds
    excusedSeeds += other.excusedSeeds
    add(other.missedCounts)
    for (index, group) in zip(seedGroupLatencies.indices, other.seedGroupLatencies) {
      seedGroupLatencies[index].merge(group)
    }
  }
}

/// A count that misses its expectation in one seed.
@Canonical
struct MissedCount: Canonical {
  let name: String
  let seed: UInt64
  let value: UInt64
}
