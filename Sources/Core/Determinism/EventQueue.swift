/// A priority queue of pending events, ordered by `(time, order)`.
///
/// It is a 4-ary heap. `pop` leaves a hole at the root, which the next `push` fills. So a typical
/// simulation step, a pop followed by a push, sifts once instead of twice.
///
/// Events with the same time must differ in `order`. Then the order of pops does not depend on the
/// order of pushes.
///
/// - Source: Johnson, *Priority queues with update and finding minimum spanning trees* (1975) for
///   d-ary heaps; LaMarca and Ladner, *The influence of caches on the performance of heaps* (1996)
///   for siblings on a cache line.
@frozen
@safe
public struct EventQueue: ~Copyable {
  @usableFromInline var cells: HeapStorage
  /// The number of used cells, including the vacant root if `hasHole`.
  @usableFromInline var used = 0
  @usableFromInline var capacity: Int
  /// Whether the root has been popped and not yet replaced.
  @usableFromInline var hasHole = false

  @inlinable
  public init(capacity: Int = 64) {
    self.capacity = Swift.max(capacity, 4)
    cells = HeapStorage(capacity: self.capacity)
  }

  @inlinable
  deinit {
    cells.deallocate()
  }

  @inlinable
  public var count: Int { used - (hasHole ? 1 : 0) }

  /// The next event, or nil when none is pending.
  @inlinable
  public var peek: Entry? {
    if !hasHole { return used > 0 ? cells[0] : nil }
    return used > 1 ? cells[smallestChild(of: 0, in: cells)] : nil
  }

  /// Adds an event.
  ///
  /// - Complexity: O(log(count)), amortised
  @inlinable
  @inline(__always)
  public mutating func push(_ entry: Entry) {
    if hasHole {
      hasHole = false
      siftDown(entry, from: 0)
    } else {
      if used == capacity { doubleCapacity() }
      used += 1
      siftUp(entry)
    }
  }

  /// Removes the next event and returns it, or nil when none is pending.
  ///
  /// - Complexity: O(log(count))
  @inlinable
  @inline(__always)
  public mutating func pop() -> Entry? {
    if hasHole { moveLastEntryToRoot() }
    guard used > 0 else { return nil }
    hasHole = true
    return cells[0]
  }

  /// Calls `body` for every event, in heap order.
  public func forEach(_ body: (Entry) -> Void) {
    for index in (hasHole ? 1 : 0)..<max(used, 1) where index < used { body(cells[index]) }
  }

  /// Removes the matching events, in O(count) time. The predicate is called in heap order.
  public mutating func removeAll(where isRemoved: (Entry) -> Bool) {
    if hasHole { moveLastEntryToRoot() }
    let before = used
    used = 0
    for index in 0..<before {
      let entry = cells[index]
      if isRemoved(entry) { continue }
      cells[used] = entry
      used += 1
    }
    for index in used..<before { cells.markCellUnused(index) }
    // Restore the heap bottom-up (Floyd's method).
    for index in stride(from: (used + 2) / 4 - 1, through: 0, by: -1) {
      siftDown(cells[index], from: index)
    }
  }

  /// Fills the hole that `pop` left at the heap's root with the last event.
  @usableFromInline
  @inline(never)
  mutating func moveLastEntryToRoot() {
    hasHole = false
    used -= 1
    let last = cells[used]
    cells.markCellUnused(used)
    if used > 0 { siftDown(last, from: 0) }
  }

  /// The index of the child with the smallest key. Branch-free, since a branch would be
  /// mispredicted half of the time.
  @inlinable
  @inline(__always)
  func smallestChild(of parent: Int, in cells: HeapStorage) -> Int {
    let first = 4 &* parent &+ 1
    let key0 = cells.sortKey(first)
    let key1 = cells.sortKey(first &+ 1)
    let key2 = cells.sortKey(first &+ 2)
    let key3 = cells.sortKey(first &+ 3)
    let left = first &+ (key1 < key0 ? 1 : 0)
    let right = first &+ 2 &+ (key3 < key2 ? 1 : 0)
    let isRight = (key3 < key2 ? key3 : key2) < (key1 < key0 ? key1 : key0)
    return left &+ ((right &- left) & (isRight ? -1 : 0))
  }

  /// Stores `entry` at or below `start`, moving smaller children up.
  @inlinable
  @inline(__always)
  mutating func siftDown(_ entry: Entry, from start: Int) {
    let cells = self.cells
    let used = self.used
    let key = entry.key
    var index = start
    while 4 &* index &+ 1 < used {
      let child = smallestChild(of: index, in: cells)
      let childKey = cells.sortKey(child)
      if childKey >= key { break }
      cells.moveEntry(child, key: childKey, to: index)
      index = child
    }
    cells[index] = entry
  }

  /// Stores `entry` at or above the last cell, moving greater ancestors down.
  @inlinable
  @inline(__always)
  mutating func siftUp(_ entry: Entry) {
    let cells = self.cells
    let key = entry.key
    var index = used &- 1
    while index > 0 {
      let parent = (index &- 1) >> 2
      let parentKey = cells.sortKey(parent)
      if parentKey <= key { break }
      cells.moveEntry(parent, key: parentKey, to: index)
      index = parent
    }
    cells[index] = entry
  }

  @usableFromInline
  @inline(never)
  mutating func doubleCapacity() {
    let larger = HeapStorage(capacity: 2 * capacity)
    larger.copyEntries(used, from: cells)
    cells.deallocate()
    cells = larger
    capacity *= 2
  }
}
