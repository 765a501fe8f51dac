/// The fingerprints of states that were visited, without locks: the table is cut into 64 segments by the upper bits,
/// and in each phase of a search a segment belongs to one worker.
///
/// Open addressing by lines of 64 bytes, so that most look-ups cost one miss of the cache and no branch: a fingerprint
/// stands in the line that its bits choose, or in the next one that had room. At most three quarters of the slots are
/// used. A segment grows by two fifths at a time, when its worker needs room, so that a fingerprint of 8 bytes takes
/// between 10.7 and 14.9, and never more than a 64th of the table is there twice.
///
/// The upper bits choose the line too, in a way that keeps the order of fingerprints: no division, and any capacity.
@safe
@usableFromInline
final class FingerprintTable<Key: StateKey>: VisitedStates, @unchecked Sendable {
  // Unchecked, as whoever uses it keeps to its segments.
  @usableFromInline let segments: UnsafeMutablePointer<Segment>

  /// How many slots a line has: 8 or 4.
  @inlinable static var lineSlots: Int { 64 / MemoryLayout<Key>.stride }

  /// Safe, as what probes it stays below its number of lines.
  @frozen
  @safe
  @usableFromInline
  struct Segment {
    /// `lines` times ``FingerprintTable/lineSlots`` slots, of which each line uses the first ones.
    @usableFromInline var slots: UnsafeMutablePointer<Key>
    @usableFromInline var lines: Int
    @usableFromInline var used = 0

    init(lines: Int) {
      self.lines = lines
      let count = lines * lineSlots
      // Freed by the table, or when the segment grows; a line of slots is one of the cache.
      let block = UnsafeMutableRawPointer.allocate(byteCount: 64 * lines, alignment: 64)
      unsafe slots = block.initializeMemory(as: Key.self, repeating: .unused, count: count)
    }

    @inlinable var capacity: Int { lines &* lineSlots }

    /// The line that a key's bits choose.
    @inlinable
    @inline(__always)
    func line(of key: Key) -> Int { Segments.place(key.word, lines) }

    @inlinable
    @inline(__always)
    func line(after line: Int) -> Int { line &+ 1 == lines ? 0 : line &+ 1 }

    /// 1 if a line has a key, else 0; all slots are compared, in a way that leaves a compiler no branch to put in.
    @inlinable
    @inline(__always)
    func holds(_ key: Key, in line: Int) -> UInt64 {
      // The line is one of `lines`.
      let slots = unsafe self.slots + line &* lineSlots
      var found: UInt64 = 0
      for slot in 0..<lineSlots {
        let difference = unsafe slots[slot].difference(from: key)
        // The uppermost bit is set where there is none.
        found |= (difference &- 1) & ~difference
      }
      return found >> 63
    }

    /// Whether a line has no unused slot.
    @inlinable
    @inline(__always)
    func isFull(_ line: Int) -> Bool {
      // As above; the last slot is used last.
      unsafe slots[(line &+ 1) &* lineSlots &- 1] != .unused
    }

    /// Puts a key that is not there into the first line with room, from one on.
    @inlinable
    @inline(__always)
    func put(_ key: Key, from line: Int) {
      var line = line
      // Some line has room, as not all slots are used.
      while isFull(line) { line = self.line(after: line) }
      // The first unused slot of the line, found by halves.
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
    // Freed in `deinit`.
    unsafe segments = .allocate(capacity: Segments.count)
    for index in 0..<Segments.count {
      unsafe (segments + index).initialize(to: Segment(lines: 8))
    }
  }

  deinit {
    // Allocated in `init`; the slots are the segment's.
    for index in 0..<Segments.count { unsafe segments[index].slots.deallocate() }
    unsafe segments.deallocate()
  }

  @inlinable
  @inline(__always)
  static func key<System: TransitionSystem>(of row: Span<UInt32>, in system: inout System) -> Key {
    Key.of(row, in: &system)
  }

  @inlinable
  @inline(__always)
  func glance(_ key: Key) -> UInt64 {
    // The index is below 64.
    let segment = unsafe segments + Segments.index(key.word)
    return unsafe segment.pointee.holds(key, in: segment.pointee.line(of: key))
  }

