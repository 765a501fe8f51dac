import NocturneDeterminism
import NocturneFaults
import NocturneMachine

// Pauses of one task. The node gets their start and their end as inputs.
extension Simulator {
  func pauseTask(_ position: Int) {
    let pause = plan.faults.pauses[position]
    tally[.pause].injected += 1
    begunFaults.append(FaultStart(.pause, of: pause.node, at: pause.at))
    openTaskPauses.append(position)
    notify(.pauseTask, of: position, task: pause.task.map(UInt32.init))
    scheduleFault(.resumeTask, position, at: pause.until)
  }

  /// Does nothing if the liveness phase has already ended the pause.
  func resumeTask(_ position: Int) {
    guard let index = openTaskPauses.firstIndex(of: position) else { return }
    openTaskPauses.remove(at: index)
    notify(.resumeTask, of: position, task: nil)
  }

  /// A pause outlasts a restart, so that it can also stop a task of the recovery.
  func renewTaskPauses(of host: Int) {
    for position in openTaskPauses where plan.faults.pauses[position].node.index == host {
      let task = plan.faults.pauses[position].task.map(UInt32.init)
      nodes.setTimer(for: TaskPause(id: UInt32(position), task: task), of: host, self)
    }
  }

  private func notify(_ action: FaultAction, of position: Int, task: UInt32?) {
    let host = Int(plan.faults.pauses[position].node.index)
    recordFaultEvent(action, host: host)
    if hosts[host].blockedBy.contains(.down) { return }
    nodes.setTimer(for: TaskPause(id: UInt32(position), task: task), of: host, self)
  }
}
