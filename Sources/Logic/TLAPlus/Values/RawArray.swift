/// A view of memory that its owner frees. It has no reference count, because counting would halve
/// the evaluator's speed. Only debug builds check indices.
@safe
struct RawArray<Element>: RandomAccessCollection {
  private let base: UnsafeMutablePointer<Element>
  let count: Int

  /// Safe: no element of an empty array is accessed.
  init() { unsafe self.init(UnsafeMutablePointer(bitPattern: 64).unsafelyUnwrapped, count: 0) }

  private init(_ base: UnsafeMutablePointer<Element>, count: Int) {
    // Safe: the caller passes initialised memory, or writes each element before it reads it.
    unsafe self.base = base
    self.count = count
  }

  /// Allocates memory that is not initialised. `Element` must be a trivial type.
  init(capacity: Int) {
    // Safe: the owner writes each element before it reads it.
    unsafe self.init(.allocate(capacity: Swift.max(capacity, 1)), count: capacity)
  }

  init(repeating element: Element, count: Int) {
    self.init(capacity: count)
    // Safe: the allocation holds `count` elements.
    unsafe base.initialize(repeating: element, count: count)
  }

  /// Frees an allocation. No view of it may be used afterwards.
  func free() {
    // Safe: the address 64 marks an array without an allocation.
    if Int(bitPattern: unsafe base) != 64 { unsafe base.deallocate() }
  }

  var startIndex: Int { 0 }
  var endIndex: Int { count }

  @inline(__always)
  subscript(index: Int) -> Element {
    // Safe: callers stay below `count`, which tests in debug builds assert.
    unsafeAddress { unsafe UnsafePointer(address(of: index)) }
    // Safe: as above.
    nonmutating unsafeMutableAddress { unsafe address(of: index) }
  }

  @inline(__always)
  func address(of index: Int) -> UnsafeMutablePointer<Element> {
    assert(index >= 0 && index < count, "index \(index) of \(count)")
    // Safe: the index is within the allocation.
    return unsafe base + index
  }

  @inline(__always)
  func part(from start: Int, count length: Int) -> RawArray {
    assert(start >= 0 && length >= 0 && start + length <= count, "\(start) + \(length) of \(count)")
    // Safe: the part is within the allocation.
    return unsafe RawArray(base + start, count: length)
  }

  func fill(_ element: Element) { for index in 0..<count { self[index] = element } }

  /// Overwrites the first elements.
  @inline(__always)
  func copy(_ source: RawArray) {
    for index in 0..<source.count { self[index] = source[index] }
  }
}

/// A stack on a ``RawArray``. Growing it invalidates all views of its elements.
struct RawStack<Element> {
  private(set) var storage = RawArray<Element>(capacity: 256)
  var count = 0

  @inline(__always)
  mutating func push(_ element: Element) {
    if count == storage.count { grow(by: 1) }
    storage[count] = element
    count &+= 1
  }

  /// - Precondition: `elements` is not a view of this stack.
  @inline(__always)
  mutating func push(contentsOf elements: RawArray<Element>) {
    if count &+ elements.count > storage.count { grow(by: elements.count) }
    storage.part(from: count, count: elements.count).copy(elements)
    count &+= elements.count
  }

  /// The elements that were pushed since ``count`` was `mark`.
  @inline(__always)
  func elements(since mark: Int) -> RawArray<Element> {
    storage.part(from: mark, count: count &- mark)
  }

  @inline(never)
  private mutating func grow(by extra: Int) {
    let larger = RawArray<Element>(capacity: 2 * (count + extra))
    larger.copy(elements(since: 0))
    storage.free()
    storage = larger
  }
}
