extension Evaluator {
  /// Builds a set, a tuple, a record or a function from its parts.
  @inline(never)
  func construct(_ node: Node) throws(Failed) -> Value {
    let mark = scratch.count
    var domain = node.value
    if node.operation == .map || node.operation == .function {
      domain = try evaluate(node[0])
      try spend(try elements(ofSet: domain).count)
      for element in heap.items(domain) {
        scratch.push(try evaluate(node[1], with: node.index, as: element))
      }
    } else {
      for part in node.operands { scratch.push(try evaluate(part)) }
    }
    switch node.operation {
    case .set, .map: return try finishSet(from: mark)
    case .tuple: return try finish(.tuple, from: mark)
    default: return try finishFunction(on: domain, from: mark)
    }
  }

  @inline(__always)
  func evaluate(_ body: Node, with register: Int, as value: Value) throws(Failed) -> Value {
    try binding(register, to: value) { () throws(Failed) in try evaluate(body) }
  }

  @inline(__always)
  func test(_ body: Node, with register: Int, as value: Value) throws(Failed) -> Bool {
    try binding(register, to: value) { () throws(Failed) in try test(body) }
  }

  @inline(never)
  func computeSet(_ node: Node) throws(Failed) -> Value {
    switch node.operation {
    case .union: return try union(try evaluate(node[0]), try evaluate(node[1]))
    case .intersection, .difference:
      let keepsCommon = node.operation == .intersection
      let isSwapped = keepsCommon && isInfinite(node[0])
      let set = try evaluate(node[isSwapped ? 1 : 0])
      let other = node[isSwapped ? 0 : 1]
      if other.fields.isSymbolic {
        return try filter(set) { element throws(Failed) in
          try contains(other, element) == keepsCommon
        }
      }
      let others = try enumerate(other)
      return try filter(set) { element throws(Failed) in
        try (position(of: element, in: others) != nil) == keepsCommon
      }
    case .filter:
      return try filter(try evaluate(node[0])) { element throws(Failed) in
        try test(node[1], with: node.index, as: element)
      }
    case .choose:
      if let element = try first(node, whereBodyIs: true) { return element }
      throw fail("no element of \(shortText(try evaluate(node[0]))) satisfies this CHOOSE")
    case .cardinality: return Value(small: try elements(ofSet: try evaluate(node[0])).count)
    default: return try range(try integer(node[0]), try integer(node[1]))
    }
  }

  private func isInfinite(_ set: Node) -> Bool {
    switch set.uncached.operation {
    case .naturals, .integers, .strings, .anything, .sequences: true
    case .difference, .filter, .powerSet: isInfinite(set.uncached[0])
    default: false
    }
  }

  @inline(never)
  func computeLargeSet(_ node: Node) throws(Failed) -> Value {
    switch node.operation {
    case .flatten:
      let sets = try enumerate(node[0])
      let mark = scratch.count
      for set in sets {
        scratch.push(contentsOf: try elements(ofSet: set))
        try checkSize((scratch.count - mark) / 4)
      }
      return try finishSet(from: mark)
    case .isFinite:
      if [.naturals, .integers, .strings].contains(node[0].uncached.operation) { return .false }
      if node[0].uncached.operation == .sequences {
        return Value(try enumerate(node[0].uncached[0]).isEmpty)
      }
      _ = try enumerate(node[0])
      return .true
    case .permutations: return try permutations(of: try evaluate(node[0]))
    case .powerSet: return try powerSet(try evaluate(node[0]))
    case .functionSet:
      let domain = try evaluate(node[0])
      let count = try elements(ofSet: domain).count
      let sets = count == 0 ? [] : Array(repeating: try enumerate(node[1]), count: count)
      return try functions(on: domain, into: sets)
    case .recordSet: return try functions(on: node.value, into: try node.operands.map(enumerate))
    default:
      if node.operation == .sequences, try enumerate(node[0]).isEmpty {
        return try singleton(.emptyTuple)
      }
      throw fail(
        Self.infiniteValue, .unsupported,
        hint:
          "it can stand after \\in in a test; or the configuration can replace it: 'Nat <- Small'")
    }
  }

