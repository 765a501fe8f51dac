/// A hash set of the fingerprints of visited states. The top bits select one of 64 segments. Each
/// segment belongs to one worker, so the table needs no locks.
///
/// It uses linear probing over 64-byte cache lines, so most lookups cost one cache miss. The load
/// is at most 3/4, and a segment grows by 2/5 at a time. So an 8-byte fingerprint takes 10.7 to
/// 14.9 bytes, and growth copies only one segment.
///
/// The next bits select the line by multiplication, which allows any capacity without a division.
@safe
@usableFromInline
final class FingerprintTable<Key: StateKey>: VisitedStates, @unchecked Sendable {
  // Sendable is unchecked because each worker writes only to its own segments.
  @usableFromInline let segments: UnsafeMutablePointer<Segment>

  /// The number of slots in a cache line: 8 or 4.
  @inlinable static var lineSlots: Int { 64 / MemoryLayout<Key>.stride }

  /// Safe because every probe uses a line index below `lines`.
  @frozen
  @safe
  @usableFromInline
  struct Segment {
    /// Holds `lines * lineSlots` slots. Each line fills from its start.
    @usableFromInline var slots: UnsafeMutablePointer<Key>
    @usableFromInline var lines: Int
    @usableFromInline var used = 0

    init(lines: Int) {
      self.lines = lines
      let count = lines * lineSlots
      // Safe: the table frees this cache-aligned block in `grow` or `deinit`.
      let block = UnsafeMutableRawPointer.allocate(byteCount: 64 * lines, alignment: 64)
      unsafe slots = block.initializeMemory(as: Key.self, repeating: .unused, count: count)
    }

    @inlinable var capacity: Int { lines &* lineSlots }

    /// Returns the line at which probing for a key starts.
    @inlinable
    @inline(__always)
    func firstCacheLineToProbe(of key: Key) -> Int {
      VisitedSetSegments.firstProbePosition(key.word, lines)
    }

    @inlinable
    @inline(__always)
    func nextCacheLine(after line: Int) -> Int { line &+ 1 == lines ? 0 : line &+ 1 }

    /// Returns 1 if a line contains the key, else 0. Compares all slots without branching.
    @inlinable
    @inline(__always)
    func cacheLineContains(_ key: Key, in line: Int) -> UInt64 {
      // Safe: `line` is below `lines`.
      let slots = unsafe self.slots + line &* lineSlots
      var found: UInt64 = 0
      for slot in 0..<lineSlots {
        let difference = unsafe slots[slot].differingBits(from: key)
        // Sets the top bit only if `difference` is 0.
        found |= (difference &- 1) & ~difference
      }
      return found >> 63
    }

    @inlinable
    @inline(__always)
    func isCacheLineFull(_ line: Int) -> Bool {
      // Safe: `line` is below `lines`. A line fills from its start, so test its last slot.
      unsafe slots[(line &+ 1) &* lineSlots &- 1] != .unused
    }

    /// Stores a new key in the first free slot at or after a line.
    @inlinable
    @inline(__always)
    func storeInFirstFreeSlot(_ key: Key, from line: Int) {
      var line = line
      // The loop ends, because the load is at most 3/4.
      while isCacheLineFull(line) { line = self.nextCacheLine(after: line) }
      // Safe: this binary search for the first free slot stays within the cache line.
      var slot = unsafe slots + line &* lineSlots
      var half = lineSlots / 2
      while half > 0 {
        if unsafe slot[half &- 1] != .unused { unsafe slot += half }
        half /= 2
      }
      unsafe slot.pointee = key
    }
  }

  @usableFromInline
  init(width: Int) {
    // Safe: `deinit` frees the memory.
    unsafe segments = .allocate(capacity: VisitedSetSegments.count)
    for index in 0..<VisitedSetSegments.count {
      unsafe (segments + index).initialize(to: Segment(lines: 8))
    }
  }

  deinit {
    // Safe: the table owns the segments and their slots.
    for index in 0..<VisitedSetSegments.count { unsafe segments[index].slots.deallocate() }
    unsafe segments.deallocate()
  }

  @inlinable
  @inline(__always)
  static func key<System: TransitionSystem>(of row: Span<UInt32>, in system: inout System) -> Key {
    Key.fingerprint(row, in: &system)
  }

  @inlinable
  @inline(__always)
  func isFoundByFirstProbe(_ key: Key) -> UInt64 {
    // Safe: a segment index is always below `VisitedSetSegments.count`.
    let segment = unsafe segments + VisitedSetSegments.segmentIndex(key.word)
    return unsafe segment.pointee.cacheLineContains(
      key, in: segment.pointee.firstCacheLineToProbe(of: key))
  }

