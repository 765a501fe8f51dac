import NocturneDeterminism
import NocturneMachine
import NocturneOutcomes
import NocturneTemporalLogic

/// The part of a run that depends on the system's types: nodes, messages, timers and monitors.
///
/// The simulator refers to these values by index. So it is compiled once for all systems.
protocol NodeRunner: AnyObject {
  /// Runs the step of a node that is ready. Performs its effects, or defers them if it takes time.
  func step(_ entry: EventQueue.Entry, _ simulator: Simulator)
  /// Performs the effects that are left of a deferred step.
  func performEffects(ofDeferred index: Int, _ work: DeferredStep, _ simulator: Simulator)
  /// Passes the facts of a deferred step to the monitors, ahead of its other effects.
  func checkFacts(ofDeferred index: Int, _ simulator: Simulator)
  func discardEffects(ofDeferred index: Int)

  /// Reports to the step monitors that a node starts without its volatile state.
  func nodeWillStart(_ node: NodeID, _ simulator: Simulator)
  /// Emits the facts of a node that is about to crash or pause for good.
  func nodeWillStop(_ host: Int, _ simulator: Simulator)
  /// Passes the crash or the restart of a node to the formulas.
  func observe(_ change: NodeChange, of host: Int, _ simulator: Simulator)
  /// Evaluates the formulas after a fault. All that the fault has changed is one step.
  func evaluateFormulas(_ simulator: Simulator)
  /// Sets the timers of the operator's future requests to a node that starts.
  func setOperatorTimers(of host: Int, _ simulator: Simulator)
  /// Lets a node learn at once of the start or the end of a task's pause.
  func setTimer(for pause: TaskPause, of host: Int, _ simulator: Simulator)
  /// Asks a node whether its operating system outlives the crash. `resetState` must follow.
  func nodeWillCrash(_ host: Int, _ simulator: Simulator)
  /// Replaces a host's node by its operating system, or else by its initial state.
  func resetState(of host: Int, _ simulator: Simulator)
  func isForKernel(message index: UInt32) -> Bool
  func encodeState(of host: Int, forDigest: Bool, into writer: inout CanonicalWriter)

  func message(at index: UInt32) -> any Labelled
  func timer(at index: UInt32) -> any Labelled
  /// Adds a message to the slab and returns its index; nil if the bytes do not decode.
  func storeMessage(decoding bytes: [UInt8], _ simulator: Simulator) -> UInt32?
  /// Adds the message that reports an event of a connection to the slab, and returns its index.
  func storeMessage(for event: ConnectionEvent, _ simulator: Simulator) -> UInt32
  /// Signs a Byzantine node's message and adds it to the slab; nil if the node cannot forge it.
  func storeInjectedMessage(
    _ bytes: [UInt8], label: UInt8, by sender: NodeID, _ simulator: Simulator
  ) -> UInt32?
  /// Remembers a message to a Byzantine node, because an injected message may reuse it.
  func overhear(message index: UInt32, from sender: NodeID)

  /// Turns logging on for the coming step, and keeps the node's state if changes are wanted.
  func beginTracedStep(of host: Int)
  /// The parts of a node's state, and of a message; empty unless the trace is to have them.
  func describeState(of host: Int) -> [ValuePart]
  func describeMessage(at index: UInt32) -> [ValuePart]
  /// The changes of the latest traced step; nil if they are not wanted or were taken before.
  func takeStateChanges() -> [StateChange]?
  /// Lets the faults of the stores reach the callers of files.
  func connectStoreFaults(of simulator: Simulator)

  /// Runs `event` with scripted choices, and returns the number of options that each choice had.
  func withChoices(_ answers: [Int], _ event: () -> Void) -> [Int]

  func beginLivenessPhase(core: NodeSet, within bound: UInt64, at moment: RunPosition)
  /// The verdicts of all properties and modules, if the run ends now.
  func verdicts(end: RunPosition, _ ending: RunRecord.EndReason, names: [String])
    -> [PropertyRunResult]
  /// These four are the methods of ``PropertyMonitors``. A property is an index of the verdicts.
  func progressKind(of property: Int) -> ProgressKind
  func advanceMonitors(to moment: RunPosition)
  func oldestWait(of property: Int, at moment: RunPosition) -> (whole: UInt64, stage: UInt64)?
  func steadyResult(of property: Int, at moment: RunPosition) -> MonitorResult
  var specResults: [SpecResult] { get }

  var monitorMemory: MonitorMemoryUsage { get }
  /// The size of the timers, the deferred effects and this many messages, without heap parts.
  func payloadBytes(messages: Int, records: Int) -> Int
}
