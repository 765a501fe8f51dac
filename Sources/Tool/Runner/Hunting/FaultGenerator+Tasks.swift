import NocturneKit

// Pauses of one task of a program.
extension FaultGenerator {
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
      for _ in 0...below(4) {
        (pause.task, pause.duration) = (drawTask(), isolation.duration + drawOverlap())
        edited.triggers.append(pause)
      }
    }
    for partition in edited.partitions where partition.until != .never && chance(70) {
      let sides = partition.sides.map(scenario.serverNodes.intersection).filter { !$0.isEmpty }
      guard let minority = sides.min(by: { $0.count < $1.count }) else { continue }
      for _ in 0...below(4) {
        addTaskPause(at: minority, from: partition.from, until: partition.until + drawOverlap())
      }
    }
    for _ in 0..<below(4) {
      guard let (start, end) = drawInterval() else { continue }
      addTaskPause(at: someServers(), from: start, until: end)
    }
  }

  private mutating func addTaskPause(at nodes: NodeSet, from start: Ticks, until end: Ticks) {
    var pause = Outage(nodes, from: start, until: min(end, stabilisation))
    pause.task = drawTask()
    if pause.from < pause.until { edited.pauses.append(pause) }
  }

  private mutating func drawTask() -> Int { 1 + below(pick([8, 16, 64])) }

  /// The time that a node may need to hear from its peers again.
  private mutating func drawOverlap() -> Ticks { drawTimeout() * pick([1, 2, 4]) }
}
