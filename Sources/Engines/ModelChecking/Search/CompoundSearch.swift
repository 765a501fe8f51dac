import NocturneDeterminism
import NocturneTemporalLogic

/// A shortest-path search over compound steps, each weighted by its number of single steps.
///
/// States are queued in buckets by distance. A state without compound steps counts as a deadlock in
/// the statistics, although it may have single steps. The search always uses one worker and 128-bit
/// fingerprints.
///
/// - Source: Dial, *Algorithm 360: shortest-path forest with topological ordering* (CACM 12, 1969).
struct CompoundSearch<System: TransitionSystem>: ~Copyable {
  /// The states queued at one distance. An entry is stale if a shorter path was found later.
  private struct StatesAtDistance {
    let rows: StateVectorList
    var links: [UInt64] = []
    var actions: [UInt32] = []
  }

  private var system: System
  private let original: System
  private let properties: [StateProperty]
  private let options: SearchOptions
  private var evaluator: PropertyEvaluator
  /// The shortest known distance to each state.
  private var distances = LookupTable<Fingerprint128, UInt32>()
  /// The queue, indexed by distance; nil for an empty bucket.
  private var buckets: [StatesAtDistance?] = []
  /// The parent link of each dequeued state, by state ID.
  private var links = SpillableList<UInt64>()
  private var buffer: SuccessorBuffer
  private var counts: ExplorationCounts
  private var found: [UInt64?]
  private var failure: UInt64?
  private var limit: SearchLimits.Reason?
  private var stoppedEarly = false

  /// - Parameters:
  ///   - compound: The reduced system, which is searched.
  ///   - original: The original system, on which paths are replayed.
  init(
    _ compound: System, of original: System, _ properties: [StateProperty], _ options: SearchOptions
  ) {
    precondition(
      !(original.hasSymmetry && options.usesSymmetry) && !original.hasConstraint
        && original.pulses == 0,
      "a compound search supports no symmetry, constraint or step propositions")
    system = compound
    self.original = original
    self.properties = properties
    self.options = options
    evaluator = PropertyEvaluator(properties, pulses: compound.pulses)
    buffer = SuccessorBuffer(width: compound.width)
    counts = ExplorationCounts(actions: original.actions)
    found = properties.map { _ in nil }
  }

  // MARK: The search

  /// Explores until the queue is empty, or a limit or violation ends the search.
  mutating func run() throws(ExplorationError) -> Exploration {
    addInitialStates()
    var length = 0
    while length < buckets.count, limit == nil, !mustStopAtViolation {
      if let states = buckets[length] {
        buckets[length] = nil
        if length + 1 > options.limits.depth {
          limit = .depth
          break
        }
        let frontier = visitStatesAtDistance(states, length)
        if frontier.count > 0 { counts.depth = length + 1 }
        if length == 0 { counts.initial = frontier.count }
        if mustStopAtViolation {
          stoppedEarly = frontier.count > 0
        } else {
          expandFrontier(frontier, length)
        }
      }
      length += 1
    }
    return try result()
  }

  private mutating func addInitialStates() {
    buffer.setParent(PackedParentPointer.root)
    system.appendInitialStates(to: &buffer)
    if buffer.hasFailed { failure = PackedParentPointer.root << PackedParentPointer.ordinalBits }
    counts.generated = buffer.count
    for index in 0..<buffer.count { enqueueSuccessor(index, length: 0) }
  }

  /// Queues a successor from the buffer, unless an equally short path to it is known.
  private mutating func enqueueSuccessor(_ index: Int, length: Int) {
    let key = buffer.withState(index) { system.fingerprint128(of: $0) }
    if let known = distances[key], known <= length { return }
    distances.insert(key, UInt32(length))
    while buckets.count <= length { buckets.append(nil) }
    if buckets[length] == nil {
      buckets[length] = StatesAtDistance(rows: StateVectorList(width: system.width))
    }
    let link = unsafe buffer.links[index]  // Safe: the index is below `buffer.count`.
    buffer.withState(index) { buckets[length]?.rows.append($0) }
    buckets[length]?.links.append(link)
    buckets[length]?.actions.append(UInt32(buffer.actionIndex(index)))
  }

