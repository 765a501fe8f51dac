import NocturneDeterminism

extension BreadthFirstSearch {
  /// Appends a worker's new states to the next frontier.
  func collectNewStates(from worker: SearchWorker<System, Visited>) {
    if let spilled { return collectNewStates(from: worker, spilled) }
    worker.buffer.withAllStates { next.append($0) }
    worker.buffer.withParentPointers { links.append($0) }
  }

  /// Merges the workers' counterexamples, witnesses and statistics since the last call.
  func mergeWorkerResults() {
    for worker in workers {
      counts.deadlocks += worker.deadlocks
      worker.deadlocks = 0
      if let number = worker.deadlock { deadlock = min(deadlock ?? number, number) }
      if let number = worker.failure { failure = min(failure ?? number, number) }
      for property in properties.indices {
        guard let discovery = worker.found[property] else { continue }
        if let known = found[property], known.link <= discovery.link { continue }
        found[property] = discovery
      }
    }
    // Workers can skip properties that already have a counterexample or witness.
    let open = properties.indices.reduce(0 as UInt64) {
      $0 | (found[$1] == nil ? 1 << UInt64($1) : 0)
    }
    for worker in workers {
      worker.evaluator.undecided = open
      worker.deadlock = nil
      worker.failure = nil
      for property in properties.indices { worker.found[property] = nil }
    }
    let rows = frontier.bytes + next.bytes + (spilled?.rowBytes ?? 0)
    counts.frontierBytes = max(counts.frontierBytes, rows)
    let table = visited.bytes + (spilled?.tableBytes ?? 0)
    if table + links.bytes > counts.tableBytes + counts.linkBytes {
      counts.tableBytes = table
      counts.linkBytes = links.bytes
    }
  }

  /// Whether a limit is reached. Also sets `limit` and reports progress.
  var isBeyondLimits: Bool {
    counts.distinct = links.count
    options.limits.onProgress(counts.distinct)
    if counts.distinct > options.limits.states {
      limit = .states
    } else if spilled == nil,
      counts.bytes + workers[0].system.memoryBytes > options.limits.bytes
    {
      limit = .memory
    } else if options.limits.shouldStop() {
      limit = .time
    }
    return limit != nil
  }

  private func readParentPointer(of number: UInt64) throws(ExplorationError) -> UInt64 {
    guard let spilled else { return links[Int(number)] }
    do throws(SpillError) {
      return try links.readWord(Int(number), from: spilled.scratch)
    } catch {
      throw .spill(error)
    }
  }

  private func replayPath(to link: UInt64) throws(ExplorationError) -> StatePath {
    var replayed = system
    let (start, ordinals) = try PackedParentPointer.path(to: link, readParentPointer)
    return try StatePath(replaying: ordinals, from: start, on: &replayed)
  }

  // Rarely called, so left unspecialised to save compile time.
  @_semantics("optimize.sil.specialize.generic.never")
  func result() throws(ExplorationError) -> Exploration {
    counts.distinct = links.count
    counts.spilledBytes = spilled?.scratch.peakBytes ?? 0
    for worker in workers {
      for action in counts.actions.indices {
        counts.actions[action].taken += worker.taken[action]
        counts.actions[action].distinct += worker.distinct[action]
      }
    }
    let coverage: Coverage = limit == nil && queuedCount == 0 ? .complete : .partial
    var results: [PropertyResult] = []
    for (number, property) in properties.enumerated() {
      var path: StatePath?
      if let discovery = found[number] {
        path = try replayPath(to: discovery.link)
        if path?.last != discovery.row { throw .notRepeatable }
      }
      results.append(PropertyResult(property, path: path, coverage: coverage))
    }
    return Exploration(
      counts: counts, limit: limit, coverage: coverage, properties: results,
      deadlock: try deadlock.map { number throws(ExplorationError) in
        try replayPath(to: try readParentPointer(of: number))
      },
      failure: try failure.map { number throws(ExplorationError) in
        // A failure among the initial states has no source state, so use the first of them.
        if counts.initial == 0 { throw .failed }
        return try replayPath(
          to: number == PackedParentPointer.root
            ? number << PackedParentPointer.ordinalBits : try readParentPointer(of: number))
      },
      fingerprintBits: Visited.keyWords > 0 ? 64 * Visited.keyWords : nil)
  }
}
