import Determinism
import TemporalLogic

/// A sequential depth-first search. Its stack holds one path and the successors along that path.
///
/// Reported paths need not be shortest. With a depth limit, a state is expanded again when a
/// shorter path reaches it, so every state within the limit is found.
///
/// - Source: Tarjan, *Depth-first search and linear graph algorithms* (1972); Korf, *Depth-first
///   iterative-deepening* (AI 27, 1985).
struct DepthFirstSearch<System: TransitionSystem>: ~Copyable {
  private struct Frame {
    /// The index in `buffer` of the state's first successor.
    var first: Int
    var next: Int
  }

  private var system: System
  private let properties: [StateProperty]
  private let options: SearchOptions
  private var checker: StateChecker<System>
  /// The smallest known depth of each visited state, by fingerprint.
  private var depths = LookupTable<Fingerprint128, Int>()
  private var deadlocks = LookupTable<Fingerprint128, Bool>()
  private var frames: [Frame] = []
  /// The successors of all states on the current path.
  private var buffer: SuccessorBuffer
  private var counts: ExplorationCounts
  private var choices: [PathIndices?]
  private var deadlock: PathIndices?
  private var failure: PathIndices?
  private(set) var limit: SearchLimits.Reason?

  /// A path, as the index of its initial state and the successor index of each step.
  private typealias PathIndices = (start: Int, ordinals: [Int])

  init(_ system: System, _ properties: [StateProperty], _ options: SearchOptions) {
    (self.system, self.properties, self.options) = (system, properties, options)
    checker = StateChecker(system, properties)
    buffer = SuccessorBuffer(width: system.width)
    counts = ExplorationCounts(actions: system.actions)
    choices = properties.map { _ in nil }
  }

  // MARK: The search

  /// Explores until the stack is empty, or a limit or violation ends the search.
  mutating func run() throws(ExplorationError) -> Exploration {
    system.appendInitialStates(to: &buffer)
    if buffer.hasFailed { failure = PathIndices(start: 0, ordinals: []) }
    countInitialStates()
    frames.append(Frame(first: 0, next: 0))
    while let frame = frames.last, !mustStopAtViolation {
      if frame.next == buffer.count {
        buffer.truncate(to: frame.first)
        frames.removeLast()
        continue
      }
      frames[frames.count - 1].next += 1
      visitSuccessor(frame.next)
      if isBeyondLimits { break }
    }
    counts.distinct = depths.count
    counts.tableBytes = depths.bytes
    return try result()
  }

  private mutating func countInitialStates() {
    var seen = LookupTable<Fingerprint128, Bool>()
    for index in 0..<buffer.count {
      let row = buffer.successorState(index)
      if satisfiesConstraint(row) { seen.insert(canonicalFingerprint(of: row), true) }
    }
    counts.initial = seen.count
  }

  /// Checks a successor from the buffer, and expands it if necessary.
  private mutating func visitSuccessor(_ index: Int) {
    let depth = frames.count
    counts.generated += 1
    let action = buffer.actionIndex(index)
    if depth > 1 { counts.actions[action].taken += 1 }
    let row = buffer.successorState(index)
    let satisfiesConstraint = satisfiesConstraint(row)
    let key = canonicalFingerprint(of: row)
    let known = satisfiesConstraint ? depths[key] : nil
    let isNew = known == nil
    let decided = checker.checkProperties(
      by: row.span, pulses: buffer.stepPropositions(index), isNew: isNew, in: &system)
    for property in properties.indices where decided >> UInt64(property) & 1 == 1 {
      choices[property] = currentPath()
    }
    if !satisfiesConstraint { return }
    if let known, known <= depth || options.limits.depth == .max { return }
    depths.insert(key, depth)
    counts.depth = max(counts.depth, depth)
    if isNew && depth > 1 { counts.actions[action].distinct += 1 }
    if depth >= options.limits.depth {
      limit = .depth
      return
    }
    pushSuccessors(row, key)
  }

  /// Pushes a state's successors onto the stack, or records a deadlock.
  private mutating func pushSuccessors(_ row: [UInt32], _ key: Fingerprint128) {
    let first = buffer.count
    buffer.setParent(0)
    system.appendSuccessors(of: row.span, to: &buffer)
    if buffer.hasFailed, failure == nil { failure = currentPath() }
    if buffer.count == first {
      if deadlocks.insert(key, true) == nil { counts.deadlocks += 1 }
      if deadlock == nil { deadlock = currentPath() }
      return
    }
    frames.append(Frame(first: first, next: first))
    counts.frontierBytes = max(counts.frontierBytes, buffer.count * (buffer.width * 4 + 20))
  }

  private mutating func satisfiesConstraint(_ row: [UInt32]) -> Bool {
    if !system.hasConstraint { return true }
    // The parent is the successor that the previous frame visited last.
    let parent = frames.count < 2 ? [] : buffer.successorState(frames[frames.count - 2].next - 1)
    return system.satisfiesConstraint(row.span, from: parent.span)
  }

  private mutating func canonicalFingerprint(of row: [UInt32]) -> Fingerprint128 {
    let row = system.hasSymmetry && options.usesSymmetry ? system.canonicalised(row) : row
    return system.fingerprint128(of: row.span)
  }

  private func currentPath() -> PathIndices {
    PathIndices(
      start: frames[0].next - 1, ordinals: frames.dropFirst().map { $0.next - 1 - $0.first })
  }

  // MARK: Termination and results

  private var mustStopAtViolation: Bool {
    guard options.stopsAtViolation else { return false }
    if failure != nil || options.checksDeadlock && deadlock != nil { return true }
    return properties.indices.contains {
      properties[$0].quantifier == .always && choices[$0] != nil
    }
  }

  private var isBeyondLimits: Bool {
    mutating get {
      if depths.count > options.limits.states {
        limit = .states
      } else if counts.generated < 0x100 || counts.generated & 0xFF == 0 {
        options.limits.onProgress(depths.count)
        if depths.bytes + counts.frontierBytes + system.memoryBytes > options.limits.bytes {
          limit = .memory
        } else if options.limits.shouldStop() {
          limit = .time
        }
      }
      return limit == .states || limit == .memory || limit == .time
    }
  }

  private func replayPath(_ choices: PathIndices?) throws(ExplorationError) -> StatePath? {
    guard let choices else { return nil }
    var system = system
    return try StatePath(replaying: choices.ordinals, from: choices.start, on: &system)
  }

  private func result() throws(ExplorationError) -> Exploration {
    let coverage: Coverage = limit == nil && frames.isEmpty ? .complete : .partial
    var results: [PropertyResult] = []
    for (property, found) in zip(properties, choices) {
      results.append(
        PropertyResult(property, path: try replayPath(found), coverage: coverage))
    }
    return Exploration(
      counts: counts, limit: limit, coverage: coverage, properties: results,
      deadlock: try replayPath(deadlock), failure: try replayPath(failure), fingerprintBits: 128)
  }
}