  /// Assigns IDs to a bucket's states and checks their properties. Skips stale entries.
  private mutating func visitStatesAtDistance(_ states: StatesAtDistance, _ length: Int)
    -> StateVectorList
  {
    let frontier = StateVectorList(width: system.width)
    for index in 0..<states.rows.count {
      states.rows.withState(index) { row in
        let key = system.fingerprint128(of: row)
        guard distances[key] == UInt32(length) else { return }
        frontier.append(row)
        links.append(states.links[index])
        if length > 0 { counts.actions[Int(states.actions[index])].distinct += 1 }
        let decided = evaluator.decideProperties(by: row, in: &system)
        for property in properties.indices where decided >> UInt64(property) & 1 == 1 {
          found[property] = states.links[index]
        }
      }
    }
    return frontier
  }

  private mutating func expandFrontier(_ frontier: StateVectorList, _ length: Int) {
    let first = links.count - frontier.count
    for position in 0..<frontier.count {
      buffer.clear()
      buffer.setParent(UInt64(first + position))
      frontier.withState(position) { system.appendSuccessors(of: $0, to: &buffer) }
      counts.generated += buffer.count
      if buffer.hasFailed, failure == nil { failure = links[first + position] }
      if buffer.count == 0 { counts.deadlocks += 1 }
      for index in 0..<buffer.count {
        counts.actions[buffer.actionIndex(index)].taken += 1
        enqueueSuccessor(index, length: length + Int(buffer.lengths[index]))
      }
      // One state can take milliseconds, so check the clock more often than the other limits.
      if position & 0xFFF == 0 || position & 0xF == 0 && options.limits.shouldStop() {
        if recordLimitIfExceeded() { return }
        frontier.freeBlocks(before: position)
      }
    }
    _ = recordLimitIfExceeded()
  }

  // MARK: Termination and results

  private var mustStopAtViolation: Bool {
    options.stopsAtViolation && (failure != nil || properties.hasViolation(found))
  }

  private mutating func recordLimitIfExceeded() -> Bool {
    counts.tableBytes = distances.bytes
    counts.linkBytes = links.bytes
    let waiting = buckets.reduce(0) { sum, states in
      sum + (states.map { $0.rows.bytes + 12 * $0.links.count } ?? 0)
    }
    counts.frontierBytes = max(counts.frontierBytes, waiting)
    options.limits.onProgress(links.count)
    let bytes = counts.bytes + system.memoryBytes
    limit = options.limits.firstExceededLimit(states: links.count, bytes: bytes)
    return limit != nil
  }

  /// Returns the path to a state, in steps of the unreduced system.
  private func replayPath(_ link: UInt64?) throws(ExplorationError) -> StatePath? {
    guard let link else { return nil }
    let (start, ordinals) = PackedParentPointer.path(to: link) { links[Int($0)] }
    var compound = system
    var original = original
    let path = try StatePath(replaying: ordinals, from: start, on: &compound)
    return try StatePath(path, in: &compound, on: &original)
  }

  private mutating func result() throws(ExplorationError) -> Exploration {
    counts.distinct = links.count
    counts.tableBytes = distances.bytes
    counts.linkBytes = links.bytes
    let coverage: Coverage =
      limit != nil || stoppedEarly || failure != nil
      ? .partial : .complete
    var results: [PropertyResult] = []
    for (property, link) in zip(properties, found) {
      results.append(PropertyResult(property, path: try replayPath(link), coverage: coverage))
    }
    return Exploration(
      counts: counts, limit: limit, coverage: coverage, properties: results,
      deadlock: nil, failure: try replayPath(failure), fingerprintBits: 128)
  }
}
