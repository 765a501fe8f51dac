/// A compact, insert-only set of 64-bit fingerprints.
///
/// Uses linear probing at a load of up to 7/8, and grows by 25 %. An element takes 9.1 to 11.5
/// bytes. Fingerprints must be uniformly distributed, because their high bits select the slot.
@frozen
public struct FingerprintSet: Sendable {
  @usableFromInline var slots: [UInt64] = []
  @usableFromInline var used = 0
  /// Whether the set contains 0. Stored separately, because 0 marks an empty slot.
  @usableFromInline var hasZero = false

  @inlinable
  public init() {}

  @inlinable
  public var count: Int { used + (hasZero ? 1 : 0) }

  /// The size of the table in bytes, including empty slots.
  @inlinable
  public var bytes: Int { slots.count * MemoryLayout<UInt64>.stride }

  @inlinable
  public func contains(_ fingerprint: UInt64) -> Bool {
    if fingerprint == 0 { return hasZero }
    if slots.isEmpty { return false }
    return slots[findSlot(of: fingerprint)] != 0
  }

  /// Inserts a fingerprint, and returns whether it is new.
  @inlinable
  @discardableResult
  public mutating func insert(_ fingerprint: UInt64) -> Bool {
    if fingerprint == 0 {
      defer { hasZero = true }
      return !hasZero
    }
    if 8 &* (used &+ 1) > 7 &* slots.count { growAndRehash() }
    let slot = findSlot(of: fingerprint)
    if slots[slot] != 0 { return false }
    slots[slot] = fingerprint
    used += 1
    return true
  }

  /// The slot that holds the fingerprint, or the empty slot where it would be inserted.
  @inlinable
  @inline(__always)
  func findSlot(of fingerprint: UInt64) -> Int {
    var slot = Int(fingerprint.multipliedFullWidth(by: UInt64(slots.count)).high)
    while slots[slot] != fingerprint && slots[slot] != 0 {
      slot += 1
      if slot == slots.count { slot = 0 }
    }
    return slot
  }

  @usableFromInline
  @inline(never)
  mutating func growAndRehash() {
    let before = slots
    slots = [UInt64](repeating: 0, count: Swift.max(64, before.count + before.count / 4))
    for fingerprint in before where fingerprint != 0 {
      slots[findSlot(of: fingerprint)] = fingerprint
    }
  }
}
