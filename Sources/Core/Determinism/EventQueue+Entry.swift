extension EventQueue {
  /// A scheduled event. The caller stores the event's content separately.
  @frozen
  public struct Entry: Hashable, Sendable {
    /// When the event happens, in microseconds of virtual time.
    public var time: UInt64
    /// The tie-breaker for equal times: an 8-bit priority class, then a 56-bit insertion number.
    public var order: UInt64
    /// The index of the event's content in the caller's storage.
    public var slot: UInt32
    /// The destination node.
    public var to: UInt16
    /// The source node.
    public var from: UInt16

    @inlinable
    @inline(__always)
    public init(time: UInt64, order: UInt64, slot: UInt32, to: UInt16, from: UInt16) {
      self.time = time
      self.order = order
      self.slot = slot
      self.to = to
      self.from = from
    }

    /// The sort key: `time`, then `order`.
    @inlinable
    @inline(__always)
    var key: UInt128 { UInt128(_low: order, _high: time) }

    /// `slot`, `to` and `from`, packed into one word.
    @inlinable
    @inline(__always)
    var payload: UInt64 { UInt64(slot) << 32 | UInt64(to) << 16 | UInt64(from) }

    @inlinable
    @inline(__always)
    init(key: UInt128, payload: UInt64) {
      self.init(
        time: key._high, order: key._low, slot: UInt32(truncatingIfNeeded: payload >> 32),
        to: UInt16(truncatingIfNeeded: payload >> 16), from: UInt16(truncatingIfNeeded: payload))
    }
  }
}