  @inlinable
  @inline(__always)
  func isFoundBySecondProbe(_ key: Key) -> UInt64 {
    // Safe: a segment index is always below `VisitedSetSegments.count`.
    let segment = unsafe segments + VisitedSetSegments.segmentIndex(key.word)
    let line = unsafe segment.pointee.firstCacheLineToProbe(of: key)
    let next = unsafe segment.pointee.nextCacheLine(after: line)
    let isFull = unsafe segment.pointee.isCacheLineFull(line)
    return unsafe segment.pointee.cacheLineContains(key, in: isFull ? next : line)
  }

  @inlinable
  @inline(__always)
  func insert(_ key: Key, _ row: Span<UInt32>) -> Bool {
    // Safe: the segment index is in range, and only the owning worker inserts into the segment.
    let segment = unsafe segments + VisitedSetSegments.segmentIndex(key.word)
    let line = unsafe segment.pointee.firstCacheLineToProbe(of: key)
    if unsafe Self.contains(key, segment.pointee, from: line) { return false }
    unsafe segment.pointee.storeInFirstFreeSlot(key, from: line)
    unsafe segment.pointee.used &+= 1
    if unsafe segment.pointee.used &* 4 > segment.pointee.capacity &* 3 {
      unsafe Self.grow(segment)
    }
    return true
  }

  @inlinable
  @inline(__always)
  static func contains(_ key: Key, _ segment: Segment, from line: Int) -> Bool {
    var line = line
    while true {
      if segment.cacheLineContains(key, in: line) == 1 { return true }
      if !segment.isCacheLineFull(line) { return false }
      line = segment.nextCacheLine(after: line)
    }
  }

  @usableFromInline var count: Int {
    // Safe: `init` initialised all segments.
    (0..<VisitedSetSegments.count).reduce(0) { unsafe $0 + segments[$1].used }
  }

  @usableFromInline var bytes: Int {
    // Safe: `init` initialised all segments.
    (0..<VisitedSetSegments.count).reduce(0) { unsafe $0 + 64 * segments[$1].lines }
  }

  @usableFromInline static var keyWords: Int { MemoryLayout<Key>.size / 8 }

  @usableFromInline
  func keys(of segment: Int) -> [Key] {
    // Safe: the segment index is in range, and all slots are initialised.
    let slots = unsafe UnsafeBufferPointer(
      start: segments[segment].slots, count: segments[segment].capacity)
    return unsafe slots.filter { $0 != .unused }
  }

  @usableFromInline
  func insert(words: [UInt64], into segment: Int) -> Bool {
    let none: [UInt32] = []
    if words.count % Self.keyWords != 0 { return false }
    // Safe: the segment index is in range. Grow first, because the nearly sorted keys would cluster
    // in a small segment.
    while unsafe words.count / Self.keyWords * 4 > segments[segment].capacity * 3 {
      unsafe Self.grow(segments + segment)
    }
    return stride(from: 0, to: words.count, by: Self.keyWords).allSatisfy { position in
      let key = Key(words: words[position..<position + Self.keyWords])
      return key != .unused && VisitedSetSegments.segmentIndex(key.word) == segment
        && insert(key, none.span)
    }
  }

  @usableFromInline
  @inline(never)
  static func grow(_ segment: UnsafeMutablePointer<Segment>) {
    // Safe: the fingerprints move to a larger block, and the old one is freed.
    let old = unsafe segment.pointee
    var new = Segment(lines: old.lines + old.lines * 2 / 5)
    new.used = old.used
    for slot in 0..<old.capacity {
      let key = unsafe old.slots[slot]
      if key != .unused { new.storeInFirstFreeSlot(key, from: new.firstCacheLineToProbe(of: key)) }
    }
    unsafe old.slots.deallocate()
    unsafe segment.pointee = new
  }
}

/// The division of a visited table into segments, by the top 6 bits of the fingerprint.
@usableFromInline
enum VisitedSetSegments {
  @usableFromInline static var count: Int { 64 }

  @inlinable
  @inline(__always)
  static func segmentIndex(_ fingerprint: UInt64) -> Int {
    Int(truncatingIfNeeded: fingerprint >> 58)
  }

  /// Maps a fingerprint to `0..<capacity`, using the bits below the segment index.
  @inlinable
  @inline(__always)
  static func firstProbePosition(_ fingerprint: UInt64, _ capacity: Int) -> Int {
    let capacity = UInt64(truncatingIfNeeded: capacity)
    return Int(truncatingIfNeeded: (fingerprint << 6).multipliedFullWidth(by: capacity).high)
  }
}
