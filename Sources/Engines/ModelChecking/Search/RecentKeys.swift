/// The keys that one worker looked up last, as far as no other one took their places: most steps lead to states that were
/// found shortly before, and need not be looked up again.
///
/// It fits into the cache that a processor has for itself, while the table of all states does not.
@safe
struct RecentKeys<Key: StateKey> {
  private static var slots: Int { 1 << 14 }

  /// A key for each of the lowest bits that a key's word can have.
  private let keys: UnsafeMutablePointer<Key>

  init() {
    // Freed in `free`; the type is trivial.
    unsafe keys = .allocate(capacity: Self.slots)
    unsafe keys.initialize(repeating: .unused, count: Self.slots)
  }

  /// Gives its memory back; to be called last.
  func free() {
    // Nobody else has it.
    unsafe keys.deallocate()
  }

  /// Notes a key that is looked up unless it is known; the key is not ``StateKey/unused``.
  ///
  /// - Returns: Whether it is known, as it was noted before.
  @inline(__always)
  func note(_ key: Key) -> Bool {
    // The place is below the number of slots.
    let slot = unsafe keys + Int(truncatingIfNeeded: key.word) & (Self.slots - 1)
    let isKnown = unsafe slot.pointee == key
    unsafe slot.pointee = key
    return isKnown
  }
}
