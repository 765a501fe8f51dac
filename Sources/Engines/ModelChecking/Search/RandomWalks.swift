import NocturneDeterminism
import NocturneTemporalLogic

/// Random walks, for state spaces too large to explore. They can find violations, but cannot prove
/// their absence.
public struct RandomWalks: Sendable {
  package var seed: Seed
  public var walks: Int
  public var steps: Int

  package init(seed: Seed, walks: Int, steps: Int) {
    self.seed = seed
    self.walks = walks
    self.steps = steps
  }

  /// Walks until all properties are decided, all walks are done, or a violation is found.
  func run<System: TransitionSystem>(
    on system: System, _ properties: [StateProperty], _ options: SearchOptions
  ) throws(ExplorationError) -> Exploration {
    var search = RandomWalkSearch(system, properties, options)
    for walk in 0..<walks {
      var random = RandomStream(seed: seed.value, name: "walk", index: UInt64(walk))
      search.run(walk: walk, steps, &random)
      if search.isFinished || search.recordLimitIfExceeded() { break }
    }
    return try search.result()
  }
}

/// Runs random walks and accumulates their results.
private struct RandomWalkSearch<System: TransitionSystem>: ~Copyable {
  /// A walk's number, and its choices: the initial state's index, then successor indices.
  private typealias Path = (walk: Int, choices: [Int])

  private var system: System
  private let properties: [StateProperty]
  private let options: SearchOptions
  private var evaluator: PropertyEvaluator
  private var buffer: SuccessorBuffer
  private var counts: ExplorationCounts
  /// For each decided property, its path.
  private var found: [Path?]
  private var deadlock: Path?
  private var failure: Path?
  private var limit: SearchLimits.Reason?

  init(_ system: System, _ properties: [StateProperty], _ options: SearchOptions) {
    self.system = system
    self.properties = properties
    self.options = options
    evaluator = PropertyEvaluator(properties, pulses: system.pulses)
    buffer = SuccessorBuffer(width: system.width)
    counts = ExplorationCounts(actions: system.actions)
    found = properties.map { _ in nil }
  }

  mutating func run(walk: Int, _ steps: Int, _ random: inout RandomStream) {
    system.beginWalk(walk)
    var choices: [Int] = []
    var row: [UInt32] = []
    for _ in 0...steps {
      buffer.clear()
      if choices.isEmpty {
        system.appendInitialStates(to: &buffer)
      } else {
        system.appendSuccessors(of: row.span, to: &buffer)
      }
      if buffer.hasFailed, failure == nil { failure = (walk, choices) }
      if buffer.count == 0 {
        if system.hasSampled { return }
        counts.deadlocks += 1
        if deadlock == nil { deadlock = (walk, choices) }
        return
      }
      let choice = Int(random.randomBelow(UInt64(buffer.count)))
      let before = row
      choices.append(choice)
      row = buffer.successorState(choice)
      counts.generated += 1
      if choices.count > 1 { counts.actions[buffer.actionIndex(choice)].taken += 1 }
      counts.depth = max(counts.depth, choices.count)
      let decided = evaluator.decideProperties(
        by: row.span, pulses: buffer.stepPropositions(choice), in: &system)
      for property in properties.indices where decided >> UInt64(property) & 1 == 1 {
        found[property] = (walk, choices)
      }
      if system.hasConstraint, !system.satisfiesConstraint(row.span, from: before.span) { return }
      if isFinished { return }
      if choices.count >= options.limits.depth {
        limit = .depth
        return
      }
      let isDue = counts.generated & 0xFF == 0 || counts.generated >= options.limits.states
      if isDue, recordLimitIfExceeded() { return }
    }
  }

  /// Checks the limits, and sets `limit`. Walks store no states, so each visit counts as a state.
  mutating func recordLimitIfExceeded() -> Bool {
    if counts.generated >= options.limits.states {
      limit = .states
    } else if system.memoryBytes > options.limits.bytes {
      limit = .memory
    } else if options.limits.shouldStop() {
      limit = .time
    }
    return limit != nil && limit != .depth
  }

  var isFinished: Bool {
    if evaluator.undecided == 0, !properties.isEmpty { return true }
    guard options.stopsAtViolation else { return false }
    if failure != nil || options.checksDeadlock && deadlock != nil { return true }
    return properties.hasViolation(found)
  }

  private func replayPath(_ path: Path?) throws(ExplorationError) -> StatePath? {
    guard let (walk, choices) = path, let start = choices.first else { return nil }
    var system = system
    system.beginWalk(walk)
    return try StatePath(replaying: Array(choices.dropFirst()), from: start, on: &system)
  }

  func result() throws(ExplorationError) -> Exploration {
    var results: [PropertyResult] = []
    for (property, path) in zip(properties, found) {
      results.append(PropertyResult(property, path: try replayPath(path), coverage: .partial))
    }
    return Exploration(
      counts: counts, limit: limit, coverage: .partial, properties: results,
      deadlock: try replayPath(deadlock), failure: try replayPath(failure),
      fingerprintBits: nil)
  }
}
