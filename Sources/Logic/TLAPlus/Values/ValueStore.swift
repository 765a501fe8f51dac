import Synchronization

/// Holds one copy of each value of a specification, for all threads.
///
/// Looking up a known value takes no lock. A value is a header word (length and kind), a 64-bit
/// hash of its content, and its items. The values of states and constants are *pinned*, and stay.
/// All others are temporary: ``collectGarbage()`` frees them.
///
/// - Source: Filliâtre and Conchon, *Type-safe modular hash-consing* (ML Workshop 2006).
final class ValueStore: @unchecked Sendable {
  // Sendable is unchecked: writers hold `lock`, and publish a value by a releasing store.
  let heap = ValueHeap()
  /// Whether enough new values have come since the last collection.
  let wantsCollection = Atomic(false)
  private let garbageWords: Int
  private let lock = Mutex(())
  private var allocator: ValueAllocator
  /// The values that have come since the last collection, and their size.
  private var young: [Value] = []
  private var youngWords: Int = 0
  private var valueCount = 0
  private var pinnedCount = 0
  private var pinnedWords = 0
  /// The hash tables by the logarithm of their size. Old tables stay until a collection, because
  /// threads may still be reading them.
  /// An entry is a hash in the high half and a value in the low half, or 0.
  private let tables = RawArray(repeating: RawArray<UInt64>(), count: 32)
  private let currentTable = Atomic(10)

  init(_ limits: EvaluationLimits) {
    allocator = ValueAllocator(heap, maxBytes: limits.valueBytes)
    garbageWords = limits.garbageBytes / 4
    tables[10] = RawArray(repeating: 0, count: 1 << 10)
    let one = RawArray(repeating: Value(small: 1), count: 1)
    let first = [
      intern(.boolean, RawArray()), intern(.boolean, one), intern(.set, RawArray()),
      intern(.tuple, RawArray()),
    ]
    one.free()
    precondition(first == [.false, .true, .emptySet, .emptyTuple], "the first values have moved")
  }

  deinit {
    for table in tables { table.free() }
    allocator.freeAll()
    tables.free()
    heap.chunks.free()
  }

  /// The size of the pinned values with their share of the table. No timing of threads affects it.
  var bytes: Int { lock.withLock { _ in 4 * pinnedWords + 24 * pinnedCount } }

  /// Returns the value with these items; `unset` if the store is full.
  @inline(__always)
  func intern(_ kind: Value.Kind, _ items: RawArray<Value>) -> Value {
    let header = ValueHeap.header(kind, items.count)
    let tag = Self.tag(kind, items)
    let found = find(header, items, tag).value
    return found != .unset ? found : insert(header, items, tag)
  }

  @inline(__always)
  private static func tag(_ kind: Value.Kind, _ items: RawArray<Value>) -> UInt64 {
    var hash = UInt64(kind.rawValue) &+ 0x243F_6A88_85A3_08D3
    for index in 0..<items.count {
      hash = ((hash &<< 27 | hash &>> 37) ^ UInt64(items[index].word)) &* 0x9E37_79B9_7F4A_7C15
    }
    return hash &>> 32
  }

  /// Returns the value if it is known, and the position at which the search ended.
  @inline(__always)
  private func find(_ header: Value, _ items: RawArray<Value>, _ tag: UInt64)
    -> (value: Value, position: Int)
  {
    let table = tables[currentTable.load(ordering: .acquiring)]
    var position = Int(truncatingIfNeeded: tag) & (table.count &- 1)
    while true {
      let entry = table.withAtomic(at: position) { $0.load(ordering: .acquiring) }
      let value = Value(word: UInt32(truncatingIfNeeded: entry))
      if entry == 0 || entry &>> 32 == tag && heap.matches(value, header, items) {
        return (value, position)
      }
      position = (position &+ 1) & (table.count &- 1)
    }
  }

