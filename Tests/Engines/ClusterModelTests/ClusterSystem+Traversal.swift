import NocturneDeterminism
import NocturneModelChecking

@testable import NocturneClusterModel

extension ClusterSystem {
  /// Calls `body` with every reachable state, and whether that state is terminal.
  private mutating func forEachState(_ body: (inout ClusterSystem, [UInt32], Bool) -> Void) {
    var waiting = [initialRow()]
    var known = LookupTable<Fingerprint128, Bool>()
    while let row = waiting.popLast() {
      let after = successors(row)
      body(&self, row, after.isEmpty)
      for row in after
      where known.insert(fingerprint128(of: row.span), true) == nil { waiting.append(row) }
    }
  }

  /// Returns the reachable combinations of propositions.
  mutating func letters() -> Set<UInt64> {
    var letters = Set<UInt64>()
    forEachState { system, row, _ in letters.insert(system.truePropositions(in: row.span)) }
    return letters
  }

  /// Returns the fingerprint and flags of a state's property monitors.
  private mutating func monitorState(_ row: [UInt32]) -> [UInt64] {
    refreshCache()
    let id = Int(row[monitorWord])
    let key = cache.monitorKeys[id]
    return [key.high, key.low, cache.monitorSummaries[id].violations]
  }

  /// Returns the monitor states of all terminal states.
  mutating func terminalMonitorStates() -> Set<[UInt64]> {
    var ends = Set<[UInt64]>()
    forEachState { system, row, isLast in
      if isLast { ends.insert(system.monitorState(row)) }
    }
    return ends
  }

  /// Returns the monitor state at the end of a random run. The run stops after 600 steps, since a
  /// Byzantine node can act forever; clients finish within about 250.
  mutating func monitorStateAfterRandomRun(_ seed: UInt64) -> [UInt64] {
    var random = RandomStream(seed: seed, name: "end", index: 0)
    var row = initialRow()
    for _ in 0..<600 {
      let after = successors(row)
      if after.isEmpty { break }
      row = after[Int(random.randomBelow(UInt64(after.count)))]
    }
    return monitorState(row)
  }

  /// Returns, for each terminating run, which of the first two propositions were ever true. Stops
  /// once all four combinations are found.
  mutating func histories() -> Set<UInt64> {
    var waiting = [initialRow() + [0]]
    var ends = Set<UInt64>()
    var known = Set(waiting)
    while ends.count < 4, let state = waiting.popLast() {
      let row = Array(state.dropLast())
      let held = state[width]
      let after = successors(row)
      if after.isEmpty { ends.insert(UInt64(held)) }
      for row in after {
        let state = row + [held | UInt32(truePropositions(in: row.span) & 0b11)]
        if known.insert(state).inserted { waiting.append(state) }
      }
    }
    return ends
  }

  private mutating func initialRow() -> [UInt32] {
    var buffer = SuccessorBuffer(width: width)
    appendInitialStates(to: &buffer)
    return buffer.successorState(0)
  }

  private mutating func successors(_ row: [UInt32]) -> [[UInt32]] {
    var buffer = SuccessorBuffer(width: width)
    appendSuccessors(of: row.span, to: &buffer)
    return (0..<buffer.count).map { buffer.successorState($0) }
  }
}
