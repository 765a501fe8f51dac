public import Determinism

/// The `liveness:` section: a quorum of correct replicas stabilises and must then make progress.
public struct LivenessSettings: Hashable, Sendable {
  /// The replicas that are free of faults after GST. If the file names fewer than a quorum, the
  /// correct replicas with the lowest IDs are added.
  public internal(set) var core: NodeSet
  /// The stabilisation time; nil if a schedule's `heal` step sets it.
  public internal(set) var after: Ticks?
  /// The deadline for completing every request, measured from stabilisation.
  public internal(set) var within: Ticks
  /// Whether the system computed ``within``, because the file omits it.
  public internal(set) var isDeadlineComputed: Bool

  /// The deadline in the syntax of scenario files.
  public var withinText: String { durationText(within) }
}
