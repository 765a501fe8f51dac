extension EventQueue {
  /// The heap's memory: arrays of keys and payloads in one allocation. Holds all its unsafe code.
  ///
  /// The keys of four siblings (4i + 1 … 4i + 4) fill one cache line. Unused cells hold the maximum
  /// key, so siblings can be compared without a bounds check.
  @frozen
  @safe
  @usableFromInline
  struct HeapStorage {
    @usableFromInline let block: UnsafeMutableRawPointer
    @usableFromInline let keys: UnsafeMutablePointer<UInt128>
    @usableFromInline let payloads: UnsafeMutablePointer<UInt64>

    @inlinable
    init(capacity: Int) {
      // Three keys of padding align key 1 to a cache line. The spare keys at the end cover the
      // siblings of the last cell.
      let keyCount = capacity + 8
      let padding = 3 * MemoryLayout<UInt128>.stride
      let keyBytes = keyCount * MemoryLayout<UInt128>.stride
      // Safe: the block fits the padding, keys and payloads, and `deallocate` frees it.
      unsafe block = UnsafeMutableRawPointer.allocate(
        byteCount: padding + keyBytes + keyCount * MemoryLayout<UInt64>.stride, alignment: 64)
      // Safe: both ranges are inside the allocation, disjoint and aligned.
      unsafe keys = (block + padding).bindMemory(to: UInt128.self, capacity: keyCount)
      unsafe payloads = (block + padding + keyBytes).bindMemory(to: UInt64.self, capacity: keyCount)
      // Safe: both arrays have `keyCount` cells, which are not initialised yet.
      unsafe keys.initialize(repeating: .max, count: keyCount)
      unsafe payloads.initialize(repeating: 0, count: keyCount)
    }

    /// Frees the memory. The storage must not be used afterwards.
    @inlinable
    func deallocate() {
      // Safe: the elements need no cleanup, and the queue calls this only once.
      unsafe block.deallocate()
    }

    /// Copies the first `count` cells of `others`. Both must have at least that capacity.
    @inlinable
    func copyEntries(_ count: Int, from others: HeapStorage) {
      // Safe: the two allocations do not overlap, and both hold `count` cells.
      unsafe keys.update(from: others.keys, count: count)
      unsafe payloads.update(from: others.payloads, count: count)
    }

    @inlinable
    @inline(__always)
    func sortKey(_ index: Int) -> UInt128 {
      // Safe: the heap reads only used cells and their siblings, which are all allocated.
      unsafe keys[index]
    }

    /// Copies the event at `source` to `target`. `key` must be the key at `source`.
    @inlinable
    @inline(__always)
    func moveEntry(_ source: Int, key: UInt128, to target: Int) {
      // Safe: both indices refer to used cells, so they are in bounds.
      unsafe keys[target] = key
      unsafe payloads[target] = payloads[source]
    }

    @inlinable
    @inline(__always)
    subscript(index: Int) -> Entry {
      get {
        // Safe: the queue reads only used cells, so the index is in bounds.
        unsafe Entry(key: keys[index], payload: payloads[index])
      }
      nonmutating set {
        // Safe: the queue writes only at indices below its capacity.
        unsafe keys[index] = newValue.key
        unsafe payloads[index] = newValue.payload
      }
    }

    @inlinable
    func markCellUnused(_ index: Int) {
      // Safe: the queue clears only used cells, so the index is in bounds.
      unsafe keys[index] = .max
    }
  }
}
