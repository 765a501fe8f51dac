import NocturneDeterminism

/// Numbers the states of a construction in the order in which it finds them.
struct StateNumbering<Key: LookupKey, State> {
  private(set) var states: [State] = []
  private var numbers = LookupTable<Key, Int>()

  /// Returns the number of the first state that had this key.
  mutating func findOrAdd(_ state: State, key: Key) -> Int {
    let number = numbers.getOrInsert(key, states.count)
    if number == states.count { states.append(state) }
    return number
  }
}

extension [Int] {
  /// A key for the list.
  var fingerprint: Fingerprint128 {
    reduce(into: FingerprintAccumulator()) { $0.combine(UInt64($1)) }.value
  }
}
