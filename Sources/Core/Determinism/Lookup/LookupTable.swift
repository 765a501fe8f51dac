/// A deterministic hash table with integer or fingerprint keys.
///
/// It offers no unordered iteration, so its layout cannot affect results. Uses linear probing at a
/// load of up to 3/4, and deletes by backward shifting.
///
/// - Source: Knuth, *The Art of Computer Programming*, volume 3, algorithms 6.4L and 6.4R.
@frozen
public struct LookupTable<Key: LookupKey, Value: Sendable>: Sendable {
  @frozen
  @usableFromInline
  struct Slot: Sendable {
    @usableFromInline var key: Key
    @usableFromInline var value: Value?

    @inlinable
    init(key: Key, value: Value?) {
      self.key = key
      self.value = value
    }
  }

  @usableFromInline var slots: [Slot] = []
  /// The number of occupied slots.
  @usableFromInline var used = 0
  /// The value for the sentinel key, which cannot be stored in a slot.
  @usableFromInline var vacantValue: Value?

  @inlinable
  public init() {}

  @inlinable
  public var count: Int { used + (vacantValue == nil ? 0 : 1) }

  /// The size of the table in bytes, including empty slots.
  @inlinable
  public var bytes: Int { slots.count * MemoryLayout<Slot>.stride }

  @inlinable
  public var isEmpty: Bool { count == 0 }

  /// The entries, sorted by key.
  public func sorted() -> [(key: Key, value: Value)] where Key: Comparable {
    (slots + [Slot(key: Key.emptySentinel, value: vacantValue)])
      .compactMap { slot in slot.value.map { (key: slot.key, value: $0) } }
      .sorted { $0.key < $1.key }
  }

  @inlinable
  public subscript(key: Key) -> Value? {
    if key == Key.emptySentinel { return vacantValue }
    if slots.isEmpty { return nil }
    return slots[findSlot(of: key)].value
  }

  /// Sets the key's value, and returns the previous value.
  @inlinable
  @discardableResult
  public mutating func insert(_ key: Key, _ value: Value) -> Value? {
    if key == Key.emptySentinel {
      defer { vacantValue = value }
      return vacantValue
    }
    if 4 &* (used &+ 1) > 3 &* slots.count { growAndRehash() }
    let index = findSlot(of: key)
    let before = slots[index].value
    if before == nil { used += 1 }
    slots[index] = Slot(key: key, value: value)
    return before
  }

  /// Returns the key's value, after inserting `value` if the key is absent.
  @inlinable
  public mutating func getOrInsert(_ key: Key, _ value: Value) -> Value {
    if let known = self[key] { return known }
    insert(key, value)
    return value
  }

  @inlinable
  @discardableResult
  public mutating func remove(_ key: Key) -> Value? {
    if key == Key.emptySentinel {
      defer { vacantValue = nil }
      return vacantValue
    }
    if slots.isEmpty { return nil }
    var hole = findSlot(of: key)
    guard let before = slots[hole].value else { return nil }
    used -= 1
    let mask = slots.count &- 1
    var next = (hole &+ 1) & mask
    while slots[next].value != nil {
      // Shift a key back into the hole, unless its home slot is after the hole.
      let start = Int(truncatingIfNeeded: slots[next].key.stableHash) & mask
      if (next &- start) & mask >= (next &- hole) & mask {
        slots[hole] = slots[next]
        hole = next
      }
      next = (next &+ 1) & mask
    }
    slots[hole] = Slot(key: Key.emptySentinel, value: nil)
    return before
  }

  /// Removes all entries, and keeps the capacity.
  @inlinable
  public mutating func removeAll() {
    vacantValue = nil
    if used == 0 { return }
    used = 0
    for index in slots.indices { slots[index] = Slot(key: Key.emptySentinel, value: nil) }
  }

  /// The slot that holds the key, or the empty slot where it would be inserted.
  @inlinable
  @inline(__always)
  func findSlot(of key: Key) -> Int {
    let mask = slots.count &- 1
    var index = Int(truncatingIfNeeded: key.stableHash) & mask
    while slots[index].key != key && slots[index].key != Key.emptySentinel {
      index = (index &+ 1) & mask
    }
    return index
  }

  @usableFromInline
  @inline(never)
  mutating func growAndRehash() {
    let before = slots
    let vacant = Slot(key: Key.emptySentinel, value: nil)
    slots = [Slot](repeating: vacant, count: Swift.max(8, 2 * before.count))
    for entry in before where entry.value != nil {
      slots[findSlot(of: entry.key)] = entry
    }
  }
}
