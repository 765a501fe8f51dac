import NocturneDeterminism

// Collections that find their changes with their own types, which is much faster than reflection.

/// A list whose type is not known.
protocol UntypedList {
  var count: Int { get }
  func element(at index: Int) -> Any
}

protocol ComparableList: UntypedList {
  /// The indices that both lists have, with different elements; nil if their types differ.
  func indicesUnequal(to other: Any) -> [Int]?
}

protocol ComparableMap {
  /// Both maps without the entries that they share; nil if their types differ.
  func withoutEntries(equalIn other: Any) -> (own: Any, other: Any)?
}

extension ValueView: UntypedList {
  var count: Int { parts.count }
  func element(at index: Int) -> Any { parts[index].value }
}

extension Array: UntypedList {
  func element(at index: Int) -> Any { self[index] }
}

extension Array: ComparableList where Element: Equatable {
  func indicesUnequal(to other: Any) -> [Int]? {
    guard let other = other as? Self else { return nil }
    var unequal: [Int] = []
    // Most of a log is a copy of its earlier self, so blocks of equal bytes are skipped.
    for start in stride(from: 0, to: Swift.min(count, other.count), by: 16) {
      let block: Range<Int> = start..<Swift.min(start + 16, count, other.count)
      if hasSameBytes(in: block, as: other) { continue }
      unequal += block.filter { !hasSameBytes(in: $0..<$0 + 1, as: other) && self[$0] != other[$0] }
    }
    return unequal
  }

  private func hasSameBytes(in indices: Range<Int>, as other: Self) -> Bool {
    let size: Int = MemoryLayout<Element>.stride
    let bytes: Range<Int> = indices.lowerBound * size..<indices.upperBound * size
    // The pointers do not outlive the call.
    return unsafe withUnsafeBytes { own in
      unsafe other.withUnsafeBytes { unsafe own.hasSameBytes(in: bytes, as: $0) }
    }
  }
}

extension OrderedMap: ComparableMap where Value: Equatable {
  func withoutEntries(equalIn other: Any) -> (own: Any, other: Any)? {
    guard let other = other as? Self else { return nil }
    var mine: Self = Self()
    var theirs: Self = Self()
    var others = other.makeIterator()
    var next: Element? = others.next()
    for entry in self {
      while let earlier = next, earlier.key < entry.key {
        theirs[earlier.key] = earlier.value
        next = others.next()
      }
      if let same = next, same.key == entry.key {
        next = others.next()
        if haveSameBytes(same.value, entry.value) || same.value == entry.value { continue }
        theirs[same.key] = same.value
      }
      mine[entry.key] = entry.value
    }
    while let later = next {
      theirs[later.key] = later.value
      next = others.next()
    }
    return (mine, theirs)
  }
}

extension PagedMap: ComparableMap where Value: Equatable {
  func withoutEntries(equalIn other: Any) -> (own: Any, other: Any)? {
    (other as? Self).flatMap { ordered.withoutEntries(equalIn: $0.ordered) }
  }
}

private func haveSameBytes<Value>(_ first: Value, _ second: Value) -> Bool {
  // The pointers do not outlive the call.
  unsafe withUnsafeBytes(of: first) { own in
    unsafe withUnsafeBytes(of: second) { unsafe own.hasSameBytes(in: 0..<own.count, as: $0) }
  }
}
