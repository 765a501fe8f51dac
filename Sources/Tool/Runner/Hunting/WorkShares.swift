import NocturneKit

/// Chooses the kind of each run of a hunt, so that every kind gets its share of the work.
///
/// Work is counted in events and not in time, so a hunt repeats exactly.
struct WorkShares: Sendable {
  /// A kind of run.
  struct Arm: Sendable {
    let caseIndex: Int
    let recipe: HuntRecipe
    /// Whether it uses the case's ``ReducedScenario``.
    let isReduced: Bool
    fileprivate let share: UInt64
    /// The runs so far and their work. The first is an estimate.
    fileprivate var runs: UInt64 = 1
    fileprivate var work: UInt64
  }

  /// The cost of preparing a run, in events.
  private static let workOfStart: UInt64 = 50

  private(set) var arms: [Arm] = []
  private var weights: [UInt64] = []
  private var runs: UInt64 = 0
  /// The weights change only after fixed numbers of runs, whatever the number of threads is.
  private(set) var runsUntilUpdate: UInt64 = 0

  init(_ cases: [HuntedCase]) {
    for (index, hunted) in cases.enumerated() {
      // Reduced runs would only look for panics, which the others do too.
      let hasSafety = hunted.checks.safety
      let kinds = hunted.recipes.flatMap {
        [($0, false, $0.shares.whole), ($0, true, hasSafety ? $0.shares.reduced : 0)]
      }
      let total = kinds.reduce(0) { $0 + $1.2 }
      for (recipe, isReduced, share) in kinds where share > 0 {
        arms.append(
          Arm(
            caseIndex: index, recipe: recipe, isReduced: isReduced,
            share: (share << 40) / total,
            work: hunted.profile.eventCount + Self.workOfStart))
      }
    }
    update()
  }

  /// Returns the index of the arm for the run with this seed.
  func arm(for seed: UInt64) -> Int {
    var random = RandomStream(seed: seed, name: "hunt.case", index: 0)
    var (rest, index) = (random.randomBelow(weights.reduce(0, +)), 0)
    while rest >= weights[index] { (rest, index) = (rest - weights[index], index + 1) }
    return index
  }

  /// Counts a run. Without an arm, its work does not count.
  mutating func count(_ work: UInt64, for arm: Int?) {
    if let arm {
      arms[arm].runs += 1
      arms[arm].work += work + Self.workOfStart
    }
    (runs, runsUntilUpdate) = (runs + 1, runsUntilUpdate - 1)
    if runsUntilUpdate == 0 { update() }
  }

  private mutating func update() {
    runsUntilUpdate = max(32, runs / 4)
    // Each arm gets the runs that bring it to its share of the work that will have been done.
    let done = arms.reduce(0) { $0 + $1.work }
    let planned = UInt128(done + done * runsUntilUpdate / (runs + UInt64(arms.count)))
    let total = UInt128(arms.reduce(0) { $0 + $1.share })
    weights = arms.map { arm in
      let due = UInt64(planned * UInt128(arm.share) / total)
      // One very long run must not shut an arm out.
      return max(due - min(due, arm.work), due / 16) << 10 / (arm.work / arm.runs) + 1
    }
  }
}
