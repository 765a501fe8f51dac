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
  func words(of value: Value) -> RawArray<Value> {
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
    return words.part(from: 3, count: Int((words[0].word &<< 1) &>> 4))
  }

  /// The highest bit of a header says that the value is pinned.
  static var pin: UInt32 { 1 << 31 }

  @inline(__always)
  func isPinned(_ value: Value) -> Bool {
    value.isSmall || words(of: value)[0].word & Self.pin != 0
  }

  /// A hash of the content, equal in all processes.
  @inline(__always)
  func hash(_ value: Value) -> UInt64 {
    if value.isSmall { return UInt64(value.word) &* 0x9E37_79B9_7F4A_7C15 }
    let words = words(of: value)
    return UInt64(words[1].word) | UInt64(words[2].word) &<< 32
  }

  @inline(__always)
  func matches(_ value: Value, _ header: Value, _ items: RawArray<Value>) -> Bool {
    let words = words(of: value)
    if (words[0].word ^ header.word) &<< 1 != 0 { return false }
    var differences: UInt32 = 0
    for index in 0..<items.count { differences |= words[index &+ 3].word ^ items[index].word }
    return differences == 0
  }
}

/// Hands out the memory of a ``ValueHeap``, and takes parts of it back.
struct ValueAllocator {
  private let heap: ValueHeap
  private let maxWords: Int
  private var blocks: [RawArray<Value>] = []
  /// The offset of each block, and the offset after the last one.
  private var blockStarts = [0]
  /// The part from which new values are cut. Offset 0 is `Value.unset`.
  private var current = 0..<0
  /// The offsets of the small free parts, by their size.
  private var smallParts = [[Int]](repeating: [], count: 64)
  private var largeParts: [Range<Int>] = []

  init(_ heap: ValueHeap, maxBytes: Int) {
    self.heap = heap
    maxWords = min(maxBytes / 4, ValueHeap.maxWords)
  }

  func freeAll() { for block in blocks { block.free() } }

  /// Returns the offset of `count` words; nil if the heap is full.
  mutating func allocate(_ count: Int) -> Int? {
    if count < smallParts.count, let offset = smallParts[count].popLast() { return offset }
    if count > current.count {
      let rest = current
      guard
        let part = largeParts.lastIndex(where: { $0.count >= count }).map({
          largeParts.remove(at: $0)
        }) ?? addBlock(for: count)
      else { return nil }
      current = part
      release(rest)
    }
    defer { current = current.dropFirst(count) }
    return current.lowerBound
  }

  /// Takes back the memory of some values, and joins it with the large free parts beside it.
  mutating func release(values: [Range<Int>]) {
    let parts = (values + largeParts + [current]).filter { !$0.isEmpty }
      .sorted { $0.lowerBound < $1.lowerBound }
    largeParts = []
    current = 0..<0
    var first = 0
    for index in parts.indices {
      let end = parts[index].upperBound
      // Two blocks are adjacent in their offsets, but not in memory.
      let endsBlock = end % ValueHeap.chunkWords == 0 && blockStarts.contains(end)
      if index + 1 < parts.count, parts[index + 1].lowerBound == end, !endsBlock { continue }
      let whole = parts[first].lowerBound..<end
      // A small part stays as it is, because values of its size will come again.
      if whole.count < smallParts.count {
        for part in parts[first...index] { release(part) }
      } else {
        release(whole)
      }
      first = index + 1
    }
  }

  private mutating func release(_ part: Range<Int>) {
    if part.count < smallParts.count {
      smallParts[part.count].append(part.lowerBound)
    } else {
      largeParts.append(part)
    }
  }

  private mutating func addBlock(for count: Int) -> Range<Int>? {
    let size = ValueHeap.chunkWords
    // A power of two, so that a value that grows and grows needs few new blocks.
    let start = blockStarts[blocks.count]
    let chunks = 1 << (Int.bitWidth - (count / size).leadingZeroBitCount)
    if start + chunks * size > maxWords { return nil }
    let memory = RawArray<Value>(capacity: chunks * size)
    blocks.append(memory)
    for chunk in 0..<chunks {
      heap.chunks[start / size + chunk] = memory.part(
        from: chunk * size, count: (chunks - chunk) * size)
    }
    blockStarts.append(start + chunks * size)
    return max(start, 1)..<start + chunks * size
  }
}
