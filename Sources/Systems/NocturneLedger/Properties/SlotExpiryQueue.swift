/// A FIFO queue of table keys with their slots, for garbage collection.
struct SlotExpiryQueue<Key: Sendable>: Sendable {
  private var entries: [(slot: UInt64, key: Key)] = []
  private var head = 0

  var bytes: Int { entries.count * MemoryLayout<(slot: UInt64, key: Key)>.stride }
  /// The entries, oldest first.
  var live: ArraySlice<(slot: UInt64, key: Key)> { entries[head...] }

  mutating func append(_ key: Key, slot: UInt64) { entries.append((slot, key)) }

  /// Removes and returns the oldest entry, unless its slot is above `slot`.
  mutating func popFirst(upTo slot: UInt64) -> (slot: UInt64, key: Key)? {
    guard head < entries.count, entries[head].slot <= slot else { return nil }
    let entry = entries[head]
    head += 1
    if head > 256, head * 2 > entries.count {
      entries.removeFirst(head)
      head = 0
    }
    return entry
  }
}
