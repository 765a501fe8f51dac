import NocturneCryptography
import NocturneDeterminism

// The interface for the simulator and the model checker. Nodes do not use it.
extension Context {
  /// Prepares the context for the next step of a node.
  ///
  /// - Precondition: All effects of the previous step have been taken.
  @inlinable
  @inline(__always)
  public mutating func beginStep(
    as node: NodeID, at time: Ticks, key: SigningKey?, nextTicket: UInt32
  ) {
    self.node = node
    clock = time
    accumulatedCost = .zero
    self.key = key
    self.nextTicket = nextTicket
  }

  /// Sets both clocks of a step that has begun. `elapsed` is the time since the start of the run,
  /// with the node's drift.
  @inlinable
  public mutating func setClocks(wall: Ticks, elapsed: Ticks) {
    clock = wall
    monotonicLead = (Ticks.monotonicOrigin + elapsed).microseconds &- wall.microseconds
  }

  /// Tells the value of `elapsed` at which the node's wall clock will next jump, if it will.
  @inlinable
  package mutating func expectClockStep(at elapsed: Ticks?) {
    nextClockStep = elapsed.map { Ticks.monotonicOrigin + $0 }
  }

  /// Spreads the jobs of the step's parallel groups over `cores` cores, and then forgets them.
  ///
  /// The groups run one after another. Each job goes to the core that is free first.
  ///
  /// - Returns: How long the groups take, how long the whole step takes, and the most cores in use.
  /// - Precondition: `cores` is positive.
  public mutating func scheduleStep(onCores cores: Int)
    -> (parallel: CPUTime, total: CPUTime, cores: Int)
  {
    var parallel = CPUTime.zero
    var serial = accumulatedCost.nanoseconds
    var used = 1
    for jobs in parallelGroups where serial != .max {
      var loads = [CPUTime](repeating: .zero, count: min(cores, jobs.count))
      for job in jobs {
        let core = loads.indices.min { loads[$0] < loads[$1] } ?? 0
        loads[core] = loads[core] + job
        serial -= job.nanoseconds
      }
      parallel = parallel + (loads.max() ?? .zero)
      used = max(used, loads.count)
    }
    parallelGroups.removeAll(keepingCapacity: true)
    return (parallel, parallel + CPUTime(nanoseconds: serial), used)
  }

  /// Gives the Byzantine node `holder` the signing key of `owner` for the rest of the run.
  public mutating func grantKey(_ key: SigningKey, of owner: NodeID, to holder: NodeID) {
    grants.append(SharedSigningKey(holder: holder, owner: owner, key: key))
  }

  /// Marks the context as one of the model checker, which may return to an earlier state of a node.
  package mutating func beginExploring() { exploration = ExploredStep() }

  /// Whether the model checker takes the step, or its adversary.
  package var isExploring: Bool { exploration != nil }

  /// Whether the node has read ``now`` since ``beginExploring()``.
  package var hasReadClock: Bool { exploration?.hasReadClock ?? false }

  /// The value of ``now``, for code that only passes it on. This does not count as a reading.
  package var unreadClock: Ticks { clock }

  /// The same for ``monotonicNow``, without the node's own offset.
  package var unreadMonotonicClock: Ticks { Ticks(clock.microseconds &+ monotonicLead) }

  /// The number of options in each call of ``choose(_:)`` so far. Empty if choices are random.
  public var alternatives: [Int] {
    if case .scripted(_, let alternatives) = choices { alternatives } else { [] }
  }

  /// Replaces the source of the choices, and returns the previous one.
  package mutating func replaceChoices(with source: ChoiceSource) -> ChoiceSource {
    defer { choices = source }
    return choices
  }

  /// The answer that the script has for the next choice; nil if it has none.
  package var nextScriptedAnswer: Int? {
    guard case .scripted(let answers, let made) = choices else { return nil }
    return answers.dropFirst(made.count).first
  }

  /// Forgets the scripted answers, after a failure that makes the step's result meaningless.
  package mutating func discardScriptedAnswers() {
    if case .scripted(_, let made) = choices {
      choices = .scripted(answers: [], alternatives: made)
    }
  }

  /// The sequence number of the node's next write to a store.
  @inlinable
  public var nextTicketNumber: UInt32 { nextTicket }

  /// Moves one effect out of the buffer.
  ///
  /// Take each position in `0..<count` exactly once, then call ``markEffectBufferEmpty()``.
  @inlinable
  @inline(__always)
  public mutating func moveEffectOut(at position: Int) -> Effect<S> {
    // Safe: the engine moves each initialised element out exactly once.
    unsafe (buffer + position).move()
  }

  /// Marks the buffer as empty, after all effects have been moved out.
  @inlinable
  @inline(__always)
  public mutating func markEffectBufferEmpty() { effectCount = 0 }
}

extension Ticks {
  /// The reading of a monotonic clock when a run starts. The wire protocol has the same number.
  @inlinable
  package static var monotonicOrigin: Ticks { Ticks(1_000_000_000_000) }
}

/// The record of a step under the model checker. It is a class, because reading the clock does not
/// mutate the context.
@usableFromInline
final class ExploredStep {
  @usableFromInline
  var hasReadClock = false
  var failedWrites = 0
  var maxFailedWrites = 0
  var sampled: [String] = []
}

/// A key that a Byzantine node holds besides its own.
@usableFromInline
struct SharedSigningKey: Sendable {
  @usableFromInline
  let holder: NodeID
  @usableFromInline
  let owner: NodeID
  @usableFromInline
  let key: SigningKey
}

/// The source of a node's nondeterministic choices.
public enum ChoiceSource: Sendable {
  /// Choices are random. Each node has its own stream, indexed by node ID.
  case drawn([RandomStream])
  /// Choices follow `answers`, and are 0 after its end. `alternatives` records the range of each
  /// choice, so that the model checker can repeat the step with every other answer.
  case scripted(answers: [Int], alternatives: [Int])

  /// Creates one random stream per node.
  public static func randomPerNode(seed: UInt64, nodes: Int) -> Self {
    .drawn((0..<nodes).map { RandomStream(seed: seed, name: "node", index: UInt64($0)) })
  }

  /// - Parameter isExploring: Whether the answers come from an earlier run of the same step, and so
  ///   must be in range. Otherwise a wrong answer counts as 0, and the simulator reports it.
  @inlinable
  mutating func nextChoice(for node: NodeID, among count: Int, isExploring: Bool) -> Int {
    switch self {
    case .drawn(var streams):
      self = .scripted(answers: [], alternatives: [])  // Avoids a copy-on-write.
      let answer = streams[Int(node.index)].randomBelow(UInt64(count))
      self = .drawn(streams)
      return Int(answer)
    case .scripted(let answers, var alternatives):
      let position = alternatives.count
      alternatives.append(count)
      self = .scripted(answers: answers, alternatives: alternatives)
      guard position < answers.count else { return 0 }
      let answer = answers[position]
      if (0..<count).contains(answer) { return answer }
      precondition(!isExploring, "answer \(answer) among \(count)")
      return 0
    }
  }
}
