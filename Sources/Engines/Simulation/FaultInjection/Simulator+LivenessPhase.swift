import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

// The liveness phase: a quorum stabilises, and the faults of all other nodes become permanent.
extension Simulator {
  /// Ends all faults of the nodes that must now make progress, and notifies the monitors.
  func beginLivenessPhase() {
    guard let phase = plan.livenessPhase else { return }
    precondition(!isInLivenessPhase, "a run has one liveness phase")
    recordFaultEvent(.beginLivenessPhase, host: nil)
    isInLivenessPhase = true
    livenessPhaseStart = Ticks(now)
    releaseHeldMessages()
    openTaskPauses.forEach(resumeTask)
    for node in phase.nodes {
      let host = Int(node.index)
      if hosts[host].pauses > 0 {
        hosts[host].pauses = 1
        resumeNode(host)
      }
      if hosts[host].blockedBy.contains(.down), canRestart(host) {
        tally[.restart].requested += 1
        restartNode(host)
      }
      clocks[host] = nil
      for store in stores[host].indices { stores[host][store].removeFaults() }
    }
    updateConnections()
    let moment = RunPosition(step: recorder.events, microseconds: now, node: 0)
    nodes.beginLivenessPhase(core: phase.core, within: phase.within.microseconds, at: moment)
    if moment.step < plan.captured.upperBound { addToTrace(phase, at: moment) }
  }

  /// Drops all messages in flight, except those on connections and from a node to itself. A
  /// reliable link drops only those of a node that is dead or Byzantine.
  func dropMessagesInFlight() {
    func isMessageBetweenNodes(_ entry: EventQueue.Entry) -> Bool {
      guard EventClass(order: entry.order) == .delivery else { return false }
      let sender = hosts[Int(entry.from)]
      let isDead = !sender.isRunning && plan.livenessPhase?.nodes.contains(sender.identity) != true
      return (!hasReliableLinks || isDead || !sender.isCorrect)
        && hosts[Int(entry.to)].identity.index != entry.from
        && !isConnection(Int(entry.from), Int(entry.to))
    }
    var lost: [EventQueue.Entry] = []
    queue.forEach { if isMessageBetweenNodes($0) { lost.append($0) } }
    queue.removeAll(where: isMessageBetweenNodes)
    for entry in lost {
      recordDrop(.schedule, entry.slot, to: Int(entry.to), order: entry.order)
      slab.releaseReference(entry.slot)
    }
  }

  /// Whether the liveness phase cancels a planned action. Nodes that must make progress get no new
  /// faults, and all other faults become permanent. But no task stays paused: its node would be
  /// neither correct nor dead.
  func isCancelledByLivenessPhase(_ action: FaultAction, _ slot: Int) -> Bool {
    guard isInLivenessPhase, let phase = plan.livenessPhase else { return false }
    switch action {
    case .crash: return phase.nodes.contains(plan.faults.crashes[slot].node)
    case .pause: return phase.nodes.contains(plan.faults.pauses[slot].node)
    case .resume, .pauseTask, .endPartition, .restart: return true
    case .start, .beginPartition, .beginLivenessPhase, .reachDownlink, .reset, .reconnect,
      .resumeTask:
      return false
    }
  }
}
