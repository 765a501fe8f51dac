public import ModelChecking
import TemporalLogic

/// The circuit breaker that switches a replica between `SYNC_WS`, `SYNC_FV` and `DEGRADED`.
///
/// As published, it uses the total number of failures and the time since the last one. The repaired
/// breaker counts failures in a sliding window, stays in each mode for a minimum time, and recovers
/// after a calm period.
///
/// A port of `HysteresisPub.tla`. Claims NOC-004, NOC-081 and NOC-083 to NOC-086; flaws FN-09
/// and FN-10 (see `Guides/Claims.md`).
///
/// - Source: The Nocturne paper, §7.2.
public struct HysteresisBreaker: CompiledModel {
  /// The circuit breaker's thresholds, each from 0 to 6. Times are in ticks.
  public struct Thresholds: Hashable, Sendable {
    /// The breaker trips above this number of failures.
    public var tooMany = 2
    /// A window with at most this number of failures counts as calm.
    public var calm = 1
    /// In the paper's variant, the time from the last failure until the breaker enters `DEGRADED`.
    public var duration = 2
    /// The time before recovery: without failures in the paper's variant, and with at most `calm`
    /// failures per window in the repaired variant.
    public var recovery = 3
    /// The minimum time between two mode changes. Only the repaired variant enforces it.
    public var hold = 2

    public init() {}
  }

  public let thresholds: Thresholds
  /// The length of the sliding window in ticks, from 1 to 8.
  public let window: Int
  /// The maximum total number of failures, from 0 to 7.
  public let failures: Int
  public let isRepaired: Bool
  public let fairness: [ActionFairness]

  public init(
    thresholds: Thresholds = Thresholds(), window: Int, failures: Int, isRepaired: Bool
  ) {
    precondition((1...8).contains(window) && (0...7).contains(failures), "\(window), \(failures)")
    let numbers = [
      thresholds.tooMany, thresholds.calm, thresholds.duration, thresholds.recovery,
      thresholds.hold,
    ]
    precondition(numbers.allSatisfy { (0...6).contains($0) }, "\(thresholds)")
    precondition(thresholds.calm < thresholds.tooMany, "\(thresholds)")
    (self.thresholds, self.window, self.failures) = (thresholds, window, failures)
    self.isRepaired = isRepaired
    fairness = [ActionID.tick, ActionID.poll].map {
      ActionFairness(.weak("WF \(ActionID.names[$0])"), actions: [$0])
    }
  }

  enum ActionID {
    static let names = ["Fail", "Tick", "Poll"]
    static let (fail, tick, poll) = (0, 1, 2)
  }

  enum Mode {
    static let names = ["SYNC_WS", "SYNC_FV", "DEGRADED"]
    static let (synced, verified, degraded): (UInt32, UInt32, UInt32) = (0, 1, 2)
  }

  enum StateBitLayout {
    static let mode = BitField(0, from: 0, bits: 2)
    static let fails = BitField(0, from: 2, bits: 3)
    static let age = BitField(0, from: 5, bits: 3)
    static let dwell = BitField(0, from: 8, bits: 3)
    static let calm = BitField(0, from: 11, bits: 3)
    static let quiet = BitField(0, from: 14, bits: 3)
    static let polled = BitField(0, from: 17, bits: 1)
    /// The number of failures in each recent tick, newest first.
    static let window = BitField(1, from: 0, bits: 4)
  }

  /// The bits of the propositions that describe a mode change rather than a state.
  enum TransitionProposition {
    static let (trips, flaps, leaves, returns): (UInt64, UInt64, UInt64, UInt64) = (1, 2, 4, 8)
    static let all: UInt64 = 15
  }

  public var width: Int { 2 }
  public var actions: [String] { ActionID.names }

  private var maxAge: UInt32 { UInt32(max(thresholds.duration, thresholds.recovery)) + 1 }

  /// The number of failures in the sliding window.
  func failureCount(inWindow word: UInt32) -> UInt32 {
    (0..<window).reduce(0) { $0 + StateBitLayout.window[$1].read(word) }
  }

