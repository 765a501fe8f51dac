import NocturneDeterminism

/// The step and node that first emitted a fact.
struct FactOrigin: Equatable, Sendable {
  var step: UInt64
  /// The node's index in the cluster.
  var node: UInt16
}

/// A set of tuples with hash indexes on chosen columns. Each row records its origin.
struct FactTable: Sendable {
  /// A hash index with chaining. Each chain starts at its newest row.
  private struct HashIndex: Sendable {
    let columns: [Int]
    /// Whether the index keeps the key hashes of garbage-collected rows.
    var keepsTombstones = false
    var heads = LookupTable<UInt64, Int32>()
    var next: [Int32] = []
    var tombstones = FingerprintSet()
  }

  /// The number of columns.
  let width: Int
  /// All values, in row-major order.
  private var values: [UInt64] = []
  private var origins: [FactOrigin] = []
  /// The reference count of each row: insertions minus removals. 0 marks a free row.
  private var counts: [UInt32] = []
  /// The highest log slot for which each row was inserted. Empty if the facts have no slots.
  private var slots: [UInt64] = []
  private var free: [Int32] = []
  private var indexes: [HashIndex]
  /// The rows in insertion order, which is roughly slot order. Used for garbage collection.
  private var order: [(slot: UInt64, row: Int32)] = []
  private var head = 0
  /// Whether any row has been garbage-collected.
  private(set) var hasCollectedRows = false

  init(width: Int) {
    self.width = width
    indexes = [HashIndex(columns: Array(0..<width))]
  }

  var memory: MonitorMemoryUsage {
    let row = 8 * width + MemoryLayout<FactOrigin>.stride + 4 + 4 * indexes.count
    var window = counts.count * row + 8 * slots.count + (order.count - head) * 16
    var history = 0
    for index in indexes {
      window += index.heads.bytes
      history += index.tombstones.bytes
    }
    return MonitorMemoryUsage(window: window, history: history)
  }

  /// Finds or creates the index on the given columns, and returns its number.
  ///
  /// - Precondition: The table is empty.
  mutating func ensureIndex(by columns: [Int], keepsTombstones: Bool = false) -> Int {
    if let known = indexes.firstIndex(where: { $0.columns == columns }) {
      if keepsTombstones { indexes[known].keepsTombstones = true }
      return known
    }
    indexes.append(HashIndex(columns: columns, keepsTombstones: keepsTombstones))
    return indexes.count - 1
  }

  func keyColumns(of index: Int) -> [Int] { indexes[index].columns }

  func valuesOfRow(_ row: Int32) -> FactValues {
    var tuple = FactValues(count: width)
    for column in 0..<width { tuple[column] = values[Int(row) * width + column] }
    return tuple
  }
  func originOfRow(_ row: Int32) -> FactOrigin { origins[Int(row)] }

  /// The newest row that matches `key` in the index, or -1.
  func firstMatchingRow(_ index: Int, _ key: FactValues) -> Int32 {
    var row = indexes[index].heads[key.hash] ?? -1
    while row >= 0, !rowMatchesKey(row, index, key) { row = indexes[index].next[Int(row)] }
    return row
  }

  /// The next older row that matches `key`, or -1.
  func nextMatchingRow(_ index: Int, _ key: FactValues, after row: Int32) -> Int32 {
    var row = indexes[index].next[Int(row)]
    while row >= 0, !rowMatchesKey(row, index, key) { row = indexes[index].next[Int(row)] }
    return row
  }

  private func rowMatchesKey(_ row: Int32, _ index: Int, _ key: FactValues) -> Bool {
    let start = Int(row) * width
    for column in indexes[index].columns.indices
    where values[start + indexes[index].columns[column]] != key[column] {
      return false
    }
    return true
  }

  /// Whether a row with this key was garbage-collected. False if the index keeps no tombstones.
  func wasGarbageCollected(_ index: Int, _ key: FactValues) -> Bool {
    indexes[index].tombstones.contains(key.hash)
  }

  /// Calls `body` for each live row, in storage order.
  func forEachRow(_ body: (Int32) -> Void) {
    for row in counts.indices where counts[row] > 0 { body(Int32(row)) }
  }

  /// Inserts a tuple or increments its reference count. Returns whether the tuple is new.
  mutating func insert(_ tuple: FactValues, slot: UInt64?, _ origin: FactOrigin) -> Bool {
    let known = firstMatchingRow(0, tuple)
    if known >= 0 {
      counts[Int(known)] += 1
      return false
    }
    let row: Int32
    if let unused = free.popLast() {
      row = unused
      for column in 0..<width { values[Int(row) * width + column] = tuple[column] }
      origins[Int(row)] = origin
      counts[Int(row)] = 1
    } else {
      row = Int32(counts.count)
      for column in 0..<width { values.append(tuple[column]) }
      origins.append(origin)
      counts.append(1)
      for index in indexes.indices { indexes[index].next.append(-1) }
    }
    for index in indexes.indices {
      let key = tuple.selectingColumns(indexes[index].columns).hash
      indexes[index].next[Int(row)] = indexes[index].heads.insert(key, row) ?? -1
    }
    if let slot {
      while slots.count <= Int(row) { slots.append(0) }
      slots[Int(row)] = slot
      order.append((slot, row))
    }
    return true
  }

  /// Keeps a row at least until `slot` is garbage-collected. Returns whether this changed anything.
  mutating func postponeGarbageCollection(_ tuple: FactValues, until slot: UInt64) -> Bool {
    let row = firstMatchingRow(0, tuple)
    guard row >= 0, slots[Int(row)] < slot else { return false }
    slots[Int(row)] = slot
    order.append((slot, row))
    return true
  }

  /// Decrements a tuple's reference count, or clears it if `all` is set.
  ///
  /// - Returns: Whether the row was deleted.
  mutating func remove(_ tuple: FactValues, all: Bool = false) -> Bool {
    let row = firstMatchingRow(0, tuple)
    guard row >= 0 else { return false }
    counts[Int(row)] -= 1
    guard all || counts[Int(row)] == 0 else { return false }
    deleteRow(row)
    return true
  }

  private mutating func deleteRow(_ row: Int32) {
    let tuple = self.valuesOfRow(row)
    for index in indexes.indices {
      let key = tuple.selectingColumns(indexes[index].columns).hash
      let after = indexes[index].next[Int(row)]
      var link = indexes[index].heads[key] ?? -1
      if link == row {
        if after >= 0 {
          indexes[index].heads.insert(key, after)
        } else {
          indexes[index].heads.remove(key)
        }
        continue
      }
      while indexes[index].next[Int(link)] != row { link = indexes[index].next[Int(link)] }
      indexes[index].next[Int(link)] = after
    }
    counts[Int(row)] = 0
    free.append(row)
  }

  /// Garbage-collects the rows up to and including `slot`.
  mutating func collectGarbage(upTo slot: UInt64) {
    while head < order.count, order[head].slot <= slot {
      let row = order[head].row
      head += 1
      // Skip stale queue entries: the row may have been freed, reused or kept for a later slot.
      guard counts[Int(row)] > 0, slots[Int(row)] <= slot else { continue }
      for index in indexes.indices where indexes[index].keepsTombstones {
        indexes[index].tombstones.insert(
          self.valuesOfRow(row).selectingColumns(indexes[index].columns).hash)
      }
      deleteRow(row)
      hasCollectedRows = true
    }
    if head > 256, head * 2 > order.count {
      order.removeFirst(head)
      head = 0
    }
  }
}
