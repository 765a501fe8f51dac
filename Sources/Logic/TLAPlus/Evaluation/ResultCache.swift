/// The recent results of one node, by the values of the registers that it reads.
///
/// Most formulas read few variables, and few of those change in a step. So most results repeat.
/// The cache grows while it misses. At its largest, it switches itself off if it rarely hits.
struct ResultCache {
  static var maxEntries: Int { 1 << 14 }

  let key: RawArray<Int32>
  /// Each entry is a result followed by its key. The result of an empty entry is `unset`.
  var entries = RawArray<Value>()
  var capacity = 0
  var hits = 0
  var misses = 0
  var isOff: Bool

  init(key: RawArray<Int32>) {
    self.key = key
    isOff = key.isEmpty
  }

  @inline(__always)
  func entry(for registers: RawArray<Value>) -> RawArray<Value> {
    var hash: UInt64 = 0
    for register in key {
      hash = ((hash &<< 27 | hash &>> 37) ^ UInt64(registers[Int(register)].word))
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
  }

  /// Evaluates a `cached` node, or counts its forks.
  @inline(__always)
  func lookUp(_ node: Node, countsForks: Bool) throws(Failed) -> Value {
    let index = node.index &+ (countsForks ? 1 : 0)
    if caches[index].capacity > 0 {
      let key = caches[index].key
      let entry = caches[index].entry(for: registers)
      var differences: UInt32 = 0
      for part in 0..<key.count {
        differences |= entry[part &+ 1].word ^ registers[Int(key[part])].word
      }
      if differences == 0 && entry[0] != .unset {
        caches[index].hits &+= 1
        return entry[0]
      }
    }
    return try computeAndCache(node[0], in: index, countsForks: countsForks)
  }

  @inline(never)
  private func computeAndCache(_ node: Node, in index: Int, countsForks: Bool) throws(Failed)
    -> Value
  {
    try spend(1)
    let result = countsForks ? Value(small: try forks(of: node)) : try evaluate(node)
    if caches[index].isOff { return result }
    caches[index].misses &+= 1
    if caches[index].misses > 2 &* caches[index].capacity { resize(&caches[index]) }
    if caches[index].isOff { return result }
    let key = caches[index].key
    let entry = caches[index].entry(for: registers)
    entry[0] = result
    for part in 0..<key.count { entry[part &+ 1] = registers[Int(key[part])] }
    return result
  }

  @inline(never)
  private func resize(_ cache: inout ResultCache) {
    var capacity = max(16, 4 * cache.capacity)
    if capacity > ResultCache.maxEntries || cache.capacity > 0 && cacheBudget < 0 {
      cache.isOff = 8 * cache.hits < cache.misses
      capacity = cache.isOff ? 0 : cache.capacity
    }
    cache.hits = 0
    cache.misses = 0
    if capacity == cache.capacity { return }
    cacheBudget += cache.entries.count
    cache.entries.free()
    cache.entries = RawArray(repeating: .unset, count: capacity * (cache.key.count + 1))
    cache.capacity = capacity
    cacheBudget -= cache.entries.count
  }
}