  // MARK: Membership

  @inline(__always)
  func contains(_ set: Node, _ value: Value) throws(Failed) -> Bool {
    guard set.fields.isSymbolic else {
      return try position(of: value, in: try elements(ofSet: try evaluate(set))) != nil
    }
    guard let cache = set.uncached.memberCache else { return try containsSymbolically(set, value) }
    registers[memberRegister] = value
    if let known = result(in: cache) { return known == .true }
    return try decideAndCache(set, value, in: cache)
  }

  @inline(never)
  private func decideAndCache(_ set: Node, _ value: Value, in cache: Int) throws(Failed) -> Bool {
    let before: Int = fuel
    let isMember: Bool = try containsSymbolically(set, value)
    registers[memberRegister] = value
    remember(Value(isMember), in: cache, work: before &- fuel)
    return isMember
  }

  /// Decides `\in` from the form of the set, which may be huge or infinite.
  @inline(never)
  private func containsSymbolically(_ set: Node, _ value: Value) throws(Failed) -> Bool {
    let node = set.uncached
    try spend(1)
    switch node.operation {
    case .range:
      let low = try integer(node[0])
      let high = try integer(node[1])
      if high < low { return false }
      return try isKind(.integer, value, for: node) && (low...high).contains(number(value))
    case .naturals: return try isKind(.integer, value, for: node) && number(value) >= 0
    case .integers: return try isKind(.integer, value, for: node)
    case .strings: return try isKind(.string, value, for: node)
    case .anything: return true
    case .sequences:
      if heap.kind(value) == .function { return false }
      return try isKind(.tuple, value, for: node)
        ? contains(node[0], all: heap.items(value)) : false
    case .powerSet:
      return try isKind(.set, value, for: node) ? contains(node[0], all: heap.items(value)) : false
    case .functionSet:
      guard try isKind(.function, value, for: node), try areEqual(domain(value), evaluate(node[0]))
      else { return false }
      return try contains(node[1], all: values(of: value))
    case .recordSet:
      guard try isKind(.function, value, for: node),
        try domain(value) == node.value
      else { return false }
      for index in node.operands.indices
      where !(try contains(node[index], heap.items(value)[index])) { return false }
      return true
    case .union: return try contains(node[0], value) ? true : contains(node[1], value)
    case .intersection: return try contains(node[0], value) ? contains(node[1], value) : false
    case .difference: return try contains(node[0], value) ? !contains(node[1], value) : false
    case .filter:
      return try contains(node[0], value) ? test(node[1], with: node.index, as: value) : false
    case .conditional: return try contains(try test(node[0]) ? node[1] : node[2], value)
    case .cases: return try contains(try arm(of: node), value)
    case .flatten where node[0].uncached.operation == .set:
      for part in node[0].uncached.operands where try contains(part, value) { return true }
      return false
    case .flatten where node[0].uncached.operation == .map:
      let map = node[0].uncached
      for element in try enumerate(map[0]) {
        let isInside = try binding(map.index, to: element) { () throws(Failed) in
          try contains(map[1], value)
        }
        if isInside { return true }
      }
      return false
    default: return try position(of: value, in: try elements(ofSet: try evaluate(set))) != nil
    }
  }

  @inline(__always)
  private func contains(_ set: Node, all values: RawArray<Value>) throws(Failed) -> Bool {
    try spend(values.count)
    for value in values where !(try contains(set, value)) { return false }
    return true
  }

  /// Whether a value has the kind of a set's elements. Only a model value may have another kind.
  @inline(__always)
  private func isKind(_ kind: Value.Kind, _ value: Value, for set: Node) throws(Failed) -> Bool {
    if heap.kind(value) == kind || kind == .function && isFunction(value) { return true }
    if heap.kind(value) == .model { return false }
    throw fail(value, cannotBeComparedWithElementsOf: set)
  }

  @inline(never)
  private func fail(_ value: Value, cannotBeComparedWithElementsOf set: Node) -> Failed {
    fail(
      "cannot compare \(shortText(value)) with the elements of "
        + program.text(at: program[set].span).prefix(80),
      hint: "only a model value can be compared with a value of any type")
  }
}
