extension Workspace {
  /// Pops the items above `mark`, and returns their set.
  func finishSet(from mark: Int) throws(Failed) -> Value {
    let items = scratch.elements(since: mark)
    if items.count > 24 {
      try spend(8 * items.count)
      for (index, item) in items.sorted(by: { compare($0, $1) < 0 }).enumerated() {
        items[index] = item
      }
    } else {
      for index in items.indices.dropFirst() {
        var position = index
        let item = items[index]
        while position > 0, compare(items[position &- 1], item) > 0 {
          items[position] = items[position &- 1]
          position &-= 1
        }
        items[position] = item
      }
    }
    try checkComparable()
    var count = 0
    for index in items.indices where count == 0 || items[count &- 1] != items[index] {
      items[count] = items[index]
      count &+= 1
    }
    scratch.count = mark &+ count
    return try finish(.set, from: mark)
  }

  /// The position of a value among a set's elements; nil if it is absent.
  @inline(__always)
  func position(of value: Value, in elements: RawArray<Value>) throws(Failed) -> Int? {
    if elements.count > 64 { return try search(value, in: elements) }
    for index in 0..<elements.count where elements[index] == value { return index }
    // Throws if the value has the wrong type. It uses the last element, because model values sort
    // first and can be compared with anything.
    if elements.count > 0 { _ = try areEqual(value, elements[elements.count &- 1]) }
    return nil
  }

  private func search(_ value: Value, in elements: RawArray<Value>) throws(Failed) -> Int? {
    let index = try insertionPoint(of: value, in: elements)
    return index < elements.count && elements[index] == value ? index : nil
  }

  /// The number of elements that precede a value.
  func insertionPoint(of value: Value, in elements: RawArray<Value>) throws(Failed) -> Int {
    var low = 0
    var high = elements.count
    while low < high {
      let middle = (low &+ high) &>> 1
      if compare(elements[middle], value) < 0 { low = middle &+ 1 } else { high = middle }
    }
    try checkComparable()
    return low
  }

  func union(_ left: Value, _ right: Value) throws(Failed) -> Value {
    var large = try elements(ofSet: left)
    var small = try elements(ofSet: right)
    let larger = large.count < small.count ? right : left
    if large.count < small.count { swap(&large, &small) }
    // Comparing words is faster than a binary search by content.
    if small.count == 1 && large.count <= 64 && large.contains(small[0]) { return larger }
    let mark = scratch.count
    let size = large.count
    for element in small {
      let before =
        large.count > 0 && large[0] == element ? 0 : try insertionPoint(of: element, in: large)
      scratch.push(contentsOf: large.part(from: 0, count: before))
      scratch.push(element)
      let used = before < large.count && large[before] == element ? before &+ 1 : before
      large = large.part(from: used, count: large.count &- used)
    }
    if scratch.count &- mark &+ large.count == size {
      scratch.count = mark
      return larger
    }
    scratch.push(contentsOf: large)
    return try finish(.set, from: mark)
  }

  /// The elements of a set that satisfy a condition.
  @inline(__always)
  func filter(_ set: Value, _ isKept: (Value) throws(Failed) -> Bool) throws(Failed) -> Value {
    let all = try elements(ofSet: set)
    let mark = scratch.count
    try spend(all.count)
    for element in all where try isKept(element) { scratch.push(element) }
    if scratch.count &- mark < all.count { return try finish(.set, from: mark) }
    scratch.count = mark
    return set
  }

  func range(_ low: Int, _ high: Int) throws(Failed) -> Value {
    if high < low { return .emptySet }
    let isCached = low == 1 && high < ranges.count
    if isCached && ranges[high] != .unset { return ranges[high] }
    try checkSize(high - low + 1)
    let mark = scratch.count
    for number in low...high { scratch.push(try makeInteger(number)) }
    let set = try finish(.set, from: mark)
    if isCached { ranges[high] = set }
    return set
  }

  func powerSet(_ set: Value) throws(Failed) -> Value {
    let all = try elements(ofSet: set)
    let mark = scratch.count
    try checkSize(1 << min(all.count, 40))
    // Each subset is extended by later elements only. That gives the order by size, then elements.
    var nextElements = [0]
    scratch.push(.emptySet)
    for index in 0..<1 << all.count {
      for next in nextElements[index]..<all.count {
        let inner = scratch.count
        scratch.push(contentsOf: heap.items(scratch.storage[mark + index]))
        scratch.push(all[next])
        scratch.push(try finish(.set, from: inner))
        nextElements.append(next + 1)
      }
    }
    return try finish(.set, from: mark)
  }

  /// The set of all functions on `domain` that take each value from the corresponding set.
  func functions(on domain: Value, into sets: [RawArray<Value>]) throws(Failed) -> Value {
    if sets.contains(where: \.isEmpty) { return .emptySet }
    var count = 1
    for set in sets {
      count *= set.count
      try checkSize(count)
    }
    let mark = scratch.count
    var digits = sets.map { _ in 0 }
    for _ in 0..<count {
      let inner = scratch.count
      for index in sets.indices { scratch.push(sets[index][digits[index]]) }
      scratch.push(try finishFunction(on: domain, from: inner))
      for index in sets.indices.reversed() {
        digits[index] = (digits[index] + 1) % sets[index].count
        if digits[index] != 0 { break }
      }
    }
    return try finish(.set, from: mark)
  }

  /// The set of all permutations of a set.
  func permutations(of set: Value) throws(Failed) -> Value {
    let all = try elements(ofSet: set)
    let mark = scratch.count
    let count = (0..<min(all.count, 15)).reduce(1) { $0 * ($1 + 1) }
    try checkSize(count)
    for rank in 0..<count {
      var left = Array(all)
      var digits = rank
      let inner = scratch.count
      while !left.isEmpty {
        let (rest, digit) = digits.quotientAndRemainder(dividingBy: left.count)
        scratch.push(left.remove(at: digit))
        digits = rest
      }
      scratch.push(try finishFunction(on: set, from: inner))
    }
    return try finishSet(from: mark)
  }
}
