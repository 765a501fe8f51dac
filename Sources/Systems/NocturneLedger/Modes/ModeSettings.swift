import NocturneKit

/// The thresholds of the transitions between modes.
///
/// Periods are counted in ticks of a timer. So a jump of the clock cannot change them, and `check`
/// can explore them without a clock.
@Canonical
package struct ModeSettings: Hashable, Canonical {
  /// The number of ticks for which a MODEVOTE counts.
  static let voteLifetime: UInt8 = 3

  package var tick = Ticks.seconds(1)
  /// The ticks for which a failure counts, T_w.
  package var window: UInt16 = 10
  /// The weight of failures at which a replica degrades, θ_up.
  package var degradeAt: UInt32 = 5
  /// The weight of failures up to which a replica may recover, θ_down.
  package var recoverAt: UInt32 = 1
  /// The least number of ticks in a mode, T_hold.
  package var hold: UInt16 = 5
  /// The ticks at or below ``recoverAt`` before SYNC_FV, T_rec.
  package var recoverAfter: UInt16 = 10
  /// The ticks without any failure before SYNC_WS, T_ws.
  package var normalAfter: UInt16 = 10
  /// The nominal time of a ledger write. A write that takes over three times as long is a failure.
  package var storeLatency = Ticks.milliseconds(100)
  /// The budget from executing a slot to storing it. A p95 above twice the budget is a failure.
  package var latencyBudget = Ticks.milliseconds(200)
}
