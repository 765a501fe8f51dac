import Synchronization

/// Holds one copy of each value of a specification, for all threads. It only grows.
///
/// Looking up a known value takes no lock. A value is a header word (length and kind), a 64-bit
/// hash of its content, and its items.
///
/// - Source: Filliâtre and Conchon, *Type-safe modular hash-consing* (ML Workshop 2006).
final class ValueStore: @unchecked Sendable {
  // Sendable is unchecked: writers hold `lock`, and publish a value by a releasing store.
  let heap = ValueHeap()
  private let maxWords: Int
  private let lock = Mutex(())
  private var allocations: [RawArray<Value>] = []
  /// The free part of the heap's last allocation, as offsets. Offset 0 is `Value.unset`.
  private var free = 1..<1
  private var (valueCount, wordCount) = (0, 0)
  /// The hash tables by the logarithm of their size. Old tables stay, because threads may still be
  /// reading them. An entry is a hash in the high half and a value in the low half, or 0.
  private let tables = RawArray(repeating: RawArray<UInt64>(), count: 32)
  private let currentTable = Atomic(10)

  init(maxBytes: Int) {
    maxWords = min(maxBytes / 4, ValueHeap.maxWords)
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
    for allocation in allocations { allocation.free() }
    tables.free()
    heap.chunks.free()
  }

  /// The size of the values and their tables. It does not depend on the order of insertion.
  var bytes: Int {
    lock.withLock { _ in 4 * wordCount + 16 << currentTable.load(ordering: .relaxed) }
  }

  /// Returns the value with these items; `unset` if the store is full.
  @inline(__always)
  func intern(_ kind: Value.Kind, _ items: RawArray<Value>) -> Value {
    var hash = UInt64(kind.rawValue) &+ 0x243F_6A88_85A3_08D3
    for index in 0..<items.count {
      hash = ((hash &<< 27 | hash &>> 37) ^ UInt64(items[index].word)) &* 0x9E37_79B9_7F4A_7C15
    }
    let (header, tag) = (ValueHeap.header(kind, items.count), hash &>> 32)
    let found = find(header, items, tag).value
    return found != .unset ? found : insert(header, items, tag)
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
      guard found == .unset, let value = allocate(items.count + 3) else { return found }
      let words = heap.words(of: value)
      words[0] = header
      words[1].word = UInt32(truncatingIfNeeded: hash)
      words[2].word = UInt32(truncatingIfNeeded: hash &>> 32)
      heap.items(value).copy(items)
      let size = currentTable.load(ordering: .relaxed)
      tables[size].withAtomic(at: position) {
        $0.store(tag &<< 32 | UInt64(value.word), ordering: .releasing)
      }
      valueCount += 1
      if 8 * valueCount > 5 * tables[size].count { growTable(from: size) }
      return value
    }
  }

  private func allocate(_ count: Int) -> Value? {
    if count > free.count {
      let size = ValueHeap.chunkWords
      let start = free.upperBound / size * size
      let chunks = count / size + 1
      if start + chunks * size > maxWords { return nil }
      let memory = RawArray<Value>(capacity: chunks * size)
      allocations.append(memory)
      for chunk in 0..<chunks {
        heap.chunks[start / size + chunk] = memory.part(
          from: chunk * size, count: (chunks - chunk) * size)
      }
      free = max(start, 1)..<start + chunks * size
    }
    defer { (free, wordCount) = (free.dropFirst(count), wordCount + count) }
    return Value(word: UInt32(free.lowerBound << 1))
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
}

extension RawArray<UInt64> {
  @inline(__always)
  fileprivate func withAtomic<R>(at index: Int, _ body: (borrowing Atomic<UInt64>) -> R) -> R {
    // Safe: `Atomic<UInt64>` has the layout of `UInt64`.
    unsafe body(
      UnsafeRawPointer(address(of: index)).assumingMemoryBound(to: Atomic<UInt64>.self).pointee)
  }
}

/// Reads the values of a ``ValueStore``. The values never move.
struct ValueHeap {
  static var chunkWords: Int { 1 << 18 }
  static var maxWords: Int { 1 << 31 }

  /// The memory from the start of each chunk to the end of its allocation.
  let chunks = RawArray<RawArray<Value>>(capacity: maxWords / chunkWords)

  @inline(__always)
  static func header(_ kind: Value.Kind, _ count: Int) -> Value {
    Value(word: UInt32(truncatingIfNeeded: count) &<< 3 | kind.rawValue)
  }

  @inline(__always)
  static func mix(_ hash: UInt64, _ word: UInt64) -> UInt64 {
    let product = (hash ^ 0x2D35_8DCC_AA6C_78A5).multipliedFullWidth(
      by: word ^ 0x8BB8_4B93_962E_ACC9)
    return product.high ^ product.low
  }

  @inline(__always)
  fileprivate func words(of value: Value) -> RawArray<Value> {
    let chunk = chunks[value.offset &>> 18]
    let start = value.offset & (Self.chunkWords &- 1)
    return chunk.part(from: start, count: chunk.count &- start)
  }

  @inline(__always)
  func kind(_ value: Value) -> Value.Kind {
    if value.isSmall { return .integer }
    // Safe: the enumeration has eight cases, which are stored as the numbers 0 to 7.
    return unsafe unsafeBitCast(UInt8(words(of: value)[0].word & 7), to: Value.Kind.self)
  }

  /// - Precondition: The value is not a small integer.
  @inline(__always)
  func items(_ value: Value) -> RawArray<Value> {
    let words = words(of: value)
    return words.part(from: 3, count: Int(words[0].word &>> 3))
  }

  /// A hash of the content, equal in all processes.
  @inline(__always)
  func hash(_ value: Value) -> UInt64 {
    if value.isSmall { return UInt64(value.word) &* 0x9E37_79B9_7F4A_7C15 }
    let words = words(of: value)
    return UInt64(words[1].word) | UInt64(words[2].word) &<< 32
  }

  @inline(__always)
  fileprivate func matches(_ value: Value, _ header: Value, _ items: RawArray<Value>) -> Bool {
    let words = words(of: value)
    if words[0] != header { return false }
    var differences: UInt32 = 0
    for index in 0..<items.count { differences |= words[index &+ 3].word ^ items[index].word }
    return differences == 0
  }
}