  @inline(never)
  private func insert(_ header: Value, _ items: RawArray<Value>, _ tag: UInt64) -> Value {
    var hash = UInt64(header.word)
    for item in items { hash = ValueHeap.mix(hash, heap.hash(item)) }
    return lock.withLock { _ in
      // Another thread may have inserted the value meanwhile.
      let (found, position) = find(header, items, tag)
      guard found == .unset, let offset = allocator.allocate(items.count + 3) else { return found }
      let value = Value(word: UInt32(offset << 1))
      let words = heap.words(of: value)
      words[0] = header
      words[1].word = UInt32(truncatingIfNeeded: hash)
      words[2].word = UInt32(truncatingIfNeeded: hash &>> 32)
      heap.items(value).copy(items)
      let size = currentTable.load(ordering: .relaxed)
      tables[size].withAtomic(at: position) {
        $0.store(tag &<< 32 | UInt64(value.word), ordering: .releasing)
      }
      young.append(value)
      valueCount += 1
      youngWords = youngWords + items.count + 3
      if youngWords > garbageWords { wantsCollection.store(true, ordering: .relaxed) }
      if 8 * valueCount > 5 * tables[size].count { growTable(from: size) }
      return value
    }
  }

  private func growTable(from size: Int) {
    let larger = RawArray<UInt64>(repeating: 0, count: 2 << size)
    for entry in tables[size] where entry != 0 {
      var position = Int(entry >> 32) & (larger.count - 1)
      while larger[position] != 0 { position = (position + 1) & (larger.count - 1) }
      larger[position] = entry
    }
    tables[size + 1] = larger
    currentTable.store(size + 1, ordering: .releasing)
  }

  // MARK: Freeing

  /// Keeps a value and its parts for as long as the store lives.
  @inline(__always)
  func pin(_ value: Value) { if value != .unset, !heap.isPinned(value) { pinAll([value]) } }

  /// Pins every value that exists, such as the literals of a program.
  func pinEverything() { pinAll(lock.withLock { _ in young }) }

  @inline(never)
  private func pinAll(_ values: consuming [Value]) {
    var pending = values
    lock.withLock { _ in
      while let value = pending.popLast() {
        if heap.isPinned(value) { continue }
        heap.words(of: value)[0].word |= ValueHeap.pin
        pinnedCount += 1
        pinnedWords = pinnedWords + heap.items(value).count + 3
        for item in heap.items(value) where !heap.isPinned(item) { pending.append(item) }
      }
    }
  }

  /// Frees all values that are not pinned.
  ///
  /// - Precondition: No other thread is evaluating. Each must then clear its caches.
  func collectGarbage() {
    lock.withLock { _ in
      let size = currentTable.load(ordering: .relaxed)
      let dead = young.filter { !heap.isPinned($0) }
      for value in dead { remove(value, from: tables[size]) }
      allocator.release(values: dead.map { $0.offset..<$0.offset + heap.items($0).count + 3 })
      young.removeAll(keepingCapacity: true)
      valueCount -= dead.count
      youngWords = 0
      for old in 0..<size {
        tables[old].free()
        tables[old] = RawArray()
      }
      wantsCollection.store(false, ordering: .relaxed)
    }
  }

  /// Deletes an entry, and moves later ones back so that each can still be found.
  ///
  /// - Source: Knuth, *The Art of Computer Programming*, volume 3, algorithm 6.4 R.
  private func remove(_ value: Value, from table: RawArray<UInt64>) {
    let mask = table.count - 1
    var hole = Int(Self.tag(heap.kind(value), heap.items(value))) & mask
    while UInt32(truncatingIfNeeded: table[hole]) != value.word { hole = (hole + 1) & mask }
    var next = (hole + 1) & mask
    while table[next] != 0 {
      let home = Int(table[next] >> 32) & mask
      if (next - home) & mask >= (next - hole) & mask {
        table[hole] = table[next]
        hole = next
      }
      next = (next + 1) & mask
    }
    table[hole] = 0
  }
}

extension RawArray<UInt64> {
  @inline(__always)
  fileprivate func withAtomic<R>(at index: Int, _ body: (borrowing Atomic<UInt64>) -> R) -> R {
    // Safe: `Atomic<UInt64>` has the layout of `UInt64`.
    unsafe body(
      UnsafeRawPointer(address(of: index)).assumingMemoryBound(to: Atomic<UInt64>.self).pointee)
  }
}
