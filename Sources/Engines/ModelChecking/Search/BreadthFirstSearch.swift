import NocturneDeterminism
import NocturneTemporalLogic

/// A parallel breadth-first search whose result does not depend on the number of workers.
///
/// States get the IDs that a sequential queue would give: by parent, then by successor index. Each
/// round handles a few thousand states in three phases:
///
/// 1. Each worker expands a part of the frontier into its own buffer.
/// 2. Each worker looks up, in order, the successors in its segments of the visited table.
/// 3. The new states are appended in order.
///
/// No two threads write to the same segment, so the search needs no locks.
final class BreadthFirstSearch<System: TransitionSystem, Visited: VisitedStates> {
  let system: System
  let properties: [StateProperty]
  let options: SearchOptions
  var visited: Visited
  let workers: [SearchWorker<System, Visited>]
  var frontier: StateVectorList
  var next: StateVectorList
  /// Each state's parent and successor index (a `PackedParentPointer`), by state ID.
  var links: SpillableList<UInt64>
  var counts: ExplorationCounts
  var found: [SearchWorker<System, Visited>.ViolationOrWitnessState?]
  var deadlock: UInt64?
  var failure: UInt64?
  var limit: SearchLimits.Reason?
  /// The number of checkpoints written, and the number of states in the latest checkpoint.
  var checkpointCount = 0
  var savedStates = 0
  var savedLinks: [CheckpointBlock] = []
  /// The data on disk; nil if spilling is off.
  let spilled: SpillStorage<Visited.Key>?

  init(_ system: System, _ properties: [StateProperty], _ options: SearchOptions) {
    self.system = system
    self.properties = properties
    self.options = options
    let width = system.width
    visited = Visited(width: width)
    spilled = options.spill.map {
      SpillStorage($0, width: width, limit: options.limits.bytes)
    }
    links = spilled?.links ?? SpillableList()
    frontier = StateVectorList(width: width)
    next = StateVectorList(width: width)
    counts = ExplorationCounts(actions: system.actions)
    found = Array(repeating: nil, count: properties.count)
    let evaluator = PropertyEvaluator(properties, pulses: system.pulses)
    let count = max(1, min(options.workers.count, VisitedSetSegments.count))
    workers = (0..<count).map {
      SearchWorker(system, evaluator, properties: properties.count, workerIndex: $0, of: count)
    }
    for worker in workers { worker.isSymmetric = worker.isSymmetric && options.usesSymmetry }
  }

  // MARK: The search

  /// Explores until the frontier is empty, or a limit or violation ends the search.
  ///
  /// - Parameter saved: The checkpoint to resume from; nil to start a new search.
  func run(from saved: (any BlockStore)? = nil) throws(ExplorationError) -> Exploration {
    if let spilled {
      addInitialStates()
      do throws(SpillError) { try exploreRemainingDepths(spilled) } catch { throw .spill(error) }
      return try result()
    }
    do throws(CheckpointError) {
      if let saved {
        let stateID = try restore(from: saved)
        // The restored search may already exceed the new limits.
        if !isBeyondLimits { try expandFrontier(from: stateID) }
      } else {
        addInitialStates()
      }
      try exploreRemainingDepths()
    } catch {
      throw .checkpoint(error)
    }
    return try result()
  }

  private func addInitialStates() {
    workers[0].generateInitialStates()
    counts.generated = workers[0].generated
    deduplicateSequentially()
    counts.initial = queuedCount
    // Initial states do not count towards any action.
    workers[0].resetActionCounts()
    mergeWorkerResults()
  }

  private func exploreRemainingDepths() throws(CheckpointError) {
    while limit == nil, next.count > 0 {
      guard advanceDepth() else {
        if limit == nil { return }
        try saveCheckpointIfDue(from: frontier.count, isLast: true)
        break
      }
      frontier = next
      next = StateVectorList(width: system.width)
      try expandFrontier(from: UInt64(links.count - frontier.count))
    }
    if limit != nil, next.count > 0 { counts.depth += 1 }
    if limit == nil { try saveCheckpointIfDue(from: frontier.count, isLast: true) }
  }

