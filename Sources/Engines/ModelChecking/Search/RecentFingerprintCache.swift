/// A direct-mapped cache of the keys that one worker looked up recently.
///
/// Most steps lead to recently found states. Unlike the visited table, this cache fits in a core's
/// private CPU cache.
@safe
struct RecentFingerprintCache<Key: StateKey> {
  private static var slots: Int { 1 << 14 }

  /// The cached keys, indexed by the low bits of the key.
  private let keys: UnsafeMutablePointer<Key>

  init() {
    // Safe: the key type is trivial, and `free` frees the memory.
    unsafe keys = .allocate(capacity: Self.slots)
    unsafe keys.initialize(repeating: .unused, count: Self.slots)
  }

  /// Frees the memory. The cache must not be used afterwards.
  func free() {
    // Safe: the cache owns this allocation.
    unsafe keys.deallocate()
  }

  /// Inserts a key, which must not be ``StateKey/unused``.
  ///
  /// - Returns: Whether the key was already cached.
  @inline(__always)
  func testAndInsert(_ key: Key) -> Bool {
    // Safe: the mask keeps the index below `slots`.
    let slot = unsafe keys + Int(truncatingIfNeeded: key.word) & (Self.slots - 1)
    let isKnown = unsafe slot.pointee == key
    unsafe slot.pointee = key
    return isKnown
  }
}
