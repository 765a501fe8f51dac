import NocturneDeterminism

// The samples of random walks. An element is drawn from the form of its set, which is not listed.
extension Evaluator {
  /// After so many draws in a row without a new element, the set is listed after all.
  private static var maxMisses: Int { 200 }
  /// The same for the elements that a condition rejects.
  private static var maxRejections: Int { 10_000 }

  @inline(never)
  func computeSample(_ node: Node) throws(Failed) -> Value {
    hasSampled = true
    var random = RandomStream(
      seed: program.sampleSeed ?? 0, name: "sample", index: heap.hash(try evaluate(node[0])))
    let count: Int = try integer(node[1])
    if node.operation == .randomSubset { return try sample(count, of: node[2], &random) }
    try checkSize(count)
    let meanSize: Int = try integer(node[2])
    let set: Value = try evaluate(node[3])
    let size: Int = try elements(ofSet: set).count
    let mark: Int = scratch.count
    for _ in 0..<count {
      scratch.push(try filter(set) { _ in random.index(below: size) < meanSize })
    }
    return try finishSet(from: mark)
  }

  /// A subset of this size, or the whole of a smaller set.
  private func sample(_ size: Int, of set: Node, _ random: inout RandomStream) throws(Failed)
    -> Value
  {
    let mark: Int = scratch.count
    var drawn: LookupTable<UInt64, Bool> = .init()
    var misses: Int = 0
    while set.hasDrawableForm, scratch.count - mark < size, misses < Self.maxMisses,
      let element = try randomElement(of: set, &random)
    {
      let isNew: Bool = drawn.insert(UInt64(element.word), true) == nil
      if isNew { scratch.push(element) }
      misses = isNew ? 0 : misses + 1
      try checkSize(scratch.count - mark)
    }
    if scratch.count - mark < size {
      scratch.count = mark
      var all: [Value] = Array(try enumerate(set))
      random.shuffle(&all)
      for element in all.prefix(size) { scratch.push(element) }
    }
    return try finishSet(from: mark)
  }

  /// Nil if the set is empty. The parts of a union are equally likely, whatever their sizes.
  private func randomElement(of set: Node, _ random: inout RandomStream) throws(Failed) -> Value? {
    try checkDepth()
    let node: Node = set.uncached
    switch node.operation {
    case _ where !set.hasDrawableForm: break
    case .range:
      let (low, high): (Int, Int) = (try integer(node[0]), try integer(node[1]))
      return high < low ? nil : try makeInteger(low + random.index(below: high - low + 1))
    case .powerSet: return try filter(try evaluate(node[0])) { _ in random.index(below: 2) == 0 }
    case .functionSet:
      let domain: Value = try evaluate(node[0])
      let sets: [Node] = Array(repeating: node[1], count: try elements(ofSet: domain).count)
      return try randomFunction(on: domain, into: sets, &random)
    case .recordSet: return try randomFunction(on: node.value, into: Array(node.operands), &random)
    case .conditional: return try randomElement(of: try test(node[0]) ? node[1] : node[2], &random)
    case .cases: return try randomElement(of: try arm(of: node), &random)
    case .map:
      guard let element = try randomElement(of: node[0], &random) else { return nil }
      return try evaluate(node[1], with: node.index, as: element)
    case .union: return try randomElement(ofOneOf: Array(node.operands), &random)
    case .flatten where node[0].uncached.operation == .set:
      return try randomElement(ofOneOf: Array(node[0].uncached.operands), &random)
    case .flatten where node[0].uncached.operation == .map:
      let map: Node = node[0].uncached
      var keys: [Value] = Array(try enumerate(map[0]))
      random.shuffle(&keys)
      for key in keys {
        let element: Value? = try binding(map.index, to: key) { () throws(Failed) in
          try randomElement(of: map[1], &random)
        }
        if element != nil { return element }
      }
      return nil
    case .filter, .intersection, .difference:
      for _ in 0..<Self.maxRejections {
        guard let element = try randomElement(of: node[0], &random) else { return nil }
        if try contains(node, element) { return element }
      }
    default: break
    }
    let all: RawArray<Value> = try enumerate(set)
    return all.isEmpty ? nil : all[random.index(below: all.count)]
  }

  private func randomElement(ofOneOf sets: [Node], _ random: inout RandomStream) throws(Failed)
    -> Value?
  {
    var sets: [Node] = sets
    random.shuffle(&sets)
    for set in sets {
      if let element = try randomElement(of: set, &random) { return element }
    }
    return nil
  }

  private func randomFunction(on domain: Value, into sets: [Node], _ random: inout RandomStream)
    throws(Failed) -> Value?
  {
    let mark: Int = scratch.count
    defer { scratch.count = mark }
    for set in sets {
      guard let element = try randomElement(of: set, &random) else { return nil }
      scratch.push(element)
    }
    return try finishFunction(on: domain, from: mark)
  }
}

extension Node {
  /// Whether it is a set that may be too large to list.
  fileprivate var hasDrawableForm: Bool {
    fields.isSymbolic || uncached.operation == .map && uncached[0].fields.isSymbolic
  }
}

extension RandomStream {
  fileprivate mutating func index(below count: Int) -> Int { Int(randomBelow(UInt64(count))) }
}
