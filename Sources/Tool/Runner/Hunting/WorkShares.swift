import NocturneKit

/// Chooses the kind of each run of a hunt, so that every kind gets its share of the work.
///
/// Work is counted in events and not in time, so a hunt repeats exactly.
struct WorkShares: Sendable {
  /// A kind of run.
  struct Arm: Sendable {
    let caseIndex: Int
    let recipe: HuntRecipe
    /// Whether it uses the case's small worlds.
    let isSmall: Bool
    fileprivate let share: UInt64
    /// The work that its first run is expected to take.
    fileprivate let estimate: UInt64
  }

  /// The part that changes during a hunt. The lists have one element for each arm.
  @Canonical
  struct Counts: Canonical {
    /// The runs so far and their work. The first is an estimate.
    fileprivate var runs: [UInt64]
    fileprivate var work: [UInt64]
    fileprivate var weights: [UInt64] = []
    fileprivate var allRuns: UInt64 = 0
    /// The weights change only after fixed numbers of runs, whatever the number of threads is.
    fileprivate(set) var runsUntilUpdate: UInt64 = 0

    /// Returns the arm for a run, and the number of that arm's earlier runs. Call it on a copy.
    mutating func drawArm(for seed: UInt64) -> (arm: Int, turn: UInt64) {
      var random = RandomStream(seed: seed, name: "hunt.case", index: 0)
      var rest = random.randomBelow(weights.reduce(0, +))
      var index = 0
      while rest >= weights[index] {
        rest -= weights[index]
        index += 1
      }
      defer { runs[index] += 1 }
      return (index, runs[index] - 1)
    }
  }

  /// The cost of preparing a run, in events.
  private static let workOfStart: UInt64 = 100

  private(set) var arms: [Arm] = []

  /// Small worlds get half of the work, and the cases share the rest.
  init(_ cases: [HuntedCase]) {
    for (index, hunted) in cases.enumerated() {
      addArms(for: hunted, at: index, isSmall: false, weight: 1)
      if hunted.worlds.isEmpty { continue }
      addArms(for: hunted, at: index, isSmall: true, weight: UInt64(cases.count))
    }
  }

  private mutating func addArms(
    for hunted: HuntedCase, at index: Int, isSmall: Bool, weight: UInt64
  ) {
    let shares = hunted.recipes.map { $0.share * (isSmall ? $0.weightInSmallWorlds : 1) }
    let total = shares.reduce(0, +)
    let counts = isSmall ? hunted.worlds.map(\.profile.eventCount) : [hunted.profile.eventCount]
    for (recipe, share) in zip(hunted.recipes, shares) where share > 0 {
      arms.append(
        Arm(
          caseIndex: index, recipe: recipe, isSmall: isSmall,
          share: (share << 32) / total * weight,
          estimate: counts.reduce(0, +) / UInt64(counts.count) + Self.workOfStart))
    }
  }

  /// The counts before the first run.
  var start: Counts {
    var counts = Counts(runs: arms.map { _ in 1 }, work: arms.map(\.estimate))
    update(&counts)
    return counts
  }

  /// Counts a run. Without an arm, its work does not count.
  func count(_ work: UInt64, for arm: Int?, in counts: inout Counts) {
    if let arm {
      counts.runs[arm] += 1
      // Very short runs would soon repeat themselves, and crowd out the others.
      counts.work[arm] += max(work + Self.workOfStart, arms[arm].estimate / 2)
    }
    counts.allRuns += 1
    counts.runsUntilUpdate -= 1
    if counts.runsUntilUpdate == 0 { update(&counts) }
  }

  private func update(_ counts: inout Counts) {
    counts.runsUntilUpdate = max(32, counts.allRuns / 4)
    // Each arm gets the runs that bring it to its share of the work that will have been done.
    let done = UInt128(counts.work.reduce(0, +))
    let planned =
      done + done * UInt128(counts.runsUntilUpdate) / UInt128(counts.allRuns + UInt64(arms.count))
    let total = UInt128(arms.reduce(0) { $0 + $1.share })
    counts.weights = arms.indices.map { index in
      let due = UInt64(planned * UInt128(arms[index].share) / total)
      let work = counts.work[index]
      // One very long run must not shut an arm out.
      return max(due - min(due, work), due / 16) << 10 / (work / counts.runs[index]) + 1
    }
  }
}
