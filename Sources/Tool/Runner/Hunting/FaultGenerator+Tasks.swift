import NocturneKit

// The faults for a program with many tasks. Its races mostly need a change of leader.
extension FaultGenerator {
  /// Separates some leaders in a row from their peers, each until the others have replaced it.
  mutating func addFailovers() {
    let isolation = Fault.Effect.partition(.init(from: [scenario.serverNodes]))
    let event = pick(profile.leaderEvents)
    let timeout = drawTimeout()
    var nth = UInt64(0)
    var end = Ticks.zero
    for index in 0...below(3) {
      let length = timeout * pick([3, 4, 8])
      nth += logUniform(upTo: event.count / 2)
      var trigger = Fault.Trigger(event.kind, nth: nth...nth)
      // A leader without requests has little to lose.
      let span = index == 0 ? profile.endOfLoad ?? Ticks(profile.times.last ?? 0) : timeout * 4
      trigger.delay = Ticks(random.randomBelow(span.microseconds + 1))
      add(Fault(isolation, of: scenario.serverNodes, after: trigger, for: length))
      if index == 0, !schema.operatorRequests.isEmpty, chance(.even) {
        repeatOperatorRequest(from: trigger.delay, every: timeout + hop)
      }
      end = end + trigger.delay + length
    }
    if mayLengthen { edited.lengthen(by: min(end - scenario.duration, scenario.duration)) }
  }

  /// An operator whose request shows no effect makes it again.
  private mutating func repeatOperatorRequest(from start: Ticks, every period: Ticks) {
    var rule = OperatorRule()
    rule.kind = UInt8(below(schema.operatorRequests.count))
    rule.member = schema.operatorRequests[Int(rule.kind)].namesMember ? pick(servers) : nil
    for turn in 1...UInt64(pick([4, 8])) {
      rule.time = start + period * turn
      if rule.time < min(stabilisation, scenario.duration) { edited.operatorRules.append(rule) }
    }
  }

  /// Pauses a few tasks.
  ///
  /// Most races need a task that sleeps while its node learns something new. So most of these
  /// pauses begin with a partition of their node, and end a little after it.
  mutating func addTaskPauses() {
    for var pause in edited.faults {
      guard let others = pause.separation?.others, !pause.isEndless, chance(.likely) else {
        continue
      }
      let sides = ([pause.nodes] + (pause.trigger == nil ? others : [])).map(
        scenario.serverNodes.intersection)
      pause.nodes = sides.filter { !$0.isEmpty }.min { $0.count < $1.count } ?? []
      let overlap = drawOverlap()
      pause.until = pause.until + overlap
      if let length = pause.trigger?.length { pause.trigger?.length = length + overlap }
      for task in drawTasks() {
        pause.effect = .pause(task: task)
        add(pause)
      }
    }
    for _ in 0..<below(4) { addPausesAtAnyTime(of: drawTasks()) }
  }

  /// Pauses tasks of single nodes, sometimes during a recovery.
  mutating func addRaces() {
    for _ in 0...below(3) {
      let tasks = chance(.dominant) ? drawOperations() : drawTasks()
      let node: NodeSet = [pick(servers)]
      let crash = drawTime()
      let downtime = drawDuration()
      guard mayDelay, chance(.occasional), addRestart(of: node, at: crash, for: downtime) else {
        addPausesAtAnyTime(of: tasks)
        continue
      }
      // A recovery takes about as long as the start.
      let restart = crash + downtime
      addPauses(of: tasks, at: node, from: restart, until: restart + drawEnd(from: .zero))
    }
  }

  private mutating func addPausesAtAnyTime(of tasks: [Int]) {
    let start = chance(.rare) ? .zero : drawTime()
    let end = chance(.occasional) ? start + drawDuration() : drawEnd(from: start)
    addPauses(of: tasks, at: [pick(servers)], from: start, until: end)
  }

  /// The end of a pause that outlasts some later events. The task must first come to its place,
  /// and then something must overtake it.
  private mutating func drawEnd(from start: Ticks) -> Ticks {
    let later = Set(profile.times).filter { $0 > start.microseconds }.sorted()
    // After other faults, a node may wait for times that the profile does not show.
    if later.isEmpty || chance(.rare) {
      return start + Ticks(scenario.duration.microseconds / 4 / logUniform(upTo: 32) + 1)
    }
    let index = Int(logUniform(upTo: UInt64(later.count))) - below(2)
    return Ticks(later[min(index, later.count - 1)]) + drawDuration()
  }

  private mutating func addPauses(
    of tasks: [Int], at nodes: NodeSet, from start: Ticks, until end: Ticks
  ) {
    for task in tasks { add(Fault(.pause(task: task), of: nodes, from: start, until: end)) }
  }

  /// A few tasks at any places, or most of those that come to a `select` soon. Those have the odd
  /// numbers. They are the program's loops, and a loop that wakes late finds many cases ready.
  private mutating func drawTasks() -> [Int] {
    if chance(.frequent) { return (0...below(4)).map { _ in 1 + below(pick([8, 16, 64, 256])) } }
    return (0..<pick([8, 12])).map { 2 * $0 + 1 }.filter { _ in chance(.dominant) }
  }

  /// A few tasks at operations other than a `select`. Those have the even numbers.
  private mutating func drawOperations() -> [Int] {
    Set((0...below(3)).map { _ in 2 * Int(logUniform(upTo: pick([4, 32, 255]))) }).sorted()
  }

  /// The time that a node may need to hear from its peers again.
  private mutating func drawOverlap() -> Ticks { drawTimeout() * pick([1, 2, 4]) }
}
