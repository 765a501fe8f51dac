import NocturneDeterminism

/// The `liveness:` section: a quorum of correct replicas stabilises and must then make progress.
public struct LivenessSettings: Hashable, Sendable {
  /// The replicas that are free of faults after GST. If the file names fewer than a quorum, the
  /// correct replicas with the lowest IDs are added.
  public internal(set) var core = NodeSet()
  /// The stabilisation time; nil if a schedule's `heal` step sets it.
  public var after: Ticks?
  /// The deadline for completing every request, measured from stabilisation.
  public internal(set) var within = Ticks(1)
  /// Whether the system computed ``within``, because the file omits it.
  public internal(set) var isDeadlineComputed = false
  package var chosenCore: NodeSet?
  package var chosenDeadline: Ticks?
  /// Whether ``core`` has all correct replicas, and loses those that stop for good in the run.
  package var includesSurvivors = false

  /// The members of the core that stay in it, even if a fault stops them for good.
  package var fixedCore: NodeSet { includesSurvivors ? core.intersection(chosenCore ?? []) : core }

  package init() {}

  /// The deadline in the syntax of scenario files.
  package var withinText: String { durationText(within) }

  static let type = FieldType.mapping("a liveness phase", Self()) {
    Field("core", \.chosenCore, .nodes, ifNil: "the first `quorum` correct replicas")
      .about(
        "The replicas that stabilise. Byzantine ones are left out, and correct ones are",
        "added up to a quorum.")
    Field("survivors", \.includesSurvivors, .boolean)
      .about(
        "Whether `core` gets every correct replica that has not stopped for good, and no other.")
    Field("after", \.after, .duration, ifNil: "the step `heal` of `schedule:`")
      .about("When the core stabilises.")
    Field("within", \.chosenDeadline, .positiveDuration, ifNil: "computed by the system")
      .about("The deadline for completing every request, measured from stabilisation.")
  } check: {
    $1.reject([\.chosenDeadline], unless: .deadline)
  }
}
