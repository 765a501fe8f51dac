/// Continues a search on disk when it exceeds the memory limit.
///
/// Between rounds, full blocks of parent links and queued states are written out. If that is not
/// enough, the visited table is written out and emptied. From then on, a state missing from the
/// table is only a candidate, because it may be on disk.
///
/// All candidates are looked up together, before the depth ends or the table is emptied again.
/// Duplicates are discarded, and the rest get IDs in order. So IDs, parents and depths equal those
/// of a search in memory. Checking properties on a duplicate is harmless.
///
/// - Source: Stern and Dill, *Using magnetic disk instead of main memory in the Murphi verifier*
///   (CAV 1998); Korf, *Best-first frontier search with delayed duplicate detection* (AAAI 2004).
extension BreadthFirstSearch {
  typealias Spilled = SpillStorage<Visited.Key>

  func exploreRemainingDepths(_ spilled: Spilled) throws(SpillError) {
    while limit == nil, spilled.next.count > 0, advanceDepth() {
      spilled.advanceDepth()
      var stateID = UInt64(links.count - spilled.frontier.count)
      while limit == nil, spilled.frontier.count > 0 {
        frontier = StateVectorList(width: system.width)
        try spilled.frontier.dequeue(
          statesBetweenLimitChecks(from: stateID), into: frontier, from: spilled.scratch)
        expandFrontierRange(0..<frontier.count, from: stateID)
        stateID += UInt64(frontier.count)
        try spillIfNeeded(spilled)
        // Count exactly near the state limit, to stop in the same round as a search in memory.
        if links.count + spilled.candidates.count > options.limits.states {
          try deduplicateAgainstDisk(spilled)
        }
        _ = isBeyondLimits
      }
      try deduplicateAgainstDisk(spilled)
    }
    if limit != nil, spilled.next.count > 0 { counts.depth += 1 }
  }

  /// Queues the states that a worker did not find in the in-memory table.
  func collectNewStates(from worker: SearchWorker<System, Visited>, _ spilled: Spilled) {
    for step in 0..<worker.buffer.count {
      let link = worker.buffer.withParentPointers { $0[step] }
      if spilled.hasKeysOnDisk {
        let key = worker.successorFingerprint(step)
        let action = UInt32(worker.buffer.actionIndex(step))
        worker.buffer.withState(step) {
          spilled.append(Spilled.PossiblyNewState(key: key, link: link, action: action), $0)
        }
      } else {
        worker.buffer.withState(step) { spilled.next.append($0) }
        links.append(link)
      }
    }
  }

  /// Assigns IDs to the candidates that are new, and discards those already on disk.
  private func deduplicateAgainstDisk(_ spilled: Spilled) throws(SpillError) {
    try spilled.deduplicateAgainstDisk { candidate, isNew in
      if isNew {
        links.append(candidate.link)
      } else {
        // A worker counted this duplicate as new. Only the total matters, so adjust worker 0.
        workers[0].distinct[Int(candidate.action)] -= 1
      }
    }
  }

  private func spillIfNeeded(_ spilled: Spilled) throws(SpillError) {
    defer { spilled.reportDiskUse() }
    if !exceedsMemoryLimit(spilled) { return }
    try links.spillFullBlocks(to: spilled.scratch)
    try spilled.spillQueues()
    if !exceedsMemoryLimit(spilled) { return }
    try deduplicateAgainstDisk(spilled)
    for segment in 0..<VisitedSetSegments.count {
      try spilled.spillKeys(visited.keys(of: segment), of: segment)
    }
    visited = Visited(width: system.width)
  }

  private func exceedsMemoryLimit(_ spilled: Spilled) -> Bool {
    let table = visited.bytes + spilled.tableBytes
    return table + links.bytes + frontier.bytes + spilled.rowBytes > options.limits.bytes
      // Candidate indices must fit in 32 bits.
      || spilled.candidates.count >= 1 << 31
  }
}
