/// Collects the successor states that a ``TransitionSystem`` emits.
///
/// The storage is contiguous and reused, so emitting rarely allocates. The public interface is
/// safe: indices are checked, and no pointer escapes.
@safe
public struct SuccessorBuffer: ~Copyable {
  /// The number of words in a state.
  public let width: Int
  /// The number of steps emitted since the buffer was cleared.
  @inlinable public var count: Int { emittedCount }
  @usableFromInline var emittedCount = 0
  /// Whether the system reported an error in a state, see ``reportFailure()``.
  public internal(set) var hasFailed = false

  @usableFromInline var capacity = 64
  /// Holds `capacity` rows of `width` words.
  @usableFromInline var rows: UnsafeMutablePointer<UInt32>
  /// The `PackedParentPointer` of each row.
  @usableFromInline var links: UnsafeMutablePointer<UInt64>
  @usableFromInline var actions: UnsafeMutablePointer<UInt32>
  @usableFromInline var pulses: UnsafeMutablePointer<UInt64>
  /// Adding a step's buffer index to this value gives its parent link.
  @usableFromInline var linkBase: UInt64 = 0
  /// The number of single steps in each compound step; empty for an unreduced system.
  private(set) var lengths: [UInt32] = []

  package init(width: Int) {
    precondition(width > 0, "width \(width)")
    self.width = width
    // Safe: the element types are trivial. Each allocation is freed in `deinit` or `grow`.
    unsafe rows = .allocate(capacity: width * capacity)
    unsafe links = .allocate(capacity: capacity)
    unsafe actions = .allocate(capacity: capacity)
    unsafe pulses = .allocate(capacity: capacity)
  }

  deinit {
    // Safe: the buffer owns these allocations, and cannot be copied.
    unsafe rows.deallocate()
    unsafe links.deallocate()
    unsafe actions.deallocate()
    unsafe pulses.deallocate()
  }

  /// Emits a successor by copying a state and changing the copy.
  ///
  /// - Parameters:
  ///   - action: The action's index.
  ///   - row: The state to copy, normally the step's source.
  ///   - pulses: The propositions true of the step itself, as a bit set.
  ///   - change: Turns the copy into the successor.
  @inlinable
  @inline(__always)
  public mutating func emit(
    _ action: Int, copying row: Span<UInt32>, pulses: UInt64 = 0,
    _ change: (inout MutableSpan<UInt32>) -> Void
  ) {
    precondition(row.count == width, "a row of \(row.count) words where \(width) are expected")
    if emittedCount == capacity { grow() }
    // Safe: `grow` has made room for an entry at `count`.
    let target = unsafe rows + emittedCount &* width
    for index in 0..<width { unsafe target[index] = row[unchecked: index] }
    var draft = unsafe MutableSpan(_unsafeStart: target, count: width)
    change(&draft)
    appendStepMetadata(action, pulses)
  }

  /// Emits `row` as a successor or an initial state.
  @inlinable
  public mutating func emit(_ action: Int, _ row: [UInt32], pulses: UInt64 = 0) {
    emit(action, copying: row.span, pulses: pulses) { _ in }
  }

  /// Emits a compound step, which joins several single steps.
  ///
  /// - Parameters:
  ///   - action: The action index of the last single step.
  ///   - length: The number of single steps, at least 1.
  ///   - row: The state to copy.
  ///   - change: Turns the copy into the successor.
  package mutating func emit(
    _ action: Int, length: Int, copying row: Span<UInt32>,
    _ change: (inout MutableSpan<UInt32>) -> Void
  ) {
    precondition(length > 0 && lengths.count == emittedCount, "every compound step needs a length")
    emit(action, copying: row, change)
    lengths.append(UInt32(length))
  }

  /// Reports an error in the state being expanded, such as an undefined expression.
  package mutating func reportFailure() { hasFailed = true }

  @inlinable
  @inline(__always)
  mutating func appendStepMetadata(_ action: Int, _ pulses: UInt64) {
    // Safe: `emit` has made room for this entry.
    unsafe links[emittedCount] = linkBase &+ UInt64(truncatingIfNeeded: emittedCount)
    unsafe actions[emittedCount] = UInt32(truncatingIfNeeded: action)
    unsafe self.pulses[emittedCount] = pulses
    emittedCount &+= 1
  }

  mutating func clear() {
    emittedCount = 0
    lengths.removeAll(keepingCapacity: true)
    hasFailed = false
  }

  /// Discards the steps after the first `count`.
  package mutating func truncate(to count: Int) {
    if lengths.count > count { lengths.removeLast(lengths.count - count) }
    precondition(count <= emittedCount, "\(count) of \(emittedCount) steps")
    emittedCount = count
  }

