/// The kinds of faults that a run counts.
package enum FaultKind: UInt8, CaseIterable, Sendable {
  case drop, duplicate, reorder, corrupt, partition, crash, restart, pause, twin
  case storeDelay, storeUnavailable, ackBeforeDurable, torn, truncateTail, rollback, bitRot
  case clock, falseFailure, hold, lostAck, fullDisk, readError

  /// The name in reports and scenario files.
  package var name: String { Self.names[Int(rawValue)] }

  private static let names = allCases.map { "\($0)" }
}

/// How often one kind of fault was requested, injected and effective.
public struct FaultCount: Equatable, Sendable {
  /// The number of faults that were planned or drawn at random.
  public var requested: UInt64 = 0
  /// The number of faults that were applied. For example, a crash is skipped if the node is down.
  public var injected: UInt64 = 0
  /// The number of faults that changed a delivery or a state.
  public var effective: UInt64 = 0

  @inlinable
  public init() {}

  package static func += (left: inout Self, right: Self) {
    left.requested += right.requested
    left.injected += right.injected
    left.effective += right.effective
  }
}
