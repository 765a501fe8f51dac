import NocturneKit

// The faults for a program with many tasks. Its races mostly need a change of leader.
extension FaultGenerator {
  /// Separates some leaders in a row from their peers, each until the others have replaced it.
  ///
  /// - Returns: False if the scenario shows no leader, or allows no partition.
  mutating func addFailovers() -> Bool {
    guard model.allowsPartitions, !profile.leaderEvents.isEmpty else { return false }
    let (event, timeout) = (pick(profile.leaderEvents), drawTimeout())
    var (nth, end) = (UInt64(0), Ticks.zero)
    for index in 0...below(3) {
      var isolation = FaultTrigger(
        .isolate, after: event.kind, at: scenario.serverNodes, for: timeout * pick([3, 4, 8]))
      nth += logUniform(upTo: event.count / 2)
      (isolation.occurrences, isolation.peers) = (nth...nth, scenario.serverNodes)
      // A leader without requests has little to lose.
      let span = index == 0 ? profile.endOfLoad ?? Ticks(profile.times.last ?? 0) : timeout * 4
      isolation.delay = Ticks(random.randomBelow(span.microseconds + 1))
      edited.triggers.append(isolation)
      if index == 0, !schema.operatorRequests.isEmpty, chance(50) {
        repeatOperatorRequest(from: isolation.delay, every: timeout + hop)
      }
      end = end + isolation.delay + isolation.duration
    }
    if mayLengthen { edited.lengthen(by: min(end - scenario.duration, scenario.duration)) }
    return true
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
    guard mayDelay else { return }
    for isolation in edited.triggers
    where isolation.fault == .isolate && isolation.duration != .never && chance(70) {
      var pause = isolation
      (pause.fault, pause.peers) = (.pause, nil)
      pause.nodes = scenario.serverNodes.intersection(pause.nodes)
      pause.duration = isolation.duration + drawOverlap()
      for task in drawTasks() where !pause.nodes.isEmpty {
        pause.task = task
        edited.triggers.append(pause)
      }
    }
    for partition in edited.partitions where partition.until != .never && chance(70) {
      let sides = partition.sides.map(scenario.serverNodes.intersection).filter { !$0.isEmpty }
      guard let minority = sides.min(by: { $0.count < $1.count }) else { continue }
      addPauses(
        of: drawTasks(), at: minority, from: partition.from, until: partition.until + drawOverlap())
    }
    for _ in 0..<below(4) { addPausesAtAnyTime(of: drawTasks()) }
  }

  /// Adds only pauses of tasks, because any other fault could hide a race inside one node.
  mutating func addRaces() {
    for _ in 0...below(3) {
      let tasks = chance(75) ? drawOperations() : drawTasks()
      let node: NodeSet = [pick(servers)]
      let (crash, downtime) = (drawTime(), drawDuration())
      guard chance(25), scenario.outages(of: node).contains(.crash),
        crash + downtime < stabilisation
      else {
        addPausesAtAnyTime(of: tasks)
        continue
      }
      // A recovery takes about as long as the start.
      let restart = crash + downtime
      edited.crashes.append(Outage(node, from: crash, until: restart))
      addPauses(of: tasks, at: node, from: restart, until: restart + drawEnd(from: .zero))
    }
  }

  private mutating func addPausesAtAnyTime(of tasks: [Int]) {
    let start = chance(15) ? .zero : drawTime()
    let end = chance(30) ? start + drawDuration() : drawEnd(from: start)
    addPauses(of: tasks, at: [pick(servers)], from: start, until: end)
  }

  /// The end of a pause that outlasts some later events. The task must first come to its place,
  /// and then something must overtake it.
  private mutating func drawEnd(from start: Ticks) -> Ticks {
    let later = Set(profile.times).filter { $0 > start.microseconds }.sorted()
    // After other faults, a node may wait for times that the profile does not show.
    if later.isEmpty || chance(15) {
      return start + Ticks(scenario.duration.microseconds / 4 / logUniform(upTo: 32) + 1)
    }
    let index = Int(logUniform(upTo: UInt64(later.count))) - below(2)
    return Ticks(later[min(index, later.count - 1)]) + drawDuration()
  }

  private mutating func addPauses(
    of tasks: [Int], at nodes: NodeSet, from start: Ticks, until end: Ticks
  ) {
    var pause = Outage(nodes, from: start, until: min(end, stabilisation))
    for task in tasks where pause.from < pause.until {
      pause.task = task
      edited.pauses.append(pause)
    }
  }

  /// A few tasks at any places, or most of those that come to a `select` soon. Those have the odd
  /// numbers. They are the program's loops, and a loop that wakes late finds many cases ready.
  private mutating func drawTasks() -> [Int] {
    if chance(35) { return (0...below(4)).map { _ in 1 + below(pick([8, 16, 64, 256])) } }
    return (0..<pick([8, 12])).map { 2 * $0 + 1 }.filter { _ in chance(85) }
  }

  /// A few tasks at operations other than a `select`. Those have the even numbers.
  private mutating func drawOperations() -> [Int] {
    Set((0...below(3)).map { _ in 2 * Int(logUniform(upTo: pick([4, 32, 255]))) }).sorted()
  }

  /// The time that a node may need to hear from its peers again.
  private mutating func drawOverlap() -> Ticks { drawTimeout() * pick([1, 2, 4]) }
}
