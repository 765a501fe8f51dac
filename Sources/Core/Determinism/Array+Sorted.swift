extension Array {
  /// The number of leading elements that pass a test, by binary search.
  ///
  /// - Precondition: No element passes after one has failed.
  @inlinable
  public func prefixCount(where isBefore: (Element) -> Bool) -> Int {
    var (low, high) = (0, count)
    while low < high {
      let middle = (low + high) / 2
      if isBefore(self[middle]) { low = middle + 1 } else { high = middle }
    }
    return low
  }

  @inlinable
  public func isStrictlyAscending(by key: (Element) -> some Comparable) -> Bool {
    indices.dropFirst().allSatisfy { key(self[$0 - 1]) < key(self[$0]) }
  }
}