  /// Overwrites an earlier step with the row, parent link and action at `index`.
  @inline(__always)
  mutating func moveSuccessor(_ index: Int, to position: Int) {
    assert(
      position <= index && index < emittedCount, "step \(index) to \(position) of \(emittedCount)")
    // Safe: callers pass indices below `count`.
    let (source, target) = unsafe (rows + index &* width, rows + position &* width)
    for word in 0..<width { unsafe target[word] = source[word] }
    unsafe links[position] = links[index]
    unsafe actions[position] = actions[index]
  }

  /// Sets the parent state ID for the steps emitted next.
  @inline(__always)
  mutating func setParent(_ stateID: UInt64) {
    hasFailed = false
    linkBase = (stateID << PackedParentPointer.ordinalBits) &- UInt64(truncatingIfNeeded: count)
  }

  @inlinable
  @inline(__always)
  func withState<R>(_ index: Int, _ body: (Span<UInt32>) -> R) -> R {
    precondition(index < count, "step \(index) of \(count)")
    // Safe: the row is within the block, which lives as long as the call.
    return unsafe body(Span(_unsafeStart: rows + index &* width, count: width))
  }

  /// Calls `body` with all emitted rows as one contiguous span.
  func withAllStates<R>(_ body: (Span<UInt32>) -> R) -> R {
    // Safe: the rows are within the block, which lives as long as the call.
    unsafe body(Span(_unsafeStart: rows, count: count * width))
  }

  func withParentPointers<R>(_ body: (Span<UInt64>) -> R) -> R {
    // Safe: the first `count` links are initialised, and the span does not outlive the call.
    unsafe body(Span(_unsafeStart: links, count: count))
  }

  /// Returns the target state of the step at `index`.
  package func successorState(_ index: Int) -> [UInt32] {
    withState(index) { row in row.indices.map { row[$0] } }
  }

  package func actionIndex(_ index: Int) -> Int {
    precondition(index < count, "step \(index) of \(count)")
    // Safe: the precondition checked the index.
    return unsafe Int(actions[index])
  }

  /// Returns the propositions true of a step itself, as a bit set.
  package func stepPropositions(_ index: Int) -> UInt64 {
    precondition(index < count, "step \(index) of \(count)")
    // Safe: the precondition checked the index.
    return unsafe pulses[index]
  }

  @inline(__always)
  func successorEquals(_ index: Int, _ other: Span<UInt32>) -> Bool {
    if other.count != width { return false }
    // Safe: callers pass an index below `count`, and both rows have `width` words.
    let row = unsafe rows + index &* width
    var differences: UInt32 = 0
    for word in 0..<width { unsafe differences |= row[word] ^ other[unchecked: word] }
    return differences == 0
  }

  @usableFromInline
  @inline(never)
  mutating func grow() {
    let larger = capacity * 2
    precondition(larger < Int(Int32.max), "too many steps for one buffer")
    // Safe: each allocation holds `capacity` entries.
    unsafe rows.reallocate(keeping: width * capacity, capacity: width * larger)
    unsafe links.reallocate(keeping: capacity, capacity: larger)
    unsafe actions.reallocate(keeping: capacity, capacity: larger)
    unsafe pulses.reallocate(keeping: capacity, capacity: larger)
    capacity = larger
  }
}

extension UnsafeMutablePointer where Pointee: BitwiseCopyable {
  /// Moves the first `count` elements to a larger allocation, and frees the old one.
  mutating func reallocate(keeping count: Int, capacity: Int) {
    // Safe: the element type is trivial, and the new allocation holds at least `count` elements.
    let new = Self.allocate(capacity: capacity)
    unsafe new.update(from: self, count: count)
    unsafe deallocate()
    unsafe self = new
  }
}

/// Packs the ID of a state's parent, and the state's index among that parent's successors.
@usableFromInline
enum PackedParentPointer {
  /// The number of low bits that hold the successor index.
  @usableFromInline static var ordinalBits: UInt64 { 24 }
  /// The parent ID of an initial state.
  @usableFromInline static var root: UInt64 { 1 << 40 - 1 }

  @usableFromInline
  static func parentStateID(_ link: UInt64) -> UInt64 { link >> ordinalBits }
  @usableFromInline
  static func successorIndex(_ link: UInt64) -> Int { Int(link & (1 << ordinalBits - 1)) }

  /// Follows parent links to the root. Returns the initial state's index and each successor index.
  static func path<Failure>(
    to link: UInt64, _ linkOfState: (UInt64) throws(Failure) -> UInt64
  ) throws(Failure) -> (start: Int, ordinals: [Int]) {
    var link = link
    var ordinals = [Int]()
    while parentStateID(link) != root {
      ordinals.append(successorIndex(link))
      link = try linkOfState(parentStateID(link))
    }
    return (successorIndex(link), ordinals.reversed())
  }
}
