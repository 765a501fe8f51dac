/// Keys that one worker passes to another for lookup in the visited table, and the answers.
///
/// The producer writes the keys. In the next phase, the consumer marks those that are new. So no
/// two threads write to the same cache line.
@safe
struct VisitedLookupBatch<Key: BitwiseCopyable> {
  private(set) var count = 0
  private var capacity = 32
  /// Has `capacity` entries, as does `steps`.
  private var keys: UnsafeMutablePointer<Key>
  private var steps: UnsafeMutablePointer<Int32>
  /// One bit per step in the producer's buffer, set if the step reaches a new state.
  private var newBits: UnsafeMutablePointer<UInt64>
  /// The used and allocated sizes of the bit set, in words.
  private var newBitWords = 0
  private var newBitCapacity = 0

  init() {
    // Safe: the element types are trivial, and `free` or `grow` frees the memory.
    unsafe (keys, steps) = (.allocate(capacity: capacity), .allocate(capacity: capacity))
    unsafe newBits = .allocate(capacity: 0)
  }

  /// Frees the memory. The list must not be used afterwards.
  func free() {
    // Safe: the list owns these allocations.
    unsafe keys.deallocate()
    unsafe steps.deallocate()
    unsafe newBits.deallocate()
  }

  // MARK: Requests

  mutating func clear() { count = 0 }

  /// Appends a lookup if `times` is 1, and nothing if it is 0. This saves the caller a branch.
  @inline(__always)
  mutating func append(_ key: Key, step: Int32, times: Int = 1) {
    if count == capacity { grow() }
    // Safe: `count` is now below `capacity`.
    unsafe keys[count] = key
    unsafe steps[count] = step
    count &+= times
  }

  /// The key of a lookup, and the index of the step that produced it.
  @inline(__always)
  subscript(index: Int) -> (key: Key, step: Int32) {
    assert(index < count)
    // Safe: callers pass an index below `count`.
    return unsafe (keys[index], steps[index])
  }

  @inline(never)
  private mutating func grow() {
    capacity *= 2
    // Safe: both allocations hold `count` entries.
    unsafe keys.reallocate(keeping: count, capacity: capacity)
    unsafe steps.reallocate(keeping: count, capacity: capacity)
  }

  // MARK: Answers

  /// Resizes the bit set to `steps` bits, and clears it.
  mutating func resetNewStateFlags(steps: Int) {
    newBitWords = (steps + 63) / 64
    if newBitWords > newBitCapacity {
      newBitCapacity = 2 * newBitWords
      // Safe: the list owns the old allocation, and replaces the pointer immediately.
      unsafe newBits.deallocate()
      unsafe newBits = .allocate(capacity: newBitCapacity)
    }
    // Safe: the capacity was ensured above.
    for word in 0..<newBitWords { unsafe newBits[word] = 0 }
  }

  @inline(__always)
  func flagAsNewState(_ step: Int) {
    assert(step < 64 * newBitWords)
    // Safe: the bit set was sized for every step in the producer's buffer.
    unsafe newBits[step >> 6] |= 1 << UInt64(truncatingIfNeeded: step & 63)
  }

  /// Returns one word of the bit set of steps that reach new states.
  @inline(__always)
  func newStateFlagsInWord(_ word: Int) -> UInt64 {
    // Safe: the index is checked. Words beyond the end count as 0.
    word < newBitWords ? unsafe newBits[word] : 0
  }
}
