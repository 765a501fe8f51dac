import NocturneKit
import NocturneOutcomes

/// One machine's share of a seed sweep.
@Canonical
package struct Shard: Canonical {
  /// The value of `--shard`.
  @Canonical
  package struct Part: Canonical {
    /// In `1...count`.
    package var number: Int
    package var count: Int

    package init(number: Int, count: Int) {
      self.number = number
      self.count = count
    }

    package var isInRange: Bool { 1 <= number && number <= count && count <= 1_000_000 }
    package var text: String { "\(number)/\(count)" }
    /// The name of its folder.
    package var name: String { "shard-\(number)-of-\(count)" }
  }

  package var part: Part
  /// The digest of the code that made the results.
  package var code = ""
  package var loaded: FileDigests = FileDigests()
  /// The results, by case.
  package var sums: [CaseTotals] = []
  /// Whether it has ended early. Its violations stand, but `merge` needs all its seeds.
  package var isStopped = false
  /// The command that repeats the first failure of a stopped shard.
  package var replay: String?
  /// The summary of its first failure that no other shard can undo.
  package var failure: String?

  package init(part: Part, sums: [CaseTotals] = []) {
    self.part = part
    self.sums = sums
  }

  /// The exit code of its own runs.
  package var exit: ExitCode {
    sums.flatMap(\.traps).compactMap(\.child).reduce(failure == nil ? .met : .unmet) {
      $0.combined(with: ExitCode($1))
    }
  }

  /// Two machines may have made the same results from files in different places.
  package func hasSameResults(as other: Shard) -> Bool {
    var own: Shard = self
    own.loaded = other.loaded
    return own == other
  }

  /// This shard's seeds for a case. The assignment rotates by case, to balance the load.
  package func assignedSeeds(of seeds: SeedRange, case index: Int) -> SeedRange? {
    seeds.shard((part.number + index) % part.count, of: part.count)
  }

  /// Whether the shard has exactly its planned seeds. Only traps may end a case early.
  func matchesPlan(_ plan: RunPlan) -> Bool {
    part.isInRange && sums.count == plan.caseCount
      && sums.enumerated().allSatisfy { index, sum in
        if isStopped { return true }
        let seeds = sum.coveredSeeds
        guard let part = assignedSeeds(of: plan.outline.seeds, case: index) else {
          return seeds.isEmpty
        }
        return (part.first...part.last).starts(with: seeds)
          && (seeds.count == part.count || !sum.traps.isEmpty)
      }
  }
}
