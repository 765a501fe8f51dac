extension Workspace {
  /// The group that some permutations of model values generate, without the identity.
  func group(generatedBy generators: RawArray<Value>) throws(Failed) -> [Value] {
    var moved = Value.emptySet
    for generator in generators {
      let keys = try domain(generator)
      let mark = scratch.count
      scratch.push(contentsOf: try values(of: generator))
      guard try finishSet(from: mark) == keys, heap.items(keys).allSatisfy(isModelValue) else {
        throw fail(expected: "a permutation of model values", found: generator)
      }
      moved = try union(moved, keys)
    }
    scratch.push(contentsOf: heap.items(moved))
    var group = [try finishFunction(on: moved, from: scratch.count - heap.items(moved).count)]
    var known = try singleton(group[0])
    var next = 0
    while next < group.count {
      for generator in generators {
        let mark = scratch.count
        for image in try values(of: group[next]) { scratch.push(rename(image, by: generator)) }
        let product = try finishFunction(on: moved, from: mark)
        if try position(of: product, in: heap.items(known)) != nil { continue }
        if group.count == 5_040 { throw fail("the symmetry group is too large", .tooLarge) }
        known = try union(known, try singleton(product))
        group.append(product)
      }
      next += 1
    }
    return Array(group.dropFirst())
  }

  private func isModelValue(_ value: Value) -> Bool {
    heap.kind(value) == .model || heap.kind(value) == .typedModel
  }

  @inline(__always)
  fileprivate func rename(_ name: Value, by permutation: Value) -> Value {
    if heap.kind(permutation) != .function { return name }
    let images = heap.items(permutation)
    return heap.items(images[images.count &- 1]).firstIndex(of: name).map { images[$0] } ?? name
  }
}

/// Applies permutations of model values, and remembers recent results.
final class Permuter {
  private let cache = RawArray(
    repeating: (value: Value.unset, permutation: Value.unset, image: Value.unset), count: 1 << 17)

  deinit { cache.free() }

  func clearCache() { cache.fill((.unset, .unset, .unset)) }

  @inline(__always)
  func permute(_ value: Value, by permutation: Value, in evaluator: Evaluator) throws(Failed)
    -> Value
  {
    switch evaluator.heap.kind(value) {
    case .boolean, .integer, .string: return value
    case .model, .typedModel: return evaluator.rename(value, by: permutation)
    case .set, .tuple, .function:
      let hash = (UInt64(value.word) &<< 32 | UInt64(permutation.word)) &* 0x9E37_79B9_7F4A_7C15
      let position = Int(truncatingIfNeeded: hash &>> 47)
      if cache[position].value != value || cache[position].permutation != permutation {
        let image = try rebuild(value, by: permutation, in: evaluator)
        cache[position] = (value, permutation, image)
      }
      return cache[position].image
    }
  }

  @inline(never)
  private func rebuild(_ value: Value, by permutation: Value, in evaluator: Evaluator)
    throws(Failed) -> Value
  {
    try evaluator.checkDepth()
    let items = evaluator.heap.items(value)
    let mark = evaluator.scratch.count
    for item in items { evaluator.scratch.push(try permute(item, by: permutation, in: evaluator)) }
    let kind = evaluator.heap.kind(value)
    if kind == .set { return try evaluator.finishSet(from: mark) }
    if kind == .function {
      // The values are still in the order of the old keys.
      let keys = evaluator.heap.items(items[items.count - 1])
      let newKeys = evaluator.heap.items(evaluator.scratch.storage[mark + keys.count])
      for (index, key) in keys.enumerated() {
        let image = try permute(key, by: permutation, in: evaluator)
        if image == newKeys[index] { continue }
        let position = try evaluator.position(of: image, in: newKeys) ?? index
        let moved = try permute(items[index], by: permutation, in: evaluator)
        evaluator.scratch.storage[mark + position] = moved
      }
    }
    return try evaluator.finish(kind, from: mark)
  }
}
