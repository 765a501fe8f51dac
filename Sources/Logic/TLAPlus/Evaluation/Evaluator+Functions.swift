import Synchronization

extension Evaluator {
  /// Applies an `except` node's path from `step` on. As in TLC, a key outside the domain changes
  /// nothing.
  @inline(never)
  func update(_ value: Value, _ node: Node, step: Int) throws(Failed) -> Value {
    try checkDepth()
    let key = try evaluate(node[step])
    guard let index = try position(of: key, inDomainOf: value) else {
      recordMissingKey(key, at: node[step])
      return value
    }
    let old = heap.items(value)[index]
    let new =
      step &+ 2 == node.operands.count
      ? try evaluate(node[step &+ 1], with: node.index, as: old)
      : try update(old, node, step: step &+ 1)
    return try replacing(index, in: value, with: new)
  }

  @inline(never)
  private func recordMissingKey(_ key: Value, at node: Node) {
    if isExplaining || placesWithMissingKeys.contains(node.fields.detail) { return }
    placesWithMissingKeys.append(node.fields.detail)
    let isWritten: Bool = node.operation == .literal && !program[node].isName
    let entry = (program[node].span, isWritten ? shortText(key) : "this key")
    program.missingKeys.withLock { $0.append(entry) }
  }

  @inline(never)
  func computeFunction(_ node: Node) throws(Failed) -> Value {
    if node.operation == .applyBody {
      return try evaluate(node[1], with: node.index, as: try key(of: node))
    }
    let value = try evaluate(node[0])
    switch node.operation {
    case .length: return Value(small: try elements(ofSequenceOrString: value).count)
    case .append: return try append(try evaluate(node[1]), to: value)
    case .head, .tail:
      let items = try elements(ofSequenceOrString: value)
      if items.isEmpty { throw fail("the sequence is empty") }
      return node.operation == .head
        ? try elements(ofSequence: value)[0] : try subsequence(value, 2, items.count)
    case .concatenate: return try concatenate(value, try evaluate(node[1]))
    case .subsequence: return try subsequence(value, try integer(node[1]), try integer(node[2]))
    case .selectSequence:
      let items = try elements(ofSequence: value)
      let mark = scratch.count
      try spend(items.count)
      for item in items where try test(node[1], with: node.index, as: item) { scratch.push(item) }
      return try finish(.tuple, from: mark)
    case .sortSequence: return try sort(try elements(ofSequence: value), node)
    case .fold: return try fold(try elements(ofSequence: value), node)
    case .reverse, .elements, .image: return try rearrange(value, node.operation)
    case .domain: return try domain(value)
    case .mapping: return try mapping(value, to: try evaluate(node[1]))
    case .merge: return try merge(value, try evaluate(node[1]))
    default:
      let items = try elements(ofSequence: value)
      if items.count == node.value.small { return items[node.index] }
      throw fail("\(shortText(value)) is not a tuple of \(node.value.small) elements")
    }
  }

  /// The argument of an `applyBody` node.
  @inline(__always)
  func key(of node: Node) throws(Failed) -> Value {
    let key = try evaluate(node[2])
    if try contains(node[0], key) { return key }
    throw fail("\(shortText(key)) is not in the domain of this function")
  }

  private func fold(_ items: RawArray<Value>, _ node: Node) throws(Failed) -> Value {
    try spend(items.count)
    var sum = try evaluate(node[2])
    for item in items {
      sum = try binding(node.index, to: sum) { () throws(Failed) in
        try evaluate(node[1], with: node.index + 1, as: item)
      }
    }
    return sum
  }

  private func rearrange(_ value: Value, _ operation: Operation) throws(Failed) -> Value {
    let mark = scratch.count
    switch operation {
    case .image:
      scratch.push(contentsOf: try values(of: value))
      return try finishSet(from: mark)
    case .elements: scratch.push(contentsOf: try elements(ofSet: value))
    default: for item in try elements(ofSequence: value).reversed() { scratch.push(item) }
    }
    return try finish(.tuple, from: mark)
  }

  /// An insertion sort, as in TLC, so that elements that compare as equal end in the same order.
  private func sort(_ items: RawArray<Value>, _ node: Node) throws(Failed) -> Value {
    var sorted: [Value] = []
    for item in items {
      var position = sorted.count
      try binding(node.index, to: item) { () throws(Failed) in
        while position > 0, try test(node[1], with: node.index + 1, as: sorted[position - 1]) {
          position -= 1
        }
      }
      try spend(sorted.count - position)
      sorted.insert(item, at: position)
    }
    for item in sorted { scratch.push(item) }
    return try finish(.tuple, from: scratch.count - sorted.count)
  }

  @inline(never)
  func computeArithmetic(_ node: Node) throws(Failed) -> Value {
    let left = try integer(node[0])
    let right = try integer(node[1])
    switch node.operation {
    case .multiply: return try makeInteger(left * right)
    case .divide:
      if right == 0 { throw fail("division by zero") }
      let (quotient, remainder) = left.quotientAndRemainder(dividingBy: right)
      return try makeInteger(remainder != 0 && (left < 0) != (right < 0) ? quotient - 1 : quotient)
    case .modulo:
      if right <= 0 { throw fail("the right side of % must be positive, but it is \(right)") }
      return try makeInteger((left % right + right) % right)
    default:
      if right < 0 || left == 0 && right == 0 { throw fail("\(left)^\(right) is not defined") }
      // The loop can stop early. For the bases 0, 1 and -1, only the exponent's parity matters.
      // Every other base overflows within 32 multiplications.
      var power = 1
      for _ in 0..<min(right, 34 + right % 2) { power = number(try makeInteger(power * left)) }
      return try makeInteger(power)
    }
  }
}
