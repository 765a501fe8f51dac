import Determinism
import Machine
public import Outcomes

/// Interns the states of a step monitor. In a search that checks steps, they take the place of
/// ``MonitorStates``, and a node's event takes the place of its batch of facts.
struct StepMonitorStates<N: Node> {
  /// The coverage. Each pair of a monitor state and an event counts once.
  private(set) var result: SpecResult
  /// For each state, whether there was a mismatch.
  private(set) var summaries: [MonitorSummary] = []
  private var states = Interner<any StepMonitor<N>>()
  private var events = Interner<NodeEvent<N>?>()
  private var transitions = LookupTable<UInt64, UInt32>()

  init(_ monitor: any StepMonitor<N>) {
    result = monitor.initialResult
    // ID 0 is reserved for moves without an event, and for the initial state.
    _ = events.intern(bytes: []) { nil }
    _ = intern(monitor)
  }

  var keys: [Fingerprint128] { states.keys }

  /// An estimate.
  var memoryBytes: Int {
    states.canonicalBytes + (states.count + events.count) * 512 + transitions.bytes
  }

  /// Interns an event. Equal `words` must mean equal events.
  mutating func intern(_ words: [UInt32], event: () -> NodeEvent<N>) -> UInt32 {
    events.intern(bytes: words.canonicalBytes, make: event)
  }

  mutating func state(after event: UInt32, in state: UInt32) -> UInt32 {
    let key = UInt64(state) << 32 | UInt64(event)
    if let known = transitions[key] { return known }
    guard summaries[Int(state)].violations == 0, let event = events[event] else { return state }
    var monitor = states[state]
    monitor.observe(event, &result)
    let after = intern(monitor)
    transitions.insert(key, after)
    return after
  }

  /// Replays a run, and returns its first mismatch. The interned state cannot give it, because all
  /// runs with a mismatch share one state.
  func firstMismatch(in moves: [TracedMove], starts: Int) -> SpecMismatch? {
    var (monitor, uncounted) = (states[0], result)
    for (index, traced) in moves.enumerated() {
      if let event = events[traced.move.factBatch] { monitor.observe(event, &uncounted) }
      guard var mismatch = monitor.mismatch else { continue }
      mismatch.step = UInt64(max(index + 1 - starts, 0))
      return mismatch
    }
    return nil
  }

  private mutating func intern(_ monitor: any StepMonitor<N>) -> UInt32 {
    var writer = CanonicalWriter(capacity: 256)
    let isViolated = monitor.mismatch != nil
    writer.encode(isViolated)
    if !isViolated { monitor.encode(into: &writer) }
    let id = states.intern(bytes: writer.bytes) { monitor }
    if Int(id) == summaries.count { summaries.append(.init(violations: isViolated ? 1 : 0)) }
    return id
  }
}

extension ClusterCore {
  /// Interns a step for the step monitor. Returns 0 for an adversary node, which runs no protocol.
  @_semantics("optimize.sil.specialize.generic.never")
  func internStep(_ event: Event, at id: UInt32, _ result: StepResult, effects: [Effect<N.S>])
    -> UInt32
  {
    let index = snapshotSummaries[Int(id)].nodeIndex
    guard let state = snapshots[result.snapshot].node, !isAdversary(UInt16(index)) else { return 0 }
    let step = NodeStep(
      node: routes.nodeID(index), isByzantine: isByzantine(index), state: state,
      input: nodeInput(of: event, at: id), effects: effects)
    // The number of effects separates a first start from a restart that recovers facts.
    let words = [
      id, UInt32(event.kind.rawValue), event.input, UInt32(event.store), result.snapshot,
    ]
    return stepMonitor?.intern(
      words + [UInt32(effects.count)] + result.choices.map(UInt32.init(truncatingIfNeeded:)) + [
        result.firstSend
      ]
    ) { .step(step) } ?? 0
  }

  /// Interns a crash for the step monitor. Returns 0 if there is no step monitor.
  func internCrash(of nodeIndex: Int) -> UInt32 {
    let node = routes.nodeID(nodeIndex)
    return stepMonitor?.intern([UInt32(node.index)]) { .crash(node) } ?? 0
  }

  var specResult: SpecResult? { withLock { stepMonitor?.result } }
}

extension ClusterSystem {
  /// The coverage of the step monitor in the search so far; nil if there is no step monitor.
  public var specResult: SpecResult? { core.specResult }
}