  @inlinable
  @inline(__always)
  func glanceFurther(_ key: Key) -> UInt64 {
    // As above.
    let segment = unsafe segments + Segments.index(key.word)
    let line = unsafe segment.pointee.line(of: key)
    let next = unsafe segment.pointee.line(after: line)
    let isFull = unsafe segment.pointee.isFull(line)
    return unsafe segment.pointee.holds(key, in: isFull ? next : line)
  }

  @inlinable
  @inline(__always)
  func insert(_ key: Key, _ row: Span<UInt32>) -> Bool {
    // As above; only the worker that the segment belongs to comes here.
    let segment = unsafe segments + Segments.index(key.word)
    let line = unsafe segment.pointee.line(of: key)
    if unsafe Self.contains(key, segment.pointee, from: line) { return false }
    unsafe segment.pointee.put(key, from: line)
    unsafe segment.pointee.used &+= 1
    if unsafe segment.pointee.used &* 4 > segment.pointee.capacity &* 3 {
      unsafe Self.grow(segment)
    }
    return true
  }

  @usableFromInline
  func contains(_ key: Key, _ row: Span<UInt32>) -> Bool {
    // As in `glance`.
    let segment = unsafe segments[Segments.index(key.word)]
    return Self.contains(key, segment, from: segment.line(of: key))
  }

  @inlinable
  @inline(__always)
  static func contains(_ key: Key, _ segment: Segment, from line: Int) -> Bool {
    var line = line
    while true {
      if segment.holds(key, in: line) == 1 { return true }
      if !segment.isFull(line) { return false }
      line = segment.line(after: line)
    }
  }

  @usableFromInline var count: Int {
    // As above, of all 64.
    (0..<Segments.count).reduce(0) { unsafe $0 + segments[$1].used }
  }

  @usableFromInline var bytes: Int {
    // As above.
    (0..<Segments.count).reduce(0) { unsafe $0 + 64 * segments[$1].lines }
  }

  @usableFromInline var collisionBits: Int? { 8 * MemoryLayout<Key>.size }
  @usableFromInline static var keyWords: Int { MemoryLayout<Key>.size / 8 }

  @usableFromInline
  func keys(of segment: Int) -> [Key] {
    // The index is below 64, and all slots are initialised.
    let slots = unsafe UnsafeBufferPointer(
      start: segments[segment].slots, count: segments[segment].capacity)
    return unsafe slots.filter { $0 != .unused }
  }

  @usableFromInline
  func insert(words: [UInt64], into segment: Int) -> Bool {
    let none: [UInt32] = []
    if words.count % Self.keyWords != 0 { return false }
    // They come in ascending order, which would crowd the beginning of a segment that has to grow.
    while unsafe words.count / Self.keyWords * 4 > segments[segment].capacity * 3 {
      unsafe Self.grow(segments + segment)
    }
    return stride(from: 0, to: words.count, by: Self.keyWords).allSatisfy { place in
      let key = Key(words: words[place..<place + Self.keyWords])
      return key != .unused && Segments.index(key.word) == segment && insert(key, none.span)
    }
  }

  @usableFromInline
  @inline(never)
  static func grow(_ segment: UnsafeMutablePointer<Segment>) {
    // The fingerprints move to a larger block, and the old one is freed.
    let old = unsafe segment.pointee
    var new = Segment(lines: old.lines + old.lines * 2 / 5)
    new.used = old.used
    for slot in 0..<old.capacity {
      let key = unsafe old.slots[slot]
      if key != .unused { new.put(key, from: new.line(of: key)) }
    }
    unsafe old.slots.deallocate()
    unsafe segment.pointee = new
  }
}

/// How tables of visited states are cut.
@usableFromInline
enum Segments {
  @usableFromInline static var count: Int { 64 }

  @inlinable
  @inline(__always)
  static func index(_ fingerprint: UInt64) -> Int { Int(truncatingIfNeeded: fingerprint >> 58) }

  /// A place below a capacity, chosen by the bits below those that choose the segment.
  @inlinable
  @inline(__always)
  static func place(_ fingerprint: UInt64, _ capacity: Int) -> Int {
    let capacity = UInt64(truncatingIfNeeded: capacity)
    return Int(truncatingIfNeeded: (fingerprint << 6).multipliedFullWidth(by: capacity).high)
  }
}
