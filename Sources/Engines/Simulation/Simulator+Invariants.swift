import NocturneDeterminism
import NocturneFaults

// A wrong simulator gives wrong verdicts in silence. So every build checks these invariants at
// each fault and at the end of each run. Those of single events stand where they hold, as `assert`.
extension Simulator {
  func assertInvariants(of index: Int) {
    let host = hosts[index]
    precondition(host.busyCores <= host.cores, "a node uses only its own cores")
    precondition(host.blockedBy.contains(.paused) == (host.pauses > 0), "pauses block their node")
    precondition(host.pauses > 0 || host.pausedCompletions.isEmpty, "a resumed node goes on")
    guard host.blockedBy.contains(.down) else {
      return precondition(host.incarnation % 2 == 1, "starts and crashes alternate")
    }
    precondition(!host.isRunning && host.busyCores == 0, "a node that is down does no work")
    precondition(host.inputQueue.count == 0, "a crash loses the waiting inputs")
    precondition(host.hasKernel || timers.active[index].isEmpty, "a crash cancels the timers")
  }

  func assertInvariants(isAtRest: Bool) {
    for index in hosts.indices {
      assertInvariants(of: index)
      let isReady = canHandleInput(UInt16(index))
      precondition(
        !isAtRest || !isReady || hosts[index].inputQueue.count == 0, "no input waits at rest")
    }
    for limit in plan.faults.downLimits {
      precondition(nodesDown(among: limit.nodes).count <= limit.count, "the fault model holds")
    }
  }
}