  public func appendInitialStates(to buffer: inout SuccessorBuffer) {
    buffer.emit(ActionID.poll, copying: [0, 0].span) { $0[StateBitLayout.age] = maxAge }
  }

  public func appendSuccessors(of row: Span<UInt32>, to buffer: inout SuccessorBuffer) {
    let calmest = UInt32(thresholds.calm)
    if row[StateBitLayout.fails] < failures {
      buffer.emit(ActionID.fail, copying: row) {
        $0[StateBitLayout.fails] += 1
        $0[StateBitLayout.age] = 0
        $0[StateBitLayout.window] += 1
        if failureCount(inWindow: $0[1]) > calmest { $0[StateBitLayout.calm] = 0 }
        ($0[StateBitLayout.quiet], $0[StateBitLayout.polled]) = (0, 0)
      }
    }
    if row[StateBitLayout.polled] == 1 {
      buffer.emit(ActionID.tick, copying: row) {
        $0[StateBitLayout.age] = min(row[StateBitLayout.age] + 1, maxAge)
        let past: UInt32 = window == 8 ? ~0 : 1 &<< UInt32(4 * window) - 1
        $0[1] = row[1] &<< 4 & past
        let weight = failureCount(inWindow: $0[1])
        let recovery = UInt32(thresholds.recovery)
        $0[StateBitLayout.dwell] = min(row[StateBitLayout.dwell] + 1, UInt32(thresholds.hold))
        $0[StateBitLayout.calm] = weight > calmest ? 0 : min(row[StateBitLayout.calm] + 1, recovery)
        $0[StateBitLayout.quiet] = weight > 0 ? 0 : min(row[StateBitLayout.quiet] + 1, recovery)
        $0[StateBitLayout.polled] = 0
      }
    } else {
      let mode = isRepaired ? nextModeAsRepaired(row) : nextModeAsPublished(row)
      buffer.emit(ActionID.poll, copying: row, pulses: transitionPropositions(row, to: mode)) {
        if mode != row[StateBitLayout.mode] {
          ($0[StateBitLayout.mode], $0[StateBitLayout.dwell]) = (mode, 0)
        }
        $0[StateBitLayout.polled] = 1
      }
    }
  }

  private func nextModeAsPublished(_ row: Span<UInt32>) -> UInt32 {
    if row[StateBitLayout.fails] > thresholds.tooMany, row[StateBitLayout.age] > thresholds.duration
    {
      return Mode.degraded
    }
    if row[StateBitLayout.fails] == 0, row[StateBitLayout.age] > thresholds.recovery {
      return Mode.verified
    }
    return row[StateBitLayout.mode]
  }

  private func nextModeAsRepaired(_ row: Span<UInt32>) -> UInt32 {
    let mode = row[StateBitLayout.mode]
    if row[StateBitLayout.dwell] < thresholds.hold { return mode }
    if mode != Mode.degraded, failureCount(inWindow: row[1]) > thresholds.tooMany {
      return Mode.degraded
    }
    if mode == Mode.degraded, row[StateBitLayout.calm] >= thresholds.recovery {
      return Mode.verified
    }
    if mode == Mode.verified, row[StateBitLayout.quiet] >= thresholds.recovery {
      return Mode.synced
    }
    return mode
  }

  /// The propositions that hold on the transition to mode `next`.
  private func transitionPropositions(_ row: Span<UInt32>, to next: UInt32) -> UInt64 {
    let mode = row[StateBitLayout.mode]
    if mode == next { return 0 }
    let isCalm = failureCount(inWindow: row[1]) <= thresholds.tooMany
    return (next == Mode.degraded && isCalm ? TransitionProposition.trips : 0)
      | (row[StateBitLayout.dwell] < thresholds.hold ? TransitionProposition.flaps : 0)
      | (mode == Mode.degraded ? TransitionProposition.leaves : 0)
      | (next == Mode.synced ? TransitionProposition.returns : 0)
  }
}
