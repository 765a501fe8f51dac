/// The recent results of one node, by the values of the registers that it reads.
///
/// Most formulas read few variables, and few of those change in a step. So most results repeat.
/// The cache grows while it misses. But a read from a large table takes as long as a hundred
/// operations, so the cost of a result limits the size. A cache that does not pay takes a rest.
struct ResultCache {
  /// The registers of the key, and the estimate of ``NodeDetail/cost``.
  typealias Plan = (key: RawArray<Int32>, cost: Int)

  let key: RawArray<Int32>
  /// Each entry is a result followed by its key. The result of an empty entry is `unset`.
  var entries = RawArray<Value>()
  var capacity = 0
  var hits = 0
  var misses = 0
  /// The fuel that the misses have spent.
  var work: Int = 0
  /// The number of misses after which the size is chosen again.
  var review: Int
  private let estimate: Int

  init(_ plan: Plan) {
    key = plan.key
    estimate = plan.cost
    review = key.isEmpty ? .max : 0
  }

  /// Chooses the capacity and the next review.
  mutating func resize(mayGrow: Bool) {
    let cost: Int = estimate + 4 * (work / misses)
    let bytes: Int = 4 * entries.count
    if capacity == 0 || mayGrow && capacity < 1 << 14 && 4 * bytes <= 256 * cost {
      reset(capacity: max(16, 4 * capacity))
      review = 2 * capacity
    } else if misses < 4_096 || cost - 8 > (12 + bytes / 2_048) * misses / (hits + 1) {
      review = 2 * misses
    } else {
      reset(capacity: 0)
      review = 1 << 20
    }
  }

  private mutating func reset(capacity: Int) {
    entries.free()
    entries = RawArray(repeating: .unset, count: capacity * (key.count + 1))
    self.capacity = capacity
    hits = 0
    misses = 0
    work = 0
  }

  @inline(__always)
  func entry(in evaluator: Evaluator) -> RawArray<Value> {
    var hash: UInt64 = 0
    for register in key {
      hash = ((hash &<< 27 | hash &>> 37) ^ UInt64(evaluator.content(of: Int(register)).word))
      hash &*= 0x9E37_79B9_7F4A_7C15
    }
    let position = Int(truncatingIfNeeded: hash &>> 40) & (capacity &- 1)
    return entries.part(from: position &* (key.count &+ 1), count: key.count &+ 1)
  }
}

extension Evaluator {
  /// Drops all references to values that are not pinned.
  func clearCaches() {
    for cache in caches { cache.entries.fill(.unset) }
    ranges.fill(.unset)
    positions.fill((.unset, .unset, 0))
  }

  /// Evaluates a `cached` node, or counts its forks.
  @inline(__always)
  func lookUp(_ node: Node, countsForks: Bool) throws(Failed) -> Value {
    let index = node.index &+ (countsForks ? 1 : 0)
    if let known = result(in: index) { return known }
    return try computeAndCache(node[0], in: index, countsForks: countsForks)
  }

  /// The result that a cache holds for the current registers.
  @inline(__always)
  func result(in index: Int) -> Value? {
    if caches[index].capacity == 0 { return nil }
    let key = caches[index].key
    let entry = caches[index].entry(in: self)
    for part in 0..<key.count where entry[part &+ 1] != registers[Int(key[part])] { return nil }
    if entry[0] == .unset { return nil }
    caches[index].hits &+= 1
    return entry[0]
  }

  @inline(never)
  private func computeAndCache(_ node: Node, in index: Int, countsForks: Bool) throws(Failed)
    -> Value
  {
    let before: Int = fuel
    try spend(1)
    let result = countsForks ? Value(small: try forks(of: node)) : try evaluate(node)
    remember(result, in: index, work: before &- fuel)
    return result
  }

  /// Stores a result for the current registers.
  @inline(__always)
  func remember(_ result: Value, in index: Int, work: Int) {
    caches[index].misses &+= 1
    caches[index].work &+= work
    if caches[index].misses > caches[index].review { resize(&caches[index]) }
    if caches[index].capacity == 0 { return }
    let key = caches[index].key
    let entry = caches[index].entry(in: self)
    entry[0] = result
    for part in 0..<key.count { entry[part &+ 1] = registers[Int(key[part])] }
  }

  @inline(never)
  private func resize(_ cache: inout ResultCache) {
    cacheBudget += cache.entries.count
    cache.resize(mayGrow: cacheBudget >= 4 * cache.entries.count)
    cacheBudget -= cache.entries.count
  }
}
