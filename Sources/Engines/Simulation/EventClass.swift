/// The classes of events. Simultaneous events happen in the order of these cases.
///
/// - Source: The repaired protocol, simulator semantics: crash and restart, store acknowledgement,
///   delivery, timer, client, observer. `completion`, the end of a step's CPU time, is added here.
enum EventClass: UInt64 {
  case fault, completion, stored, delivery, timer, client

  /// Returns the tie-breaker for simultaneous events: class in the top byte, then sequence number.
  @inline(__always)
  func tieBreakKey(_ sequence: UInt64) -> UInt64 { rawValue << 56 | sequence }

  /// Extracts the class from a queue entry's `order`.
  @inline(__always)
  init(order: UInt64) {
    guard let known = Self(rawValue: order >> 56) else {
      preconditionFailure("invalid event class")
    }
    self = known
  }

  var traceName: String {
    switch self {
    case .fault: "fault"
    case .completion: "done"
    case .stored: "stored"
    case .delivery: "deliver"
    case .timer: "timer"
    case .client: "client"
    }
  }
}
