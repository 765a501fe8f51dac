extension Workspace {
  /// Pops one value for each element of `domain`, and returns the function.
  @inline(__always)
  func finishFunction(on domain: Value, from mark: Int) throws(Failed) -> Value {
    let keys = heap.items(domain)
    let isTuple =
      keys.isEmpty
      || keys[0] == Value(small: 1) && keys[keys.count &- 1] == Value(small: keys.count)
    if !isTuple { scratch.push(domain) }
    return try finish(isTuple ? .tuple : .function, from: mark)
  }

  /// Pops alternating keys and values, and returns the function. A repeated key keeps its first
  /// value.
  func finishFunction(fromPairsAt mark: Int) throws(Failed) -> Value {
    let end = scratch.count
    for index in stride(from: mark, to: end, by: 2) { scratch.push(scratch.storage[index]) }
    let domain = try finishSet(from: end)
    let keys = heap.items(domain)
    scratch.push(contentsOf: keys)
    for index in stride(from: end - 2, through: mark, by: -2) {
      guard let position = try position(of: scratch.storage[index], in: keys) else { continue }
      scratch.storage[end + position] = scratch.storage[index + 1]
    }
    defer { scratch.count = mark }
    return try finishFunction(on: domain, from: end)
  }

  func domain(_ function: Value) throws(Failed) -> Value {
    let count = try values(of: function).count
    return heap.kind(function) == .tuple ? try range(1, count) : heap.items(function)[count]
  }

  /// A function's values, in the order of its domain.
  @inline(__always)
  func values(of function: Value) throws(Failed) -> RawArray<Value> {
    if !isFunction(function) { throw fail(expected: "a function", found: function) }
    let items = heap.items(function)
    return heap.kind(function) == .tuple ? items : items.part(from: 0, count: items.count &- 1)
  }

  /// The position of a key in a function's domain; nil if it is outside.
  @inline(__always)
  func position(of key: Value, inDomainOf function: Value) throws(Failed) -> Int? {
    switch heap.kind(function) {
    case .tuple:
      return key.isSmall && key.small >= 1 && key.small <= heap.items(function).count
        ? key.small &- 1 : nil
    case .function:
      let items = heap.items(function)
      let domain: Value = items[items.count &- 1]
      let slot: Int = Int(((domain.word &* 31 &+ key.word) &* 0x9E37_79B9) &>> 24)
      let isKnown: Bool = positions[slot].domain == domain && positions[slot].key == key
      return isKnown ? Int(positions[slot].position) : try find(key, in: domain, slot: slot)
    default: throw fail(expected: "a function", found: function)
    }
  }

  @inline(never)
  private func find(_ key: Value, in domain: Value, slot: Int) throws(Failed) -> Int? {
    guard let found = try position(of: key, in: heap.items(domain)) else { return nil }
    positions[slot] = (domain, key, Int32(found))
    return found
  }

  @inline(__always)
  func apply(_ function: Value, to key: Value) throws(Failed) -> Value {
    guard let index = try position(of: key, inDomainOf: function) else {
      throw fail(key, isOutsideDomainOf: function)
    }
    return heap.items(function)[index]
  }

  @inline(never)
  private func fail(_ key: Value, isOutsideDomainOf function: Value) -> Failed {
    fail("\(shortText(key)) is not in the domain of \(shortText(function))")
  }

  /// Replaces the value at a position of the domain.
  @inline(__always)
  func replacing(_ index: Int, in function: Value, with value: Value) throws(Failed) -> Value {
    let items = heap.items(function)
    let mark = scratch.count
    if items[index] == value { return function }
    scratch.push(contentsOf: items)
    scratch.storage[mark &+ index] = value
    return try finish(heap.kind(function), from: mark)
  }

  /// `left @@ right`.
  func merge(_ left: Value, _ right: Value) throws(Failed) -> Value {
    let keys = try union(try domain(left), try domain(right))
    let first = heap.items(try domain(left))
    let second = heap.items(try domain(right))
    var inFirst = 0
    var inSecond = 0
    let mark = scratch.count
    for key in heap.items(keys) {
      let isInFirst = inFirst < first.count && first[inFirst] == key
      scratch.push(isInFirst ? heap.items(left)[inFirst] : heap.items(right)[inSecond])
      if isInFirst { inFirst += 1 }
      if inSecond < second.count && second[inSecond] == key { inSecond += 1 }
    }
    return try finishFunction(on: keys, from: mark)
  }

  /// `key :> value`.
  func mapping(_ key: Value, to value: Value) throws(Failed) -> Value {
    let domain = try singleton(key)
    scratch.push(value)
    return try finishFunction(on: domain, from: scratch.count - 1)
  }

  func singleton(_ element: Value) throws(Failed) -> Value {
    scratch.push(element)
    return try finish(.set, from: scratch.count - 1)
  }

  // MARK: Sequences

  /// The elements of a sequence or the characters of a string, which TLC also treats as a sequence.
  func elements(ofSequenceOrString value: Value) throws(Failed) -> RawArray<Value> {
    heap.kind(value) == .string ? heap.items(value) : try elements(ofSequence: value)
  }

  func append(_ element: Value, to sequence: Value) throws(Failed) -> Value {
    let mark = scratch.count
    scratch.push(contentsOf: try elements(ofSequence: sequence))
    scratch.push(element)
    return try finish(.tuple, from: mark)
  }

  func concatenate(_ left: Value, _ right: Value) throws(Failed) -> Value {
    let mark = scratch.count
    scratch.push(contentsOf: try elements(ofSequenceOrString: left))
    scratch.push(contentsOf: try elements(ofSequenceOrString: right))
    if heap.kind(left) != heap.kind(right) { throw fail("cannot join a string and a sequence") }
    return try finish(heap.kind(left), from: mark)
  }

  func subsequence(_ sequence: Value, _ first: Int, _ last: Int) throws(Failed) -> Value {
    let items = try elements(ofSequenceOrString: sequence)
    let mark = scratch.count
    if first <= last {
      guard first >= 1, last <= items.count else {
        throw fail("\(first)..\(last) is not in the domain of \(shortText(sequence))")
      }
      scratch.push(contentsOf: items.part(from: first - 1, count: last - first + 1))
    }
    return try finish(heap.kind(sequence), from: mark)
  }
}
