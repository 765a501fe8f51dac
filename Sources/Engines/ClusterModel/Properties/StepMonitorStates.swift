import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes

/// Interns the states of a step monitor. In a search that checks steps, they take the place of
/// ``MonitorStates``, and a node's event takes the place of its batch of facts.
final class StepMonitorStates<N: Node>: AnyStepMonitorStates {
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
  func intern(_ words: [UInt32], event: () -> NodeEvent<N>) -> UInt32 {
    events.intern(bytes: words.canonicalBytes, make: event)
  }

  func internCrash(of node: NodeID) -> UInt32 { intern([UInt32(node.index)]) { .crash(node) } }

  func state(after event: UInt32, in state: UInt32) -> UInt32 {
    let key = UInt64(state) << 32 | UInt64(event)
    if let known = transitions[key] { return known }
    guard summaries[Int(state)].violations == 0, let event = events[event] else { return state }
    var monitor = states[state]
    monitor.observe(event, &result)
    let after = intern(monitor)
    transitions.insert(key, after)
    return after
  }

  /// Replays a run, and adds its first mismatch to its trace. The interned
  /// state cannot give that, because all runs with a mismatch share one state.
  func explain(_ moves: [TracedMove], in trace: inout ExampleTrace) {
    var monitor = states[0]
    var counts = result
    for (index, traced) in moves.enumerated() {
      if let event = events[traced.move.factBatch] { monitor.observe(event, &counts) }
      guard var mismatch = monitor.mismatch else { continue }
      mismatch.step = trace.events[index].step
      trace.mismatch = mismatch
      trace.explanation = mismatch.explanation
      trace.violatingSteps = [mismatch.step].filter { $0 > 0 }
      return
    }
  }

  private func intern(_ monitor: any StepMonitor<N>) -> UInt32 {
    var writer = CanonicalWriter(capacity: 256)
    let isViolated = monitor.mismatch != nil
    writer.encode(isViolated)
    if !isViolated { monitor.encode(into: &writer) }
    let id = states.intern(bytes: writer.bytes) { monitor }
    if Int(id) == summaries.count { summaries.append(.init(violations: isViolated ? 1 : 0)) }
    return id
  }
}
