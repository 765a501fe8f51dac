import Determinism

/// The letters that each instance of a formula has read in one run.
///
/// The last state of a run says little about `F G p`, because p may flap. So the formula is
/// evaluated on a lasso: the run, with its second half repeated for ever.
struct LetterHistory: Sendable {
  private struct Entry {
    let letter: UInt64
    /// The monitor's state after the letter.
    let state: UInt16
    let microseconds: UInt64

    func matches(_ other: Self) -> Bool { (letter, state) == (other.letter, other.state) }
  }

  private var instances: [[Entry]] = []
  /// The variables of each instance, oldest first.
  private var bindings: [FactValues] = []
  private var indices = LookupTable<UInt64, Int>()
  private(set) var bytes = 0

  mutating func append(_ letter: UInt64, state: UInt16, for binding: FactValues, at time: UInt64) {
    let index = indices.getOrInsert(binding.hash, instances.count)
    if index == instances.count {
      instances.append([])
      bindings.append(binding)
      bytes += MemoryLayout<FactValues>.stride
    }
    let entry = Entry(letter: letter, state: state, microseconds: time)
    if instances[index].last?.matches(entry) == true { return }
    instances[index].append(entry)
    bytes += MemoryLayout<Entry>.stride
  }

  /// Evaluates a run that ends at `end`, in microseconds.
  ///
  /// - Returns: The value, and the number of instances before the oldest one that fails.
  func repetition(end: UInt64, _ plan: PropertyPlan) -> (MonitorResult.Repetition, UInt64) {
    let failing = failingIndices(end: end, plan)
    guard let oldest = failing.first else { return (.holds, UInt64(instances.count)) }
    // Each instance gets at least a quarter of the run to settle.
    let areAllYoung = failing.map { instances[$0] }.allSatisfy {
      $0[0].microseconds > end / 2
        || $0[0].microseconds > end / 4 && Self.holds($0, repeatingAfter: end / 4 * 3, plan)
    }
    return (areAllYoung ? .failsForNewBindings : .fails, UInt64(oldest))
  }

  /// The variables of the instance that shows a failed repetition best; nil if none fails.
  ///
  /// One late outage fails it too. So an instance that is stuck comes first, and then the one that
  /// changes most often.
  func leastSettled(end: UInt64, _ plan: PropertyPlan) -> FactValues? {
    let changes = failingIndices(end: end, plan).map { index in
      (index: index, count: instances[index].count { $0.microseconds > end / 2 })
    }
    let worst = changes.first { $0.count == 0 } ?? changes.max { $0.count < $1.count }
    return worst.map { bindings[$0.index] }
  }

  private func failingIndices(end: UInt64, _ plan: PropertyPlan) -> [Int] {
    instances.indices.filter { !Self.holds(instances[$0], repeatingAfter: end / 2, plan) }
  }

  /// The start of the oldest instance that has come to its last state only in the second half.
  func oldestNewlySettled(end: UInt64) -> UInt64? {
    instances.first {
      $0[$0.count - 1].microseconds > end / 2 && Self.loopStart($0, after: end / 2) == nil
    }?[0].microseconds
  }

  /// The loop returns to the same state of the monitor, so that its seam violates nothing.
  ///
  /// - Returns: Nil if only the last entry can repeat.
  private static func loopStart(_ entries: [Entry], after time: UInt64) -> Int? {
    let (last, current) = (entries.count - 1, entries.lastIndex { $0.microseconds <= time } ?? 0)
    return entries[current..<last].firstIndex(where: entries[last].matches).map { $0 + 1 }
  }

  private static func holds(_ entries: [Entry], repeatingAfter time: UInt64, _ plan: PropertyPlan)
    -> Bool
  {
    let stem = loopStart(entries, after: time) ?? entries.count - 1
    let letters = entries.map { entry in
      plan.table.atoms.indices.filter { entry.letter >> $0 & 1 == 1 }.map { plan.table.atoms[$0] }
    }
    let word = Word(prefix: Array(letters[..<stem]), cycle: Array(letters[stem...]))
    return WordEvaluator(plan.property.formula, in: plan.property.store, on: word).holds
  }
}
