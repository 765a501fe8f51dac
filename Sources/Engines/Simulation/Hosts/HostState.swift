import NocturneDeterminism
import NocturneMachine

/// The reasons why a node cannot handle an input now. Empty if the node is ready.
struct BlockingReasons: OptionSet {
  let rawValue: UInt8

  /// The node has crashed or has not started.
  static var down: BlockingReasons { BlockingReasons(rawValue: 1) }
  static var paused: BlockingReasons { BlockingReasons(rawValue: 2) }
  /// All the node's CPU cores are in use.
  static var busy: BlockingReasons { BlockingReasons(rawValue: 4) }
}

/// The simulated machine that runs one node: CPU cores, input queue, crashes and pauses.
///
/// Host i runs node i. The second copies of Twins nodes run on additional hosts.
struct HostState {
  var blockedBy: BlockingReasons = .down
  /// Whether the node has handled its start. A pause can delay that.
  var isRunning = false
  /// While the node is down: whether its operating system has outlived the crash.
  var hasKernel = false
  /// After a crash, the label of the fact by which the node will say that it has recovered.
  var recoveryFact: UInt8?
  var cores: UInt16
  var busyCores: UInt16 = 0
  /// The CPU time below 1 µs that earlier steps have left to the next one, in nanoseconds.
  var carriedNanoseconds: UInt16 = 0
  /// Incremented on every start and crash. Work and writes of earlier incarnations are discarded.
  var incarnation: UInt32 = 0
  var nextTicket: UInt32 = 0
  /// The last sequence number before the latest start. Older messages may have been lost.
  var sequenceAtStart: UInt64 = 0
  /// The number of overlapping planned crashes that keep the node down.
  var crashes: UInt32 = 0
  /// The number of overlapping pauses that are active.
  var pauses: UInt32 = 0
  /// The start of the current pause, in microseconds.
  var pausedSince: UInt64 = 0
  var totalPausedTime: UInt64 = 0
  /// Whether the current pause has delayed an input or a step.
  var pauseHadEffect = false
  /// The completion events of steps whose CPU time ended during the current pause.
  var pausedCompletions: ContiguousArray<EventQueue.Entry> = []
  /// False for a Byzantine node, whose facts are not checked.
  var isCorrect = true
  /// The Byzantine behaviours that have changed something here.
  var injected: BehaviourSet = []
  /// The ID of the node on this host. Both copies of a Twins node have the same ID.
  var identity: NodeID
  var inputQueue = InputQueue()

}

/// The FIFO queue of inputs that wait for a busy or paused node.
struct InputQueue {
  var entries: ContiguousArray<EventQueue.Entry> = []
  var head = 0

  /// The maximum queue length. Reaching it ends the run as inconclusive.
  static var limit: Int { 1 << 22 }

  var count: Int { entries.count - head }

  mutating func append(_ entry: EventQueue.Entry) { entries.append(entry) }

  mutating func popFirst() -> EventQueue.Entry? {
    guard head < entries.count else { return nil }
    let entry = entries[head]
    head += 1
    if head == entries.count {
      entries.removeAll(keepingCapacity: true)
      head = 0
    } else if head > 1_024, head * 2 > entries.count {
      entries.removeFirst(head)
      head = 0
    }
    return entry
  }
}

/// A step whose effects wait until its CPU time has elapsed. The default value marks a free index.
@usableFromInline
struct DeferredStep: Sendable {
  var incarnation: UInt32 = 0
  /// When the input of the step was due, in microseconds.
  var due: UInt64 = 0
  /// The step's event number.
  var step: UInt64 = 0
  /// The node's total paused time when the step began, in microseconds.
  var totalPausedTime: UInt64 = 0
  /// The number of cores that become free.
  var cores: UInt16 = 1
  var host = 0
  var hasUncheckedFacts = true
}
