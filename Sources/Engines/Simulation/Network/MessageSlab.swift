import Determinism
import Machine

/// A message in flight, stored once and shared by all its receivers.
@frozen
@usableFromInline
struct InFlightMessage<Message: Sendable> {
  @usableFromInline
  var message: Message
  @usableFromInline
  var fingerprint: UInt64
  @usableFromInline
  var slot: UInt64
  @usableFromInline
  var view: UInt32
  @usableFromInline
  var length: UInt32
  /// The number of copies in flight.
  @usableFromInline
  var references: UInt32
  @usableFromInline
  var label: UInt8
  /// Identifies the Byzantine behaviours that forged the message; 0 if it is genuine.
  @usableFromInline
  var forgeryID: UInt16 = 0

  @inlinable
  init(
    message: consuming Message, fingerprint: UInt64, slot: UInt64, view: UInt32, length: UInt32,
    label: UInt8
  ) {
    self.message = message
    self.fingerprint = fingerprint
    self.slot = slot
    self.view = view
    self.length = length
    self.references = 0
    self.label = label
  }
}

/// A slab allocator for messages in flight. Event queue entries hold only an index into it.
@frozen
@safe
@usableFromInline
struct MessageSlab<Message: Sendable>: ~Copyable {
  @usableFromInline
  var base: UnsafeMutablePointer<InFlightMessage<Message>>
  @usableFromInline
  var free: UnsafeMutablePointer<UInt32>
  @usableFromInline
  var freeCount = 0
  /// The number of slots that have ever been used.
  @usableFromInline
  var highWaterMark = 0
  @usableFromInline
  var capacity = 256
  /// The total encoded size of the messages in flight.
  @usableFromInline
  var bytes: UInt64 = 0

  @inlinable
  init() {
    // Safe: the slab owns both allocations, and `deinit` frees them.
    unsafe base = UnsafeMutablePointer<InFlightMessage<Message>>.allocate(capacity: 256)
    unsafe free = UnsafeMutablePointer<UInt32>.allocate(capacity: 256)
  }

  @inlinable
  deinit {
    var isFree = [Bool](repeating: false, count: highWaterMark)
    // Safe: the first `freeCount` entries of `free` are initialised and below `highWaterMark`.
    for index in 0..<freeCount { isFree[Int(unsafe free[index])] = true }
    // Safe: a slot below `highWaterMark` that is not free holds a message.
    for index in 0..<highWaterMark where !isFree[index] {
      unsafe (base + index).deinitialize(count: 1)
    }
    unsafe base.deallocate()
    unsafe free.deallocate()
  }

  /// The number of messages in flight.
  @inlinable
  var count: Int { highWaterMark - freeCount }

  @inlinable
  @inline(__always)
  mutating func insert(_ slot: consuming InFlightMessage<Message>) -> UInt32 {
    bytes += UInt64(slot.length)
    if freeCount > 0 {
      freeCount -= 1
      // Safe: a free slot is not initialised.
      let number = unsafe free[freeCount]
      unsafe (base + Int(number)).initialize(to: slot)
      return number
    }
    if highWaterMark == capacity { grow() }
    // Safe: the slot is within the capacity and uninitialised.
    unsafe (base + highWaterMark).initialize(to: slot)
    highWaterMark += 1
    return UInt32(highWaterMark - 1)
  }

  /// Returns the message and releases one reference. The last reference frees the slot.
  @inlinable
  @inline(__always)
  mutating func readAndReleaseMessage(_ number: UInt32) -> Message {
    // Safe: a referenced slot is initialised, and the free list can hold every slot.
    let slot = unsafe base + Int(number)
    unsafe slot.pointee.references -= 1
    guard unsafe slot.pointee.references == 0 else { return unsafe slot.pointee.message }
    bytes -= unsafe UInt64(slot.pointee.length)
    unsafe free[freeCount] = number
    freeCount += 1
    return unsafe slot.move().message
  }

  /// Releases one reference. The last reference frees the slot.
  @inlinable
  @inline(__always)
  mutating func releaseReference(_ number: UInt32) {
    // Safe: the caller holds a reference, so the slot is initialised.
    let slot = unsafe base + Int(number)
    unsafe slot.pointee.references -= 1
    if unsafe slot.pointee.references == 0 { remove(number) }
  }

  @inlinable
  @inline(__always)
  mutating func remove(_ number: UInt32) {
    // Safe: the slot is initialised and unreferenced. The free list can hold every slot.
    bytes -= unsafe UInt64(base[Int(number)].length)
    unsafe (base + Int(number)).deinitialize(count: 1)
    unsafe free[freeCount] = number
    freeCount += 1
  }

  @usableFromInline
  @inline(never)
  mutating func grow() {
    let larger = UnsafeMutablePointer<InFlightMessage<Message>>.allocate(capacity: capacity * 2)
    // Safe: the slab is full, so all its slots are initialised.
    unsafe larger.moveInitialize(from: base, count: highWaterMark)
    unsafe base.deallocate()
    unsafe base = larger
    // Safe: the free list is empty, so it needs no copying.
    unsafe free.deallocate()
    unsafe free = UnsafeMutablePointer<UInt32>.allocate(capacity: capacity * 2)
    capacity *= 2
  }
}
