import Determinism

/// An interval during which some nodes are crashed or paused.
struct Outage: Hashable, Sendable {
  var nodes: NodeSet
  var from: Ticks
  var until: Ticks
  /// The period with which the outage repeats; `Ticks.never` for a single outage.
  var every = Ticks.never
  /// The one task that a pause stops; nil for the whole node.
  var task: Int?

  init(_ nodes: NodeSet = [], from: Ticks = .zero, until: Ticks = .never) {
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
    Field("task", \.task, .integerInRange(1...1_000), ifNil: "the whole node")
      .about(
        "Pauses one goroutine: 1, 3, 5 at the first, second, third `select`; 2, 4, 6 elsewhere.")
  } check: { pause, section in
    section.checkInterval(\.from, \.until)
    if pause.task != nil { section.checkTaskPause(\.task, of: pause.nodes, until: pause.until) }
  }
}

extension Section {
  func checkTaskPause(_ task: KeyPath<Root, Int?>, of nodes: NodeSet, until end: Ticks) {
    if !context.system.isUnknown, !context.system.implements.contains(.tasks) {
      reject([task], "in \(context.system.title)", hint: "only a program in Go has such tasks")
    } else if end == .never {
      report(.outOfRange, at: task, "the pause of a task must end", hint: "give it an end")
    } else if context.groups.contains(where: {
      $0.role == .clients && $0.nodes.contains(where: nodes.contains)
    }) {
      report(.unknownNode, at: task, "a client has no tasks", hint: "name only replicas")
    }
  }
}