  /// Advances to the next depth. Returns false if the depth limit or a violation ends the search.
  func advanceDepth() -> Bool {
    if !mustStopAtViolation && counts.depth + 1 >= options.limits.depth {
      limit = .depth
      return false
    }
    counts.depth += 1
    return !mustStopAtViolation
  }

  var queuedCount: Int { spilled?.next.count ?? next.count }

  private var mustStopAtViolation: Bool {
    guard options.stopsAtViolation else { return false }
    if failure != nil || options.checksDeadlock && deadlock != nil { return true }
    return properties.hasViolation(found)
  }

  /// - Parameter stateID: The ID of the frontier's first state.
  private func expandFrontier(from stateID: UInt64) throws(CheckpointError) {
    var first = 0
    while first < frontier.count {
      let end = min(first + statesBetweenLimitChecks(from: stateID + UInt64(first)), frontier.count)
      expandFrontierRange(first..<end, from: stateID)
      first = end
      frontier.freeBlocks(before: first)
      if isBeyondLimits { return try saveCheckpointIfDue(from: first, isLast: true) }
      try saveCheckpointIfDue(from: first)
    }
  }

  /// Expands a range of the frontier, and merges the workers' results.
  ///
  /// - Parameter stateID: The ID of the frontier's first state.
  func expandFrontierRange(_ range: Range<Int>, from stateID: UInt64) {
    if workers.count > 1 && range.count >= 4 * options.batch {
      let share = statesPerWorker * workers.count
      for start in stride(from: range.lowerBound, to: range.upperBound, by: share) {
        expandInParallel(start..<min(start + share, range.upperBound), stateID)
      }
    } else {
      for start in stride(from: range.lowerBound, to: range.upperBound, by: options.batch) {
        let stop = min(start + options.batch, range.upperBound)
        workers[0].expandStates(start..<stop, of: frontier, from: stateID)
        counts.generated += workers[0].generated
        deduplicateSequentially()
      }
    }
    mergeWorkerResults()
  }

  private func deduplicateSequentially() {
    for worker in workers { worker.insertQueuedFingerprints(workers[0], visited) }
    workers[0].checkAndKeepNewStates()
    collectNewStates(from: workers[0])
  }

  /// Returns the number of states to expand between two checks of the limits.
  ///
  /// Rounds grow with the search, to amortise synchronisation. The size depends only on the first
  /// state's ID, so a limit stops the search at the same state with any number of workers.
  func statesBetweenLimitChecks(from stateID: UInt64) -> Int {
    min(max(options.round, Int(stateID / 64)), 4 * options.round)
  }

  /// The number of states that a worker expands at once, chosen to buffer about 2²⁰ successors.
  private var statesPerWorker: Int {
    let steps = counts.generated / max(1, links.count - next.count) + 1
    return max(options.batch, (1 << 20) / steps)
  }

  private func expandInParallel(_ range: Range<Int>, _ stateID: UInt64) {
    let workers = workers
    let visited = visited
    let frontier = frontier
    let share = (range.count + workers.count - 1) / workers.count
    options.workers.run { index in
      guard index < workers.count else { return }
      let first = min(range.lowerBound + index * share, range.upperBound)
      let end = min(first + share, range.upperBound)
      workers[index].expandStates(first..<end, of: frontier, from: stateID)
    }
    options.workers.run { index in
      guard index < workers.count else { return }
      for other in workers { workers[index].insertQueuedFingerprints(other, visited) }
    }
    for worker in workers { counts.generated += worker.generated }
    options.workers.run { index in
      if index < workers.count { workers[index].checkAndKeepNewStates() }
    }
    for worker in workers { collectNewStates(from: worker) }
  }
}
