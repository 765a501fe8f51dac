extension Array {
  /// Returns the number of leading elements that satisfy `isBefore`, by binary search.
  ///
  /// - Precondition: All elements that satisfy `isBefore` come first.
  @inlinable
  public func prefixCount(where isBefore: (Element) -> Bool) -> Int {
    var low = 0
    var high = count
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
