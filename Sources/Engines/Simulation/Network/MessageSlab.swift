/// The simulator's record of a message in flight. All receivers share it.
struct InFlightMessage {
  /// Like `length`, it is 0 if the run does not encode messages.
  var fingerprint: UInt64 = 0
  var slot: UInt64
  var view: UInt32
  var length: UInt32 = 0
  /// The number of copies in flight.
  var references: UInt32 = 0
  var label: UInt8
  /// Identifies the Byzantine behaviours that forged the message; 0 if it is genuine.
  var forgeryID: UInt16 = 0
}

/// A slab allocator for messages in flight. Event queue entries hold only an index into it.
struct MessageSlab {
  private var messages: ContiguousArray<InFlightMessage> = []
  private var free: ContiguousArray<UInt32> = []
  /// The total encoded size of the messages in flight.
  private(set) var bytes: UInt64 = 0

  /// The number of messages in flight.
  var count: Int { messages.count - free.count }

  subscript(index: UInt32) -> InFlightMessage {
    get { messages[Int(index)] }
    _modify { yield &messages[Int(index)] }
  }

  /// Returns the message's index: a free one, or else the next higher one.
  @inline(__always)
  mutating func insert(_ message: InFlightMessage) -> UInt32 {
    bytes += UInt64(message.length)
    guard let index = free.popLast() else {
      messages.append(message)
      return UInt32(messages.count - 1)
    }
    assert(self[index].references == 0, "no copy of a freed message is in flight")
    self[index] = message
    return index
  }

  /// Releases one reference, and returns whether that has freed the index.
  @discardableResult
  mutating func releaseReference(_ index: UInt32) -> Bool {
    self[index].references -= 1
    return freeIfUnreferenced(index)
  }

  @discardableResult
  @inline(__always)
  mutating func freeIfUnreferenced(_ index: UInt32) -> Bool {
    guard self[index].references == 0 else { return false }
    bytes -= UInt64(self[index].length)
    free.append(index)
    return true
  }
}
