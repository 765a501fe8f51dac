import NocturneDeterminism

extension Fault {
  static let crashType = FieldType.mapping("a crash", Self(.crash, of: [])) {
    Field("node", \.nodes, .nodes, .required).about("The nodes that crash.")
    Field("at", \.from, .duration, .required).about("The time of the crash.")
    Field("restart", \.until, .durationOrNever)
      .about("The time at which the nodes restart from their stores.")
    Field("every", \.period, .positiveDuration, .described("once"))
      .about("Repeats the crash with this period.")
  } check: { crash, section in
    section.checkInterval(\.from, \.until)
    guard crash.period != .never, crash.until - crash.from >= crash.period else { return }
    section.report(
      .overlappingFaults, at: \.period,
      "the node is down for longer than the \(durationText(crash.period)) after which it crashes again",
      hint: "let it restart before")
  }

  static let pauseType = FieldType.mapping("a pause", Self(.pause(), of: [])) {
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
