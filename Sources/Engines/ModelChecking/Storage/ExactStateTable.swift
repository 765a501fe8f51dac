/// A hash set of full visited states, which fingerprint collisions cannot affect.
///
/// Like ``FingerprintTable``, it has 64 segments. Fingerprints are stored too, to avoid most
/// comparisons of rows.
@safe
final class ExactStateTable: VisitedStates, @unchecked Sendable {
  // Sendable is unchecked because each worker writes only to its own segments.
  private let segments: UnsafeMutablePointer<Segment>

  /// Safe because every probe uses an index below `capacity`.
  @safe
  private struct Segment {
    /// Holds `capacity` slots. Each is a row's index plus 1, or 0 if free.
    var slots: UnsafeMutablePointer<UInt64>
    var capacity: UInt64
    let rows: StateVectorList
    var keys: [UInt64] = []

    init(capacity: UInt64, rows: StateVectorList) {
      (self.capacity, self.rows) = (capacity, rows)
      // Safe: the table frees the slots in `grow` or `deinit`.
      unsafe slots = Self.allocateSlots(capacity)
    }

    static func allocateSlots(_ capacity: UInt64) -> UnsafeMutablePointer<UInt64> {
      // Safe: all slots are initialised here. The caller owns the allocation.
      let slots = UnsafeMutablePointer<UInt64>.allocate(capacity: Int(capacity))
      unsafe slots.initialize(repeating: 0, count: Int(capacity))
      return unsafe slots
    }

    /// Returns the slot that holds a row, or the free slot where the row belongs.
    func findSlot(of key: UInt64, _ row: Span<UInt32>) -> Int {
      var position = VisitedSetSegments.firstProbePosition(key, Int(capacity))
      while true {
        // Safe: the index is below `capacity`. The loop ends, because some slot is free.
        let slot = unsafe Int(slots[position])
        if slot == 0 || keys[slot - 1] == key && storedStateEquals(slot - 1, row) {
          return position
        }
        position += 1
        if position == Int(capacity) { position = 0 }
      }
    }

    private func storedStateEquals(_ index: Int, _ row: Span<UInt32>) -> Bool {
      rows.withState(index) { known in row.indices.allSatisfy { row[$0] == known[$0] } }
    }
  }

  init(width: Int) {
    // Safe: `deinit` frees the memory.
    unsafe segments = .allocate(capacity: VisitedSetSegments.count)
    for index in 0..<VisitedSetSegments.count {
      unsafe (segments + index).initialize(
        to: Segment(capacity: 64, rows: StateVectorList(width: width, blockBytes: 1 << 13)))
    }
  }

  deinit {
    // Safe: the table owns the segments and their slots.
    for index in 0..<VisitedSetSegments.count { unsafe segments[index].slots.deallocate() }
    unsafe segments.deinitialize(count: VisitedSetSegments.count)
    unsafe segments.deallocate()
  }

  static func key<System: TransitionSystem>(
    of row: Span<UInt32>, in system: inout System
  ) -> UInt64 {
    system.fingerprint(of: row)
  }

  func isFoundByFirstProbe(_ key: UInt64) -> UInt64 { 0 }
  func isFoundBySecondProbe(_ key: UInt64) -> UInt64 { 0 }

  func insert(_ key: UInt64, _ row: Span<UInt32>) -> Bool {
    // Safe: the segment index is in range, and only the owning worker inserts into the segment.
    let segment = unsafe segments + VisitedSetSegments.segmentIndex(key)
    let position = unsafe segment.pointee.findSlot(of: key, row)
    if unsafe segment.pointee.slots[position] != 0 { return false }
    unsafe segment.pointee.rows.append(row)
    unsafe segment.pointee.keys.append(key)
    let count = unsafe UInt64(segment.pointee.keys.count)
    unsafe segment.pointee.slots[position] = count
    if unsafe count * 4 > segment.pointee.capacity * 3 { unsafe Self.grow(segment) }
    return true
  }

  var count: Int {
    // Safe: `init` initialised all segments.
    (0..<VisitedSetSegments.count).reduce(0) { unsafe $0 + segments[$1].rows.count }
  }

  var bytes: Int {
    // Safe: `init` initialised all segments.
    (0..<VisitedSetSegments.count).reduce(0) {
      unsafe $0 + 8 * (Int(segments[$1].capacity) + segments[$1].keys.count)
        + segments[$1].rows.bytes
    }
  }

  var fingerprintBits: Int? { nil }
  static var keyWords: Int { 0 }
  func keys(of segment: Int) -> [UInt64] { [] }

  func forEachState(of segment: Int, _ body: (Span<UInt32>) -> Void) {
    // Safe: callers pass a segment index below `VisitedSetSegments.count`.
    let rows = unsafe segments[segment].rows
    for index in 0..<rows.count { rows.withState(index, body) }
  }
  func insert(words: [UInt64], into segment: Int) -> Bool { false }

  private static func grow(_ segment: UnsafeMutablePointer<Segment>) {
    // Safe: the old slots are freed only after rehashing, and the states do not move.
    let capacity = unsafe segment.pointee.capacity + segment.pointee.capacity * 2 / 5
    let slots = unsafe Segment.allocateSlots(capacity)
    for (index, key) in unsafe segment.pointee.keys.enumerated() {
      var position = VisitedSetSegments.firstProbePosition(key, Int(capacity))
      while unsafe slots[position] != 0 {
        position += 1
        if position == Int(capacity) { position = 0 }
      }
      unsafe slots[position] = UInt64(index + 1)
    }
    unsafe segment.pointee.slots.deallocate()
    unsafe (segment.pointee.slots, segment.pointee.capacity) = (slots, capacity)
  }
}
