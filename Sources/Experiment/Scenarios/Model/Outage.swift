public import Determinism

/// An interval during which some nodes are crashed or paused.
public struct Outage: Hashable, Sendable {
  public var nodes: NodeSet
  public var from: Ticks
  public var until: Ticks
  /// The period with which the outage repeats; `Ticks.never` for a single outage.
  public var every = Ticks.never

  package init(_ nodes: NodeSet = [], from: Ticks = .zero, until: Ticks = .never) {
    (self.nodes, self.from, self.until) = (nodes, from, until)
  }

  static let crash = FieldType.mapping("a crash", Self()) {
    Field("node", \.nodes, .nodes, .required).about("The nodes that crash.")
    Field("at", \.from, .duration, .required).about("The time of the crash.")
    Field("restart", \.until, .durationOrNever)
      .about("The time at which the nodes restart from their stores.")
    Field("every", \.every, .positiveDuration, .described("once"))
      .about("Repeats the crash with this period.")
  } check: { crash, section in
    section.checkInterval(\.from, \.until)
    guard crash.every != .never, crash.until - crash.from >= crash.every else { return }
    section.report(
      .overlappingFaults, at: \.every,
      "the node is down for longer than the \(durationText(crash.every)) after which it crashes again",
      hint: "let it restart before")
  }

  static let pause = FieldType.mapping("a pause", Self()) {
    Field("node", \.nodes, .nodes, .required).about("The nodes that pause.")
    Field("at", \.from, .duration, .required).about("The start time.")
    Field("until", \.until, .durationOrNever, .required).about("The end time.")
  } check: {
    $1.checkInterval(\.from, \.until)
  }
}
