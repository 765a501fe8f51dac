/// A feature of scenario files that a system may not support.
package enum ScenarioFeature: String, CaseIterable, Sendable {
  case partitions, crashes, pauses, byzantine, clocks, gst, schedule, liveness, draw, check
  case storeFaults = "store faults"
  case messageInjection = "say"
  case memoryLimit = "limits.memory"

  /// Whether a simulation can ignore the feature without changing its meaning.
  var isIgnorable: Bool { self == .check || self == .memoryLimit }
}
