import NocturneDeterminism
import NocturneFaults
import NocturneMachine
import NocturneOutcomes

/// The only code of a search that depends on the node type. The rest works on IDs.
///
/// A call through a protocol runs unspecialised code, which is several times slower. A closure is
/// specialised, but it is compiled again for each system. So only the frequent calls are closures.
final class TypedCode {
  let values: any AnyNodeValues
  let nodes: any AnyNodeSteps
  let monitors: any AnyMonitorStates
  /// If there is a step monitor, its states take the place of those of ``monitors``.
  let stepMonitor: (any AnyStepMonitorStates)?
  let goals: any AnyMonitorStates
  /// Runs a node's code for an event, once for each outcome of its choices.
  let runStep: (Event, _ snapshot: UInt32, _ tick: UInt32) -> [StepResult]
  /// Returns the monitor state after a batch of facts.
  let observeFacts: (_ factBatch: UInt32, _ state: UInt32) -> UInt32
  let copyMonitorStates: (inout WorkerCache) -> Void

  init<N>(_ nodes: NodeSteps<N>) {
    values = nodes.values
    self.nodes = nodes
    goals = nodes.goals
    monitors = nodes.monitors
    stepMonitor = nodes.stepMonitor
    let driver = nodes.values.setting.driver ?? SearchDriver()
    runStep = { driver.runStep(nodes, $0, $1, $2) }
    observeFacts = {
      nodes.stepMonitor?.state(after: $0, in: $1) ?? nodes.monitors.stateAfterFactBatch($0, in: $1)
    }
    copyMonitorStates = {
      $0.monitorKeys.catchUp(with: nodes.stepMonitor?.keys ?? nodes.monitors.keys)
      $0.monitorSummaries.catchUp(with: nodes.stepMonitor?.summaries ?? nodes.monitors.summaries)
    }
  }
}

typealias RestoredIDs = (inputs: [UInt32], snapshots: [UInt32])

/// `NodeValues` without its node type.
protocol AnyNodeValues: AnyObject {
  /// Returns a node's local state before its first start.
  func unstartedState(_ nodeIndex: Int) -> UInt32
  /// Returns the local state with its full budgets for timers and forgeries.
  func renewingBudgets(of local: UInt32) -> UInt32
  /// Returns the ID of the same message from another sender.
  func relayed(_ input: UInt32, by sender: NodeID) -> UInt32
  /// Returns the ID of the message that reports an event of the connection to a peer.
  func input(for event: ConnectionEvent, from peer: Int) -> UInt32
  /// Lists what the adversary can send, in canonical order.
  func forgeries(in environment: Environment) -> ([UInt32], knownPartCount: Int?)
  func messageBytes(of input: UInt32) -> [UInt8]?

  func describe(input: UInt32) -> String
  func describe(inputs list: [UInt32]) -> String
  /// Describes a node's state and stores.
  func describeNode(of local: UInt32) -> String
  /// Lists the parts of a node's state; none if the setting cannot describe them.
  func parts(of snapshot: UInt32) -> [ValuePart]
  /// Lists the node's fields that differ; nil if the node is down or the system cannot compare
  /// them.
  func nodeStateChanges(from local: UInt32, to other: UInt32) -> [StateChange]?
  /// Returns nil for a move that needs no step. A schedule never delivers a lost message.
  func scheduleStep(for traced: TracedMove, choices: [Int], isFirstStart: Bool) -> Schedule.Step?

  var snapshotBytes: Int { get }
  func encodeSnapshots(into writer: inout CanonicalWriter)
  /// Interns the saved inputs and snapshots, and returns their IDs; nil if they do not fit.
  func decode(_ reader: inout CanonicalReader) throws(CanonicalError) -> RestoredIDs?
}

/// `NodeSteps` without its node type.
protocol AnyNodeSteps: AnyObject {
  /// Returns one result for each set of pending writes that can be durable at a crash.
  func crashResults(at snapshot: UInt32) -> [StepResult]
  /// Interns a step without effects for the step monitor.
  func internSilentStep(_ event: Event, at snapshot: UInt32, _ result: StepResult) -> UInt32
  /// Repeats a move's step, because a move records neither its writes nor all of its facts.
  func describe(_ move: Move, from local: UInt32, goalState: UInt32) -> ForcedMove
  /// Whether the moves of a frozen clock end the same way if each timer takes its time.
  func repeatsWithTime(_ moves: [TracedMove], isLoop: Bool) -> Bool
  /// Converts the moves of a counterexample to events.
  func buildTrace(_ moves: [TracedMove], explaining property: String) -> ExampleTrace
  func testMergedStates(shouldStop: () -> Bool) -> MergeVerdict
}

/// `MonitorStates` without its type of facts.
protocol AnyMonitorStates: AnyObject {
  var summaries: [MonitorSummary] { get }
  var exercised: [Bool] { get }
  var hasDiscarded: Bool { get }
  var doubts: [String?] { get }
  var hasLastingPulse: Bool { get }
  var canonicalBytes: Int { get }
  var batchCount: Int { get }
  /// Whether the system's facts allow invariants that ignore their order.
  var isStateless: Bool { get }
  /// The names of the properties that are no invariants over latched facts.
  var orderedProperties: [String] { get }
  /// Numbers the facts of a batch. Those that no formula can distinguish get the same number.
  func factIDs(in batch: UInt32) -> [UInt32]
  /// Interns a step that emits the facts with these numbers.
  func batch(ofFacts ids: [UInt32]) -> UInt32
  func instances(of property: Int) -> [[UInt64]]
  /// Returns nil if a sample of the merged states agrees with the search.
  func testMergedStates(shouldStop: () -> Bool) -> MergeVerdict?
  func encode(into writer: inout CanonicalWriter)
  func decode(_ reader: inout CanonicalReader) throws(CanonicalError) -> Bool
}

/// `StepMonitorStates` without its node type.
protocol AnyStepMonitorStates: AnyObject {
  var result: SpecResult { get }
  var memoryBytes: Int { get }
  func internCrash(of node: NodeID) -> UInt32
}
