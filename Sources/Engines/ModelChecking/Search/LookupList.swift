/// What one worker leaves to another to look up, in order, and what the other finds to be new.
///
/// The one writes keys and steps before the other reads them, and reads what is new after the other has written it, so
/// that no two threads write to the same lines of memory.
@safe
struct LookupList<Key: BitwiseCopyable> {
  /// How many look-ups there are.
  private(set) var count = 0
  private var capacity = 32
  /// `capacity` keys, and which steps told them.
  private var keys: UnsafeMutablePointer<Key>
  private var steps: UnsafeMutablePointer<Int32>
  /// A bit for each step of who left the look-ups: whether it found a state.
  private var news: UnsafeMutablePointer<UInt64>
  /// How many words these bits take, and how many there is room for.
  private var (newsWords, newsCapacity) = (0, 0)

  init() {
    // Freed in `free` or when there is no room; all types are trivial.
    unsafe (keys, steps) = (.allocate(capacity: capacity), .allocate(capacity: capacity))
    unsafe news = .allocate(capacity: 0)
  }

  /// Gives its memory back; to be called last.
  func free() {
    // Nobody else has it.
    unsafe keys.deallocate()
    unsafe steps.deallocate()
    unsafe news.deallocate()
  }

  // MARK: Leaving look-ups

  mutating func clear() { count = 0 }

  /// Adds a look-up once, or not at all: without a branch.
  @inline(__always)
  mutating func append(_ key: Key, step: Int32, times: Int = 1) {
    if count == capacity { grow() }
    // There is room for one more.
    unsafe keys[count] = key
    unsafe steps[count] = step
    count &+= times
  }

  /// The key of a look-up, and the step that told it.
  @inline(__always)
  subscript(index: Int) -> (key: Key, step: Int32) {
    assert(index < count)
    // Whoever asks counts them.
    return unsafe (keys[index], steps[index])
  }

  @inline(__always)
  func key(_ index: Int) -> Key {
    assert(index < count)
    // As above.
    return unsafe keys[index]
  }

  @inline(never)
  private mutating func grow() {
    let larger = 2 * capacity
    let newKeys = UnsafeMutablePointer<Key>.allocate(capacity: larger)
    let newSteps = UnsafeMutablePointer<Int32>.allocate(capacity: larger)
    // The old blocks are moved and freed.
    unsafe newKeys.update(from: keys, count: count)
    unsafe newSteps.update(from: steps, count: count)
    unsafe keys.deallocate()
    unsafe steps.deallocate()
    unsafe (keys, steps, capacity) = (newKeys, newSteps, larger)
  }

  // MARK: Finding states

  /// Takes none of so many steps for new.
  mutating func forgetNews(steps: Int) {
    newsWords = (steps + 63) / 64
    if newsWords > newsCapacity {
      newsCapacity = 2 * newsWords
      // The old bits are not wanted any more.
      unsafe news.deallocate()
      unsafe news = .allocate(capacity: newsCapacity)
    }
    // There is room for them, as was seen to.
    for word in 0..<newsWords { unsafe news[word] = 0 }
  }

  /// Notes that a step found a state.
  @inline(__always)
  func setNew(_ step: Int) {
    assert(step < 64 * newsWords)
    // The step is one of those that there were when the bits were cleared.
    unsafe news[step >> 6] |= 1 << UInt64(truncatingIfNeeded: step & 63)
  }

  /// Which of 64 steps found a state.
  ///
  /// - Parameter word: The first step, divided by 64.
  @inline(__always)
  func newSteps(_ word: Int) -> UInt64 {
    // Where nothing was looked up, nothing is new.
    word < newsWords ? unsafe news[word] : 0
  }
}
