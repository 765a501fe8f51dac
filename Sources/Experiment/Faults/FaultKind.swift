/// The kinds of faults that a run counts.
public enum FaultKind: UInt8, CaseIterable, Sendable {
  case drop, duplicate, reorder, corrupt, partition, crash, restart, pause, twin
  case storeDelay, storeUnavailable, ackBeforeDurable, torn, truncateTail, rollback, bitRot
  case clock

  /// The name in reports and scenario files.
  public var name: String {
    switch self {
    case .drop: "drop"
    case .duplicate: "duplicate"
    case .reorder: "reorder"
    case .corrupt: "corrupt"
    case .partition: "partition"
    case .crash: "crash"
    case .restart: "restart"
    case .pause: "pause"
    case .twin: "twin"
    case .storeDelay: "storeDelay"
    case .storeUnavailable: "storeUnavailable"
    case .ackBeforeDurable: "ackBeforeDurable"
    case .torn: "torn"
    case .truncateTail: "truncateTail"
    case .rollback: "rollback"
    case .bitRot: "bitRot"
    case .clock: "clock"
    }
  }
}

/// How often one kind of fault was requested, injected and effective.
public struct FaultCount: Equatable, Sendable {
  /// The number of faults that were planned or drawn at random.
  public var requested: UInt64 = 0
  /// The number of faults that could be applied. A crash of a node that is already down cannot.
  public var injected: UInt64 = 0
  /// The number of faults that changed a delivery or a state.
  public var effective: UInt64 = 0

  @inlinable
  public init() {}

  public static func += (left: inout Self, right: Self) {
    left.requested += right.requested
    left.injected += right.injected
    left.effective += right.effective
  }
}
