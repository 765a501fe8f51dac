import NocturneDeterminism

/// The letters that each instance of a formula has read in one run.
///
/// The last state of a run says little about `G F p` or `F G p`. So such a formula is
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

  /// The variables of the oldest instance that fails in a run that ends at `end` microseconds.
  ///
  /// An instance from after the first quarter does not count, because it may still be settling.
  func failingBinding(end: UInt64, _ plan: PropertyPlan) -> FactValues? {
    zip(bindings, instances).first { _, entries in
      entries[0].microseconds <= end / 4 && !Self.holds(entries, repeatingAfter: end / 2, plan)
    }?.0
  }

  /// The first entry of the loop. A periodic run is cut to whole periods, because a seam in the
  /// middle of one would put letters into an order that the run never had.
  private static func loopStart(_ entries: [Entry], after time: UInt64) -> Int {
    let last = entries.count - 1
    let first = entries.lastIndex { $0.microseconds <= time } ?? 0
    guard let seam = entries[first..<last].firstIndex(where: entries[last].matches),
      entries[first..<seam].allSatisfy({ entries[seam...].contains(where: $0.matches) })
    else { return first }
    return seam + 1
  }

  private static func holds(_ entries: [Entry], repeatingAfter time: UInt64, _ plan: PropertyPlan)
    -> Bool
  {
    let stem = loopStart(entries, after: time)
    let letters = entries.map { entry in
      plan.table.atoms.indices.filter { entry.letter >> $0 & 1 == 1 }.map { plan.table.atoms[$0] }
    }
    let word = Word(prefix: Array(letters[..<stem]), cycle: Array(letters[stem...]))
    return WordEvaluator(plan.property.formula, in: plan.property.store, on: word).holds
  }
}
