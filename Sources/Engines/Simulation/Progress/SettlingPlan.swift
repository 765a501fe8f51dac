import NocturneDeterminism
import NocturneOutcomes

/// The settings for the unmeasured part of a run, which follows its duration.
package struct SettlingPlan: Sendable {
  /// The reason to go on after the duration.
  package enum Goal: Sendable {
    /// The run ends with its duration, and whatever is pending then stays so.
    case none
    /// Every property gets its verdict.
    case allVerdicts
    /// The same, until a violation that is not known. Pending properties are then inconclusive.
    case firstFailure
    /// A violation is known to come, even if nothing is awaited.
    case knownViolation
  }

  /// The scenario's `settle`.
  package var factor = ProgressBound.defaultSettle
  /// The end of the last fault with fixed times. The simulator adds those of triggers.
  package var endOfFaults = Ticks.zero
  package var goal = Goal.allVerdicts
  /// Replaces the plan's event limit after the duration, if set.
  package var eventLimit: UInt64?
}
